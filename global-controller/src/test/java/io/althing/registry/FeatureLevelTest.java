package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FeatureLevelTest {
    @Test
    void a_cluster_is_formed_at_the_level_of_the_rules_that_form_it() {
        var town = new Town();
        town.does(Town.node(Town.AP), new Command.FormCluster(Town.genesis(), Optional.of(2)));
        assertThat(FeatureLevel.agreed(town.state())).isEqualTo(FeatureLevel.ofBuild());
    }

    @Test
    void a_raise_in_the_tail_of_an_earlier_releases_log_is_refused() {
        Town town = Town.formed();
        for (int to : List.of(2, FeatureLevel.ofBuild() + 1)) {
            assertThat(town.refused(Town.node(Town.AP), new Command.RaiseFeatureLevel(to)))
                    .isInstanceOf(Rejection.NotNow.class);
        }
        assertThat(FeatureLevel.agreed(town.state())).isEqualTo(FeatureLevel.ofBuild());
    }
}
