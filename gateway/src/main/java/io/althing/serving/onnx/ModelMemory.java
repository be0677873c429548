package io.althing.serving.onnx;

import com.sun.management.OperatingSystemMXBean;
import io.althing.registry.values.ModelName;
import io.althing.serving.runtime.Role;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of all of an agent's ONNX processes. Above its limit, the versions that have been idle for longest are unloaded. Those that are in
 * use stay, whatever they take. Safe for use by several threads.
 */
public final class ModelMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ModelMemory.class);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(10);
    private static final long LEAST = 256 << 20;
    /** A version that takes more is not loaded within a rollback's usual time. */
    private static final long LARGE = 16 << 20;

    private final Set<ModelProcesses> backends = ConcurrentHashMap.newKeySet();
    private final Lock unloading = new ReentrantLock();
    private volatile long limit;
    private long warnAgain = System.nanoTime();

    /** With the {@linkplain #usualLimit usual limit}. */
    public ModelMemory() {
        limit = usualLimit();
    }

    /** Three quarters of the container's or else the machine's memory, less the agent's heap. */
    public static long usualLimit() {
        long all = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        return Math.max(LEAST, all / 4 * 3 - Runtime.getRuntime().maxMemory());
    }

    /** Holds from now on. */
    public void limit(long bytes) {
        limit = bytes;
    }

    void add(ModelProcesses backend) {
        backends.add(backend);
    }

    void remove(ModelProcesses backend) {
        backends.remove(backend);
    }

    private long used() {
        return backends.stream().mapToLong(ModelProcesses::memory).sum();
    }

    /** How many pairs of empty processes fit in half of the limit; at least one. */
    long pairs() {
        return Math.max(1, limit / 4 / ModelProcess.EMPTY_BYTES);
    }

    boolean hasRoom(long bytes) {
        return used() + bytes <= limit;
    }

    /** Whether it is a rollback target that stays loaded as long as its model's stable version does. */
    static boolean staysWithItsModel(PlacedVersion version) {
        return version.role() == Role.RESERVE && version.bytes() > LARGE;
    }

    /** Whether a shared process would end with it. Starting the next would take far longer than loading a small version. */
    private static boolean keepsProcess(PlacedVersion version) {
        return version.bytes() <= LARGE && version.session().map(ModelSession::process)
                .filter(process -> !process.kept() && process.versions() == 1).isPresent();
    }

    /**
     * Unloads idle versions until so much is free, or none is left.
     *
     * @param now by the versions' clock
     */
    void makeRoom(long bytes, long now) {
        if (hasRoom(bytes)) {
            return;
        }
        unloading.lock();
        try {
            for (PlacedVersion version : idle(now)) {
                if (hasRoom(bytes)) {
                    return;
                }
                if (!keepsProcess(version)) {
                    version.unload();
                }
            }
            if (!hasRoom(bytes) && System.nanoTime() - warnAgain >= 0) {
                warnAgain = System.nanoTime() + BETWEEN_WARNINGS.toNanos();
                LOG.warn("the ONNX versions that are in use need {} MiB, more than the {} MiB of totalModelMemory;"
                        + " give the agent more memory", (used() + bytes) >> 20, limit >> 20);
            }
        } finally {
            unloading.unlock();
        }
    }

    /** Those first that have been idle for longest. */
    private List<PlacedVersion> idle(long now) {
        record Idle(PlacedVersion version, long nanos) {}
        List<PlacedVersion> loaded = backends.stream().flatMap(ModelProcesses::versions)
                .filter(version -> !version.loading()).toList();
        Set<ModelName> served = loaded.stream().filter(version -> version.role() != Role.RESERVE)
                .map(version -> version.wanted().model()).collect(Collectors.toSet());
        return loaded.stream()
                .filter(version -> !(staysWithItsModel(version) && served.contains(version.wanted().model())))
                .map(version -> new Idle(version, now - version.used()))
                .filter(each -> each.nanos() >= IDLE.toNanos())
                .sorted(Comparator.comparingLong(Idle::nanos).reversed()).map(Idle::version).toList();
    }
}
