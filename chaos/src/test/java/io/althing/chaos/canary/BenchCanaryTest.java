package io.althing.chaos.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.page.Page;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BenchCanaryTest {

    private static final Effort SMALL = new Effort(300, 20_000, 200, 7);

    @TempDir
    private Path directory = Path.of("");

    @Test
    @Tag("long")
    void harmless_canaries_are_seldom_rolled_back_however_often_the_evidence_is_read() {
        assertThat(new RateStreams(SMALL).falseRollback("A1", "rate 0.01", i -> 0.01))
                .allSatisfy(bar -> assertThat(bar.measured()).isLessThan(0.05));
        assertThat(new LatencyStreams(SMALL).falseRollback(LatencyStreams.Rule.ANY_HARM, 1.5)).isNotEmpty()
                .allMatch(Bar::met);
    }

    @Test
    void harm_is_found_about_as_soon_as_by_a_test_of_fixed_size() {
        assertThat(new RateStreams(SMALL).detection("errors 1→5 %", .01, .05, 1.5))
                .allSatisfy(bar -> assertThat(bar.measured()).isLessThan(1.7));
    }

    @Test
    @Tag("long")
    void regions_agree_against_liars_and_vetoes() {
        assertThat(new Regions(SMALL).bars()).allMatch(Bar::met).filteredOn(bar -> bar.scenario().contains("sends"))
                .hasSize(2);
    }

    @Test
    @Tag("long")
    void the_usual_rules_cry_wolf_in_the_published_order() {
        FigureTable table = new FalseAlarmTable(SMALL).table();
        assertThat(FalseAlarmTable.bars(table)).allMatch(Bar::met);
        assertThat(table.rows()).filteredOn(row -> row.name().startsWith("fixed threshold, last")).first()
                .satisfies(row -> assertThat(row.cells().getFirst().measured()).isEqualTo(1));
        assertThat(table.rows()).extracting(FigureTable.Row::name).anyMatch(name -> name.contains("Kolmogorov"))
                .anyMatch(name -> name.contains("Mann")).anyMatch(name -> name.contains("Pocock"))
                .anyMatch(name -> name.contains("Kayenta"));
        assertThat(Page.of("bench.jte", new BenchPage(new BenchReport(List.of(), List.of(table), List.of()))))
                .contains("fixed threshold");
    }

    @Test
    void a_table_out_of_its_published_order_is_noticed() {
        FigureTable table = new FigureTable("t", "f", List.of("c"),
                List.of(FigureTable.row("a", false, 0.1, 0.9), FigureTable.row("b", false, 0.2, 0.3)));
        assertThat(table.outOfOrder(0, 0.08)).isEqualTo(1);
        assertThat(table.outOfOrder(0, 0.7)).isZero();
    }

    @Test
    @Tag("long")
    void the_quick_benchmark_meets_the_bars_that_have_no_test_of_their_own() throws Exception {
        StringWriter out = new StringWriter();
        Path page = directory.resolve("new/bench.html");
        int exit = new CommandLine(new BenchCanary()).setOut(new PrintWriter(out)).execute("--quick", "--only",
                "A2,A4,A5,A7,A8",
                "-o", "yaml", "--html", page.toString());
        assertThat(exit).isZero();
        assertThat(out.toString()).startsWith("---\nallMet: true");
        assertThat(Files.readString(page)).contains("<svg");
    }
}
