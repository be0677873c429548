package io.althing.local;

import io.althing.answer.ClusterStatus;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.files.JvmFlags;
import io.althing.local.Processes.Running;
import io.althing.node.process.ConfigException;
import io.althing.node.process.DataLock;
import io.althing.node.process.StartupChecks;
import io.althing.registry.values.Region;
import io.althing.relay.RegionLinks;
import io.althing.relay.RegionLinks.Link;
import io.althing.relay.RelayControl;
import io.althing.web.Http;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A cluster of child processes with a relay in every link between regions. Closing it stops all of them; the data stays. */
public final class LocalCluster implements AutoCloseable {
    public static final List<String> FLAGS = JvmFlags.of("local");
    /** An agent speaks TLS to nodes alone, and they agree on X25519; a key of another curve would be made for nothing. */
    private static final List<String> AGENT_FLAGS = List.of("-Djdk.tls.namedGroups=x25519");
    private static final Duration CONNECTING = Duration.ofSeconds(2);
    private static final Duration STOP = Duration.ofSeconds(10);

    private final String clusterId;
    private final ClusterFiles files;
    private final DataLock lock;
    private final RegionLinks links;
    private final RelayControl control;
    private final Await await;
    private final Consumer<String> tell;
    private final ClusterProcesses processes = new ClusterProcesses();
    private final HttpClient http;
    private volatile boolean stopping;

