package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a region waits for has happened before it goes on. */
class ServedFirstStoryTest {
    private static final Step FULL = new Step.SetWeight(10_000);
    private static final Step PERSON = new Step.Pause(Optional.empty());

    private Town town = Town.serving(ServedFirstStoryTest::atOnce, g -> g);

    @Test
    void a_rollout_does_not_end_the_monitoring_that_a_region_without_the_version_requires() {
        var gates = new RegionPolicy.Gates(1, 60_000, List.of(), Actor.Role.APPROVER, List.of(AP), Optional.empty(),
                List.of());
        town = Town.serving(
                p -> p.region().equals(EU) ? p.with(gates) : p.with(new RegionPolicy.Monitoring(200, 86_400_000)),
                g -> g);
        RolloutId first = town.rollout(V2, AP);
        town.promote(first, AP);
        for (List<Region> regions : List.of(List.of(EU), List.of(US), List.of(AP, EU), List.<Region>of())) {
            assertThat(town
                    .refused(OPERATOR, new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, V2, regions, "")))
                    .isInstanceOfSatisfying(Rejection.NotNow.class,
                            refusal -> assertCause(refusal).has(RolloutRefusal.STILL_MONITORED, "ap-south", "v2")
                                    .endsWith(RolloutRefusal.STILL_MONITORED));
        }
        town.monitored(first, AP);
        town.confirm(AP);
        town.advance(town.rollout(V2, EU), EU);
    }

    @Test
    void a_word_for_one_region_does_not_decide_on_the_shadow_that_still_runs_in_another() {
        town = Town.serving(p -> p.withSteps(p.region().equals(US)
                ? List.of(new Step.Mirror(5_000), new Step.Pause(Optional.of(5_000L)), PERSON, FULL)
                : List.of(new Step.SetWeight(500), PERSON, FULL)), g -> g);
        RolloutId id = firstWave();
        town.confirmAll();
        town.passed(id, AP, true);
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, ""));
        town.passes(5_000);
        town.passed(id, US, true);
        assertThat(List.of(town.waits(id, AP), town.waits(id, US))).containsExactly("nothing", Wait.PERSON);
    }

    @Test
    void a_word_in_advance_counts_while_no_region_waits_for_one() {
        town = Town.serving(p -> p.withSteps(
                List.of(new Step.SetWeight(500), new Step.Pause(Optional.of(5_000L)), PERSON, FULL)), g -> g);
        RolloutId id = firstWave();
        town.confirmAll();
        town.doesAt(OPERATOR, town.rollout(id).revision(), new Command.PromoteRollout(id, ""));
        town.passes(5_000);
        town.passed(id, US, true);
        assertThat(town.waits(id, US)).isEqualTo("nothing");
    }

    @Test
    void a_region_has_ten_seconds_to_confirm_however_soon_it_is_to_be_given_up() {
        town = Town.serving(ServedFirstStoryTest::atOnce,
                g -> new GlobalPolicy(g.waves(), g.barrier(), 0, 1, g.policyQuorum(), g.rollbackVote(), "", 1_000));
        RolloutId id = town.rollout(V2, AP);
        town.advance(id, AP);
        town.passes(9_500);
        town.confirm(AP);
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    void a_region_that_left_a_rollout_watches_its_users_until_the_next_is_approved() {
        RolloutId id = town.rollout(V2, AP, US);
        for (Region region : List.of(AP, US)) {
            town.advance(id, region);
        }
        town.confirm(AP);
        town.does(OPERATOR, town.rollback(Optional.of(V2), AP));
        town.confirmAll();
        assertThat(town.rollout(id).state()).isEqualTo(Rollout.State.SUCCEEDED_PARTLY);

        var next = new RolloutId(town.ulid());
        town.does(OPERATOR, new Command.RequestRollout(next, DIGITS, Town.V3, List.of(), ""));
        assertThat(RegionView.of(town.state(), AP, 0).rollouts()).extracting(part -> part.part().recovery())
                .containsExactly(RegionRollout.Recovery.WATCHING);

        town.doesAt(Town.APPROVER, town.rollout(next).revision(),
                new Command.ApproveRollout(next, Command.ApprovalMeaning.APPROVE, ""));
        assertThat(town.part(id, AP).recovery()).isEqualTo(RegionRollout.Recovery.UNKNOWN);
    }

    @Test
    void no_window_is_opened_for_a_rollout_that_was_not_approved_in_time() {
        var never = new Window(Window.Kind.DENY, "* * * * *", 3_600_000, "UTC", "", List.of());
        town.agrees(Papers.regionPolicy(AP).with(new RegionPolicy.Gates(1, 1_000, List.of(), Actor.Role.APPROVER,
                List.of(), Optional.empty(), List.of(never))));
        var id = new RolloutId(town.ulid());
        town.does(OPERATOR, new Command.RequestRollout(id, DIGITS, V2, List.of(), ""));
        town.passes(1_000);
        assertThat(town.asks(OPERATOR, Optional.of(town.rollout(id).revision()), new Command.PromoteRollout(id, "go")))
                .isInstanceOfSatisfying(Outcome.Rejected.class,
                        no -> assertCause(no.rejection()).has(RolloutRefusal.HAS_ENDED));
    }

    private static RegionPolicy atOnce(RegionPolicy policy) {
        return policy.withSteps(List.of(FULL));
    }

    private RolloutId firstWave() {
        RolloutId id = town.rollout(V2);
        town.advance(id, AP);
        town.advance(id, US);
        town.passes(1_000);
        return id;
    }
}
