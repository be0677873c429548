package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What still stands between a region and its next step. The state machine asks it before it accepts a step, and the planner
 * asks it to know what to propose and what to tell people, so the two can never disagree.
 */
public final class StepGates {
    /** The rule by which a closed window holds a region up. */
    public static final String WINDOW = "window";
    /** The rule by which a freeze holds a region up. */
    public static final String FROZEN = "frozen";
    /** The rule of a pause without a duration. */
    public static final String PERSON = "person";
    /** The rule of a monitoring that has seen the version fail, and was resumed. */
    public static final String FAILING = "failing";
    static final String EVIDENCE = "evidence";

    private StepGates() {}

    /**
     * Something that is being waited for.
     *
     * @param rule a stable word
     * @param detail in words for people
     */
    public record Wait(String rule, String detail) {}

    /** What the region's next step waits for, by the time the registry knows; empty if it may be taken now. */
    public static Optional<Wait> next(RegistryState state, RolloutId rollout, Region region, long agreedMillis) {
        return next(state, rollout, region, new Clock(clock(state).time(), agreedMillis));
    }

    /** What the region's next step waits for at that time; empty if it may be taken then. */
    public static Optional<Wait> next(RegistryState state, RolloutId rollout, Region region, Clock now) {
        return RolloutSteps.place(state, rollout, region)
                .map(place -> withFaults(state, place, now).map(wait -> withSilence(state, place, wait)))
                .orElseGet(() -> Optional.of(new Wait("no-such-rollout", "no rollout " + rollout + " in " + region)));
    }

    static Optional<Wait> withFaults(RegistryState state, RolloutSteps.Place place, Clock now) {
        return next(state, place, now).map(
                wait -> withoutStable(state, place, wait).or(() -> withoutHoldback(state, place, wait)).orElse(wait));
    }

    static Wait withSilence(RegistryState state, RolloutSteps.Place place, Wait wait) {
        return Silence.warning(state, place.part().region()).filter(_ -> place.part().open() || place.part().compares())
                .map(silent -> new Wait(wait.rule(), silent + ". " + wait.detail())).orElse(wait);
    }

    /** What the registry's clock would say if it were asked now: the time of the log never goes back, so it may be ahead of the wall clock. */
    public static Clock clock(RegistryState state, Instant wall) {
        Clock log = clock(state);
        return new Clock(log.time().isAfter(wall) ? log.time() : wall, log.agreedMillis());
    }

