package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step loses its pass, and then has no users who could show that the trouble is over. */
class QuietHoursTest extends PassedStepStory {
    QuietHoursTest(@TempDir Path directory) {
        super(directory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_peak_before_a_night_without_users_rolls_nothing_back(boolean restart) {
        under("rollback");
        RolloutId id = passes();
        users.turnedAway = 0.7;
        world.until("withdrawn", () -> !world.part(id, AP).stepPassed());
        int usual = users.perTick;
        users.perTick = 0;
        users.turnedAway = 0;
        if (restart) {
            world.station(AP).restart();
        }
        world.passes(40_000);
        users.perTick = usual;
        world.until("passed again", () -> world.part(id, AP).stepPassed());
    }

    @Test
    void nor_does_it_if_a_standby_saw_that_peak_and_people_are_told_who_waits() throws IOException {
        under("rollback");
        Users ofStandby = standby().users();
        ofStandby.regulars = 100;
        RolloutId id = passes();
        ofStandby.turnedAway = 0.7;
        world.until("withdrawn", () -> !world.part(id, AP).stepPassed());
        int usual = ofStandby.perTick;
        ofStandby.perTick = 0;
        ofStandby.turnedAway = 0;
        world.passes(70_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
        Optional<ToldWaits.ToldWait> told = world
                .read(state -> ToldWaits.of(state, id, AP, StepGates.clock(state, world.time().wall())));
        assertThat(told.orElseThrow().detail()).contains("holds the step up", "yet to pass its analysis");

        ofStandby.perTick = usual;
        world.until("passed again", () -> world.part(id, AP).stepPassed());
    }

    @Test
    void nor_does_it_if_only_a_user_of_the_stable_version_calls_in_that_night() {
        policy(steps("{setWeight: 5}, {pause: {}}"),
                "interval: 1s, minSampleSize: 30, maxDuration: 30s, onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase, critical: true}");
        RolloutId id = rollsOutFor(8);
        users.turnedAway = 0.7;
        world.passes(3_000);
        assertThat(world.part(id, AP).stepPassed()).isFalse();
        users.turnedAway = 0;
        users.regulars = 1;
        users.perTick = 1;
        world.passes(40_000);
        assertThat(world.weight(AP)).isEqualTo(500);
    }

    @Test
    void short_failures_before_a_night_without_users_roll_nothing_back() {
        under("rollback");
        RolloutId id = passes();
        users.failing = 1;
        world.until("withdrawn", () -> !world.part(id, AP).stepPassed());
        users.perTick = 0;
        world.passes(70_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void users_who_got_the_stable_answer_before_a_night_without_users_roll_nothing_back() {
        policy(MANUAL, "interval: 1s, minSampleSize: 30, maxDuration: 30s, onInconclusive: rollback",
                "{name: error_rate, kind: rate, bad: increase, critical: true},"
                        + " {name: bought, kind: rate, bad: decrease, labelWindow: 3s}");
        users.regulars = 200;
        users.fallback = true;
        users.buying = Map.of(V1, 0.3, V2, 0.3);
        RolloutId id = rollsOutFor(20);
        users.failing = 1;
        world.passes(5_000);
        users.failing = 0;
        world.passes(4_000);
        assertThat(world.part(id, AP).stepPassed()).isFalse();
        users.perTick = 0;
        world.passes(40_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }
}