    private LocalCluster(String clusterId, ClusterFiles files, DataLock lock, Consumer<String> tell)
            throws IOException {
        this.lock = lock;
        this.await = new Await(this::work, tell);
        this.tell = tell;
        this.clusterId = clusterId;
        this.files = files;
        this.http = Http.client(CONNECTING, files.endpointsOf(clusterId).tls());
        this.links = links(files);
        this.control = RelayControl.start(files.ports().control(), links);
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Starts the relays between the regions' nodes. */
    public static RegionLinks links(ClusterFiles files) throws IOException {
        var links = new RegionLinks();
        for (Region from : files.ports().regions()) {
            for (Region to : files.others(from)) {
                links.add(new Link(from, to), files.ports().raftRelay(from, to), loopback(files.ports().raft(to)));
                links.add(new Link(from, to), files.ports().apiRelay(from, to), loopback(files.ports().api(to)));
            }
        }
        return links;
    }

    /**
     * Writes the files and starts the relays; no process yet.
     *
     * @param tell hears what is waited for when it takes long, and of nodes that were removed
     * @throws UserError if ports are taken, naming them, or another cluster runs on the files; nothing was started then
     */
    public static LocalCluster prepare(String clusterId, ClusterFiles files, Path policies, Consumer<String> tell) {
        List<Integer> taken = files.ports().taken();
        if (!taken.isEmpty()) {
            throw UserError.usage("port" + (taken.size() > 1 ? "s " : " ")
                    + taken.stream().map(Object::toString).collect(Collectors.joining(", "))
                    + " in use; stop what listens there, or choose others with --base-port");
        }
        try {
            StartupChecks.requireLibraries();
            StartupChecks.requireWritable(files.home());
            StartupChecks.requireLibraries(files.home(),
                    "; name a directory on another file system with `up --data` or `demo --output`");
            DataLock lock = DataLock.take(files.home(), "for this cluster");
            try {
                files.prepare(clusterId, policies);
                return new LocalCluster(clusterId, files, lock, tell);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (ConfigException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, "the cluster's files in " + files.home() + " cannot be written: "
                    + FileErrors.with(e), e);
        }
    }

    /** Starts every node; returns at once. */
    public void startNodes() throws IOException {
        for (Region region : files.ports().regions()) {
            startNode(region);
        }
    }

    /** Starts every agent; returns at once. */
    public void startAgents() throws IOException {
        for (Region region : files.ports().regions()) {
            startAgent(region);
        }
    }

    /** Starts, or starts again, a region's node. */
    public void startNode(Region region) throws IOException {
        start("node", region, files.nodeConfig(region));
    }

    /** Starts, or starts again, a region's agent. */
    public void startAgent(Region region) throws IOException {
        start("agent", region, files.agentConfig(region));
    }

    /** @param role node or agent; its log and its own directory, with its temporary files, are named after it */
    private void start(String role, Region region, Path config) throws IOException {
        Path home = files.region(region);
        List<String> flags = new ArrayList<>(FLAGS);
        if (role.equals("agent")) {
            flags.addAll(AGENT_FLAGS);
        }
        flags.add("-Dalthing.launcher=" + ProcessHandle.current().pid());
        flags.add("-Djava.io.tmpdir=" + Files.createDirectories(home.resolve(role).resolve("tmp")));
        processes.start(name(role, region), home.resolve(role + ".log"),
                Processes.java(flags, "io.althing.cli.Althing", role, "--config", config.toString()), Map.of());
        endpoints().write(files.endpoints());
    }

    private static String name(String role, Region region) {
        return "the " + role + " of " + region;
    }

    /** A region's node process, if it was started. */
    public Optional<Running> node(Region region) {
        return processes.find(name("node", region));
    }

    /** The regions, in their order. */
    public List<Region> regions() {
        return files.ports().regions();
    }

    /** The cluster's files. */
    public ClusterFiles files() {
        return files;
    }

    /** The links between regions, to cut and heal. */
    public RegionLinks links() {
        return links;
    }

    /** The cluster's addresses as of now. */
    public Endpoints endpoints() {
        return files.endpointsOf(clusterId, region -> pid("node", region), region -> pid("agent", region));
    }

    private long pid(String role, Region region) {
        return processes.find(name(role, region)).map(Running::pid).orElse(0L);
    }

    /** A client acting as the principal; an empty name reads only. */
    public ApiClient client(String principal) {
        return ApiClient.of(endpoints(), http,
                Tokens.read(files.tokens()).of(principal.isEmpty() ? Principals.VIEWER : principal));
    }

    /** What the agents' operations ports ask for. */
    public String operationsToken() {
        return Tokens.read(files.tokens()).of(Principals.OPERATIONS).orElseThrow();
    }

    /** By which a proxy proves itself to the gateways. */
    public String proxyToken() {
        return Tokens.read(files.tokens()).of(Principals.PROXY).orElseThrow();
    }

    /** Waits for this cluster: as long as its processes work. */
    public Await await() {
        return await;
    }

    /** Seconds of processor time the cluster's processes have used; at rest they use less than one in half a minute. */
    private long work() {
        return processes.all().stream().mapToLong(Running::processorSeconds).sum();
    }

    /** Returns when every region's node answers, with or without a leader. */
    public void awaitNodes(Duration patience) throws InterruptedException {
        for (Region region : regions()) {
            ApiClient client = client("").only(region.value());
            until("the node of " + region + " to answer", patience, () -> answers(client, "/healthz"));
        }
    }

    /** Waits until every region's node is ready and knows a leader, or was removed from the cluster; returns the regions of the ready ones. */
    public List<Region> awaitReady(Duration patience) throws InterruptedException {
        ApiClient viewer = client("");
        List<Region> ready = new ArrayList<>();
        for (Region region : regions()) {
            ApiClient client = viewer.only(region.value());
            until("the node of " + region + " to be ready", patience,
                    () -> answers(client, "/readyz") ? ready.add(region) : tellsIfRemoved(viewer, region));
        }
        return ready;
    }

    private boolean tellsIfRemoved(ApiClient viewer, Region region) {
        boolean removed = files.others(region).stream()
                .flatMap(other -> ask(viewer.only(other.value()), "/v1/cluster").stream())
                .map(answer -> answer.as(ClusterStatus.class))
                .anyMatch(status -> status.leads() && status.members().stream()
                        .noneMatch(member -> member.node().value().equals(ClusterFiles.node(region))));
        if (removed) {
            tell.accept("the node of " + region + " was removed from the cluster, so that region serves nothing");
        }
        return removed;
    }

    /** Returns when every gateway answers. */
    public void awaitGateways(Duration patience) throws InterruptedException {
        for (Endpoints.RegionEndpoint region : endpoints().regions()) {
            ApiClient gateway = new ApiClient(List.of(new ApiClient.Place(region.region(), region.gateway())),
                    Optional.empty());
            until("the gateway of " + region.region() + " to answer", patience,
                    () -> answers(gateway, "/v2/health/live"));
        }
    }

    /** Waits for something that needs every process, and fails at once if one has ended. */
    public void until(String what, Duration patience, BooleanSupplier condition) throws InterruptedException {
        await.until(what, patience, () -> {
            requireAlive();
            try {
                return condition.getAsBoolean();
            } catch (UserError e) {
                // on a starved machine the nodes lose their quorum for a moment
                if (e.exitCode() != ExitCode.UNREACHABLE) {
                    throw e;
                }
                return false;
            }
        });
    }

    /** @throws UserError if a process ended by itself, with its last words */
    public void requireAlive() {
        processes.all().forEach(ClusterProcesses::requireAlive);
    }

    /** Tells of each process started so far that ends before the cluster is stopped. */
    public void tellEnds(Consumer<String> tell) {
        processes.all().forEach(child -> {
            var _ = child.process().onExit().thenAccept(ended -> {
                if (!stopping) {
                    tell.accept(child.name() + " ended with exit code " + ended.exitValue()
                            + " and stays down until the cluster is started again; its log: " + child.log());
                }
            });
        });
    }

    /** Gives the processes time to stop when this JVM is told to end; without this they are killed. */
    public void stopAtExit() {
        processes.atExit(this::stop);
    }

    /** Whether it is being stopped, or has been. */
    public boolean stopping() {
        return stopping;
    }

    private static boolean answers(ApiClient client, String path) {
        return ask(client, path).isPresent();
    }

    private static Optional<ApiResponse> ask(ApiClient client, String path) {
        try {
            return Optional.of(client.send(ApiRequest.get(path).within(Duration.ofSeconds(1)))).filter(ApiResponse::ok);
        } catch (UserError e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Stops every process and relay; harmless if they are stopped. */
    public void stop() {
        stopping = true;
        try {
            processes.stopAll(STOP);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        processes.close();
        control.close();
        links.close();
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
