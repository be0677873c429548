package io.althing.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SchemaCheckTest {
    private static final IoSchema SERVED = Town.version(Town.V1).ioSchema();
    private static final IoSchema.Tensor OUTPUT = SERVED.outputs().getFirst();
    private static final IoSchema.Tensor ADDED = new IoSchema.Tensor("embedding", "FP32", List.of(-1L, 8L));

    private final Town town = Town.serving();

    private String warning(IoSchema.Tensor... outputs) {
        return SchemaCheck.of(town.state(), Town.DIGITS, new IoSchema(SERVED.inputs(), List.of(outputs))).warning();
    }

    @Test
    void an_added_output_is_warned_of_only_where_a_rollout_refuses_it() {
        assertThat(warning(OUTPUT, ADDED)).isEmpty();
        assertThat(warning(ADDED, OUTPUT)).contains("refused where v1 is served", "export it last");
    }

    @Test
    void a_slip_of_the_hand_is_named() {
        assertThat(warning(OUTPUT, OUTPUT)).startsWith("The output '" + OUTPUT.name() + "' is listed twice.")
                .doesNotContain("another order");
        assertThat(warning(new IoSchema.Tensor("text", "STRING", List.of(-1L)))).contains("'STRING'",
                "refused where v1 is served");
        assertThat(warning(OUTPUT, new IoSchema.Tensor("score", "float32", List.of(-1L)))).contains("'float32'",
                "FP32");
    }

    /** With a further optional input, at its first step in one region. */
    private void canaryWith(IoSchema.Tensor input) {
        var plain = Town.version(Town.V3);
        var version = new VersionId("wider");
        town.does(Town.OPERATOR, new Command.RegisterVersion(Town.DIGITS, version, "", plain.artifacts(), with(input),
                plain.lineage(), plain.metrics()));
        Town.REGIONS.forEach(region -> town.asks(Town.node(region), Optional.empty(),
                new Command.ConfirmArtifacts(Town.DIGITS, version, region)));
        town.advance(town.rollout(version, Town.AP), Town.AP);
    }

    private static IoSchema with(IoSchema.Tensor input) {
        return new IoSchema(List.of(SERVED.inputs().getFirst(), input), SERVED.outputs());
    }

    private static IoSchema.Tensor tenure(String datatype) {
        return new IoSchema.Tensor("tenure", datatype, List.of(-1L, 1L), Optional.of(true), Optional.of("0"));
    }

    @Test
    void callers_of_a_canary_outlast_its_stop() {
        canaryWith(tenure("FP32"));
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "harm"));

        assertThat(warning(OUTPUT)).contains("Callers of wider may fail", "'tenure' is gone");
    }

    @Test
    void a_canary_that_was_rolled_back_before_the_stop_is_not_what_was_served_last() {
        canaryWith(tenure("FP32"));
        town.does(Town.OPERATOR, new Command.RollbackModel(Town.DIGITS, Optional.of(new VersionId("wider")),
                Optional.empty(), List.of(), "harm"));
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "harm"));

        assertThat(warning(OUTPUT)).isEmpty();
    }

    @Test
    void an_added_input_does_not_return_with_another_datatype() {
        canaryWith(tenure("FP32"));

        assertThat(SchemaCheck.of(town.state(), Town.DIGITS, with(tenure("FP32"))).warning()).isEmpty();
        assertThat(SchemaCheck.of(town.state(), Town.DIGITS, with(tenure("INT64"))).warning()).contains("another name");
    }

    @Test
    void after_a_stop_the_version_that_was_served_last_still_has_callers() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "harm"));

        assertThat(RegisterPage.predecessor(town.state(), Town.DIGITS).orElseThrow().version()).isEqualTo(Town.V1);
        assertThat(warning(ADDED)).contains("Callers of v1 may fail", "'output' is gone");
    }
}
