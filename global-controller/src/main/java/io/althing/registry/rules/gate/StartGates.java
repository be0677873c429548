package io.althing.registry.rules.gate;

import io.althing.registry.Cause;
import io.althing.registry.Index;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Served;
import io.althing.registry.Wait;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a region waits for before its first step: regions that its policy names, waves before its own, and versions that are too far apart. */
public record StartGates(RegistryState state, Place place, long agreedMillis) {

    static Optional<Wait> next(RegistryState state, Place place, long agreedMillis) {
        var gates = new StartGates(state, place, agreedMillis);
        return gates.compared().or(() -> !hold(state, place.rollout(), place.part())
                ? Optional.empty()
                : gates.required().or(gates::waves)
                        .or(() -> skew(state, place.rollout(), place.policy().gates().maxVersionSkew(), place.region())
                                .map(Wait.Skew::new)));
    }

    /** Where nothing can be compared, a region waits for those where it can. */
    private Optional<Wait> compared() {
        Rollout rollout = place.rollout();
        List<RegionRollout> judged = Rollouts.parts(state, rollout).stream().filter(p -> !p.unjudged(rollout.version()))
                .toList();
        boolean proven = judged.isEmpty() || (judged.stream().noneMatch(RegionRollout::open)
                && judged.stream().anyMatch(p -> promoted(state, rollout, p)));
        return proven || place.part().previous().isPresent()
                ? Optional.empty()
                : Optional.of(new Wait.NothingToCompare(place.at()));
    }

    private Region region() {
        return place.region();
    }

    /**
     * Whether the region waits for others. One that serves the version already does not, and a model's first version goes everywhere at once,
     * as does an urgent one.
     */
    public static boolean hold(RegistryState state, Rollout rollout, RegionRollout part) {
        return !rollout.urgent()
                && (!part.unjudged(rollout.version()) || (part.previous().isEmpty() && !firstVersion(state, rollout)));
    }

    /** Whether only this rollout has brought the model to any region. One that has gone back to nothing meanwhile still had it before. */
    private static boolean firstVersion(RegistryState state, Rollout rollout) {
        if (Rollouts.parts(state, rollout).stream().anyMatch(p -> p.previous().isPresent())) {
            return false;
        }
        return Targets.all(state, rollout.model()).stream().filter(t -> t.stable().isPresent())
                .allMatch(t -> Rollouts.part(state, rollout, t.region())
                        .filter(p -> p.previous().isEmpty()).isPresent());
    }

    /** A region that serves nothing to compare with goes after those that do, so they cannot wait for it. */
    private static boolean later(RegistryState state, Rollout rollout, RegionRollout other, RegionRollout part) {
        return other.previous().isEmpty() && !(part.previous().isEmpty() && hold(state, rollout, part));
    }

    /** Whether the version has the region's traffic. One that goes all at once is told so before it has loaded the version, and may fail to. */
    static boolean promoted(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.full() && (Rollouts.excused(state, part)
                || Targets.of(state, rollout.model(), part.region())
                        .filter(t -> t.confirmed()
                                || t.actual().filter(a -> a.answersWith(rollout.version())).isPresent())
                        .isPresent());
    }

    private Optional<RegionRollout> part(Region other) {
        return Rollouts.part(state, place.rollout(), other);
    }

    private Optional<Wait> required() {
        for (Region other : place.policy().gates().requires()) {
            boolean monitored = place.policy().gates().requiresMonitored().contains(other);
            Optional<RegionRollout> its = part(other);
            boolean done = its.filter(p -> !later(state, place.rollout(), p, place.part())).isEmpty()
                    || (promoted(state, place.rollout(), its.get())
                            && (!monitored || its.get().phase() == RegionRollout.Phase.PROMOTED));
            if (!done && !Rollouts.waived(state, place.rollout().id(), other)) {
                return Optional.of(new Wait.Required(region(), other, monitored));
            }
        }
        return Optional.empty();
    }

    private Optional<Wait> waves() {
        GlobalPolicy global = Policies.global(state, place.rollout().policySet());
        int wave = PolicyRules.wave(global, region());
        for (RegionRollout other : before(state, place.rollout(), place.part())) {
            if (other.open() || (other.full() && !promoted(state, place.rollout(), other))) {
                return Optional.of(new Wait.Wave(region(), wave + 1, other.region()));
            }
            long baked = agreedMillis - other.stepSince();
            boolean promoted = other.full();
            if (promoted && baked < global.bakeMillis()) {
                return Optional.of(new Wait.Bake(region(), other.region(), global.bakeMillis() - baked));
            }
        }
        return Optional.empty();
    }

    /** Regions of earlier waves, for which the region waits. */
    private static List<RegionRollout> before(RegistryState state, Rollout rollout, RegionRollout part) {
        GlobalPolicy global = Policies.global(state, rollout.policySet());
        int wave = PolicyRules.wave(global, part.region());
        return Rollouts.parts(state, rollout).stream().filter(p -> global.barrier() != GlobalPolicy.Barrier.FREE)
                .filter(p -> PolicyRules.wave(global, p.region()) < wave && !later(state, rollout, p, part))
                .filter(p -> p.full() || !Rollouts.excused(state, p)
                        || p.recovery() != RegionRollout.Recovery.NONE)
                .toList();
    }

    /**
     * Why two regions would wait for each other without end. No policies are agreed on that say so, but a region may come back after it was
     * removed, while a policy still requires it.
     */
    public static Optional<Cause> mutual(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = Rollouts.parts(state, rollout).stream().filter(RegionRollout::open).toList();
        return parts.stream().filter(part -> hold(state, rollout, part)).flatMap(part -> parts.stream()
                .filter(other -> ModelPolicies.of(state, rollout, part).gates().requires().contains(other.region())
                        && !later(state, rollout, other, part) && waitsFor(state, rollout, other, part))
                .<Cause>map(other -> Cause.Refused.of(RolloutRefusal.WAIT_FOR_EACH_OTHER, part.region(), other.region(),
                        rollout.model(), rollout.version())))
                .findFirst();
    }

