package io.althing.chaos.bench;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;

/** Three Althing nodes of a {@link UsualCluster}, asked with the operator's token. */
final class AlthingContender implements Contender {
    /** Begins each request id, before the number of the request. */
    static final String REQUEST_ID = "bench-";

    private final LoopbackCluster cluster;
    private final Keys keys;
    private final String caller;
    private final BitSet written = new BitSet();

    private AlthingContender(LoopbackCluster cluster, Keys keys, String token) {
        this.cluster = cluster;
        this.caller = " HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer " + token + "\r\n";
        this.keys = keys;
    }

    static AlthingContender start(Path home, List<String> flags, NodeFiles.Wire wire, Keys keys)
            throws IOException, InterruptedException {
        LoopbackCluster cluster = LoopbackCluster.started(home, flags, wire);
        try {
            return new AlthingContender(cluster, keys, UsualCluster.prepare(cluster));
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    LoopbackCluster cluster() {
        return cluster;
    }

    /** Numbers of the acknowledged writes that have a request id; to be read between runs. */
    BitSet written() {
        return written;
    }

    @Override
    public String name() {
        return "althing";
    }

    @Override
    public InetSocketAddress leader() throws InterruptedException {
        var api = cluster.api(cluster.awaitLeader());
        return new InetSocketAddress(api.getHost(), api.getPort());
    }

    @Override
    public Requests requests(BenchOperation operation) {
        return switch (operation) {
            case WRITE -> number -> write(Keys.Change.TAG, number);
            case MIXED_WRITE -> number -> write(Keys.mixed(number), number);
            case LINEARIZABLE_READ -> number -> get(number, "");
            case LOCAL_READ -> number -> get(number, "?consistency=local");
        };
    }

    /** MLflow's call moves an alias whatever its revision, as a put of etcd does. It takes no request id. */
    private ByteBuf write(Keys.Change change, long number) {
        String model = Keys.model(number);
        return switch (change) {
            case TAG -> send("PUT " + tag(number), number, "{\"value\":\"" + keys.value(number) + "\"}");
            case VERSION -> send("POST /v1/models/" + model + "/versions", number, "{\"version\":\"v" + number
                    + "\",\"reference\":\"" + model + ":" + number + "\",\"description\":\"" + keys.value(number)
                    + "\"}");
            case ALIAS -> send("POST /api/2.0/mlflow/registered-models/alias", number,
                    "{\"name\":\"" + model + "\",\"alias\":\"champion\",\"version\":\"" + aliased(number) + "\"}");
        };
    }

    /** Another version than at the model's last move. */
    private static String aliased(long number) {
        return UsualCluster.VERSIONS.get((int) (number / (10 * Keys.MODELS) % UsualCluster.VERSIONS.size()));
    }

    private static String tag(long number) {
        return "/v1/models/" + Keys.model(number) + "/tags/" + Keys.tag(number);
    }

    private ByteBuf send(String target, long number, String body) {
        return ascii(target + caller + "Idempotency-Key: " + REQUEST_ID + number
                + "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    private ByteBuf get(long number, String query) {
        return ascii("GET " + tag(number) + query + caller + "\r\n");
    }

    private static ByteBuf ascii(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public Acknowledged acknowledged(BenchOperation operation) {
        return switch (operation) {
            case WRITE -> number -> written.set((int) number);
            case MIXED_WRITE -> number -> written.set((int) number, Keys.mixed(number) != Keys.Change.ALIAS);
            case LINEARIZABLE_READ, LOCAL_READ -> Acknowledged.IGNORED;
        };
    }

    @Override
    public List<Long> pids() {
        return cluster.alive().stream().map(name -> cluster.process(name).pid()).toList();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
