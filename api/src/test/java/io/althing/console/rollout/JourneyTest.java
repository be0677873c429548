package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Clock;
import io.althing.registry.RegionRollout;
import io.althing.registry.Town;
import io.althing.registry.values.RolloutId;
import org.junit.jupiter.api.Test;

class JourneyTest {
    private final Town town = Town.serving();

    private String waits(RolloutId id) {
        return Journey.of(town.state(), town.rollout(id), new Clock(Town.NOON, town.agreed())).parts().getFirst()
                .waits();
    }

    @Test
    void a_region_that_has_not_confirmed_its_promotion_is_waited_for_and_its_old_share_is_called_old() {
        RolloutId id = town.rollout(Town.V2, Town.AP);
        town.advance(id, Town.AP);
        while (town.part(id, Town.AP).phase() == RegionRollout.Phase.CANARY) {
            town.confirm(Town.AP);
            town.passes(2_000);
            town.passed(id, Town.AP, true);
            town.advance(id, Town.AP);
        }
        assertThat(waits(id)).contains("at the region's last report", "ap-south has not confirmed yet")
                .doesNotContain("of the users now");

        town.confirm(Town.AP);
        assertThat(waits(id)).isEmpty();
    }
}
