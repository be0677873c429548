package io.althing.client;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Columns of text, each as wide as its widest cell. What could command a terminal is shown as a question mark. */
public final class TextTable {
    private static final String GAP = "  ";

    private final List<List<String>> rows = new ArrayList<>();

    /** @param header the columns' names */
    public TextTable(String... header) {
        rows.add(List.of(header));
    }

    /** Adds a row; cells are printed by their {@code toString}. */
    public TextTable row(Object... cells) {
        rows.add(List.of(cells).stream().map(cell -> cell.toString().replaceAll("\\p{Cntrl}", "?")).toList());
        return this;
    }

    /** Prints header and rows, or the given words if there is no row. */
    public void print(PrintWriter out, String ifEmpty) {
        if (rows.size() == 1) {
            out.println(ifEmpty);
            return;
        }
        int[] widths = IntStream.range(0, rows.stream().mapToInt(List::size).max().orElse(0)).map(this::width)
                .toArray();
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                line.append(cell).append(" ".repeat(widths[column] - cell.length())).append(GAP);
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private int width(int column) {
        return rows.stream().filter(row -> row.size() > column).mapToInt(row -> row.get(column).length()).max()
                .orElse(0);
    }
}
