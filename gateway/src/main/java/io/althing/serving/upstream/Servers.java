package io.althing.serving.upstream;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** What is known of servers beyond a single version. Times are nanoseconds of a monotonic clock. Safe for use by several threads. */
final class Servers {
    static final Servers OF_THIS_PROCESS = new Servers(System::nanoTime);
    /** Shorter than the time between two rounds of a rollback's questions. */
    private static final Duration JUST_NOW = Duration.ofSeconds(2);

    private final LongSupplier nanoClock;
    private final Map<String, Absence> absences = new ConcurrentHashMap<>();
    /** The version of each model that a server last said it lacks. */
    private final Map<ModelName, Lack> lacks = new ConcurrentHashMap<>();

    private record Lack(VersionId version, long when) {}

    Servers(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    long now() {
        return nanoClock.getAsLong();
    }

    /** Of the server at an address: its versions are away together, however new one of them is. */
    Absence absence(URI at) {
        return absences.computeIfAbsent(at.getAuthority(), _ -> new Absence(now()));
    }

    /** Notes that the server has said it lacks a version. */
    void lacks(ModelName model, VersionId version) {
        lacks.put(model, new Lack(version, now()));
    }

    /** Whether it has just said so of another version of the same model. */
    boolean justLackedAnother(ModelName model, VersionId version) {
        Lack last = lacks.get(model);
        return last != null && !last.version().equals(version) && now() - last.when() < JUST_NOW.toNanos();
    }
}
