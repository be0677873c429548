package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Command;
import io.althing.registry.FreezeId;
import io.althing.registry.FreezeRollouts;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A canary that gets worse while its step waits with its pass, or for an answer. */
class SetbackTest extends UsersStory {
    private static final String MANUAL = steps("{setWeight: 50}, {pause: {}}");

    SetbackTest(@TempDir Path directory) {
        super(directory);
    }

    private void under(String onInconclusive) {
        policy(MANUAL, "interval: 1s, minSampleSize: 30, maxDuration: 30s, onInconclusive: " + onInconclusive,
                "{name: error_rate, kind: rate, bad: increase, critical: true}");
        users.regulars = 100;
    }

    private RolloutId passes() {
        RolloutId id = rollsOutFor(6);
        assertThat(world.part(id, AP).stepPassed()).isTrue();
        return id;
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
}
