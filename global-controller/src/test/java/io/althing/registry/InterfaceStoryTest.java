package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.IoSchema.Tensor;
import io.althing.registry.command.Command;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InterfaceStoryTest {
    private static final VersionId V4 = new VersionId("v4");
    private static final Tensor INPUT = new Tensor("input", "FP32", List.of(-1L, 64L));
    private static final Tensor OUTPUT = new Tensor("output", "FP32", List.of(-1L, 10L));
    private static final Tensor AGE = new Tensor("age", "FP32", List.of(-1L), Optional.of(true), Optional.of("0"));
    private static final Tensor REQUIRED_AGE = new Tensor("age", "FP32", List.of(-1L));
    private static final Tensor WHY = new Tensor("why", "INT64", List.of(-1L));
    private static final IoSchema EXTENDED = new IoSchema(List.of(INPUT, AGE), List.of(OUTPUT, WHY));

    private static Command version(IoSchema schema) {
        Command.RegisterVersion like = Town.version(V4);
        return new Command.RegisterVersion(Town.DIGITS, V4, "", like.artifacts(), schema, like.lineage(),
                like.metrics());
    }

    private static Town with(Town town, IoSchema schema) {
        town.does(Town.OPERATOR, version(schema));
        Town.REGIONS
                .forEach(region -> town.does(Town.node(region), new Command.ConfirmArtifacts(Town.DIGITS, V4, region)));
        return town;
    }

    private static Rejection refusal(Town town, VersionId version) {
        return town
                .refused(Town.OPERATOR,
                        new Command.RequestRollout(new RolloutId(town.ulid()), Town.DIGITS, version, List.of(), ""));
    }

    @Test
    void additions_begin_with_the_regions_first_step_outlive_a_rollback_and_end_with_a_stop() {
        Town town = with(Town.serving(), EXTENDED);
        RolloutId rollout = town.rollout(V4, Town.AP);
        assertThat(town.target(Town.AP).additions()).isEmpty();

        town.advance(rollout, Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(V4)));
        town.confirmAll();

        assertThat(town.target(Town.AP).names(V4)).isFalse();
        assertThat(town.target(Town.AP).additions()).contains(new IoSchema(List.of(AGE), List.of(WHY)));
        assertThat(town.target(Town.EU).additions()).isEmpty();
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "unused"));
        assertThat(town.target(Town.AP).additions()).isEmpty();
    }

    @Test
    void a_refusal_names_each_break_and_the_way_out() {
        Town town = with(Town.serving(),
                new IoSchema(List.of(new Tensor("input", "FP64", List.of(-1L, 65L)), REQUIRED_AGE), List.of(WHY)));

        assertThat(refusal(town, V4).detail()).contains("input 'input' changes from FP32[-1, 64] to FP64[-1, 65]",
                "input 'age' is new and required", "output 'output' is gone", "althing model fork digits v4 NEW_NAME");
    }

    @Test
    void the_way_to_an_earlier_interface_is_a_rollback() {
        Town town = with(Town.serving(), EXTENDED);
        town.live(V4);

        assertCause(refusal(town, Town.V1))
                .has(RolloutRefusal.BREAKS_CALLERS, "input 'age' is gone; output 'why' is gone")
                .has(RolloutRefusal.RETURN_BY_ROLLBACK, "v1");
    }

    @Test
    void an_added_output_takes_neither_the_place_nor_the_prediction_of_another() {
        var label = new Tensor("label", "INT64", List.of(-1L));

        assertThat(breaks(List.of(OUTPUT), List.of(WHY, OUTPUT))).contains("'why' is new and comes before 'output'");
        assertThat(breaks(List.of(OUTPUT), List.of(OUTPUT, label))).contains("the prediction instead of 'output'");
        assertThat(breaks(List.of(WHY), List.of(WHY, label))).isEmpty();
    }

    private static String breaks(List<Tensor> outputs, List<Tensor> later) {
        return new InterfaceChange(new IoSchema(List.of(), outputs), new IoSchema(List.of(), later)).summary()
                .orElse("");
    }

    @Test
    void an_input_stays_optional_or_required() {
        var required = new IoSchema(List.of(INPUT, REQUIRED_AGE), EXTENDED.outputs());

        assertThat(new InterfaceChange(EXTENDED, required).breaks())
                .containsExactly(CatalogRefusal.TENSOR_NO_LONGER_OPTIONAL.of("input", "age"));
        assertThat(new InterfaceChange(required, EXTENDED).breaks()).hasSize(1);
    }
}