    private static boolean waitsFor(RegistryState state, Rollout rollout, RegionRollout waiting,
            RegionRollout awaited) {
        GlobalPolicy global = Policies.global(state, rollout.policySet());
        boolean inLockstep = global.barrier() == GlobalPolicy.Barrier.LOCKSTEP
                && PolicyRules.wave(global, waiting.region()) == PolicyRules.wave(global, awaited.region())
                && !waiting.unjudged(rollout.version()) && !awaited.unjudged(rollout.version())
                && ModelPolicies.of(state, rollout, waiting).steps().stream().anyMatch(StartGates::splits);
        return inLockstep || (hold(state, rollout, waiting) && before(state, rollout, waiting).contains(awaited));
    }

    /** Lockstep holds up only a region in which some users get the version's answers and others do not. */
    private static boolean splits(RegionPolicy.Step step) {
        return !(step instanceof RegionPolicy.Step.Mirror) && step.basisPoints() > 0
                && step.basisPoints() < BasisPoints.FULL;
    }

    /** Why the region's wave never starts: every region of one before it rolled the version back. */
    public static Optional<Cause> unproven(RegistryState state, Rollout rollout, RegionRollout part) {
        GlobalPolicy global = Policies.global(state, rollout.policySet());
        return before(state, rollout, part).stream()
                .collect(Collectors.groupingBy(p -> PolicyRules.wave(global, p.region()), TreeMap::new,
                        Collectors.toList()))
                .values().stream()
                .filter(wave -> wave.stream().allMatch(RegionRollout::left)).findFirst()
                .map(wave -> new Cause.WaveRolledBack(part.region(), rollout.model(), rollout.version(),
                        wave.stream().map(RegionRollout::region).toList()));
    }

    /** Whether a region that has not begun requires this one, or only this one is left of a wave before it or of those that compare. */
    static boolean needed(RegistryState state, Rollout rollout, Region region) {
        GlobalPolicy global = Policies.global(state, rollout.policySet());
        List<RegionRollout> parts = Rollouts.parts(state, rollout);
        boolean lastJudge = parts.stream()
                .filter(p -> !p.unjudged(rollout.version()) && !p.left())
                .map(RegionRollout::region).toList().equals(List.of(region));
        return parts.stream().filter(RegionRollout::waiting)
                .anyMatch(p -> lastJudge || (ModelPolicies.of(state, rollout, p).gates().requires().contains(region)
                        && !Rollouts.waived(state, rollout.id(), region))
                        || (hold(state, rollout, p) && before(state, rollout, p).stream()
                                .filter(other -> !other.left())
                                .map(RegionRollout::region)
                                .filter(other -> PolicyRules.wave(global, other) == PolicyRules.wave(global, region))
                                .toList().equals(List.of(region))));
    }

    /** Why the region never starts: one that it requires had the version from an earlier rollout, and has gone back. */
    public static Optional<Cause> withdrawn(RegistryState state, Rollout rollout, RegionRollout part,
            List<Region> required) {
        if (rollout.urgent()
                || part.had(rollout.version())) {
            return Optional.empty();
        }
        // late harm quarantines a version and leaves it among those that the region has served
        boolean failed = !Standings.sound(state, rollout.model(), rollout.version());
        return required.stream()
                .filter(r -> !rollout.scope().contains(r) && Presence.present(state, r)
                        && !Rollouts.waived(state, rollout.id(), r) && !addedAgain(state, rollout, r))
                .filter(r -> Targets.of(state, rollout.model(), r)
                        .filter(t -> t.names(rollout.version()) || (!failed && Standings.served(state, t).stream()
                                .anyMatch(s -> s.version().equals(rollout.version()) && !failedSince(state, s))))
                        .isEmpty())
                .findFirst().map(r -> new Cause.RequiredWentBack(part.region(), r, rollout.version()));
    }

    /** A required region outside the rollout had a target at the request, unless it was absent or removed. Only a removal deletes that. */
    private static boolean addedAgain(RegistryState state, Rollout rollout, Region required) {
        return Targets.of(state, rollout.model(), required).isEmpty();
    }

    /** Whether the region's analysis found harm after it last confirmed the version. Lifting the quarantine does not bring that back there. */
    private static boolean failedSince(RegistryState state, Served served) {
        return Index.rollouts(state, served.model())
                .filter(r -> r.version().equals(served.version()))
                .flatMap(r -> Rollouts.part(state, r, served.region()).stream())
                .anyMatch(part -> part.revision() > served.lastIndex() && Rollouts.foundHarm(part));
    }

    /** Why the region may not take the version: regions outside the rollout serve too many others. */
    public static Optional<Cause> skew(RegistryState state, Rollout rollout, Optional<Integer> most, Region region) {
        if (most.isEmpty()) {
            return Optional.empty();
        }
        List<VersionId> others = Targets.all(state, rollout.model()).stream()
                .filter(t -> Rollouts.part(state, rollout, t.region())
                        .filter(p -> !p.left()).isEmpty())
                .filter(t -> Presence.present(state, t.region()) && !Rollouts.waived(state, rollout.id(), t.region()))
                .flatMap(t -> t.stable().stream()).filter(v -> !v.equals(rollout.version())).distinct().sorted()
                .toList();
        return most.filter(m -> others.size() > m).map(m -> new Cause.VersionSkew(region, rollout.model(), m, others));
    }
}
