package io.althing.planner;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Clock;
import io.althing.registry.Moves;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides what is next. It never decides what is allowed: each command it plans was put to the state machine's own rules first, so
 * planner and state machine cannot disagree, and a stale plan is simply refused.
 */
public final class RolloutPlanner {
    /** Tables on which no plan depends: after a change in these alone nothing need be planned. */
    public static final Set<Table<?>> UNMOVED_BY = Set.of(Table.TAGS);

    /** A plan looks at no further rollout once so many commands are due; the next plan goes on. */
    private static final int ENOUGH = 64;
    private static final String NOTHING_CHANGED = "nothing-changed";

    private final Registry rules = new Registry((key, statement, signature) -> false);
    private final PolicyConsensus policies;
    private final Actor self;
    private final NodeId node;

    /**
     * @param node the node on whose behalf the controller acts
     * @param settings how long things may take
     */
    public RolloutPlanner(NodeId node, PlannerSettings settings) {
        this.node = node;
        this.self = new Actor("controller@" + node, Actor.Kind.CONTROLLER, Optional.empty(),
                List.of(Actor.Role.CONTROLLER), "in-process", Optional.empty());
        this.policies = new PolicyConsensus(settings.candidateDeadlineMillis());
    }

    /** The actor the controller's commands are proposed as. */
    public Actor actor() {
        return self;
    }

    /**
     * The plan for this state.
     *
     * @param now the wall clock, for the stamp that a rule might look at; deadlines go by agreed time in the state
     */
    public Plan plan(RegistryState state, Instant now) {
        return plan(state, Silence.latest(state), now);
    }

    /** @param latest each model's latest rollout, or those of {@link RunningRollouts} */
    public Plan plan(RegistryState state, List<Rollout> latest, Instant now) {
        if (state.get(Table.GENESIS, Table.ONLY).isEmpty()) {
            return new Plan(List.of(), List.of(), false);
        }
        var draft = new Draft(state, new Applied(0, now, now));
        policies.due(state).ifPresent(draft::offer);
        draft.clock |= !state.range(Table.DEADLINES, "", Optional.empty(), 1).isEmpty();
        List<Region> awaited = Silence.awaited(state, latest);
        draft.clock |= !awaited.isEmpty();
        Stream.concat(
                awaited.stream()
                        .filter(region -> Silence.tooLong(state, region) && Silence.needed(state).contains(region)),
                Regions.departing(state).stream()).distinct()
                .forEach(region -> draft.offer(new Plan.Due("give-up/" + region, new Command.GiveUpRegion(region))));
        for (ActiveRollout active : state.all(Table.ACTIVE_ROLLOUTS, "")) {
            if (draft.due.size() < ENOUGH) {
                Rollouts.of(state, active.rollout()).ifPresent(draft::rollout);
            }
        }
        if (!Moves.pending(state).isEmpty()) {
            draft.offer(new Plan.Due("tidy", new CatalogCommand.TidyCatalog()));
        }
        return new Plan(draft.due, draft.reasons, draft.clock);
    }

    /** A plan in the making. */
    private final class Draft {
        private final RegistryState state;
        private final Applied at;
        private final List<Plan.Due> due = new ArrayList<>();
        private final List<Plan.Reason> reasons = new ArrayList<>();
        private boolean clock;

        Draft(RegistryState state, Applied at) {
            this.state = state;
            this.at = at;
        }

        void offer(Plan.Due wanted) {
            var proposal = new Proposal(wanted.requestId(), self, node, Optional.empty(), wanted.command());
            switch (rules.decide(state, proposal, at)) {
                case Outcome.Accepted accepted -> due.add(wanted);
                case Outcome.Rejected rejected when rejected.rejection() instanceof Rejection.NotNow no
                        && no.rule().equals(NOTHING_CHANGED) ->
                    {
                    }
                case Outcome.Rejected rejected -> reasons.add(new Plan.Reason(
                        wanted.command().getClass().getSimpleName(), "refused", rejected.rejection().detail()));
            }
        }

        void rollout(Rollout rollout) {
            for (Region region : WaveSchedule.order(rollout, Policies.global(state, rollout.policySet()))) {
                // its give-up goes by the log's time, and must come before the step that the end of a freeze allows
                Clock now = StepGates.clock(state, Silence.tooLong(state, region) ? Instant.EPOCH : at.time());
                Optional<Wait> wait = StepGates.next(state, rollout.id(), region, now);
                if (wait.isPresent()) {
                    clock |= wait.get().timed();
                    reasons.add(
                            new Plan.Reason(Table.key(rollout.id(), region), wait.get().rule(), wait.get().detail()));
                } else {
                    advance(rollout, region);
                }
            }
        }

        private void advance(Rollout rollout, Region region) {
            long revision = Rollouts.part(state, rollout, region)
                    .map(RegionRollout::revision).orElse(0L);
            StepGates.nextStep(state, rollout.id(), region)
                    .ifPresent(step -> offer(
                            new Plan.Due("advance/" + rollout.id() + "/" + region + "/" + revision + "/" + step,
                                    new Command.AdvanceRegion(rollout.id(), region, step))));
        }
    }
}
