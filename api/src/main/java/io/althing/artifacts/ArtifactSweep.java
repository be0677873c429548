package io.althing.artifacts;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    /** How long an upload that nothing names is usually kept. */
    public static final Duration GRACE = Duration.ofDays(1);

    private static final Logger LOG = LoggerFactory.getLogger(ArtifactSweep.class);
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
            long freed = sweep(Optional.empty(), GRACE).freedBytes();
            if (freed > 0) {
                LOG.info("deleted {} bytes of artifacts that this region need not keep",
                        freed);
            }
        } catch (CompletionException | IOException e) {
            LOG.warn("artifacts that this region need not keep cannot be deleted: {}; trying again in an hour",
                    e.toString());
        }
    }

    /**
     * What a sweep does.
     *
     * @param versions those whose files the region gives up
     * @param laterBytes of artifacts that nobody needs, but that were uploaded or named within the last day
     */
    public record Result(List<Forgotten> versions, long freedBytes, long laterBytes) {}

    /** @param bytes of all its files, also those that stay for other versions or as stored files */
    public record Forgotten(ModelName model, VersionId version, Instant createdAt, long bytes) {
        static Forgotten of(ModelVersion version) {
            return new Forgotten(version.model(), version.version(), version.createdAt(),
                    version.artifacts().stream().mapToLong(Artifact::size).sum());
        }
    }

    /**
     * Blocks, and needs a quorum.
     *
     * @param grace for which an upload waits for the version or file that is to name it
     */
    public Result sweep(Optional<String> caller, Duration grace) throws IOException {
        Instant now = clock.instant();
        List<Forgotten> forgotten = new ArrayList<>();
        for (ModelVersion version : read(
                state -> forgettable(state, new KeptVersions(state, reporter.region(), now)))) {
            if (forget(version)) {
                forgotten.add(Forgotten.of(version));
            }
        }
        Set<Sha256> named = read(
                state -> KeptVersions.digests(state, reporter.region(), now).collect(Collectors.toSet()));
        return new Result(forgotten, artifacts.sweep(named, now.minus(grace), caller),
                artifacts.sweepable(named, Instant.MAX));
    }

    /** What {@link #sweep} would do, under the region's policies or under one rule for all models. Changes nothing. */
    public Result preview(Optional<RegionPolicy.Retention> rule, Duration grace) throws IOException {
        Instant now = clock.instant();
        Function<RegistryState, KeptVersions> kept = state -> rule.map(tried -> new KeptVersions(state, tried, now))
                .orElseGet(() -> new KeptVersions(state, reporter.region(), now));
        Set<Sha256> named = read(
                state -> KeptVersions.digests(state, kept.apply(state)::keeps).collect(Collectors.toSet()));
        long freed = artifacts.sweepable(named, now.minus(grace));
        return new Result(read(state -> forgettable(state, kept.apply(state))).stream().map(Forgotten::of).toList(),
                freed,
                artifacts.sweepable(named, Instant.MAX) - freed);
    }

    /** As of now: a node that lags does not know yet who needs what. */
    private <T> T read(Function<RegistryState, T> query) {
        registry.read(new Consistency.Linearizable(PATIENCE), state -> true).join();
        return registry.read(new Consistency.Local(), query).join().value();
    }

    private List<ModelVersion> forgettable(RegistryState state, KeptVersions kept) {
        return KeptVersions.withFiles(state, "")
                .filter(version -> version.verifiedIn().contains(reporter.region()) && !kept.keeps(version))
                .limit(AT_ONCE).toList();
    }

    private boolean forget(ModelVersion version) {
        return registry.propose(reporter.says("forget", version,
                new Command.ForgetArtifacts(version.model(), version.version(), reporter.region())), PATIENCE).join()
                .accepted();
    }
}
