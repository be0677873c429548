package io.althing.cli.policy;

import io.althing.answer.RolloutStatus;
import io.althing.cli.rollout.FileRollout;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.registry.RegionRollout.Recovery;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The rollback that a file's rollout would cut short: users who are still watched then count as not recovered. */
record Recovering(ApiClient client, FileRollout file, Instant now) {
    private static final Set<State> GOING_BACK = Set.of(State.ROLLING_BACK, State.ROLLED_BACK);
    /** Single regions may watch their users in these states, and the registry sets them no deadline. */
    private static final Set<State> BACK_IN_PART = Set.of(State.MONITORING, State.SUCCEEDED_PARTLY, State.ABORTED);

    /** The model's rollout whose rollback regions have yet to confirm, or whose users they still watch. */
    Optional<RolloutId> rollout() {
        for (Rollout listed : file.rollouts(client).toList()) {
            State state = listed.state();
            if (!GOING_BACK.contains(state) && !BACK_IN_PART.contains(state)) {
                break;
            }
            RolloutStatus whole = Answers.get(client, "/v1/rollouts/" + listed.id(), RolloutStatus.class);
            if (GOING_BACK.contains(state) ? whole.result().awaiting().isPresent() : watched(listed.id(), whole)) {
                return Optional.of(listed.id());
            }
            // one that ended while it waited for approval has left the watch of the one before alone
            if (state != State.ABORTED || !whole.regions(part -> part.step() >= 0).isEmpty()) {
                break;
            }
        }
        return Optional.empty();
    }

    private boolean watched(RolloutId id, RolloutStatus whole) {
        List<Region> regions = whole.regions(part -> part.recovery() == Recovery.WATCHING);
        return !regions.isEmpty() && file.targets(client).filter(target -> regions.contains(target.region()))
                .anyMatch(target -> mayStillReport(id, target));
    }

    /** A region has its longest way back and {@code regionLostAfter}, from when it was told to go back or last said what it serves. */
    private boolean mayStillReport(RolloutId id, ServingTarget target) {
        ActivePolicies active = Answers.get(client, "/v1/policy-sets/active", ActivePolicies.class);
        long wayBack = active.regions().stream().filter(policy -> policy.region().equals(target.region()))
                .mapToLong(Recovering::wayBackMillis).max().orElse(0);
        Instant since = now.minusMillis(wayBack + active.global().regionLostAfterMillis());
        return target.actual().filter(actual -> since.isBefore(actual.at())).isPresent()
                || file.eventsSince(client, "region-rolled-back", since)
                        .anyMatch(event -> event instanceof Event.RegionRolledBack back && back.rollout().equals(id)
                                && back.region().equals(target.region()));
    }

    /** A version that leaves in steps keeps each share for an interval, unreported, and the watch begins after the last. */
    private static long wayBackMillis(RegionPolicy file) {
        return longest(file, policy -> policy.rollback().minor().stream().filter(share -> share > 0).count())
                * longest(file, policy -> policy.analysis().intervalMillis())
                + longest(file, policy -> policy.rollback().recoveryWindowMillis());
    }

    private static long longest(RegionPolicy file, ToLongFunction<RegionPolicy> of) {
        return Stream.concat(Stream.of(file), file.forModels().stream()).mapToLong(of).max().orElse(0);
    }
}
