package io.althing.serving.onnx;

import io.althing.files.Trees;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.onnx.ModelSession.Blame;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.LoadingOrder;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.Role;
import io.althing.serving.runtime.TimeLimits;
import io.althing.serving.runtime.VersionFiles;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs ONNX files in sandboxed processes: no model can read a key or end the agent. Versions share processes, but for those that are being judged,
 * have crashed or are suspected of it. A shared process that ends fails no question and counts against no version: the questions are asked again,
 * those that may have ended it each in a process of its own.
 */
public final class ModelProcesses implements ModelRuntime {
    /** What a process may use if nobody says otherwise. */
    public static final long USUAL_MEMORY = 4L << 30;

    private static final Logger LOG = LoggerFactory.getLogger(ModelProcesses.class);
    /** Every system takes a socket's path of 100 bytes, and 30 of them are for its own directory and name. */
    private static final int LONGEST_PATH = 70;
    /** So many versions on probation get their own processes. All models may be on probation at once. */
    private static final int MOST_FOR_PROBATION = 8;
    /** So long a version runs alone when it is first suspected, and twice as long each further time. */
    private static final Duration SUSPICION = Duration.ofMinutes(10);
    private static final Duration CENTURY = Duration.ofDays(36_500);
    private static final Duration BETWEEN_TIDYING = Duration.ofSeconds(2);
    /** After a restart the processors are for the versions that are not served yet. */
    private static final Duration AFTER_LOADING = Duration.ofSeconds(1);

    private final Settings settings;
    private final Sandbox sandbox;
    private final ModelProcess.Terms terms;
    private final ModelMemory memory;
    private final Set<ModelProcess> processes = ConcurrentHashMap.newKeySet();
    private final Set<PlacedVersion> versions = ConcurrentHashMap.newKeySet();
    /** It outlasts a version's handle, since one that crashes while it loads is tried again. */
    private final Map<Name, Suspicion> suspicions = new ConcurrentHashMap<>();
    /** Held while a shared process is chosen or started, so that one is started for many versions. */
    private final Lock choosing = new ReentrantLock();
    private final ComparedApart apart = new ComparedApart();
    private final LoadingOrder order = new LoadingOrder();
    private final Semaphore untidy = new Semaphore(0);
    private final AtomicBoolean tidies = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor starts = new ScheduledThreadPoolExecutor(1,
            Thread.ofPlatform().name("models").daemon(true).factory());
    private volatile long loaded;

    /**
     * @param memoryBytes how much memory a process may use
     * @param patience how long a caller is kept waiting
     * @param shares whether versions may share processes at all
     * @param temporary where sockets and links to files are made; may be relative, which it is not in a model's process
     */
    record Settings(long memoryBytes, Duration patience, boolean shares, Path temporary, LongSupplier nanoClock) {}

    private record Name(ModelName model, VersionId version) {
        Name(WantedVersion wanted) {
            this(wanted.model(), wanted.version());
        }
    }

    private record Suspicion(long since, Duration length) {}

    /** See {@link Settings}. */
    public ModelProcesses(long memoryBytes, Duration patience, boolean shares, ModelMemory memory) {
        this(new Settings(memoryBytes, patience, shares, Path.of(System.getProperty("java.io.tmpdir")),
                System::nanoTime), memory);
    }

    /** With the usual patience, and the usual limit for all its processes. */
    public ModelProcesses(long memoryBytes) {
        this(memoryBytes, Loading.USUAL_DEADLINE, true, new ModelMemory());
    }

    ModelProcesses(Settings settings, ModelMemory memory) {
        this.settings = settings;
        this.sandbox = Sandbox.of(settings.memoryBytes());
        // a version asks through at most one connection of each kind for each processor
        this.terms = new ModelProcess.Terms(2 * Runtime.getRuntime().availableProcessors() + 32, new TimeLimits(),
                settings.patience(), settings.memoryBytes());
        this.memory = memory;
        this.loaded = now();
        memory.add(this);
    }

