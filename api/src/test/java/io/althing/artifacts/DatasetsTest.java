package io.althing.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Command;
import io.althing.registry.Papers;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RolloutId;
import io.althing.registry.Sha256;
import io.althing.registry.Town;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class DatasetsTest {
    private static final Sha256 OLD = Sha256.of("old");
    private static final Sha256 NEW = Sha256.of("new");

    private final Town town = Town.serving();

    @Test
    void the_active_policy_keeps_its_recorded_requests_until_another_is_agreed() {
        town.agrees(trying(OLD));
        town.proposes(trying(NEW));
        assertThat(Datasets.named(town.state())).containsExactlyInAnyOrder(OLD, NEW);
    }

    @Test
    void a_rollout_keeps_the_recorded_requests_of_its_policy_until_it_ends() {
        town.agrees(trying(OLD));
        RolloutId rollout = town.rollout(Town.V2);
        town.agrees(trying(NEW));
        assertThat(Datasets.named(town.state())).containsExactlyInAnyOrder(OLD, NEW);
        town.does(Town.OPERATOR, new Command.AbortRollout(rollout, "enough"));
        assertThat(Datasets.named(town.state())).containsExactly(NEW);
    }

    private static RegionPolicy trying(Sha256 dataset) {
        return Papers.regionPolicy(Town.AP).with(new RegionPolicy.Validation(dataset,
                List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9")))));
    }
}
