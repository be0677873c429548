package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Command;
import io.althing.registry.IoSchema;
import io.althing.registry.Town;
import java.util.List;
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
    void after_a_stop_the_version_that_was_served_last_still_has_callers() {
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "harm"));

        assertThat(RegisterPage.predecessor(town.state(), Town.DIGITS).orElseThrow().version()).isEqualTo(Town.V1);
        assertThat(warning(ADDED)).contains("Callers of v1 may fail", "'output' is gone");
    }
}
