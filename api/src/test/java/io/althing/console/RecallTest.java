package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionPolicy;
import io.althing.registry.RolloutId;
import io.althing.registry.Town;
import io.althing.registry.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecallTest {
    private static final PageLayout FRAME = new PageLayout("Model", "models", Town.AP, Town.OPERATOR, Optional.empty(),
            true, List.of());

    private static String dialog(Town town, VersionId version) {
        return Recall.of(town.state(), Town.DIGITS, FRAME).words(version);
    }

    @Test
    void a_version_that_a_region_must_keep_is_not_said_to_be_taken_from_all_users() {
        Town town = Town.withModel();
        town.advance(town.rollout(Town.V1), Town.AP);
        town.confirm(Town.AP);

        assertThat(dialog(town, Town.V1)).startsWith("v1 is taken back only where another good version can serve")
                .contains("ap-south will keep v1");
    }

    @Test
    void a_rollback_that_would_be_refused_is_not_announced_as_done() {
        assertThat(dialog(Town.serving(), Town.V1)).startsWith("v1 would be taken back").contains("would be refused");
    }

    @Test
    void a_monitored_version_is_no_way_back_of_a_region_because_another_has_promoted_it() {
        Town town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)), global -> global);
        RolloutId id = town.live(Town.V2);
        town.monitored(id, Town.US);
        town.confirmAll();

        assertThat(dialog(town, Town.V2)).startsWith("v2 is taken back from all users")
                .doesNotContain("A rollback of v1");
    }
}
