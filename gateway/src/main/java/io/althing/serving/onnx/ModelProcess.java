package io.althing.serving.onnx;

import io.althing.serving.onnx.ModelSession.Blame;
import io.althing.serving.runtime.Role;
import io.althing.serving.runtime.TimeLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process that runs one version or many, see {@link ModelServer}. It ends with its last version. If it ends sooner, only a version that had it
 * to itself is to blame. Safe for use by several threads.
 */
final class ModelProcess {
    /** About what it takes without a model. */
    static final long EMPTY_BYTES = 48 << 20;

    /** A run that can be stopped has stopped by then, on a busy machine too. */
    private static final Duration GRACE = Duration.ofSeconds(5);
    /** So long the other versions have for leaving a process in which one hangs. */
    private static final Duration LEAVING = Duration.ofMinutes(1);
    /** All of them are loaded again when it ends. */
    private static final int MOST_VERSIONS = 128;
    /**
     * Questions keep coming until the end is noticed, so the suspects are those with the oldest. A culprit that is not among them ends its next
     * process too, and is found there.
     */
    private static final int MOST_SUSPECTS = 4;

    private final Process process;
    private final Path files;
    private final Terms terms;
    private final ModelConnections connections = new ModelConnections(this);
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private final Set<ModelSession> sessions = new HashSet<>();
    /** Where Linux tells the memory of the JVM, which may be a grandchild. */
    private List<Path> statuses = List.of();
    private Optional<List<ModelSession>> suspects = Optional.empty();
    private int numbers;
    private boolean emptied;
    private volatile long measured;
    /** The role in which its only version got it to itself; empty while others may join. */
    private volatile Optional<Role> keptFor = Optional.empty();
    private volatile boolean stuck;

    /** Starts a process that connects to the socket so many times. */
    interface Starter {
        Process start(Path socket, int connections) throws IOException;
    }

    /**
     * What holds for all processes of a backend.
     *
     * @param connections how many questions threads may ask it at the same time, and how many connections event loops get
     * @param whole how long a caller is kept waiting
     * @param memoryBytes how much it may use
     */
    record Terms(int connections, TimeLimits limits, Duration whole, long memoryBytes) {}

    private ModelProcess(Process process, Path files, Terms terms) {
        this.process = process;
        this.files = files;
        this.terms = terms;
        var _ = process.onExit().thenAccept(ended -> end.complete(exit(ended.exitValue())));
    }

    /**
     * Starts a process and waits until it has connected.
     *
     * @param socket a path where nothing is yet; what is there afterwards is of no more use
     * @param files an empty directory that it can read
     * @throws IOException with a clause that says why it does not run
     */
    static ModelProcess start(Starter starter, Path socket, Path files, Terms terms) throws IOException {
        try (var door = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            door.bind(UnixDomainSocketAddress.of(socket), 2 * terms.connections());
            var started = new ModelProcess(starter.start(socket, 2 * terms.connections()), files, terms);
            var _ = started.end.thenRun(() -> ModelConnections.close(door));
            try (var limit = terms.limits().begin(ModelSession.LOADING, () -> started.kill("it did not start"))) {
                started.connections.accept(door, terms.connections());
                started.findStatuses();
                return started;
            } catch (IOException e) {
                throw new IOException(started.broke(e).join(), e);
            } finally {
                var _ = started.end.thenAccept(started::ended);
            }
        }
    }

    private synchronized void findStatuses() {
        statuses = Stream.concat(process.descendants().map(ProcessHandle::pid), Stream.of(process.pid()))
                .map(pid -> Path.of("/proc", "" + pid, "status")).toList();
    }

    /** Also for one that still runs but makes no sense any more. */
    private void ended(String why) {
        List<ModelSession> all = sessions();
        List<ModelSession> suspected = suspects();
        boolean alone = all.size() == 1 && !stuck;
        all.forEach(session -> session.ended(why,
                alone ? Blame.CULPRIT : suspected.contains(session) ? Blame.SUSPECT : Blame.INNOCENT));
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        connections.close();
    }

    /** As they were at the first sign of its end or of a hang. */
    synchronized List<ModelSession> suspects() {
        record Asked(ModelSession session, long since) {}
        if (suspects.isEmpty()) {
            suspects = Optional.of(sessions.stream().filter(ModelSession::busy)
                    .map(session -> new Asked(session, session.busySince()))
                    .sorted(Comparator.comparingLong(Asked::since)).limit(MOST_SUSPECTS).map(Asked::session).toList());
        }
        return suspects.get();
    }

    private synchronized List<ModelSession> sessions() {
        return List.copyOf(sessions);
    }

    synchronized int versions() {
        return sessions.size();
    }

