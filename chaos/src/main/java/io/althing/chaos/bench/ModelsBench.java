package io.althing.chaos.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeStatus;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures each {@link Query} at the leader and at MLflow in turns. Reads come first, while both hold the same data. */
final class ModelsBench {
    /** What both servers' answers must have alike, at any depth and in the same order. */
    private static final List<String> COMPARED = List.of("name", "version", "source", "run_id", "current_stage", "key",
            "value",
            "creation_timestamp", "last_updated_timestamp");
    private static final Duration WARMING = Duration.ofMillis(750);

    private final LoopbackCluster cluster;
    private final String token;
    private final List<WarmUp> warmUps = new ArrayList<>();
    private final Optional<MlflowServer> mlflow;
    private final LoadGenerator generator;
    private final RegistryBench.Plan plan;
    private final Consumer<String> progress;

    private enum Server {
        ALTHING, MLFLOW;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    ModelsBench(LoopbackCluster cluster, Optional<MlflowServer> mlflow, LoadGenerator generator,
            RegistryBench.Plan plan,
            Consumer<String> progress) throws InterruptedException {
        this.cluster = cluster;
        this.token = UsualCluster.issueToken(cluster);
        this.mlflow = mlflow;
        this.generator = generator;
        this.plan = plan;
        this.progress = progress;
    }

    ModelsReport run(Population population, List<Query> queries) throws IOException, InterruptedException {
        List<Query> reads = queries.stream().filter(query -> !query.writes()).toList();
        awaitRest();
        progress.accept("checking the answers");
        for (Query query : reads) {
            compare(query);
        }
        List<ModelsReport.Row> rows = new ArrayList<>(measure(reads));
        rows.addAll(measure(queries.stream().filter(Query::writes).toList()));
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("memory of three nodes, MiB", mebibytes(pids(Server.ALTHING)));
        figures.put("memory of the leader, MiB", mebibytes(List.of(cluster.process(cluster.awaitLeader()).pid())));
        if (mlflow.isPresent()) {
            figures.put("memory of mlflow, MiB", mebibytes(pids(Server.MLFLOW)));
        }
        snapshotAndRestart(figures);
        return new ModelsReport(population, mlflow.flatMap(MlflowServer::version), rows, figures, warmUps);
    }

    /** New nodes build the audit log's index, which would take the processors from the first loads. Waits half an hour at most. */
    private void awaitRest() throws IOException, InterruptedException {
        progress.accept("waiting until the nodes are idle");
        for (int second = 0; second < 1800; second++) {
            double before = ProcessUse.of(pids(Server.ALTHING)).cpuSeconds();
            Thread.sleep(Duration.ofSeconds(1));
            if (ProcessUse.of(pids(Server.ALTHING)).cpuSeconds() - before < 0.15) {
                return;
            }
        }
        progress.accept("warning: the nodes are still busy, so their figures will be too low");
    }

    private static double mebibytes(List<Long> pids) throws IOException {
        return ProcessUse.of(pids).residentBytes() / 1048576.0;
    }

    private void compare(Query query) throws IOException, InterruptedException {
        Query.Request request = query.requests().apply(generator.draw());
        Set<List<List<String>>> answers = new LinkedHashSet<>();
        for (Server server : servers(query)) {
            JsonNode answer = new ObjectMapper().readTree(request.sendTo(port(server), token));
            answers.add(COMPARED.stream().map(field -> values(answer, field).toList()).toList());
        }
        if (answers.size() > 1) {
            throw new UserError(ExitCode.REFUSED,
                    "althing and mlflow answer " + request.path() + " differently: " + answers);
        }
    }

    private static Stream<String> values(JsonNode json, String field) {
        return json.isArray()
                ? json.valueStream().flatMap(item -> values(item, field))
                : json.propertyStream().sorted(Map.Entry.comparingByKey()).flatMap(
                        each -> each.getKey().equals(field)
                                ? Stream.of(each.getValue().asText())
                                : values(each.getValue(), field));
    }

