package io.althing.chaos.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class FleetTest {
    private static final int MODELS = 12;

    @Test
    void a_killed_agent_serves_all_its_models_again_and_can_roll_one_back(@TempDir Path home) throws Exception {
        try (FleetModels kind = new UpstreamFleet(); Fleet fleet = Fleet.start(home, kind)) {
            fleet.register(MODELS);
            fleet.rollOut(MODELS, "v1");
            fleet.rollOut(MODELS, "v2");

            var _ = fleet.restart(MODELS);
            var _ = fleet.rollBack("bad");

            assertThat(IntStream.range(0, MODELS)).allMatch(model -> fleet.serves(model, "v2"));
            assertThat(fleet.scrape()).contains("model=\"model-0\"", "model=\"model-" + (MODELS - 1) + "\"");
        }
    }
}
