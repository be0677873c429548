package io.althing.backup;

import com.sun.net.httpserver.HttpServer;
import io.althing.audit.DirectoryColdStore;
import io.althing.audit.Hash;
import io.althing.audit.TreeHead;
import io.althing.audit.TreeReader;
import io.althing.audit.note.Checkpoint;
import io.althing.audit.note.KeyType;
import io.althing.audit.note.NoteSigner;
import io.althing.audit.note.SignedNote;
import io.althing.checkpoint.TrustVersions;
import io.althing.client.ApiClient;
import io.althing.codec.Codecs;
import io.althing.local.MachineFiles;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.GenesisFiles;
import io.althing.node.trust.TrustFiles;
import io.althing.registry.Town;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.resource.cluster.StateResource;
import io.althing.resource.cluster.StateResource.StateSeal;
import io.althing.store.Applier;
import io.althing.store.AuditArchive;
import io.althing.store.LogRecord;
import io.althing.store.StateImage;
import io.althing.store.StoredAudit;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** A town's registry behind the two routes that a backup reads. */
final class OldCluster implements AutoCloseable {
    private static final Codecs CODECS = Codecs.create();
    private static final String ORIGIN = Town.genesis().origin();

    final KeyValue values = new MemoryKeyValue();
    final Applier applier = new Applier(values,
            new Registry((key, statement, signature) -> signature.value().equals("signed " + key)), CODECS);
    final Map<String, byte[]> answers = new ConcurrentHashMap<>();
    private final StoredAudit audit;
    private final Path home;
    private final GenesisFiles keys;
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    OldCluster(Path home) throws IOException {
        this.home = home;
        audit = new StoredAudit(() -> applier, Optional.of(new DirectoryColdStore(home.resolve("cold"))));
        keys = GenesisFiles.create("town", ORIGIN,
                Town.REGIONS.stream().map(r -> "node-" + r + "." + r + "@127.0.0.1:1").toList());
        keys.write(home);
        new MachineFiles(home, keys.genesis()).write();
        Stream.of("v1", "v2", "v3")
                .forEach(v -> answers.put("/v1/artifacts/" + Sha256.of(v), v.getBytes(StandardCharsets.UTF_8)));
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                exchange.sendResponseHeaders(answers.containsKey(path) ? 200 : 404, 0);
                exchange.getResponseBody().write(answers.getOrDefault(path, new byte[0]));
            }
        });
        server.start();
    }

    /** Applies what the town was asked since the last call, and archives all full bundles. */
    void follow(Town town) throws IOException {
        follow(town, Town.NOON);
    }

    void follow(Town town, Instant at) throws IOException {
        town.asked().stream().skip(applier.appliedIndex()).forEach(proposal -> applier.apply(
                List.of(new LogRecord(applier.appliedIndex() + 1, at, CODECS.proposals().encode(proposal)))));
        new AuditArchive(() -> applier, audit, new DirectoryColdStore(home.resolve("cold"))).move(0, 10);
        publish(audit.head());
    }

    TreeReader tree() {
        return new TreeReader(audit);
    }

    /** Serves the state with a checkpoint of this head. */
    void publish(TreeHead signed) throws IOException {
        SignedNote note = SignedNote.of(new Checkpoint(ORIGIN, signed),
                new NoteSigner(ORIGIN, KeyType.ED25519, keys.logKey().seed()));
        for (var key : keys.cosignerKeys().entrySet()) {
            note = note.with(new NoteSigner(TrustVersions.keyName(ORIGIN, key.getKey()), KeyType.COSIGNATURE_V1,
                    key.getValue().seed()).cosign(note.unverifiedCheckpoint(), Town.NOON.getEpochSecond()));
        }
        var seal = new StateSeal(new String(note.bytes(), StandardCharsets.UTF_8),
                tree().consistency(signed.size(), audit.size()).stream().map(Hash::base64).toList(),
                policies());
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new GZIPOutputStream(bytes))) {
            StateImage.write(values, audit, out);
            StateImage.writePart(out, CODECS.json().write(StateSeal.class, seal));
        }
        answers.put(StateResource.PATH, bytes.toByteArray());
    }

    private List<String> policies() throws IOException {
        try {
            return List.copyOf(TrustFiles.in(home).read(ORIGIN).texts().values());
        } catch (ConfigException e) {
            throw new IOException(e);
        }
    }

    ApiClient client() {
        return new ApiClient(List
                .of(new ApiClient.Place("eu-west", URI.create("http://127.0.0.1:" + server.getAddress().getPort()))),
                Optional.empty());
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** Other machines for the same regions. */
    static List<Genesis.Member> seeds(String names) {
        return Town.REGIONS.stream().map(region -> new Genesis.Member(new NodeId(names + "-" + region), region,
                "127.0.0.1:" + (7700 + 10 * Town.REGIONS.indexOf(region)))).toList();
    }
}
