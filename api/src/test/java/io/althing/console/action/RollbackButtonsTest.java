package io.althing.console.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.layout.PageLayout;
import io.althing.registry.Town;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RollbackButtonsTest {
    private static final PageLayout FRAME = new PageLayout("Model", "models", Town.AP, Town.OPERATOR, Optional.empty(),
            true, List.of());

    private static String dialog(Town town, VersionId version) {
        return RollbackButtons.of(town.state(), Town.DIGITS, FRAME).words(version);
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
    void a_regions_rollback_names_the_later_wave_that_it_lets_go_on() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.promote(id, Town.AP);
        town.advance(id, Town.US);
        var preview = new Preview(town.state(), Town.OPERATOR);

        assertThat(List.of(preview.rollback(Town.DIGITS, Optional.of(Town.V2), List.of(Town.US)).words(),
                preview.stop(Town.DIGITS, List.of(Town.US)).words()))
                .allSatisfy(words -> assertThat(words).contains(
                        "The rollout of digits v2 goes on in eu-west",
                        "pause it first"));
        assertThat(dialog(town, Town.V2)).doesNotContain("goes on");

        var local = new Actor("ben", Town.OPERATOR.kind(), Optional.empty(), Town.OPERATOR.roles(), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(), List.of(Town.US))));
        assertThat(new Preview(town.state(), local).stop(Town.DIGITS, List.of(Town.US)).words())
                .contains("An operator of all its regions can pause it").doesNotContain("pause it first");
    }

    @Test
    void a_rollback_of_the_stable_version_names_what_it_does_to_the_next_ones_rollout() {
        Town town = Town.serving();
        town.promote(town.rollout(Town.V2, Town.US), Town.US);
        RolloutId id = town.rollout(Town.V3);
        town.promote(id, Town.AP);
        town.advance(id, Town.US);

        assertThat(dialog(town, Town.V2))
                .contains("us-east leaves the rollout of digits v3.", "goes on in eu-west")
                .doesNotContain("A rollback of v3");
    }

    @Test
    void a_stop_in_the_last_open_region_leaves_the_version_to_the_others() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2, Town.AP, Town.US);
        town.promote(id, Town.AP);
        town.advance(id, Town.US);

        assertThat(new Preview(town.state(), Town.OPERATOR).stop(Town.DIGITS, List.of(Town.US)).words())
                .contains("ends once its regions have confirmed", "the others keep what they serve");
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
