package io.althing.chaos.cluster;

import io.althing.chaos.cluster.NodeFiles.Place;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.JvmFlags;
import io.althing.local.ClusterProcesses;
import io.althing.local.LocalCluster;
import io.althing.local.Processes;
import io.althing.local.Processes.Running;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/** Node processes on this machine, for benchmarks and drills: the seeds and whoever joins. */
public class LoopbackCluster implements Cluster {
    /** How the launcher runs {@code althing node}. */
    public static final List<String> NODE_FLAGS = JvmFlags.of("node");
    /** The same for a node that lives for seconds only: it starts quickly and is never fast. Compiling later saves it a quarter of its processor time. */
    public static final List<String> QUICK_TO_START = Stream
            .concat(LocalCluster.FLAGS.stream(), Stream.of("-XX:CompileThresholdScaling=0.5")).toList();
    /** Patience with a process that starts on a busy machine. */
    public static final Duration STARTING = Duration.ofMinutes(3);

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final Duration STOPPING = Duration.ofSeconds(15);

    private final ClusterProcesses processes = new ClusterProcesses();
    private final NodeFiles files;
    private final List<String> flags;
    private final Function<String, Launch> launches;
    private final List<Place> places;
    private final Map<String, List<Path>> builds = new ConcurrentHashMap<>();
    private final Map<ApiClient.Place, ApiClient> clients = new ConcurrentHashMap<>();

    /**
     * How a node's process is started otherwise than it ships.
     *
     * @param under a command before it
     * @param environment what is more in it
     * @param flags of its JVM besides the cluster's
     * @param program main class and arguments before the configuration file; empty for {@code althing node}
     */
    public record Launch(List<String> under, Map<String, String> environment, List<String> flags,
            List<String> program) {
        /** Copies all. */
        public Launch {
            under = List.copyOf(under);
            environment = Map.copyOf(environment);
            flags = List.copyOf(flags);
            program = program.isEmpty() ? List.of("io.althing.cli.Althing", "node", "--config") : List.copyOf(program);
        }
    }

    /** @param launches asked at each start of a node */
    protected LoopbackCluster(NodeFiles files, List<String> flags, Function<String, Launch> launches) {
        this.files = files;
        this.flags = flags;
        this.launches = launches;
        this.places = new CopyOnWriteArrayList<>(files.seeds());
    }

    /** A cluster of nodes whose files are written; starts nothing. */
    public static LoopbackCluster of(NodeFiles files, List<String> flags) {
        return new LoopbackCluster(files, flags, node -> new Launch(List.of(), Map.of(), List.of(), List.of()));
    }

    /** Writes a fresh cluster's files, starts its three seeds and returns when they take requests. Its nodes speak TLS. */
    public static LoopbackCluster started(Path home, List<String> flags) throws IOException, InterruptedException {
        return started(home, flags, NodeFiles.Wire.TLS);
    }

