package io.althing.chaos.script;

import io.althing.chaos.arena.Arena;
import io.althing.chaos.arena.Link;
import io.althing.chaos.arena.LinkFault;
import io.althing.chaos.arena.Links;
import io.althing.chaos.arena.Shell;
import io.althing.chaos.check.RecoveryCheck;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.client.ApiClient;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;

/** A cluster of somebody's own, hurt by the commands its configuration names. It remembers what is left to undo. */
final class TargetArena implements Arena, Links {
    private static final Map<String, String> UNDONE_BY = Map.of("kill", "start", "stop", "start", "pause", "resume",
            "cut", "heal");

    private final TargetConfig config;
    private final Map<String, Integer> starts = new ConcurrentHashMap<>();
    private final Set<Undo> owed = new LinkedHashSet<>();
    private final ApiClient client;
    private final long firstEntry;
    private final Duration patience;
    private volatile boolean closed;
    private final AtomicReference<Exception> firstFailure = new AtomicReference<>();

    private record Undo(String command, String node) {}

    TargetArena(TargetConfig config, ApiClient client, long firstEntry) {
        this(config, client, firstEntry, LoopbackCluster.STARTING);
    }

    /** @param patience with one command; nothing is healed while it runs */
    TargetArena(TargetConfig config, ApiClient client, long firstEntry, Duration patience) {
        this.config = config;
        this.client = client;
        this.firstEntry = firstEntry;
        this.patience = patience;
    }

    /** A command that fails may have done its harm, so its undoing is owed before it runs. */
    private synchronized void run(String command, Map<String, String> names) throws IOException {
        requireOpen();
        String undo = UNDONE_BY.get(command);
        if (undo != null) {
            requireNoFailure();
            names.values().forEach(node -> owed.add(new Undo(undo, node)));
        }
        try {
            execute(command, names);
        } catch (IOException e) {
            faultFailed(e);
            throw e;
        }
        names.values().forEach(node -> owed.remove(new Undo(command, node)));
    }

    @Override
    public void faultFailed(Exception why) {
        firstFailure.compareAndSet(null, why);
    }

    private void requireNoFailure() {
        Exception first = firstFailure.get();
        if (first != null) {
            throw new UserError(ExitCode.REFUSED, "an earlier fault failed: " + first.getMessage(), first);
        }
    }

    /** Closes it and undoes every fault that is not healed; returns what could not be undone. */
    List<String> undo() {
        // before the wait for a running command: the fault's next command would get the lock first
        close();
        return undoOwed();
    }

    private synchronized List<String> undoOwed() {
        List<String> failed = new ArrayList<>();
        for (Undo undo : owed) {
            try {
                execute(undo.command(), Map.of("node", undo.node()));
            } catch (IOException e) {
                failed.add(undo.command() + " " + undo.node() + " by hand: " + e.getMessage());
            }
        }
        owed.clear();
        return failed;
    }

    /** A fault that is in place may be what keeps a leader away, and nothing is healed during the wait. */
    @Override
    public synchronized Duration quorumPatience() {
        return owed.isEmpty() ? LoopbackCluster.STARTING : RecoveryCheck.bound(electionTimeout()).multipliedBy(3);
    }

    @Override
    public boolean stopped() {
        return closed;
    }

    private void requireOpen() {
        if (closed) {
            throw new UserError(ExitCode.REFUSED, "the drill was stopped");
        }
    }

    private void execute(String command, Map<String, String> names) throws IOException {
        String line = Objects.requireNonNull(config.commands().get(command), command);
        for (Map.Entry<String, String> name : names.entrySet()) {
            line = line.replace("{" + name.getKey() + "}", name.getValue());
        }
        Shell.within(patience, line);
    }

    @Override
    public List<String> nodes() {
        return List.copyOf(config.nodes().keySet());
    }

    private TargetConfig.Node node(String name) {
        return Objects.requireNonNull(config.nodes().get(name), () -> "there is no node " + name);
    }

    @Override
    public String region(String node) {
        return node(node).region();
    }

    @Override
    public URI api(String node) {
        return node(node).api();
    }

    @Override
    public String token() {
        return config.token();
    }

    @Override
    public ApiClient client(String node) {
        requireOpen();
        return client.only(node);
    }

    @Override
    public Optional<SSLContext> tls() {
        return config.tls();
    }

    @Override
    public String registerModel() {
        return config.model();
    }

    @Override
    public boolean shared() {
        return true;
    }

    @Override
    public long firstEntry() {
        return firstEntry;
    }

    @Override
    public Duration electionTimeout() {
        return config.electionTimeout();
    }

    @Override
    public Links network() {
        return this;
    }

    @Override
    public String name() {
        return "its own";
    }

    @Override
    public boolean can(LinkFault fault) {
        return fault instanceof LinkFault.Drop && config.commands().containsKey("cut");
    }

    @Override
    public void apply(LinkFault fault, Set<Link> links) throws IOException {
        if (!(fault instanceof LinkFault.Drop)) {
            throw UserError.usage("a cluster of your own can only be cut, not " + fault);
        }
        for (Link link : links) {
            run("cut", Map.of("from", link.from(), "to", link.to(), "node", link.to()));
        }
    }

    @Override
    public void heal() throws IOException {
        for (String node : nodes()) {
            run("heal", Map.of("node", node));
        }
    }

    @Override
    public int life(String node) {
        return starts.getOrDefault(node, 0);
    }

    @Override
    public Optional<String> gone(String node) {
        return Optional.empty();
    }

    @Override
    public void kill(List<String> nodes) throws IOException {
        for (String node : nodes) {
            run("kill", Map.of("node", node));
        }
    }

    @Override
    public void stop(String node) throws IOException {
        run("stop", Map.of("node", node));
    }

    @Override
    public void startNode(String node) throws IOException {
        starts.merge(node, 1, Integer::sum);
        run("start", Map.of("node", node));
    }

    @Override
    public void pause(String node, boolean paused) throws IOException {
        run(paused ? "pause" : "resume", Map.of("node", node));
    }

    @Override
    public void close() {
        closed = true;
    }
}
