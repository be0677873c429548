package io.althing.registry.rules.gate;

import io.althing.registry.Clock;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.Wait;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.RollCalls;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * What stands between a region and its next step: the first gate that is closed, as a {@link Wait}. The state machine asks before it accepts a
 * step, and the planner asks to know what to propose, so the two cannot disagree.
 */
public final class StepGates {
    private final RegistryState state;
    private final Place place;
    private final Rollout rollout;
    private final Clock now;

    private StepGates(RegistryState state, Place place, Clock now) {
        this.state = state;
        this.place = place;
        this.rollout = place.rollout();
        this.now = now;
    }

    /** What the region's next step waits for, by the time the registry knows; empty if it may be taken now. */
    public static Optional<Wait> next(RegistryState state, RolloutId rollout, Region region, long agreedMillis) {
        return next(state, rollout, region, new Clock(Clock.of(state).time(), agreedMillis));
    }

    /** What the region's next step waits for at that time; empty if it may be taken then. */
    public static Optional<Wait> next(RegistryState state, RolloutId rollout, Region region, Clock now) {
        return Place.of(state, rollout, region).map(place -> next(state, place, now))
                .orElseGet(() -> Optional.of(new Wait.NotInRollout(rollout, region)));
    }

    public static Optional<Wait> next(RegistryState state, Place place, Clock now) {
        var gates = new StepGates(state, place, now);
        return halted(state, place.rollout()).or(() -> switch (place.part().phase()) {
            case WAITING -> gates.beforeFirstStep();
            case CANARY -> gates.inCanary();
            case MONITORING -> gates.unconfirmed().or(gates::agentRolledBack).or(gates::frozen).or(gates::monitoring);
            case PROMOTED -> gates.unconfirmed().or(gates::finished);
            case ROLLED_BACK ->
                gates.confirmed() ? gates.finished() : Optional.of(new Wait.UnconfirmedRollback(place.at()));
        });
    }

    private Optional<Wait> beforeFirstStep() {
        boolean untried = !place.part().validated() && place.policy().validation().isPresent()
                && !keepsTarget(state, place);
        return onHold().or(() -> when(untried, () -> new Wait.Validation(place.at()))).or(this::frozen)
                .or(this::lacking)
                .or(() -> rollout.urgent()
                        ? agentRolledBack()
                        : window().or(() -> StartGates.next(state, place, now.agreedMillis()))
                                .or(() -> RolloutLimit.wait(state, rollout)));
    }

    private Optional<Wait> inCanary() {
        return onHold().or(this::agentRolledBack).or(this::frozen).or(this::lacking)
                .or(() -> rollout.urgent()
                        ? Optional.empty()
                        : window().or(this::pause).or(this::evidence).or(this::lockstep))
                .or(this::silence);
    }

    private static Optional<Wait> when(boolean closed, Supplier<Wait> wait) {
        return closed ? Optional.of(wait.get()) : Optional.empty();
    }

    /** Why no region of the rollout takes any step. */
    static Optional<Wait> halted(RegistryState state, Rollout rollout) {
        return switch (rollout.state()) {
            case AWAITING_APPROVAL -> Optional.of(ApprovalCount.wait(state, rollout));
            case RUNNING, MONITORING -> vote(state, rollout);
            default -> Optional.of(new Wait.NotRunning(rollout.id(), rollout.state(), rollout.cause()));
        };
    }

    /** The rollout's open vote. */
    public static Optional<Wait> vote(RegistryState state, Rollout rollout) {
        return Rollouts.lastVote(state, rollout).filter(vote -> vote.result() == RollbackVote.Result.OPEN).map(open -> {
            List<Vote> votes = Rollouts.votes(state, open.id());
            return new Wait.OpenVote(open.id(), open.deadline() - Silence.now(state),
                    open.voters().stream().filter(r -> votes.stream().noneMatch(v -> v.region().equals(r))).toList(),
                    VoteCounting.awaited(Policies.global(state, rollout.policySet()).rollbackVote(), open, votes));
        });
    }

    /** Why the region's monitoring may not end in favour of the version, however it would end. */
    public static Optional<Wait> undecided(RegistryState state, Place place) {
        return halted(state, place.rollout()).or(new StepGates(state, place, Clock.of(state))::agentRolledBack);
    }

    private Optional<Wait> finished() {
        return Optional.of(new Wait.Finished(place.region(), place.part().phase()));
    }

    private Optional<Wait> onHold() {
        return when(state.get(Table.REGIONS, place.region().value()).filter(RegionRecord::paused).isPresent(),
                () -> new Wait.OnHold(place.region()));
    }

    private Optional<Wait> frozen() {
        return Freezes.wait(state, place, now.time());
    }

    private Optional<Wait> lacking() {
        return Dependencies.lacking(state, place).map(what -> new Wait.Lacking(place.at(), what));
    }

    private Optional<Wait> window() {
        return WindowGate.wait(place, now.time());
    }

    /** A step that was passed before stays passed until the region reports the rollback, which waits for the agent's silence if it has died. */
    private Optional<Wait> agentRolledBack() {
        return RollCalls.rolledBack(state, place.region(), rollout.id())
                .map(agent -> new Wait.AgentRolledBack(place.at(), agent, exitIfCheaper()));
    }

    private boolean confirmed() {
        return place.target(state).filter(target -> !target.confirmed()).isEmpty();
    }

