package io.althing.cli.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class MissingRowsTest {
    private static final String WINDOW = ", labelWindow: 10m";

    @TempDir
    private Path directory = Path.of("");

    private String warnings(String window, IntPredicate hasRevenue) throws IOException {
        var rows = new StringBuilder(Recording.HEADER + "\n");
        for (int user = 0; user < 100; user++) {
            String who = "1,u" + user + (user % 2 == 0 ? ",canary," : ",stable,");
            rows.append(who).append("error_rate,0\n").append(hasRevenue.test(user) ? who + "revenue,50\n" : "");
        }
        Path policy = Files.writeString(directory.resolve("eu-west.yaml"), """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  analysis:
                    metrics:
                      - {name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.01}}
                      - {name: revenue, kind: mean, cap: 100, bad: decrease%s}
                """.formatted(window));
        var err = new StringWriter();
        int exit = new CommandLine(new CanaryReplay()).registerConverter(ModelName.class, ModelName::new)
                .setOut(new PrintWriter(new StringWriter())).setErr(new PrintWriter(err))
                .execute(Files.writeString(directory.resolve("traffic.csv"), rows).toString(), "--policy",
                        policy.toString());
        assertThat(exit).as(err.toString()).isZero();
        return err.toString();
    }

    @Test
    void a_recording_with_the_revenue_of_buyers_alone_is_told_that_an_agent_counts_the_others_as_0()
            throws IOException {
        assertThat(warnings(WINDOW, user -> user < 30)).contains("revenue has values of 30 of 100 units", "as 0");
    }

    @Test
    void nothing_is_missing_where_all_have_a_value_or_the_metric_has_no_window() throws IOException {
        assertThat(warnings(WINDOW, user -> true)).isEmpty();
        assertThat(warnings("", user -> user < 30)).isEmpty();
    }

    @Test
    void a_metric_without_a_row_is_named() throws IOException {
        assertThat(warnings("", user -> false)).contains("revenue has no values and was not judged");
    }
}
