package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A step that has users, none of whom can be counted, is not one without users. */
class UncountedStepTest extends UsersStory {
    UncountedStepTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_canary_that_turns_everybody_away_asks_a_person() {
        policy(QUARTER, BRISK, ERRORS);
        users.turnedAway = 1;
        RolloutId id = rollsOutFor(23);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.rollout(id).why()).contains("the canary is overloaded");
    }

    @Test
    void labels_that_cannot_be_compared_let_no_policy_promote() {
        policy(QUARTER, BRISK + ", onNoData: inconclusive, onInconclusive: promote", ACCURACY);
        users.labelsOfAnotherKind = true;
        rollsOutFor(23);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        users.labelsOfAnotherKind = false;
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void a_standby_whose_canary_turns_everybody_away_holds_the_leader_up() throws IOException {
        policy(steps("{setWeight: 25}, {pause: {duration: 15s}}"), BRISK, ERRORS);
        standby().users().turnedAway = 1;
        assertThat(world.state(rollsOutFor(23))).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void a_standby_that_counts_nobody_in_a_later_step_asks_a_person() throws IOException {
        policy(steps("{setWeight: 25}, {pause: {}}, {setWeight: 50}, {pause: {duration: 5s}}"),
                BRISK + ", onNoData: rollback", ERRORS);
        Users ofStandby = standby().users();
        RolloutId id = rollsOutFor(6);
        ofStandby.turnedAway = 1;
        world.passes(2_000);
        world.promote(id);
        world.passes(23_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
    }

    @Test
    void time_that_ends_before_prometheus_has_counted_in_a_later_step_is_no_lack_of_users() {
        try (var prometheus = new ScrapedGateways()) {
            users.prometheus = Optional.of(prometheus);
            world.station(AP).restart();
            policy(steps("{setWeight: 25}, {pause: {duration: 5s}}, {setWeight: 50}"),
                    "interval: 1s, minSampleSize: 100, maxDuration: 6s, onNoData: rollback",
                    ERRORS.replace("0.05", "0.0001"));
            assertThat(world.state(rollsOutFor(12))).isEqualTo(Rollout.State.PAUSED);
        }
    }
}
