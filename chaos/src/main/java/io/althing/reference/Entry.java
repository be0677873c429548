package io.althing.reference;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command, field, metric or operation on a page.
 *
 * @param name by which a page's marker selects it
 * @param text Markdown: a section, or a table's row
 * @param undescribed what in it has no description
 */
record Entry(String name, String text, List<String> undescribed) {
    private static final Pattern CODE_OR_SIGN = Pattern.compile("`[^`]*`|[*<]");

    /** A row whose last cell is the description. */
    static Entry row(String name, String... cells) {
        return new Entry(name, cells(cells), cells[cells.length - 1].isBlank() ? List.of(name) : List.of());
    }

    /** A section with a table of rows, if there are any. */
    static Entry section(String name, String head, String description, String columns, List<Entry> rows) {
        String table = rows.isEmpty()
                ? ""
                : "\n" + columns + rows.stream().map(Entry::text).collect(Collectors.joining());
        return new Entry(name, "\n" + head + "\n" + table,
                Stream.concat(description.isBlank() ? Stream.of(name) : Stream.empty(),
                        rows.stream().flatMap(row -> row.undescribed.stream()).map(part -> name + " " + part))
                        .toList());
    }

    static String columns(String... titles) {
        return cells(titles) + "|---".repeat(titles.length) + "|\n";
    }

    private static String cells(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|").replaceAll("\\s+", " ").strip())
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String code(Object text) {
        return "`" + text + "`";
    }

    static String codes(Stream<?> texts) {
        return texts.map(Entry::code).collect(Collectors.joining(", "));
    }

    /** Text for a terminal or an editor as Markdown: only backticks keep their meaning. */
    static String prose(String text) {
        return CODE_OR_SIGN.matcher(text.strip()).replaceAll(
                found -> Matcher.quoteReplacement(found.group().length() == 1 ? "\\" + found.group() : found.group()));
    }
}
