package io.althing.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.web.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ModelsBenchTest {
    private static final Population SMALL = new Population(5, 23, 7);

    private static ModelsReport.Passes perSecond(int answers) {
        var latencies = new Histogram(3);
        latencies.recordValueWithCount(1_000_000, answers);
        return new ModelsReport.Passes(1, latencies, 0);
    }

    @Test
    void a_goal_is_missed_if_only_a_load_that_suits_mlflow_badly_meets_it() {
        Query create = Query.create(SMALL);
        var report = new ModelsReport(SMALL, Optional.of("3"), List.of(
                new ModelsReport.Row(create, 1, perSecond(500), Optional.of(perSecond(100))),
                new ModelsReport.Row(create, 64, perSecond(1900), Optional.of(perSecond(10)))), Map.of(), List.of());

        assertThat(report.goals().getFirst().measured()).isEqualTo(19);
        assertThat(report.met()).isFalse();
    }

    @Test
    void loads_are_chosen_by_a_part_of_their_names() {
        assertThat(CommandLine.populateCommand(new ModelsOptions(), "--models", "--load", "by run", "--load", "create")
                .chosen(SMALL))
                .extracting(Query::name).containsExactly("search versions by run", "version create");
        assertThatThrownBy(
                () -> CommandLine.populateCommand(new ModelsOptions(), "--models", "--load", "delete").chosen(SMALL))
                .hasMessageContaining("version create");
    }

    @Test
    @Tag("long")
    void filled_nodes_answer_every_load(@TempDir Path data) throws Exception {
        var options = CommandLine.populateCommand(new ModelsOptions(), "--models", "20", "--port",
                Integer.toString(FreePorts.consecutive(7)));

        ModelsReport report = options.measure(data, LoopbackCluster.QUICK_TO_START, false,
                new RegistryBench.Plan(1, Duration.ofSeconds(1), Duration.ofMillis(50)), line -> {});

        assertThat(report.rows()).allMatch(row -> row.althing().failed() == 0);
        assertThat(report.json().path("figures").path("snapshot, MiB").asDouble()).isPositive();
    }
}
