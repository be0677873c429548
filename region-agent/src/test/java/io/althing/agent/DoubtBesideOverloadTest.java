package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.Finding;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Under {@code onInconclusive: promote} a region goes on despite its agents' doubts, but not despite an overload at one of them. */
class DoubtBesideOverloadTest extends UsersStory {
    private final Station standby;

    DoubtBesideOverloadTest(@TempDir Path directory) throws IOException {
        super(directory);
        policy(QUARTER, BRISK + ", onInconclusive: promote, alpha: {rollback: 0.000000000001}",
                "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1s}");
        standby = standby();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void the_step_passes_only_once_the_overload_is_over(boolean atLeader) {
        Users overloaded = atLeader ? users : standby.users();
        overloaded.turnedAway = 0.5;
        Station doubting = atLeader ? standby : world.station(AP);
        doubting.accuracy.put(V2, 0.9);
        rollsOutFor(22);
        assertThat(world.weight(AP)).isEqualTo(2_500);

        overloaded.turnedAway = 0;
        doubting.accuracy.put(V2, 0.95);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void agents_that_both_doubt_do_not_wait_for_each_other() {
        standby.accuracy.put(V2, 0.9);
        world.station(AP).accuracy.put(V2, 0.9);
        RolloutId id = rollsOutFor(23);
        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(world.part(id, AP).findings()).containsExactly(Finding.INCONCLUSIVE);
    }
}
