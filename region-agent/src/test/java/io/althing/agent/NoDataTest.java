package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.jupiter.api.io.TempDir;

class NoDataTest {
    @ParameterizedTest
    @ValueSource(strings = {"pause", "extend"})
    @Tag("long")
    void a_version_that_nobody_uses_is_rolled_back_after_the_longest_analysis_if_the_policy_says_so(String undecided,
            @TempDir Path directory) {
        try (World world = new World(directory)) {
            world.writePolicy(AP, "ap-south", file -> file.replace("maxDuration: 2m",
                    "maxDuration: 2m\n    onNoData: rollback\n    onInconclusive: " + undecided));
            world.serving();
            world.station(AP).traffic.silent.addAll(List.of(V1, V2));
            world.rollout(V2, AP);
            world.until("the canary runs", () -> world.weight(AP) == 1_000);
            world.passes(110_000);
            assertThat(world.weight(AP)).isEqualTo(1_000);
            world.until("back", () -> world.serves(AP, V1));
            world.passes(2_000);
            assertThat(world.station(AP).status().analyses()).as("analyses after the rollout's end").isEmpty();
        }
    }
}