    @Override
    public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared)
            throws ModelLoadException {
        return load(new WantedVersion(model, version, artifact, declared), Role.RESERVE);
    }

    @Override
    public LoadedModel load(WantedVersion given, Role role) throws ModelLoadException {
        var wanted = new WantedVersion(given.model(), given.version(), given.artifact().toAbsolutePath(),
                given.declared());
        try {
            var version = new PlacedVersion(this, wanted, VersionFiles.size(wanted.artifact()), role);
            versions.add(version);
            loaded = now();
            if (!tidies.getAndSet(true)) {
                Thread.ofPlatform().name("models-tidying").daemon().start(this::keepTidy);
            }
            return version;
        } catch (IOException e) {
            throw new ModelLoadException(wanted.model(), wanted.version(), "its files cannot be read: " + e, e);
        }
    }

    /**
     * Loads a version in the process in which it belongs.
     *
     * @param not the process that it leaves
     */
    ModelSession open(WantedVersion wanted, long bytes, Role role, Optional<ModelProcess> not)
            throws ModelLoadException {
        while (true) {
            boolean alone = getsOwn(wanted, role);
            // few run alone, and the start of their processes must not keep others from one that runs
            try (LoadingOrder.Turn _ = alone ? () -> {} : order.next()) {
                // a file is in memory twice while it is read
                memory.makeRoom(2 * bytes + (alone ? ModelProcess.EMPTY_BYTES : 0), now());
                ModelSession session = alone ? start(bytes, Optional.of(role)) : share(bytes, not);
                if (loads(session, wanted)) {
                    return session;
                }
            } catch (IOException e) {
                throw ModelLoadException.forNow(wanted.model(), wanted.version(),
                        "its process does not run: " + e.getMessage(), e);
            }
        }
    }

    /** Not if it is to be tried in another process. */
    private boolean loads(ModelSession session, WantedVersion wanted) throws ModelLoadException {
        try {
            session.load(wanted);
            return true;
        } catch (ModelLoadException e) {
            Optional<ModelSession.End> end = session.ended();
            session.close();
            if (end.isEmpty()) {
                throw e;
            }
            if (end.get().blame() == Blame.CULPRIT) {
                convict(wanted);
                throw e;
            }
            end.filter(its -> its.blame() == Blame.SUSPECT).ifPresent(its -> suspect(wanted, its.why()));
            return false;
        }
    }

    /** The fullest process comes first, so that others can become empty. */
    private ModelSession share(long bytes, Optional<ModelProcess> not) throws IOException {
        record Filled(ModelProcess process, int versions) {}
        choosing.lock();
        try {
            for (Filled each : processes.stream().map(process -> new Filled(process, process.versions()))
                    .filter(other -> !not.equals(Optional.of(other.process())))
                    .sorted(Comparator.comparingInt(Filled::versions).reversed()).toList()) {
                Optional<ModelSession> admitted = each.process().admit(bytes);
                if (admitted.isPresent()) {
                    return admitted.get();
                }
            }
            return start(bytes, Optional.empty());
        } finally {
            choosing.unlock();
        }
    }

    private ModelSession start(long bytes, Optional<Role> alone) throws IOException {
        // systems remove temporary directories that were unused for some days, so none is kept between starts
        Path temporary = Files.createDirectories(settings.temporary().toAbsolutePath());
        boolean fits = temporary.toString().getBytes(StandardCharsets.UTF_8).length <= LONGEST_PATH;
        Path sockets = Files.createTempDirectory(fits ? temporary : Path.of("/tmp"), "models");
        Path files = Files.createTempDirectory(temporary, "models");
        try {
            ModelProcess process = ModelProcess.start((socket, times) -> process(socket, times, files),
                    sockets.resolve("m"), files, terms);
            ModelSession session = process.first(bytes, alone);
            processes.add(process);
            var _ = process.end().thenAccept(why -> ended(process, why));
            return session;
        } catch (IOException e) {
            Trees.delete(files);
            throw e;
        } finally {
            Trees.delete(sockets);
        }
    }

    private Process process(Path socket, int times, Path files) throws IOException {
        try {
            // a sandbox ends with the thread that started it, and this one stays
            return starts.submit(() -> sandbox.start(List.of(files, socket.resolveSibling("")),
                    ModelServer.class.getName(), List.of(socket.toString(), "" + times,
                            "" + ModelConnections.LONGEST_ANSWER, "" + patience().toMillis())))
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } catch (RejectedExecutionException e) {
            throw new IOException("the agent stops", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the agent stops", e);
        }
    }

    private void ended(ModelProcess process, String why) {
        processes.remove(process);
        if (process.versions() > 1 && !starts.isShutdown()) {
            LOG.error("a process with {} versions has ended: {}; they are loaded again", process.versions(), why);
        }
        VersionFiles.clear(process.files())
                .ifPresent(e -> LOG.warn("{} cannot be deleted: {}", process.files(), e.toString()));
    }

    /** Whether the version gets a process of its own now, if it has none for that role yet. */
    boolean getsOwn(WantedVersion wanted, Role role) {
        return barred(wanted) || switch (role) {
            case COMPARED -> apart.admits(wanted.model(), memory.pairs(), now());
            case PROBATION -> now() - loaded >= AFTER_LOADING.toNanos() && kept(role) < MOST_FOR_PROBATION
                    && memory.hasRoom(2 * ModelProcess.EMPTY_BYTES);
            case STABLE, RESERVE -> false;
        };
    }

    private long kept(Role role) {
        return processes.stream().filter(process -> process.keptFor(role)).count();
    }

    /** Whether it must not be in a process with others. */
    private boolean barred(WantedVersion wanted) {
        return !settings.shares() || Optional.ofNullable(suspicions.get(new Name(wanted)))
                .filter(suspicion -> now() - suspicion.since() < suspicion.length().toNanos()).isPresent();
    }

    /** Whether another process than this one would take a version. */
    boolean hasPlace(long bytes, ModelProcess not) {
        return processes.stream().anyMatch(other -> !other.equals(not) && other.takes(bytes));
    }

    /** @param why a clause on what happened to the process that it shared */
    void suspect(WantedVersion wanted, String why) {
        if (!barred(wanted)) {
            Suspicion now = suspicions.merge(new Name(wanted), new Suspicion(now(), SUSPICION),
                    (last, next) -> new Suspicion(next.since(), last.length().multipliedBy(2)));
            LOG.warn("{} {} runs alone for {} minutes, since it may have harmed a shared process: {}", wanted.model(),
                    wanted.version(), now.length().toMinutes(), why);
        }
    }

    /** It has crashed by itself. */
    void convict(WantedVersion wanted) {
        suspicions.put(new Name(wanted), new Suspicion(now(), CENTURY));
    }

    /** A version that was unloaded is needed, and so may be its rollback target. */
    void returns(PlacedVersion version) {
        versions().filter(other -> ModelMemory.staysWithItsModel(other)
                && other.wanted().model().equals(version.wanted().model())).forEach(PlacedVersion::recall);
    }

    void forget(PlacedVersion version) {
        versions.remove(version);
    }

    void tidySoon() {
        untidy.release();
    }

    private void keepTidy() {
        while (!starts.isShutdown()) {
            try {
                tidy();
                var _ = untidy.tryAcquire(BETWEEN_TIDYING.toMillis(), TimeUnit.MILLISECONDS);
                untidy.drainPermits();
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    /** Keeps to the limit of memory, and moves one version after the other to where it belongs. */
    synchronized void tidy() {
        try {
            processes.forEach(ModelProcess::measure);
            memory.makeRoom(0, now());
            apart.follow(versions().filter(version -> version.role() == Role.COMPARED)
                    .map(version -> version.wanted().model()).collect(Collectors.toSet()), now());
            for (Role role : List.of(Role.values()).reversed()) {
                versions().filter(version -> version.role() == role && !starts.isShutdown())
                        .forEach(PlacedVersion::settle);
            }
        } catch (RuntimeException e) {
            LOG.error("versions could not be moved between processes; trying again", e);
        }
    }

    Stream<PlacedVersion> versions() {
        return versions.stream();
    }

    /** The bytes of all its processes. */
    long memory() {
        return processes.stream().mapToLong(ModelProcess::memory).sum();
    }

    long now() {
        return settings.nanoClock().getAsLong();
    }

    Duration patience() {
        return settings.patience();
    }

    ScheduledExecutorService clock() {
        return starts;
    }

    @Override
    public String platform() {
        return "onnxruntime";
    }

    /** Models that are still open end with this process. */
    @Override
    public void close() {
        starts.shutdown();
        memory.remove(this);
        tidySoon();
    }
}