    private Optional<Wait> unconfirmed() {
        return when(!confirmed(), () -> stableFault(state, place).filter(_ -> place.part().compares())
                .<Wait>map(fault -> new Wait.NoStable(exit(state, place), fault,
                        place.target(state).flatMap(target -> target.lingering().stream().findFirst())))
                .orElseGet(() -> new Wait.UnconfirmedStep(place.at(),
                        place.part().had(rollout.version()) ? Optional.empty() : Optional.of(exit(state, place)))));
    }

    private Optional<Wait> monitoring() {
        return stableFault(state, place).<Wait>map(fault -> new Wait.NoHoldback(place.at(), fault))
                .or(() -> place.policy().monitoring()
                        .map(m -> new Wait.Monitoring(place.at(), m.holdbackBasisPoints() > 0, m.durationMillis())))
                .or(this::finished);
    }

    private Optional<Wait> pause() {
        boolean person = Policies.waitsForPerson(place.policy(), place.part().step())
                && place.part().lifted() < place.part().step();
        long left = pauseLeft(place.policy(), place.part(), now.agreedMillis());
        return left > 0
                ? Optional.of(new Wait.Pause(place.at(), left, person))
                : when(person, () -> new Wait.Person(place.at()));
    }

    private Optional<Wait> evidence() {
        return place.part().stepPassed()
                ? when(lacksProof(place), () -> new Wait.Proof(place.at(), exitIfCheaper()))
                : unconfirmed().or(() -> Optional.of(new Wait.Evidence(place.at(), exitIfCheaper())));
    }

    /** Where the barrier is lockstep, the region with the least traffic goes first. */
    private Optional<Wait> lockstep() {
        GlobalPolicy global = Policies.global(state, rollout.policySet());
        return global.barrier() != GlobalPolicy.Barrier.LOCKSTEP
                ? Optional.empty()
                : Rollouts.parts(state, rollout).stream()
                        .filter(other -> other.open() && !other.unjudged(rollout.version())
                                && Place.of(state, rollout, other).live() < place.live()
                                && PolicyRules.wave(global, other.region()) == PolicyRules.wave(global, place.region()))
                        .findFirst()
                        .map(other -> new Wait.Lockstep(place.at(), other.region(), other.weightBasisPoints()));
    }

    /**
     * A region whose heartbeat is overdue may have rolled its canary back, or seen it fail, since it passed its step. Its first heartbeat may come
     * long before that news, as while a restarted agent loads its models.
     */
    private Optional<Wait> silence() {
        return when(Silence.overdue(state, place.region()), () -> new Wait.Silent(exit(state, place)))
                .or(() -> Silence.timeForNews(state, place.region(), place.part().stepSince())
                        .map(left -> new Wait.HeardAgain(place.region(), left)));
    }

    public static Wait.Exit exit(RegistryState state, Place place) {
        Rollout rollout = place.rollout();
        return new Wait.Exit(place.at(), StartGates.needed(state, rollout, place.region()),
                RollbackTarget.keeps(state, rollout.model(), place.region(), rollout.version()));
    }

    /** Where others have promoted, an abort would take the version from them, too. */
    private Optional<Wait.Exit> exitIfCheaper() {
        return Rollouts.parts(state, rollout).stream().anyMatch(RegionRollout::full)
                ? Optional.of(exit(state, place))
                : Optional.empty();
    }

    /** Why the region cannot serve its stable version. */
    static Optional<ServingTarget.Fault> stableFault(RegistryState state, Place place) {
        return place.target(state)
                .flatMap(
                        target -> target.fault().filter(fault -> target.stable().equals(Optional.of(fault.version()))));
    }

    /** What the registry's clock would say if it were asked now: the time of the log never goes back, so it may be ahead of the wall clock. */
    public static Clock clock(RegistryState state, Instant wall) {
        Clock log = Clock.of(state);
        return new Clock(log.time().isAfter(wall) ? log.time() : wall, log.agreedMillis());
    }

    /** The policy step that comes next in the region, where there is one. */
    public static OptionalInt nextStep(RegistryState state, RolloutId rollout, Region region) {
        return Place.of(state, rollout, region).stream().mapToInt(Place::nextStep).findFirst();
    }

    /** Whether a closed window keeps the region from its next step. */
    public static boolean closed(RegistryState state, Rollout rollout, RegionRollout part, Instant at) {
        return WindowGate.closed(Place.of(state, rollout, part), at).isPresent();
    }

    /** Milliseconds until the timed pauses after the region's step are over. */
    public static long pauseLeft(RegionPolicy policy, RegionRollout part, long agreedMillis) {
        return part.stepSince() + Policies.pauseAfter(policy, part.step()) * (part.slow() ? 2 : 1) - agreedMillis;
    }

    /** Whether the region's next step gives all users the version, and harm is not yet shown to be within the promote bounds. */
    public static boolean lacksProof(RegistryState state, RolloutId rollout, Region region) {
        return Place.of(state, rollout, region).filter(StepGates::lacksProof).isPresent();
    }

    private static boolean lacksProof(Place place) {
        return Policies.weightAt(place.policy(), place.nextStep()) == BasisPoints.FULL && !place.part().promotable()
                && place.needsProof();
    }

    /** A frozen region may be down, and would neither try nor confirm again what it serves already. */
    public static boolean keepsTarget(RegistryState state, Place place) {
        return Silence.allowed(state, place.rollout(), place.part())
                && Targets.of(state, place.rollout().model(), place.region()).filter(
                        t -> t.canary().isEmpty() && t.fault().isEmpty() && t.serving(place.rollout().version()))
                        .isPresent();
    }
}
