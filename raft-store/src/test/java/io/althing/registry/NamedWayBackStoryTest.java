package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

/** Users go back as far as a person says, and no further. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class NamedWayBackStoryTest {
    private Town town = Town.serving();

    @Test
    void a_second_person_who_names_no_version_leaves_the_one_that_the_first_restored() {
        restoredInUs();
        town.at(Town.NOON.plusSeconds(599));
        assertThat(town.refused(OPERATOR, town.rollback(Optional.empty())).detail()).isEqualTo(
                "digits v3 was rolled back 599 s ago. If v2 does harm, too, name it: althing rollback digits v2 --reason TEXT");
        assertThat(town.target(US).words()).isEqualTo("v2");

        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(town.target(US).words()).isEqualTo("v1");
    }

    @Test
    void a_rollback_needs_no_version_ten_minutes_after_another_or_in_other_regions() {
        restoredInUs();
        town.at(Town.NOON.plusSeconds(600));
        town.does(OPERATOR, town.rollback(Optional.empty()));

        town = Town.serving();
        restoredInUs();
        town.does(OPERATOR, town.rollback(Optional.empty(), AP));
    }

    @Test
    void a_rollback_needs_no_version_once_the_next_rollout_has_reached_the_region() {
        town.advance(town.rollout(V2, AP), AP);
        town.does(OPERATOR, town.rollback(Optional.empty()));
        town.advance(town.rollout(V3, AP), AP);
        town.does(OPERATOR, town.rollback(Optional.empty()));
        assertThat(town.stored(V3).quarantine()).isPresent();
    }

    @Test
    void below_its_feature_level_a_rollback_soon_after_another_takes_the_newest_version() {
        town = Town.old(p -> p, g -> g);
        for (int level = FeatureLevel.RULES; level < FeatureLevel.NAMED_WAY_BACK; level++) {
            town.does(Town.node(AP), new Command.RaiseFeatureLevel(level));
        }
        restoredInUs();
        town.does(OPERATOR, town.rollback(Optional.empty()));
        assertThat(town.target(US).words()).isEqualTo("v1");
    }

    /** ap-south has gone back from v3 to v2 by a rollout, and at noon a person takes v3 from us-east. */
    private void restoredInUs() {
        town.live(V2);
        town.live(V3);
        town.promote(town.rollout(V2, AP), AP);
        town.at(Town.NOON);
        town.does(OPERATOR, town.rollback(Optional.of(V3), US));
    }
}
