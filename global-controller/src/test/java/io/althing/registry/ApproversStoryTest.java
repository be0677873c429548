package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApproversStoryTest {
    private final Town town = Town.serving();

    @Test
    void whoever_asks_for_a_rollout_cannot_approve_it() {
        var both = new Actor("bob", Actor.Kind.PERSON, Optional.empty(),
                List.of(Actor.Role.OPERATOR, Actor.Role.APPROVER), "token", Optional.empty());
        var id = new RolloutId(town.ulid());
        town.does(both, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
        Outcome own = town.asks(both, Optional.of(town.rollout(id).revision()),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, ""));
        assertThat(own).isInstanceOf(Outcome.Rejected.class);
        assertThat(town.waits(id, Town.AP)).isEqualTo("approval");
    }

    @Test
    void a_day_for_approvals_is_told_in_hours() {
        Town slow = Town.serving(p -> p.with(new RegionPolicy.Gates(1, 86_400_000, List.of())), global -> global);
        var id = new RolloutId(slow.ulid());
        slow.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));

        assertThat(ToldWaits.of(slow.state(), id, Town.AP, StepGates.clock(slow.state(), Town.NOON)).orElseThrow()
                .detail()).contains("for 24 h 0 min more");
    }

    @Test
    void nobody_approves_through_a_service_what_they_requested_nor_the_reverse_nor_twice() {
        var roles = List.of(Actor.Role.OPERATOR, Actor.Role.APPROVER);
        var ada = new Actor("ada", Actor.Kind.PERSON, Optional.empty(), roles, "token", Optional.empty());
        var forAda = new Actor("portal", Actor.Kind.SERVICE, Optional.empty(), roles, "token", Optional.of("Ada"));
        var adaAsAnna = new Actor("ada", Actor.Kind.PERSON, Optional.empty(), roles, "token", Optional.of("anna"));
        assertThat(approvers(forAda, ada, adaAsAnna)).isEmpty();
        assertThat(approvers(ada, forAda, adaAsAnna)).isEmpty();
        assertThat(approvers(Town.OPERATOR, forAda, ada)).containsExactly(forAda);
    }

    @Test
    void a_service_that_requests_or_approves_in_its_own_name_cannot_approve_for_somebody_nor_the_reverse() {
        Actor own = service(Optional.empty());
        Actor forAda = service(Optional.of("ada"));
        Actor forBob = service(Optional.of("bob"));
        assertThat(approvers(own, forAda, forBob)).isEmpty();
        assertThat(approvers(forAda, own, forBob)).containsExactly(forBob);
        assertThat(approvers(Town.OPERATOR, forBob, own)).containsExactly(forBob);
    }

    private static Actor service(Optional<String> person) {
        return new Actor("portal", Actor.Kind.SERVICE, Optional.empty(),
                List.of(Actor.Role.OPERATOR, Actor.Role.APPROVER), "token", person);
    }

    /** Who of them may approve, one after the other, what somebody requested; two approvals are needed. */
    private static List<Actor> approvers(Actor requester, Actor... approvers) {
        Town town = Town.serving(2);
        var id = new RolloutId(town.ulid());
        town.does(requester, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        return Stream.of(approvers).filter(who -> town.asks(who, Optional.of(town.rollout(id).revision()),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.APPROVE, "")) instanceof Outcome.Accepted)
                .toList();
    }

    @Test
    void a_rollout_nobody_approves_in_time_ends_and_says_so() {
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        town.passes(59_500);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.AWAITING_APPROVAL);
        town.passes(500);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ABORTED);
        assertCause(town.rollout(id).cause()).is(Cause.NotApproved.class, 0, 1);
        assertThat(town.state().all(Table.ACTIVE_ROLLOUTS, "")).isEmpty();
        RolloutId next = town.rollout(Town.V2);
        assertThat(town.state().all(Table.DEADLINES, "")).as("an approved one has no deadline left").isEmpty();
        town.passes(60_000);
        assertThat(town.rollout(next).state()).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_rejection_ends_the_rollout_and_says_who_and_why() {
        var id = new RolloutId(town.ulid());
        town.does(Town.OPERATOR, new Command.RequestRollout(id, Town.DIGITS, Town.V2, List.of(), ""));
        long revision = town.rollout(id).revision();
        assertThat(town.asks(Town.APPROVER, Optional.of(revision),
                new Command.ApproveRollout(id, Command.ApprovalMeaning.REJECT, " ")))
                .isInstanceOf(Outcome.Rejected.class);
        town.doesAt(Town.APPROVER, revision,
                new Command.ApproveRollout(id, Command.ApprovalMeaning.REJECT, "the data is stale"));
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.ABORTED);
        assertCause(town.rollout(id).cause()).is(Cause.Rejected.class, "anna", "the data is stale");
        town.rollout(Town.V3);
    }
}
