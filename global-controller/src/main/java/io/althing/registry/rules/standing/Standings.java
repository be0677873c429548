package io.althing.registry.rules.standing;

import io.althing.registry.Cause;
import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Standing;
import io.althing.registry.Table;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads a version's {@link Standing} in a region. */
public final class Standings {
    private Standings() {}

    public static Standing of(RegistryState state, ModelName model, Region region, VersionId version) {
        Optional<ModelVersion> registered = state.get(Table.VERSIONS, Table.key(model, version));
        Optional<Served> served = state.get(Table.SERVED, Table.key(model, region, version));
        if (registered.flatMap(row -> quarantineCause(state, row)).isPresent()) {
            return Standing.QUARANTINED;
        } else if (served.isEmpty()) {
            return Standing.UNTRIED;
        } else if (served.get().retired()) {
            return Standing.WITHDRAWN;
        } else if (registered.filter(ModelVersion::ready).isEmpty()) {
            return Standing.UNAVAILABLE;
        }
        return Rollouts.latest(state, model).filter(r -> r.version().equals(version) && doubted(state, r, region))
                .isPresent() ? Standing.DOUBTED : Standing.GOOD;
    }

    /**
     * Whether regions vote on the rollout's version, or a person has yet to decide what their vote left open; a resume decides nothing about a failed
     * analysis. An agent that dies before it reports its rollback leaves only its roll call, which outlasts the region's part in the rollout.
     */
    private static boolean doubted(RegistryState state, Rollout rollout, Region region) {
        boolean undecided = Rollouts.undecidedVote(state, rollout).isPresent() && Rollouts.runs(rollout)
                && (rollout.state() == Rollout.State.PAUSED || Rollouts.failedIn(state, rollout).isPresent());
        return undecided || Rollouts.voting(state, rollout)
                || RollCalls.rolledBack(state, region, rollout.id()).isPresent();
    }

    /** What the region served and confirmed as its target, and did not itself roll back since; newest first. */
    public static List<Served> served(RegistryState state, ServingTarget target) {
        return state.all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                .filter(s -> !s.retired()).sorted(Comparator.comparingLong(Served::lastIndex).reversed()).toList();
    }

    public static boolean sound(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version))
                .filter(v -> v.ready() && quarantineCause(state, v).isEmpty()).isPresent();
    }

    /** Why the version is quarantined: for itself or, in a segment, for its files. */
    public static Optional<Cause> quarantineCause(RegistryState state, ModelVersion version) {
        return version.quarantineCause().or(() -> Segment.heldBy(state, version.model())
                .flatMap(segment -> quarantinedOriginal(state, version, segment.model()))
                .map(original -> new Cause.SameFilesQuarantined(original.model(), original.version(),
                        original.quarantineCause().orElseThrow())));
    }

    public static Optional<ModelVersion> quarantinedOriginal(RegistryState state, ModelVersion copy, ModelName main) {
        return Index.Versions.QUARANTINED.of(state, main + "/")
                .filter(original -> sameFiles(original, copy)).findFirst();
    }

    /** Files that agents check a version with, and that have no part in its answers. */
    private static final Set<String> REFERENCES = Set.of("reference-profile.json", "reference-answers.json");

    public static boolean sameFiles(ModelVersion one, ModelVersion other) {
        return digests(one).equals(digests(other));
    }

    public static Set<Sha256> digests(ModelVersion version) {
        return version.artifacts().stream().filter(file -> !REFERENCES.contains(file.name())).map(Artifact::digest)
                .collect(Collectors.toSet());
    }

    /** The regions do not return to the version until they serve it again. */
    public static void withdraw(Draft draft, ModelName model, VersionId version, List<Region> regions) {
        regions.forEach(region -> draft.update(Table.SERVED, Table.key(model, region, version), Served::retire));
    }

    /** For itself, not for a main model's files. */
    public static boolean quarantined(RegistryState state, ModelName model, VersionId version) {
        return state.get(Table.VERSIONS, Table.key(model, version)).flatMap(ModelVersion::quarantineCause).isPresent();
    }
}