    /**
     * Gives the first version its place.
     *
     * @param alone its role, if no other may join it
     */
    synchronized ModelSession first(long bytes, Optional<Role> alone) {
        keptFor = alone;
        var session = new ModelSession(this, ++numbers, bytes);
        sessions.add(session);
        if (end.isDone()) {
            session.ended(end.join(), numbers == 1 ? Blame.CULPRIT : Blame.INNOCENT);
        }
        return session;
    }

    /** Gives another version a place, if it {@link #takes} it. */
    synchronized Optional<ModelSession> admit(long bytes) {
        return takes(bytes) ? Optional.of(first(bytes, Optional.empty())) : Optional.empty();
    }

    /** Half of its memory stays for the runs. A directory that the system has swept away cannot be shown to it again. */
    synchronized boolean takes(long bytes) {
        return !kept() && !stuck && !emptied && suspects.isEmpty() && !end.isDone() && sessions.size() < MOST_VERSIONS
                && memory() + bytes <= terms.memoryBytes() / 2 && Files.isDirectory(files);
    }

    /** Whether it has one version, which no other may join from now on. */
    synchronized boolean keep(Role role) {
        keptFor = Optional.of(role).filter(_ -> sessions.size() == 1);
        return kept();
    }

    /** Lets other versions join. */
    void share() {
        keptFor = Optional.empty();
    }

    boolean kept() {
        return keptFor.isPresent();
    }

    boolean keptFor(Role role) {
        return keptFor.orElse(null) == role;
    }

    /** Whether a version hangs in it, so that all should leave. */
    boolean stuck() {
        return stuck;
    }

    /**
     * Takes out a version that nobody asks any more.
     *
     * @return whether the process goes on, and has to be told
     */
    boolean remove(ModelSession session) {
        synchronized (this) {
            sessions.remove(session);
        }
        return !endIfUseless() && !end.isDone();
    }

    private boolean endIfUseless() {
        synchronized (this) {
            if (!sessions.stream().allMatch(ModelSession::abandoned)) {
                return false;
            }
            emptied = true;
        }
        kill("it is not needed any more");
        return true;
    }

    /** A version has been moved away, though it may still have questions here. */
    void left() {
        if (stuck) {
            endIfUseless();
        }
    }

    /** Ends it if a question has no answer long after a caller's whole time, however little of that a queue has left. */
    TimeLimits.Limit limit(ModelSession session, Duration patience) {
        Duration longest = (patience.compareTo(terms.whole()) > 0 ? patience : terms.whole()).plus(GRACE);
        return terms.limits().begin(longest,
                () -> overdue(session, "it gave no answer within " + longest.toMillis() + " ms and was killed"));
    }

    /** Other versions get the time to leave it first. */
    void overdue(ModelSession session, String why) {
        session.hangs();
        if (stuck) {
            endIfUseless();
        } else if (versions() == 1) {
            kill(why);
        } else {
            var _ = suspects();
            stuck = true;
            var _ = end.completeOnTimeout(why, LEAVING.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    ModelConnections connections() {
        return connections;
    }

    /** Where the files of a version lie while it is loaded. */
    Path files() {
        return files;
    }

    /** Its bytes when they were last {@linkplain #measure measured}, and at least what its versions are expected to take. */
    synchronized long memory() {
        return Math.max(measured, EMPTY_BYTES + sessions.stream().mapToLong(ModelSession::bytes).sum());
    }

    /** Counts the memory that is its own and that the system cannot take back. */
    synchronized void measure() {
        measured = statuses.stream().mapToLong(ModelProcess::anonymous).sum();
    }

    private static long anonymous(Path status) {
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(line -> line.startsWith("RssAnon:")).limit(1)
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).sum();
        } catch (IOException | UncheckedIOException _) {
            return 0;
        }
    }

    /** Why it ended, a clause; completed when it has. */
    CompletableFuture<String> end() {
        return end;
    }

    /** A connection has failed, so it ends. That of a process that crashes breaks before the exit is known. */
    CompletableFuture<String> broke(Throwable how) {
        var _ = suspects();
        if (how instanceof ModelMessage.Unreadable) {
            kill("it sent " + how.getMessage());
        }
        return end.completeOnTimeout("its connection broke (" + how + ")", 1, TimeUnit.SECONDS);
    }

    /** Ends it, now. */
    void kill(String why) {
        end.complete(why);
    }

    /** A JVM that writes no core dump ends with 1 after a crash of native code. */
    private static String exit(int status) {
        return switch (status) {
            case 1 -> "it ended with exit code 1, as when ONNX Runtime crashes on the model or Java does not start";
            case ModelServer.NO_MEMORY -> "it had no memory left; see modelMemory in the agent's configuration";
            default -> status > 128
                    ? "signal " + (status - 128) + " ended it, as when native code crashes or memory is short"
                    : "it ended with exit code " + status;
        };
    }
}
