package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusOutputTest extends AlthingSetUp {
    @Test
    void a_full_disk_is_named_with_the_command_that_makes_room() {
        us.answer("GET /v1/cluster?consistency=local", 200, "{\"node\":\"us-1\",\"leader\":\"us-1\"}");
        us.answer("GET /metrics", 200, "althing_disk_free_bytes 1.2582912E7\nalthing_disk_low 1.0\n");
        run("status");
        assertThat(out.toString()).contains("The disk of us-1 is nearly full (12 MiB free)", "althing artifact prune");
    }

    @ParameterizedTest
    @CsvSource({"1.0, 0.0, The data of us-1 differs, clock", "0.0, -2.5, The clock of us-1 is 2500 ms behind, differs"})
    void a_nodes_figures_name_what_is_wrong_with_it(String differ, String ahead, String said, String unsaid) {
        us.answer("GET /v1/cluster?consistency=local", 200, "{\"node\":\"us-1\",\"leader\":\"us-1\"}");
        us.answer("GET /metrics", 200,
                "althing_replicas_differ " + differ + "\nalthing_clock_ahead_seconds " + ahead + "\n");
        run("status");
        assertThat(out.toString()).contains(said).doesNotContain(unsaid);
    }

    @Test
    void what_needs_a_person_comes_first_and_500_models_leave_one_screen() {
        us.answer("GET /v1/cluster?consistency=local", 200, "{\"node\":\"us-1\",\"leader\":\"us-1\"}");
        us.answer("GET /v1/needs?consistency=local", 200, IntStream.range(0, 40)
                .mapToObj(i -> "{\"words\":\"m" + i + " waits for approval\",\"link\":\"/\"}")
                .collect(Collectors.joining(",", "{\"items\":[", "]}")));
        us.answer("GET /v1/regions?consistency=local", 200, IntStream.range(0, 500)
                .mapToObj(i -> "{\"model\":\"m" + i + "\",\"region\":\"us-east\",\"stable\":\"v1\",\"confirmed\":"
                        + (i != 377) + "}")
                .collect(Collectors.joining(",", "{\"items\":[{\"region\":\"us-east\",\"serving\":[", "]}]}")));

        run("status");

        assertThat(out.toString()).startsWith("Needs a person:")
                .containsSubsequence("m0 waits", "and 34 more", "m377", "us-east serves 500 models, 499 without")
                .doesNotContain("m378");

        assertThat(out.toString().lines()).hasSizeLessThan(24);

        run("status", "--all");

        assertThat(out.toString()).contains("m39 waits", "m378");
    }
}
