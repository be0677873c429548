package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.registry.Rollout;
import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A metric with {@code dryRun} is shown, without effect. */
class DryRunTest extends UsersStory {
    private static final String DRY = "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1s, dryRun: true}";

    DryRunTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void its_uneven_labels_roll_nothing_back() {
        policy(QUARTER, BRISK, ERRORS + "," + DRY);
        users.unlabelled = 0.5;
        rollsOutFor(13);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void its_labels_of_another_kind_hold_nothing_up() {
        policy(QUARTER, BRISK, ERRORS + "," + DRY);
        users.labelsOfAnotherKind = true;
        rollsOutFor(13);
        assertThat(world.serves(AP, V2)).isTrue();
    }

    @Test
    void its_short_window_hides_no_values_from_a_metric_without_one() {
        var judged = new JudgedUsers("{" + QUARTER + "}", "{name: value, kind: mean, cap: 1, bad: decrease}, " + DRY);
        judged.step(0, 2_500);
        var values = new LinkedHashMap<String, Integer>();
        for (int user = 0; user < 400; user++) {
            values.put(judged.ask("u" + user), judged.onCanary("u" + user) ? 0 : 1);
        }

        judged.passes(Duration.ofSeconds(20));
        values.forEach(judged::value);

        assertThat(judged.check().result()).isEqualTo(AnalysisState.AnalysisResult.ROLLBACK);
    }

    @Test
    void it_does_not_escalate_a_rollback() {
        policy(QUARTER, BRISK, ERRORS + "," + DRY);
        RolloutId id = rollsOutFor(5);
        users.failing = 0.5;
        world.until("back", () -> world.serves(AP, V1));
        world.station(AP).accuracy.put(V1, 0.3);
        world.passes(7_000);
        assertThat(world.state(id)).isEqualTo(Rollout.State.RECOVERED);
    }
}
