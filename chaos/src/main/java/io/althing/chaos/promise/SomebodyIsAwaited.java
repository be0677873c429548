package io.althing.chaos.promise;

import io.althing.registry.Deadline;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.rules.gate.StepGates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A rollout that has not ended goes on by itself, or waits for a deadline, for a region's report, or for a person and says so;
 * its regions never wait for nothing but each other.
 */
final class SomebodyIsAwaited implements Promise {
    private static final Set<String> TIMES = Set.of("pause", "bake", Wait.WINDOW, Wait.FROZEN);
    private static final Set<String> REPORTS = Set.of("unconfirmed", "evidence", "promote-evidence", "silent",
            "validation",
            "agent-rolled-back", "monitoring", "dependency");

    @Override
    public String name() {
        return "every-rollout-waits-for-somebody";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        if (moment.changed().contains(Table.ROLLOUTS) || moment.changed().contains(Table.REGION_ROLLOUTS)
                || moment.changed().contains(Table.DEADLINES) || moment.changed().contains(Table.TARGETS)) {
            Rollout.current(moment.state()).filter(rollout -> !goesOn(moment, rollout))
                    .forEach(rollout -> wrong.accept("a rollout that is " + rollout.state() + " waits for nobody: "
                            + waits(moment, rollout).stream().map(Wait::rule).sorted().toList()));
        }
        if (moment.changed().contains(Table.LATEST_ROLLOUTS) || moment.changed().contains(Table.ACTIVE_ROLLOUTS)) {
            List<Rollout> current = Rollout.current(moment.state()).toList();
            moment.state().all(Table.ROLLOUTS, "").stream()
                    .filter(rollout -> !rollout.state().ended() && !current.contains(rollout)
                            && !rollout.ended(moment.state()))
                    .forEach(rollout -> wrong.accept("a rollout that is " + rollout.state() + " was left behind"));
        }
    }

    private static boolean goesOn(Moment moment, Rollout rollout) {
        RegistryState state = moment.state();
        List<RegionRollout> parts = RolloutPolicies.parts(state, rollout);
        boolean watching = parts.stream().anyMatch(p -> p.recovery() == RegionRollout.Recovery.WATCHING);
        return switch (rollout.state()) {
            case AWAITING_APPROVAL -> rollout.approvalDeadline()
                    .flatMap(due -> state.get(Table.DEADLINES, Deadline.ofApproval(rollout.id(), due).key()))
                    .isPresent() && says(moment, rollout, Wait.Approval.class);
            case ROLLING_BACK -> state.get(Table.DEADLINE_OF, Table.key(Deadline.Kind.CONFIRMATION, rollout.id()))
                    .isPresent();
            case ROLLED_BACK -> !watching || state
                    .get(Table.DEADLINE_OF, Table.key(Deadline.Kind.CONFIRMATION, rollout.id())).isPresent();
            case PAUSED -> says(moment, rollout, Wait.NotRunning.class) && (voting(state, rollout)
                    || parts.stream().anyMatch(p -> p.phase() != RegionRollout.Phase.ROLLED_BACK));
            case RUNNING, MONITORING -> parts.stream().anyMatch(part -> moves(moment, rollout, part));
            case SUCCEEDED, SUCCEEDED_PARTLY, RECOVERED, ESCALATED, ABORTED -> true;
        };
    }

    /** Whether a deadline ends the regions' vote. */
    private static boolean voting(RegistryState state, Rollout rollout) {
        return rollout.rollbackVote()
                .flatMap(vote -> state.get(Table.DEADLINE_OF, Table.key(Deadline.Kind.ROLLBACK_VOTE, vote)))
                .isPresent();
    }

    private static boolean says(Moment moment, Rollout rollout, Class<? extends Wait> awaited) {
        return waits(moment, rollout).stream().allMatch(awaited::isInstance);
    }

    private static List<Wait> waits(Moment moment, Rollout rollout) {
        return rollout.scope().stream().flatMap(region -> StepGates
                .next(moment.state(), rollout.id(), region, StepGates.clock(moment.state(), moment.at())).stream())
                .toList();
    }

    private static boolean moves(Moment moment, Rollout rollout, RegionRollout part) {
        Optional<Wait> wait = StepGates.next(moment.state(), rollout.id(), part.region(),
                StepGates.clock(moment.state(), moment.at()));
        if (wait.isEmpty() || TIMES.contains(wait.get().rule())) {
            return true;
        }
        return switch (wait.get().rule()) {
            case Wait.PERSON -> true;
            case "open-rollback-vote" -> voting(moment.state(), rollout);
            case "too-many-rollouts" ->
                Rollout.current(moment.state()).filter(other -> !other.equals(rollout) && other.state().active())
                        .anyMatch(other -> RolloutPolicies.parts(moment.state(), other).stream()
                                .anyMatch(p -> p.step() >= 0));
            default -> REPORTS.contains(wait.get().rule());
        };
    }
}
