package io.althing.registry;

import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Regions keep the files of the newest version only, which is v3. They serve v1, and somebody stops the model. */
class StoppedFilesStoryTest {
    private final Town town = Town.serving(
            p -> p.with(new RegionPolicy.Retention(1, 0)).with(new RegionPolicy.Monitoring(200, 86_400_000)), g -> g);

    private void stop() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "maintenance"));
        town.confirmAll();
    }

    private List<VersionId> deleted() {
        return Retention.forgettable(town.state(), Town.AP, Town.DIGITS, Town.NOON).stream().map(ModelVersion::version)
                .toList();
    }

    @Test
    void a_region_keeps_the_files_of_what_it_served_while_the_model_is_stopped() {
        stop();
        assertThat(deleted()).containsExactly(V2);
    }

    @Test
    void it_still_keeps_them_when_another_version_ends_the_stop() {
        stop();
        RolloutId next = town.rollout(V3);
        Town.REGIONS.forEach(region -> town.advance(next, region));
        town.confirmAll();
        assertThat(deleted()).containsExactly(V2);
    }

    @Test
    void it_keeps_the_version_that_was_still_monitored_at_the_stop() {
        town.live(V2);
        assertThat(town.target(Town.AP).stable()).contains(Town.V1);
        stop();
        town.passes(86_400_000);
        assertThat(deleted()).isEmpty();
    }

    @Test
    void it_keeps_what_clients_of_mlflow_load_by_its_stage() {
        town.does(Town.OPERATOR, new CatalogCommand.DeclareStage(Town.DIGITS, V2, DeclaredStage.PRODUCTION, false));
        stop();
        assertThat(deleted()).isEmpty();
    }
}
