package io.althing.registry.rules;

import io.althing.registry.Cause;
import io.althing.registry.FeatureLevel;
import io.althing.registry.MovedState;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.command.Activity;
import io.althing.registry.command.Bounds;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandRules;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.command.RecordActivity;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.catalog.CatalogDecisions;
import io.althing.registry.rules.catalog.GovernedAlias;
import io.althing.registry.rules.catalog.ModelDecisions;
import io.althing.registry.rules.catalog.Pointers;
import io.althing.registry.rules.catalog.Quotas;
import io.althing.registry.rules.cluster.ClusterDecisions;
import io.althing.registry.rules.cluster.TokenDecisions;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.gate.Freezes;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.policy.PolicyDecisions;
import io.althing.registry.rules.region.AgentLeases;
import io.althing.registry.rules.region.RegionDecisions;
import io.althing.registry.rules.rollback.Aborts;
import io.althing.registry.rules.rollback.Alarms;
import io.althing.registry.rules.rollback.EmergencyRollback;
import io.althing.registry.rules.rollback.LocalRollbacks;
import io.althing.registry.rules.rollback.RollbackVoteDecisions;
import io.althing.registry.rules.rollback.SegmentRollbacks;
import io.althing.registry.rules.rollback.Settlement;
import io.althing.registry.rules.rollback.StopServing;
import io.althing.registry.rules.rollout.Approvals;
import io.althing.registry.rules.rollout.Findings;
import io.althing.registry.rules.rollout.RolloutRequests;
import io.althing.registry.rules.rollout.RolloutSteps;
import io.althing.registry.rules.rollout.ServingReports;
import io.althing.registry.rules.rollout.UrgentRollouts;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.SignatureCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The meaning of the registry: one pure function from a state and a proposal to an outcome and what it changes.
 *
 * <p>{@link #decide} judges and yields events; {@link #evolve} turns events into changed rows and decides nothing, so that
 * replaying the events of the audit log gives the same state. Neither does I/O, reads a clock or draws a random number, and
 * neither throws for anything a caller can ask.
 */
public final class Registry {

    private final SignatureCheck signatures;
    private final int level;

    /** @param signatures how regions' signatures are checked */
    public Registry(SignatureCheck signatures) {
        this(signatures, FeatureLevel.ofBuild());
    }

    /**
     * These rules under another number, to stand for another release.
     *
     * @param level its {@link FeatureLevel}
     */
    public Registry(SignatureCheck signatures, int level) {
        this.signatures = signatures;
        this.level = level;
    }

    /** The {@link FeatureLevel} of these rules; a state of another one is not for them. */
    public int level() {
        return level;
    }

    /** What became of the proposal and which rows it changes; a rejected one changes none. */
    public record Decision(Outcome outcome, StateDelta delta) {}

    /** Judges the proposal and, if it holds, works out what it changes. */
    public Decision apply(RegistryState state, Proposal proposal, Applied at) {
        return evolved(state, proposal, at, decide(state, proposal, at));
    }

    /** The outcome with ever shorter causes, for one whose audit entry is too long; none if it has no long cause. */
    public static List<Outcome> shorter(Outcome outcome) {
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return List.of();
        }
        return ShorterEntries.of(accepted.events()).map(DecisionContext::accept).toList();
    }

    /** Works out what an outcome of the proposal changes. */
    public Decision evolved(RegistryState state, Proposal proposal, Applied at, Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> new Decision(outcome,
                    evolve(state, accepted.events(), proposal.command().blobs(), at));
            case Outcome.Rejected rejected -> new Decision(outcome, new StateDelta(List.of()));
        };
    }

    /**
     * Lets agreed time pass although what is due cannot be settled as usual.
     *
     * @param deadlines so many are settled; with 0 the first that is due is given up
     */
    public Decision tick(RegistryState state, Proposal proposal, Applied at, int deadlines) {
        var context = new DecisionContext(MovedState.of(state), proposal, at, signatures, Evolution::apply);
        return proposal.command() instanceof Command.Tick tick
                ? evolved(state, proposal, at,
                        completed(context, ClusterDecisions.tick(context, tick, deadlines)))
                : apply(state, proposal, at);
    }

    /** Says whether the proposal holds and what happens if so. */
    public Outcome decide(RegistryState stored, Proposal proposal, Applied at) {
        RegistryState state = MovedState.of(stored);
        Command command = proposal.command();
        Optional<Rejection> forbidden = revoked(state, proposal).or(() -> Bounds.refusal(proposal))
                .or(() -> CommandRules.forbidden(proposal.actor(), command));
        if (forbidden.isPresent()) {
            return DecisionContext.refuse(forbidden.get());
        }
        if (!(command instanceof Command.FormCluster) && state.get(Table.GENESIS, Table.ONLY).isEmpty()) {
            return DecisionContext.notNow("not-formed", RequestRefusal.NOT_FORMED);
        }
        Optional<Rejection> beyond = TokenDecisions.beyondLimits(state, proposal.actor(), command);
        if (beyond.isPresent()) {
            return DecisionContext.refuse(beyond.get());
        }
        var context = new DecisionContext(state, proposal, at, signatures, Evolution::apply);
        return completed(context, Quotas.after(context, dispatch(context, command)));
    }

    /** The node that took the request may not have known yet that its token was revoked, or issued anew with other rights. */
    private static Optional<Rejection> revoked(RegistryState state, Proposal proposal) {
        return proposal.token()
                .filter(digest -> state.get(Table.TOKENS, digest.value())
                        .filter(token -> token.standsFor(proposal.actor())).isEmpty())
                .map(_ -> new Rejection.NotPermitted(proposal.actor().id(),
                        proposal.command().getClass().getSimpleName(),
                        Cause.Refused.of(AccessRefusal.TOKEN_UNKNOWN)));
    }

    /** What would become of a request without a signature. Nothing is changed. */
    public static Outcome dryRun(RegistryState state, Proposal proposal, Instant now) {
        return new Registry((key, statement, signature) -> false).decide(state, proposal, new Applied(0, now, now));
    }

    /** The state as a dry run's outcome would leave it. */
    public static RegistryState after(RegistryState state, Outcome.Accepted outcome, Instant now) {
        var draft = new Draft(state);
        outcome.events().forEach(event -> Evolution.apply(draft, event, new Applied(0, now, now)));
        return draft;
    }

    /** Why the caller's roles, or their limits, do not allow the command. */
    public static Optional<Rejection> forbidden(RegistryState state, Actor actor, Command command) {
        return CommandRules.forbidden(actor, command).or(() -> TokenDecisions.beyondLimits(state, actor, command));
    }

    private static Outcome completed(DecisionContext context, Outcome outcome) {
        if (outcome instanceof Outcome.Accepted(List<Event> events) && endThere(events)) {
            return outcome;
        }

        Outcome ended = SegmentRollbacks.after(context, Settlement.settle(context, outcome));
        return Alarms.after(context, Pointers.after(context, GovernedAlias.after(context, ended)));
    }

    /** Whether all are frequent events that no further rule follows up. */
    private static boolean endThere(List<Event> events) {
        for (Event event : events) {
            boolean ends = switch (event) {
                case Event.TagSet tag -> !tag.key().equals(GovernedAlias.TAG);
                case Event.TagDeleted _,Event.AliasMoved _,Event.VersionRegistered _,Event.OriginRecorded _,Event.VersionTagged _,Event.VersionReady _ ->
                    true;
                default -> false;
            };
            if (!ends) {
                return false;
            }
        }
        return !events.isEmpty();
    }

    private Outcome dispatch(DecisionContext context, Command command) {
        return switch (command) {
            case Command.OfCluster c -> ClusterDecisions.decide(context, c, level);
            case Command.OfModel c -> ModelDecisions.decide(context, c);
            case Command.OfCatalog c -> CatalogDecisions.decide(context, c);
            case Command.OfPolicies c -> PolicyDecisions.decide(context, c);
            case Command.OfAlarms c -> Alarms.decide(context, c);
            case Command.OfPresence c -> RegionDecisions.decide(context, c);
            case RecordActivity c ->
                DecisionContext.accept(c.activities().stream().<Event>map(Activity::event).toList());
            case Command.OfFreezes c -> Freezes.decide(context, c);
            case Command.RequestRollout c -> RolloutRequests.request(context, c);
            case Command.ApproveRollout c -> Approvals.approve(context, c);
            case Command.AdvanceRegion c -> RolloutSteps.advance(context, c);
            case Command.ReportStepPassed c ->
                AgentLeases.fenced(context, c.region()).orElseGet(() -> RolloutSteps.passed(context, c));
            case Command.PauseRollout c -> RolloutSteps.pause(context, c);
            case Command.ResumeRollout c ->
                RolloutSteps.resume(context, c.rollout(), c.reason(), InconclusiveDecisions::measureOn);
            case Command.ResumeWithoutEvidence c ->
                RolloutSteps.resume(context, c.rollout(), c.reason(), InconclusiveDecisions::waive);
            case Command.PromoteRollout c -> RolloutSteps.promote(context, c);
            case Command.PromoteFully c -> UrgentRollouts.promote(context, c);
            case Command.AbortRollout c -> Aborts.abort(context, c);
            case Command.RollbackModel c -> EmergencyRollback.rollback(context, c);
            case Command.StopServing c -> StopServing.stop(context, c);
            case Command.ReportActual c -> ServingReports.actual(context, c);
            case Command.ReportUnservable c -> ServingReports.unservable(context, c);
            case Command.ReportRecovery c -> ServingReports.recovery(context, c);
            case Command.ReportFinding c ->
                AgentLeases.fenced(context, c.region()).orElseGet(() -> Findings.report(context, c));
            case Command.OpenRollbackVote c -> RollbackVoteDecisions.open(context, c);
            case Command.CallRollbackVote c -> RollbackVoteDecisions.call(context, c);
            case Command.ReportLocalRollback c -> LocalRollbacks.report(context, c);
            case Command.CastVote c -> RollbackVoteDecisions.vote(context, c);
        };
    }

    /**
     * Turns events into changed rows. Total: every event has an effect, whatever the state.
     *
     * @param blobs what the events refer to by digest
     */
    public StateDelta evolve(RegistryState state, List<Event> events, List<Blob> blobs, Applied at) {
        var draft = new Draft(state);
        blobs.forEach(blob -> draft.put(Table.BLOBS, blob.digest().value(), blob));
        events.forEach(event -> Evolution.apply(draft, event, at));
        return draft.delta();
    }
}
