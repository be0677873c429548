package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.RolloutId;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users do who got only the stable version's answers says nothing of the new one. */
class MirroredUsersTest extends UsersStory {
    MirroredUsersTest(@TempDir Path directory) {
        super(directory);
    }

    private void copiesProveNothing() {
        policy(steps("{mirror: 50}, {pause: {duration: 20s}}, {setWeight: 1}"), "interval: 1s, minSampleSize: 30",
                "{name: bought, kind: rate, bad: decrease, promoteWithin: {absolute: 0.06}, labelWindow: 8s}");
        users.buying = Map.of(V1, 0.2, V2, 0.13);
        RolloutId id = rollsOutFor(32);
        assertThat(world.part(id, AP).promotable()).isFalse();
        assertThat(world.weight(AP)).isEqualTo(100);
    }

    @Test
    void after_copies_alone_business_metrics_are_left_to_the_person() {
        policy("shadow: {mirror: 50, duration: 5s}", BRISK,
                ERRORS + ", {name: bought, kind: rate, bad: decrease, promoteWithin: {absolute: 0.06}}");
        assertThat(world.part(rollsOutFor(8), AP).promotable()).isTrue();
        assertThat(world.station(AP).status().analyses().getFirst().state().words()).endsWith("not judged: bought");
    }

    @Test
    void copies_pass_no_live_step_of_the_same_weight_while_the_router_is_away() {
        policy(steps("{mirror: 25}, {pause: {duration: 3s}}, {setWeight: 25}, {pause: {duration: 3s}}"), BRISK, ERRORS);
        RolloutId id = rollsOutFor(2);
        world.station(AP).router.breaks(true);
        world.passes(7_000);
        assertThat(world.part(id, AP).step()).isEqualTo(2);

        world.station(AP).router.breaks(false);
        world.passes(2_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
        world.until("everybody has it", () -> world.serves(AP, V2));
    }

    @Test
    void a_version_that_sells_less_is_not_proven_safe_by_copies() {
        copiesProveNothing();
    }

    @Test
    void nor_is_it_behind_a_router_of_the_users_own() {
        users.foreignRouter = true;
        copiesProveNothing();
    }
}
