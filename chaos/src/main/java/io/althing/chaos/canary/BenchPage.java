package io.althing.chaos.canary;

import io.althing.chart.Bars;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The benchmark's report as the template {@code bench.jte} shows it. */
public final class BenchPage {
    private static final int NAMES = 410;
    private static final String OURS = "#009e73";
    private static final String THEIRS = "#d55e00";

    private final BenchReport report;

    BenchPage(BenchReport report) {
        this.report = report;
    }

    /** How many bars are met. */
    public long met() {
        return report.bars().stream().filter(Bar::met).count();
    }

    /** A figure beside what it is held to. */
    public record BarRow(String bar, String scenario, String figure, String bound, String answer, String style) {}

    /** All bars. */
    public List<BarRow> bars() {
        return report.bars().stream().map(bar -> new BarRow(bar.bar(), bar.scenario(), Numbers.plain(bar.measured()),
                bar.bound(), bar.met() ? "yes" : "no", bar.met() ? "" : "missed")).toList();
    }

    /** Two canaries' evidence. */
    public String evidence() {
        return EvidencePath.chart(report.path());
    }

    /** A line of a table. */
    public record Row(String name, List<String> cells, String style) {}

    /** Measured figures beside published ones, with a chart for each column of shares. */
    public record Figures(String title, String figure, List<String> columns, List<Row> rows, List<String> charts) {}

    /** All tables. */
    public List<Figures> tables() {
        return report.tables().stream().map(table -> new Figures(table.title(), table.figure(), table.columns(),
                table.rows().stream().map(BenchPage::row).toList(),
                table.charted()
                        ? IntStream.range(0, table.columns().size()).mapToObj(column -> chart(table, column)).toList()
                        : List.of()))
                .toList();
    }

    private static Row row(FigureTable.Row row) {
        return new Row(row.name(),
                row.cells().stream().map(cell -> cell.empty() ? "" : BenchReport.words(cell)).toList(),
                row.ours() ? "ours" : "");
    }

    /** Bars of the measured shares of one column, this engine's in green; a mark where the published one lies. */
    private static String chart(FigureTable table, int column) {
        List<FigureTable.Row> measured = table.rows().stream()
                .filter(row -> row.cells().get(column).measured() != FigureTable.NONE)
                .toList();
        var bars = new Bars(table.columns().get(column), measured.size(), NAMES, 1);
        for (FigureTable.Row row : measured) {
            FigureTable.Cell cell = row.cells().get(column);
            bars.bar(row.name(), cell.measured(), String.format(Locale.ROOT, "%.3f", cell.measured()),
                    row.ours() ? OURS : THEIRS);
            if (cell.published() != FigureTable.NONE) {
                bars.mark(cell.published());
            }
        }
        return bars.svg();
    }
}
