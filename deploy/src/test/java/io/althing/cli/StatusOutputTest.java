package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusOutputTest extends AlthingSetUp {
    @ParameterizedTest
    @CsvSource({"1.0, 0.0, The data of us-1 differs, clock", "0.0, -2.5, The clock of us-1 is 2500 ms behind, differs"})
    void a_nodes_figures_name_what_is_wrong_with_it(String differ, String ahead, String said, String unsaid) {
        us.answer("GET /v1/cluster?consistency=local", 200, "{\"node\":\"us-1\",\"leader\":\"us-1\"}");
        us.answer("GET /metrics", 200,
                "althing_replicas_differ " + differ + "\nalthing_clock_ahead_seconds " + ahead + "\n");
        run("status");
        assertThat(out.toString()).contains(said).doesNotContain(unsaid);
    }
}