    private List<ModelsReport.Row> measure(List<Query> queries) throws IOException, InterruptedException {
        if (!queries.isEmpty()) {
            warmUps.add(warmUp(queries));
        }
        List<ModelsReport.Row> rows = new ArrayList<>();
        for (Query query : queries) {
            for (int connections : query.connections()) {
                Map<Server, ModelsReport.Passes> passes = new EnumMap<>(Server.class);
                for (int round = 0; round < plan.rounds(); round++) {
                    for (Server server : RegistryBench.thereAndBack(servers(query))) {
                        passes.merge(server, pass(server, query, connections, plan.measured()),
                                ModelsReport.Passes::and);
                    }
                }
                progress.accept(query.name() + " × " + connections + ": " + passes.values().stream()
                        .map(each -> "%.1f/s".formatted(each.perSecond())).collect(Collectors.joining(" beside ")));
                rows.add(new ModelsReport.Row(query, connections, Objects.requireNonNull(passes.get(Server.ALTHING)),
                        Optional.ofNullable(passes.get(Server.MLFLOW))));
            }
        }
        return rows;
    }

    private WarmUp warmUp(List<Query> queries) throws IOException, InterruptedException {
        Duration time = Collections.min(List.of(plan.measured(), WARMING));
        return WarmUp.of(queries.stream().flatMap(query -> servers(query).stream()).distinct().toList(), server -> {
            List<Double> rates = new ArrayList<>();
            for (Query query : queries) {
                if (servers(query).contains(server)) {
                    rates.add(pass(server, query, query.connections().getLast(), time).perSecond());
                }
            }
            return rates;
        }, time.plus(time.dividedBy(3)).multipliedBy(queries.size()), plan.warmUp(), progress);
    }

    /** It begins with a third of the time unmeasured. One caller waits for its last answer, however long that takes. */
    private ModelsReport.Passes pass(Server server, Query query, int connections, Duration time)
            throws IOException, InterruptedException {
        if (connections > 1) {
            Measurement measured = generator
                    .run(new Load(new InetSocketAddress(InetAddress.getLoopbackAddress(), port(server)),
                            connections, new Load.Window(time.dividedBy(3), time),
                            number -> Unpooled.wrappedBuffer(query.requests().apply(number).bytes(token)),
                            Acknowledged.IGNORED, List.of()));
            return new ModelsReport.Passes(measured.seconds(), measured.latencies(), measured.failed());
        }
        try (RawHttp http = query.requests().apply(0).connect(port(server), token)) {
            ClosedLoop.Result result = ClosedLoop.run(
                    List.<ClosedLoop.Caller>of(() -> query.requests().apply(generator.draw()).sendOn(http, token)),
                    time);
            return new ModelsReport.Passes(result.nanos() / 1e9, result.latencies(), 0);
        } catch (ExecutionException e) {
            throw new IOException(query.name() + " failed at " + server + ": " + e.getCause(), e);
        }
    }

    private void snapshotAndRestart(Map<String, Double> figures) throws IOException, InterruptedException {
        progress.accept("a follower takes a snapshot, and is killed and started");
        String leader = cluster.awaitLeader();
        String follower = cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
        long start = System.nanoTime();
        cluster.client(follower)
                .need(ApiRequest.post("/v1/cluster/snapshot", JsonNodes.object()).within(Duration.ofMinutes(1)));
        figures.put("snapshot, s", (System.nanoTime() - start) / 1e9);
        cluster.kill(follower);
        try (Stream<Path> files = Files.walk(cluster.place(follower).data().resolve("raft/snapshot"))) {
            figures.put("snapshot, MiB", files.mapToLong(file -> file.toFile().length()).sum() / 1048576.0);
        }
        start = System.nanoTime();
        cluster.startNode(follower);
        cluster.awaitReady(follower);
        figures.put("restart until ready, s", (System.nanoTime() - start) / 1e9);
        if (cluster.awaitEqualIndex().stream().map(NodeStatus::chainDigest).distinct().count() > 1) {
            throw new UserError(ExitCode.REFUSED, "the nodes' data differ after the run");
        }
    }

    private List<Server> servers(Query query) {
        return mlflow.isPresent() && query.ofMlflow() ? List.of(Server.values()) : List.of(Server.ALTHING);
    }

    private int port(Server server) throws InterruptedException {
        return server == Server.MLFLOW ? mlflow.orElseThrow().port() : cluster.api(cluster.awaitLeader()).getPort();
    }

    private List<Long> pids(Server server) {
        return server == Server.MLFLOW
                ? mlflow.orElseThrow().pids()
                : cluster.alive().stream().map(node -> cluster.process(node).pid()).toList();
    }
}
