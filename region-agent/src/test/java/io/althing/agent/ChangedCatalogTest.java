package io.althing.agent;

import static io.althing.agent.World.ADMIN;
import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.REGIONS;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents go on while models and versions are deleted and renamed. */
class ChangedCatalogTest {
    private static final VersionId V4 = new VersionId("v4");
    private static final IoSchema.Tensor WHY = new IoSchema.Tensor("why", "FP32", List.of(-1L));

    private final World world;
    private final Station station;

    ChangedCatalogTest(@TempDir Path directory) {
        world = new World(directory);
        world.under("strategy: {canary: {steps: [{setWeight: 25}, {pause: {duration: 1s}}, {setWeight: 100}]}}")
                .serving();
        station = world.station(AP);
        REGIONS.forEach(region -> world.station(region).accuracy.put(V4, 0.6));
    }

    @AfterEach
    void close() {
        world.close();
    }

    private void registerExtended() {
        Command.RegisterVersion like = World.version(DIGITS, V4);
        var schema = new IoSchema(like.ioSchema().inputs(), List.of(like.ioSchema().outputs().getFirst(), WHY));
        world.does(ADMIN,
                new Command.RegisterVersion(DIGITS, V4, "", like.artifacts(), schema, like.lineage(), like.metrics()));
        REGIONS.forEach(region -> world.does(World.node(region), new Command.ConfirmArtifacts(DIGITS, V4, region)));
    }

    private void rolledOut(ModelName model, VersionId version, Rollout.State end) {
        RolloutId id = world.rollout(model, version, AP);
        world.until(version + " is " + end, () -> world.state(id) == end);
    }

    private void stopAnd(Command removal) {
        rolledOut(DIGITS, V3, Rollout.State.RECOVERED);
        world.does(ADMIN, new Command.StopServing(DIGITS, List.of(), "unused"));
        world.passes(2000);
        world.does(ADMIN, removal);
    }

    private void restart() {
        station.router.restart(actual -> {});
        station.restart();
        world.passes(2000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_deleted_model_is_created_and_served_again_with_other_outputs(boolean restarts) {
        stopAnd(new CatalogCommand.DeleteModel(DIGITS, ""));
        if (restarts) {
            restart();
        }
        assertThat(station.status().troubles()).isEmpty();
        world.does(ADMIN, new Command.CreateModel(DIGITS, "", "adam"));
        registerExtended();

        rolledOut(DIGITS, V4, Rollout.State.SUCCEEDED);

        assertThat(world.serves(AP, V4)).isTrue();
        assertThat(station.status().troubles()).isEmpty();
    }

    @Test
    void a_renamed_model_is_served_under_its_new_name_only() {
        var numbers = new ModelName("numbers");
        stopAnd(new CatalogCommand.RenameModel(DIGITS, numbers, Optional.empty()));

        rolledOut(numbers, V1, Rollout.State.SUCCEEDED);

        assertThat(station.router.actual(numbers).stable()).contains(V1);
        assertThat(station.router.actual(DIGITS).stable()).isEmpty();
        assertThat(station.status().troubles()).isEmpty();
    }

    @Test
    void a_restarted_agent_allows_what_a_deleted_version_had_added() {
        registerExtended();
        rolledOut(DIGITS, V4, Rollout.State.RECOVERED);
        rolledOut(DIGITS, V2, Rollout.State.SUCCEEDED);
        world.does(ADMIN, new CatalogCommand.DeleteVersion(DIGITS, V4, ""));
        station.router.allowed = IoSchema.EMPTY;

        restart();

        assertThat(world.serves(AP, V2)).isTrue();
        assertThat(station.router.allowed.outputs()).containsExactly(WHY);
    }
}
