package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.Observations;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A canary that gets worse while its step waits with its pass, or for an answer. */
class SetbackTest extends PassedStepStory {
    SetbackTest(@TempDir Path directory) {
        super(directory);
    }

    private void freeze(RolloutId id, int seconds) {
        world.does(World.ADMIN, new FreezeRollouts(new FreezeId(id.value()), world.time().wall().plusSeconds(seconds),
                List.of(), List.of(), "weekend"));
    }

    private void promote(RolloutId id) {
        assertThat(
                world.asks(World.ADMIN, Optional.of(world.rollout(id).revision()), new Command.PromoteRollout(id, "")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_end_of_a_freeze_promotes_it_only_once_it_answers_again(boolean atStandby) throws IOException {
        under("pause");
        Users affected = atStandby ? standby().users() : users;
        affected.regulars = 100;
        RolloutId id = passes();
        freeze(id, 8);
        promote(id);
        affected.failing = 1;
        world.passes(14_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);

        affected.failing = 0;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void each_breakdown_takes_the_pass_back_and_a_short_one_rolls_nothing_back() {
        under("rollback");
        RolloutId id = passes();
        for (int i = 0; i < 2; i++) {
            users.failing = 1;
            world.until("withdrawn", () -> !world.part(id, AP).stepPassed());
            users.failing = 0;
            world.until("passed again", () -> world.part(id, AP).stepPassed());
            world.passes(31_000);
        }
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void a_person_is_asked_when_time_is_up_and_may_let_it_go_on() {
        under("pause");
        RolloutId id = passes();
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        assertThat(world.rollout(id).why()).contains("the version failed for");

        world.resumeWithoutEvidence(id);
        world.passes(3_000);
        promote(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_waiver_does_not_cover_a_breakdown_that_began_after_the_question() {
        policy(QUARTER, BRISK, ERRORS);
        users.regulars = 100;
        RolloutId id = world.rollout(V2, AP);
        world.until("too few users", () -> world.state(id) == Rollout.State.PAUSED);
        users.failing = 1;
        world.passes(4_000);
        assertThat(world.rollout(id).why()).contains("setback");

        world.resumeWithoutEvidence(id);
        world.passes(3_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        assertThat(world.rollout(id).why()).contains("the version failed for");

        world.resumeWithoutEvidence(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_peak_of_load_rolls_nothing_back_while_a_freeze_keeps_a_lost_pass_from_returning() {
        under("rollback");
        RolloutId id = passes();
        world.passes(31_000);
        freeze(id, 30);
        users.failing = 1;
        world.until("withdrawn", () -> !world.part(id, AP).stepPassed());
        users.failing = 0;
        world.passes(4_000);
        users.turnedAway = 0.5;
        world.passes(2_000);
        users.turnedAway = 0;
        world.until("passed again", () -> world.part(id, AP).stepPassed());
    }

    @Test
    void an_overload_after_a_long_wait_holds_the_promotion_up_and_has_time_to_end() {
        under("rollback");
        RolloutId id = passes();
        world.passes(35_000);
        users.turnedAway = 0.7;
        world.passes(3_000);
        promote(id);
        world.passes(10_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);

        users.turnedAway = 0;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void an_overload_that_outlasts_a_freeze_is_rolled_back_if_the_policy_says_so() {
        under("rollback");
        RolloutId id = passes();
        freeze(id, 8);
        promote(id);
        users.turnedAway = 0.7;
        world.passes(45_000);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_waiver_in_a_freeze_covers_the_breakdown_that_it_answers() {
        under("pause");
        RolloutId id = passes();
        users.failing = 1;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        freeze(id, 8);
        world.resumeWithoutEvidence(id);
        world.passes(3_000);
        assertThat(world.part(id, AP).stepPassed()).isTrue();
    }

    @Test
    void an_overload_after_a_waiver_brings_a_question_that_promises_no_measuring() {
        policy(MANUAL, BRISK, ERRORS);
        users.regulars = 100;
        RolloutId id = world.rollout(V2, AP);
        world.until("too few users", () -> world.state(id) == Rollout.State.PAUSED);
        world.resumeWithoutEvidence(id);
        world.passes(2_000);
        users.turnedAway = 0.7;
        world.passes(3_000);
        promote(id);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        assertThat(world.rollout(id).why()).contains("overloaded", "still without evidence");
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    private RolloutId asks(String metrics) {
        policy(QUARTER, BRISK, metrics);
        RolloutId id = world.rollout(V2, AP);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        return id;
    }

    private void waiverBringsQuestion(RolloutId id, String about) {
        world.passes(4_000);
        world.resumeWithoutEvidence(id);
        world.passes(3_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        assertThat(world.rollout(id).why()).contains(about, "--without-evidence");
    }

    @Test
    void a_change_of_mind_waives_no_breakdown_since_the_question() {
        users.regulars = 100;
        RolloutId id = asks(ERRORS);
        world.resume(id);
        world.passes(1_000);
        world.pause(id);
        users.failing = 1;
        waiverBringsQuestion(id, "the version failed for");
    }

    @Test
    void a_waiver_does_not_cover_a_breakdown_that_began_with_a_restart() {
        users.regulars = 100;
        RolloutId id = asks(ERRORS);
        users.failing = 1;
        world.station(AP).restart();
        waiverBringsQuestion(id, "the version failed for");
    }

    @Test
    void a_waiver_of_labels_does_not_cover_an_overload() {
        users.labelsOfAnotherKind = true;
        RolloutId id = asks(ERRORS + "," + ACCURACY);
        users.turnedAway = 0.3;
        waiverBringsQuestion(id, "overloaded");
    }

    @Test
    void a_plain_resume_goes_on_measuring_after_a_peak_during_the_question() {
        users.regulars = 100;
        RolloutId id = asks(ERRORS);
        users.turnedAway = 0.9;
        world.until("outdated", () -> world.rollout(id).why().contains("setback"));
        users.turnedAway = 0;
        world.resume(id);
        world.passes(10_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RUNNING);
    }

    @Test
    void a_waiver_of_a_slight_overload_does_not_cover_a_heavy_one() {
        under("pause");
        users.regulars = 1000;
        RolloutId id = passes();
        users.turnedAway = 0.05;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        users.turnedAway = 0.4;
        world.passes(5_000);
        world.resumeWithoutEvidence(id);
        world.passes(3_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void an_agent_that_starts_after_an_outage_is_not_given_the_canary_that_it_has_rolled_back() {
        under("pause");
        RolloutId id = passes();
        freeze(id, 65);
        promote(id);
        var station = world.station(AP);
        station.link.now(FakeLink.Trouble.DOWN);
        world.passes(70_000);

        station.host.loaded.clear();
        station.host.busy = true;
        station.restart();
        station.link.now(FakeLink.Trouble.NONE);
        world.passes(5_000);
        station.host.busy = false;
        station.host.catchUp();
        world.until("the rollback", () -> world.state(id) == Rollout.State.ROLLED_BACK);
        assertThat(world.serves(AP, V1)).isTrue();
    }

    @Test
    void a_step_keeps_its_pass_while_a_metrics_server_counts_only_one_version() {
        var prometheus = new ScrapedGateways();
        prometheus.counting = Observations.Counting.REQUESTS;
        users.foreignRouter = true;
        users.prometheus = Optional.of(prometheus);
        world.station(AP).restart();
        under("rollback");
        users.reported = false;
        users.regulars = 0;
        RolloutId id = rollsOutFor(8);
        prometheus.countsStable = false;
        world.passes(130_000);
        assertThat(world.part(id, AP).stepPassed()).isTrue();
    }

    @Test
    void a_waiver_covers_an_overload_that_has_gone_and_come_again() {
        under("pause");
        users.regulars = 0;
        users.turnedAway = 0.05;
        RolloutId id = world.rollout(V2, AP);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        users.turnedAway = 0;
        world.passes(8_000);
        users.turnedAway = 0.05;
        world.passes(8_000);
        world.resumeWithoutEvidence(id);
        assertThat(world.part(id, AP).stepPassed()).isTrue();
    }

    @Test
    void a_standby_without_users_gives_no_lost_pass_back_after_a_waiver() throws IOException {
        under("pause");
        users.regulars = 1000;
        standby().users().perTick = 0;
        RolloutId id = passes();
        users.turnedAway = 0.05;
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.resumeWithoutEvidence(id);
        world.passes(2_000);
        users.turnedAway = 0.9;
        world.until("withdrawn", () -> !world.part(id, AP).stepPassed());

        world.station(AP).down = true;
        world.passes(20_000);
        assertThat(world.part(id, AP).stepPassed()).isFalse();
    }
}
