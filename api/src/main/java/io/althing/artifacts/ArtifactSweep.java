package io.althing.artifacts;

import io.althing.registry.Command;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes artifacts a day after somebody last asked for them: those that no version, stored file or policy names, and those that the region's
 * policy no longer has it keep, of which the registry is told first.
 */
public final class ArtifactSweep implements Runnable {
    /** How often that is worth a look. */
    public static final Duration EVERY = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(ArtifactSweep.class);
    private static final Duration GRACE = Duration.ofDays(1);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** The rest waits for the next run. */
    private static final int AT_ONCE = 10_000;

    private final RegistryStore registry;
    private final ArtifactStore artifacts;
    private final InstantSource clock;
    private final Confirmation.Reporter reporter;

    /** Does nothing until it is run. */
    public ArtifactSweep(RegistryStore registry, ArtifactStore artifacts, Confirmation.Reporter reporter,
            InstantSource clock) {
        this.registry = registry;
        this.reporter = reporter;
        this.artifacts = artifacts;
        this.clock = clock;
    }

    @Override
    public void run() {
        try {
            Instant since = clock.instant().minus(GRACE);

            read(this::forgettable).forEach(this::forget);
            long freed = artifacts.sweep(read(state -> KeptVersions.digests(state, reporter.region(), clock.instant())
                    .collect(Collectors.toSet())), since);
            if (freed > 0) {
                LOG.info("deleted {} bytes of artifacts that this region need not keep",
                        freed);
            }
        } catch (CompletionException | IOException e) {
            LOG.warn("artifacts that this region need not keep cannot be deleted: {}; trying again in an hour",
                    e.toString());
        }
    }

    /** As of now: a node that lags does not know yet who needs what. */
    private <T> T read(Function<RegistryState, T> query) {
        registry.read(new Consistency.Linearizable(PATIENCE), state -> true).join();
        return registry.read(new Consistency.Local(), query).join().value();
    }

    private List<ModelVersion> forgettable(RegistryState state) {
        var kept = new KeptVersions(state, reporter.region(), clock.instant());
        return KeptVersions.withFiles(state, "")
                .filter(version -> version.verifiedIn().contains(reporter.region()) && !kept.keeps(version))
                .limit(AT_ONCE).toList();
    }

    private void forget(ModelVersion version) {
        registry.propose(reporter.says("forget", version,
                new Command.ForgetArtifacts(version.model(), version.version(), reporter.region())), PATIENCE).join();
    }
}
