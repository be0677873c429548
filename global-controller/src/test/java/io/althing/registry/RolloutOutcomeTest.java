package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RolloutOutcome.Kind;
import io.althing.registry.RolloutOutcome.Result;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RolloutOutcomes;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RolloutOutcomeTest {
    private Town town = Town.serving();

    private void is(RolloutId id, Result result, Kind kind, Region... regions) {
        assertThat(RolloutOutcomes.of(town.state(), town.rollout(id)))
                .isEqualTo(
                        new RolloutOutcome(result, Optional.of(new RolloutOutcome.Awaiting(kind, List.of(regions)))));
    }

    private void ended(RolloutId id, Result result) {
        assertThat(RolloutOutcomes.of(town.state(), town.rollout(id)))
                .isEqualTo(new RolloutOutcome(result, Optional.empty()));
    }

    @Test
    void a_rollout_awaits_approval_steps_a_person_and_a_vote() {
        RolloutId id = town.requests(V2);
        is(id, Result.PENDING, Kind.APPROVAL);
        town.doesAt(Town.APPROVER, town.rollout(id).revision(),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        town.promote(id, AP);
        is(id, Result.PENDING, Kind.STEPS, EU, US);
        town.does(OPERATOR, new Command.PauseRollout(id, "lunch"));
        is(id, Result.PENDING, Kind.PERSON);
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.ResumeRollout(id, ""));
        town.does(OPERATOR, new Command.CallRollbackVote(id, "a doubt"));
        is(id, Result.PENDING, Kind.VOTE);
    }

    @Test
    void it_has_succeeded_once_every_region_has_confirmed() {
        RolloutId id = town.rollout(V2, AP);
        town.advance(id, AP);
        town.climb(id, AP, 2);
        is(id, Result.PENDING, Kind.CONFIRMATION, AP);
        town.confirm(AP);
        ended(id, Result.SUCCEEDED);
    }

    @Test
    void a_monitoring_counts_as_success_until_a_region_goes_back() {
        town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 60_000)), global -> global);
        RolloutId id = town.live(V2);
        ended(id, Result.SUCCEEDED);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.MONITORING);
        ended(id, Result.FAILED);
    }

    @Test
    void one_that_is_rolled_back_has_failed_and_awaits_the_rollback_and_then_the_users_recovery() {
        RolloutId id = town.rollout(V2, AP);
        town.advance(id, AP);
        town.confirm(AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        is(id, Result.FAILED, Kind.ROLLBACK, AP);
        town.confirm(AP);
        is(id, Result.FAILED, Kind.RECOVERY, AP);
        town.does(Town.agent(AP), new Command.ReportRecovery(id, AP, true, "well", Town.signed(AP)));
        ended(id, Result.FAILED);
    }
}