    private static Clock clock(RegistryState state) {
        return state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start);
    }

    /** The policy step that comes next in the region, where there is one. */
    public static OptionalInt nextStep(RegistryState state, RolloutId rollout, Region region) {
        return RolloutSteps.place(state, rollout, region).map(place -> OptionalInt.of(nextStep(place)))
                .orElseGet(OptionalInt::empty);
    }

    static int nextStep(RolloutSteps.Place place) {
        int last = place.policy().steps().size() - 1;
        return place.rollout().urgent() || place.part().unjudged(place.rollout().version())
                ? last
                : Policies.nextWeightStep(place.policy(), place.part().step()).orElse(last);
    }

    static Optional<Wait> next(RegistryState state, RolloutSteps.Place place, Clock now) {
        Optional<Wait> first = standing(state, place).or(() -> validation(state, place));
        Optional<Wait> frozen = Freezes.wait(state, place.rollout(), place.part(), now.time());
        if (frozen.isPresent()) {
            return first.filter(wait -> !wait.rule().equals("monitoring") || !confirmed(state, place))
                    .or(() -> rolledBackByAgent(state, place)).or(() -> frozen);
        }
        first = first.or(() -> Dependencies.wait(state, place));
        if (place.rollout().urgent()) {
            return first.or(() -> rolledBackByAgent(state, place))
                    .or(() -> Silence.overdue(state, place).filter(_ -> place.part().compares()));
        }
        first = first.or(() -> WindowGate.wait(place, now.time()));
        if (first.isPresent()) {
            return first;
        }
        if (place.part().phase() == RegionRollout.Phase.WAITING) {
            return others(state, place).or(() -> StartGates.hold(state, place.rollout(), place.part())
                    ? new StartGates(state, place, now.agreedMillis()).next()
                    : Optional.empty()).or(() -> RolloutLimit.wait(state, place.rollout()));
        }
        return rolledBackByAgent(state, place).or(() -> step(state, place, now.agreedMillis()))
                .or(() -> Silence.overdue(state, place));
    }

    /** A step that was passed before stays passed until the region reports the rollback, which waits for the agent's silence if it has died. */
    private static Optional<Wait> rolledBackByAgent(RegistryState state, RolloutSteps.Place place) {
        Region region = place.part().region();
        return AgentLeases.rolledBack(state, region, place.rollout().id())
                .map(agent -> new Wait(AgentLeases.ROLLED_BACK, "agent " + agent + " of " + region
                        + " has rolled the canary back, which the region has yet to report" + orLeave(state, place)));
    }

    /** Why the region's monitoring may not end in favour of the version, however it would end. */
    static Optional<Wait> undecided(RegistryState state, Rollout rollout, Region region) {
        return halted(state, rollout).or(() -> RolloutSteps.place(state, rollout.id(), region)
                .flatMap(place -> rolledBackByAgent(state, place)));
    }

    /** Where nothing can be compared, a region waits for those where it can. */
    private static Optional<Wait> others(RegistryState state, RolloutSteps.Place place) {
        Rollout rollout = place.rollout();
        List<RegionRollout> judged = Rollbacks.parts(state, rollout).stream()
                .filter(p -> !p.unjudged(rollout.version())).toList();
        boolean proven = judged.isEmpty() || (judged.stream().noneMatch(RegionRollout::open)
                && judged.stream().anyMatch(p -> StartGates.promoted(state, rollout, p)));
        return proven || place.part().previous().isPresent()
                ? Optional.empty()
                : wait("unjudged", place.part().region() + " serves nothing of " + rollout.model()
                        + " to compare with, and waits until the other regions have promoted");
    }

    private static Optional<Wait> standing(RegistryState state, RolloutSteps.Place place) {
        Rollout rollout = place.rollout();
        RegionRollout part = place.part();
        Optional<Wait> halted = halted(state, rollout);
        if (halted.isPresent()) {
            return halted;
        }
        if (!part.open() && !confirmed(state, place)) {
            return wait("unconfirmed", part.full()
                    ? silent(state, place)
                    : part.region() + " has not confirmed yet that it rolled " + rollout.version() + " back");
        }
        if (part.phase() == RegionRollout.Phase.MONITORING) {
            return rolledBackByAgent(state, place).or(() -> wait("monitoring", compares(place)));
        }
        if (part.full() || part.phase() == RegionRollout.Phase.ROLLED_BACK) {
            return wait("finished-here", part.region() + " is " + part.phase());
        }
        Optional<RegionRecord> region = state.get(Table.REGIONS, part.region().value());
        if (region.filter(r -> r.absent() || r.paused()).isPresent()) {
            return wait("region-paused", part.region() + " is paused or absent");
        }
        return Optional.empty();
    }

    private static String compares(RolloutSteps.Place place) {
        boolean alone = place.policy().monitoring().filter(m -> m.holdbackBasisPoints() == 0).isPresent();
        return place.part().region() + (alone
                ? " has no holdback to compare " + place.rollout().version()
                        + " with, and keeps the version before loaded for "
                : " compares " + place.rollout().version() + " with the version before until it has served it for ")
                + place.policy().monitoring().map(m -> PolicyRanges.duration(m.durationMillis())).orElse("a while")
                + "; to take it back from all users: althing rollout abort " + place.rollout().id();
    }

    /** Why no region of the rollout takes any step. */
    static Optional<Wait> halted(RegistryState state, Rollout rollout) {
        long agreed = clock(state).agreedMillis();
        return switch (rollout.state()) {
            case AWAITING_APPROVAL -> wait("approval", Approvals.waiting(state, rollout, agreed));
            case RUNNING, MONITORING -> RollbackVoteDecisions.isOpen(state, rollout)
                    ? wait("open-rollback-vote", RollbackVoteDecisions.waiting(state, rollout, agreed))
                    : Optional.empty();
            case PAUSED, ROLLING_BACK, ROLLED_BACK, SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ESCALATED, ABORTED ->
                wait("not-running", stopped(rollout));
        };
    }

    /** What every region of a paused or ended rollout is told. */
    public static String stopped(Rollout rollout) {
        return "the rollout is " + rollout.state() + ": " + rollout.why() + remedy(rollout);
    }

    private static String remedy(Rollout rollout) {
        return rollout.state() == Rollout.State.PAUSED
                && rollout.cause().parts().noneMatch(Cause.ToDecide.class::isInstance)
                        ? "; to go on: althing rollout resume " + rollout.id() + ", to end it: althing rollout abort "
                                + rollout.id()
                        : "";
    }

    private static Optional<Wait> validation(RegistryState state, RolloutSteps.Place place) {
        boolean due = place.part().phase() == RegionRollout.Phase.WAITING && !place.part().validated()
                && place.policy().validation().isPresent() && !RolloutSteps.keepsTarget(state, place);
        return due
                ? wait("validation", place.part().region() + " tries " + place.rollout().version()
                        + " with recorded requests before it gets any traffic" + orAbort(place))
                : Optional.empty();
    }

    /** Whether a closed window keeps the region from its next step. */
    public static boolean closed(RegistryState state, Rollout rollout, RegionRollout part, Instant at) {
        return WindowGate
                .closed(new RolloutSteps.Place(rollout, part, ModelPolicies.of(state, rollout, part)), at)
                .isPresent();
    }

    private static boolean confirmed(RegistryState state, RolloutSteps.Place place) {
        return state.get(Table.TARGETS, Table.key(place.rollout().model(), place.part().region()))
                .filter(target -> !target.confirmed()).isEmpty();
    }

    private static String silent(RegistryState state, RolloutSteps.Place place) {
        Rollout rollout = place.rollout();
        boolean copies = live(state, rollout, place.part()) < place.part().weightBasisPoints();
        return place.part().region() + " has not confirmed yet that "
                + (copies ? rollout.version() + " gets copies of " : "it serves " + rollout.version() + " at ")
                + (place.explores() ? "up to " : "") + BasisPoints.percent(place.part().weightBasisPoints())
                + (Rollbacks.hasFromEarlier(state, rollout, place.part().region())
                        ? "; that was its stable version before this rollout"
                        : "; if its agent stays away, " + leave(state, place));
    }

    /** Why the region cannot serve its stable version. */
    static Optional<ServingTarget.Fault> stableFault(RegistryState state, RolloutSteps.Place place) {
        return state.get(Table.TARGETS, Table.key(place.rollout().model(), place.part().region()))
                .flatMap(
                        target -> target.fault().filter(fault -> target.stable().equals(Optional.of(fault.version()))));
    }

    /** A region that cannot serve its stable version confirms no canary, however long the rollout waits. */
    private static Optional<Wait> withoutStable(RegistryState state, RolloutSteps.Place place, Wait wait) {
        Rollout rollout = place.rollout();
        return state.get(Table.TARGETS, Table.key(rollout.model(), place.part().region()))
                .filter(target -> wait.rule().equals("unconfirmed") && place.part().compares())
                .flatMap(target -> target.fault().filter(fault -> target.stable().equals(Optional.of(fault.version())))
                        .map(fault -> new Wait(wait.rule(), target.region() + " cannot serve " + fault.version()
                                + ", which it needs beside " + rollout.version() + " (" + fault.why() + ")"
                                + target.lingering().stream().findFirst().map(v -> "; it may still serve " + v)
                                        .orElse("")
                                + ". Mend that, or " + leave(state, place) + ". A later rollout there needs no "
                                + fault.version() + " if the region's policy is allAtOnce without monitoring")));
    }

    /** Nor does its monitoring end by itself, and an abort would send its users to the version that it cannot serve. */
    private static Optional<Wait> withoutHoldback(RegistryState state, RolloutSteps.Place place, Wait wait) {
        Region region = place.part().region();
        return stableFault(state, place).filter(_ -> wait.rule().equals("monitoring"))
                .map(fault -> new Wait(wait.rule(), region + " cannot serve " + fault.version() + " (" + fault.why()
                        + "), so its monitoring stands still. Mend that, or end the monitoring and keep "
                        + place.rollout().version()
                        + ": althing rollback " + place.rollout().model() + " " + fault.version() + " --regions "
                        + region + " --reason TEXT"));
    }

    static String leave(RegistryState state, RolloutSteps.Place place) {
        boolean needed = StartGates.needed(state, place.rollout(), place.part().region());
        Rollout rollout = place.rollout();
        Region region = place.part().region();
        boolean keeps = RollbackTarget.keeps(state, rollout.model(), region, rollout.version());
        String without = region.value();
        return (needed ? "end the rollout there and in the regions that wait for it" : "go on without " + without)
                + (keeps
                        ? ", and serve nothing there: " + Sentences.stop(rollout.model(), List.of(region))
                        : ": althing rollback " + rollout.model() + " " + rollout.version() + " --regions " + region
                                + " --reason TEXT");
    }

    /** Where others have promoted, an abort would take the version from them, too. */
    private static String orLeave(RegistryState state, RolloutSteps.Place place) {
        return Rollbacks.parts(state, place.rollout()).stream().anyMatch(RegionRollout::full)
                ? "; to " + leave(state, place)
                : orAbort(place);
    }

    /** Milliseconds until the timed pauses after the region's step are over. */
    public static long pauseLeft(RegionPolicy policy, RegionRollout part, long agreedMillis) {
        return part.stepSince() + Policies.pauseAfter(policy, part.step()) * (part.slow() ? 2 : 1) - agreedMillis;
    }

    private static Optional<Wait> step(RegistryState state, RolloutSteps.Place place, long agreedMillis) {
        RegionRollout part = place.part();
        boolean copies = live(state, place.rollout(), part) < part.weightBasisPoints();
        boolean ceiling = place.explores();
        String at = part.region() + (copies ? " with copies of " : ceiling ? " at up to " : " at ")
                + BasisPoints.percent(part.weightBasisPoints());
        boolean person = Policies.waitsForPerson(place.policy(), part.step()) && part.lifted() < part.step();
        long left = pauseLeft(place.policy(), part, agreedMillis);
        if (person && left <= 0) {
            return wait(PERSON, at + " waits for a person: althing rollout promote " + place.rollout().id());
        }
        if (left > 0) {
            return wait("pause", at + " pauses " + (left + 999) / 1000 + " s more"
                    + (person ? ", then a person decides" : ""));
        }
        if (part.passed() < part.step() && !confirmed(state, place)) {
            return wait("unconfirmed", silent(state, place));
        }
        if (part.passed() < part.step()) {
            return wait(EVIDENCE, at + " waits for enough samples and no sign of harm"
                    + orLeave(state, place));
        }
        if (lacksProof(place)) {
            return wait("promote-evidence", at + " waits for evidence that harm is within its promote bounds"
                    + orLeave(state, place));
        }
        return lockstep(state, place);
    }

    /** Whether the region's next step gives all users the version, and harm is not yet shown to be within the promote bounds. */
    public static boolean lacksProof(RegistryState state, RolloutId rollout, Region region) {
        return RolloutSteps.place(state, rollout, region).filter(StepGates::lacksProof).isPresent();
    }

    private static boolean lacksProof(RolloutSteps.Place place) {
        return Policies.weightAt(place.policy(), nextStep(place)) == BasisPoints.FULL && !place.part().promotable()
                && place.needsProof();
    }

    /** Where the barrier is lockstep, the region with the least traffic goes first. */
    private static Optional<Wait> lockstep(RegistryState state, RolloutSteps.Place place) {
        Rollout rollout = place.rollout();
        RegionRollout part = place.part();
        GlobalPolicy global = Policies.global(state, rollout.policySet());
        return global.barrier() != GlobalPolicy.Barrier.LOCKSTEP
                ? Optional.empty()
                : Rollbacks.parts(state, rollout).stream()
                        .filter(o -> o.open() && live(state, rollout, o) < live(state, rollout, part)
                                && !o.unjudged(rollout.version())
                                && PolicyRules.wave(global, o.region()) == PolicyRules.wave(global, part.region()))
                        .findFirst()
                        .map(o -> new Wait("lockstep", part.region() + " at "
                                + BasisPoints.percent(part.weightBasisPoints()) + " waits until " + o.region()
                                + " has as much, which is at " + BasisPoints.percent(o.weightBasisPoints())));
    }

    /** The share of callers who get the version's answers; copies of requests are none. */
    private static int live(RegistryState state, Rollout rollout, RegionRollout part) {
        boolean mirrored = part.step() >= 0 && ModelPolicies.of(state, rollout, part).steps()
                .get(part.step()) instanceof RegionPolicy.Step.Mirror;
        return mirrored ? 0 : part.weightBasisPoints();
    }

    static String orAbort(RolloutSteps.Place place) {
        return "; to end the rollout: althing rollout abort " + place.rollout().id();
    }

    static Optional<Wait> wait(String rule, String detail) {
        return Optional.of(new Wait(rule, detail));
    }
}