    /** The same on a wire of choice. */
    public static LoopbackCluster started(Path home, List<String> flags, NodeFiles.Wire wire)
            throws IOException, InterruptedException {
        LoopbackCluster cluster = of(NodeFiles.fresh(home, wire), flags);
        try {
            cluster.startAll();
            cluster.awaitReady();
            cluster.createModel();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /** Creates the model that benchmarks and drills write to. */
    public void createModel() throws InterruptedException {
        Waiting.answer(admin(), ApiRequest.post("/v1/models", JsonNodes.object().put("model", NodeFiles.MODEL)
                .put("description", "written to by benchmarks and drills").put("owner", "drill"))
                .withKey("create-" + NodeFiles.MODEL)).orThrow();
    }

    /** Its genesis, keys and tokens. */
    public NodeFiles files() {
        return files;
    }

    /** Where a node lives. */
    public Place place(String node) {
        return places.stream().filter(p -> p.name().equals(node)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node " + node));
    }

    @Override
    public List<String> nodes() {
        return places.stream().map(Place::name).toList();
    }

    @Override
    public String region(String node) {
        return place(node).region();
    }

    @Override
    public URI api(String node) {
        return place(node).api();
    }

    @Override
    public String token() {
        return files.adminToken();
    }

    /** Kept, since a new one costs a thread and a connection. */
    @Override
    public ApiClient client(String node) {
        return clients.computeIfAbsent(new ApiClient.Place(node, api(node)), place -> Cluster.super.client(node));
    }

    private static String name(String node) {
        return "node " + node;
    }

    /** A node's latest process. */
    public Running process(String node) {
        return processes.get(name(node));
    }

    /** Whether a node's process runs. */
    public boolean runs(String node) {
        return gone(node).isEmpty();
    }

    @Override
    public Optional<String> gone(String node) {
        return processes.gone(name(node));
    }

    @Override
    public void requireNoCrash(String node) {
        processes.requireNoCrash(name(node));
    }

    @Override
    public int life(String node) {
        return processes.starts(name(node));
    }

    /** From its next start a node runs the classes of this jar in place of the present ones; without a jar, the present ones. */
    public void build(String node, Optional<Path> jar) {
        builds.put(node, jar.stream().toList());
    }

    @Override
    public void startNode(String node) throws IOException {
        Launch launch = launches.apply(node);
        List<String> all = new ArrayList<>(flags);
        all.addAll(launch.flags());
        List<String> arguments = new ArrayList<>(launch.program().subList(1, launch.program().size()));
        arguments.add(place(node).config().toString());
        List<String> command = new ArrayList<>(launch.under());
        command.addAll(Processes.java(all, builds.getOrDefault(node, List.of()), launch.program().getFirst(),
                arguments.toArray(String[]::new)));
        processes.start(name(node), place(node).directory().resolve("node.log"), command, launch.environment());
    }

    /** Starts every node that does not run. */
    public void startAll() throws IOException {
        for (String node : nodes()) {
            if (!runs(node)) {
                startNode(node);
            }
        }
    }

    /**
     * Starts several nodes in one process: cheaper, and they die together.
     *
     * @param main is given each node's argument and configuration in turn
     * @param nodes an argument for each node's name
     */
    public void startTogether(Class<?> main, Map<String, String> nodes) throws IOException {
        List<String> arguments = nodes.entrySet().stream()
                .flatMap(node -> Stream.of(node.getValue(), place(node.getKey()).config().toString())).toList();
        processes.start(nodes.keySet().stream().map(LoopbackCluster::name).toList(), files.home().resolve("nodes.log"),
                Processes.java(flags, main.getName(), arguments.toArray(String[]::new)), Map.of());
    }

    /** Returns when every running node is ready to serve. */
    public void awaitReady() throws InterruptedException {
        for (String node : alive()) {
            awaitReady(node);
        }
    }

    @Override
    public void kill(List<String> nodes) throws InterruptedException {
        processes.kill(nodes.stream().map(LoopbackCluster::name).toList());
    }

    /** Ends a node's process with SIGKILL. */
    public void kill(String node) throws InterruptedException {
        kill(List.of(node));
    }

    /** Ends every node's process with SIGKILL, all at once. */
    public void killAll() throws InterruptedException {
        kill(alive());
    }

    @Override
    public void stop(String node) throws InterruptedException {
        processes.stop(name(node), STOPPING);
    }

    @Override
    public void pause(String node, boolean paused) throws IOException, InterruptedException {
        Running process = process(node);
        String signal = paused ? "-STOP" : "-CONT";
        int exit = new ProcessBuilder("kill", signal, Long.toString(process.pid())).inheritIO().start().waitFor();
        if (exit != 0) {
            throw new IOException("kill " + signal + " of " + process.name() + " ended with exit code " + exit);
        }
    }

    /** Starts a new node, adds it as a learner and makes it a voter. */
    public void join(Place place) throws IOException, InterruptedException {
        String node = place.name();
        places.add(files.newcomer(place));
        startNode(node);
        administrate(ApiRequest.post("/v1/cluster/learners",
                JsonNodes.object().put("node", node).put("region", place.region()).put("peer", place.peer())),
                "add " + node);
        awaitAnswer(node);
        ApiRequest vote = ApiRequest.post("/v1/cluster/voters", JsonNodes.object().put("node", node));
        // a request whose answer came too late may have taken effect, and its repetition is refused
        Waiting.until(node + " votes", STARTING,
                () -> leader().filter(leader -> accepted(leader, vote) || votes(leader, node)).isPresent());
    }

    private boolean votes(String leader, String node) {
        try {
            return client(leader).need(ApiRequest.get("/v1/cluster").within(ANSWER)).json().path("members")
                    .valueStream()
                    .anyMatch(member -> member.path("node").asText().equals(node) && member.path("voter").asBoolean());
        } catch (UserError unreachable) {
            return false;
        }
    }

    /** Removes a node from the cluster and ends its process. */
    public void remove(String node) throws InterruptedException {
        administrate(ApiRequest.delete("/v1/cluster/members/" + node), "remove " + node);
        kill(node);
        places.removeIf(place -> place.name().equals(node));
    }

    /** Only the leader does it, and only when nothing else is under way: asks until it is done. */
    private void administrate(ApiRequest call, String what) throws InterruptedException {
        Waiting.until(what + " is done", STARTING, () -> leader().filter(leader -> accepted(leader, call)).isPresent());
    }

    private boolean accepted(String node, ApiRequest call) {
        try {
            return client(node).send(call.within(ANSWER)).ok();
        } catch (UserError unreachable) {
            return false;
        }
    }

    @Override
    public void close() {
        processes.close();
    }
}
