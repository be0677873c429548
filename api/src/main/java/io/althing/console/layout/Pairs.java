package io.althing.console.layout;

import io.althing.page.FieldChange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * As many tags, metrics or parameters as fit into a line of a list.
 *
 * @param more how many are left out
 */
public record Pairs(List<String> shown, int more) {
    private static final int MOST = 5;
    private static final int LONGEST = 60;
    private static final int LONGEST_DESCRIPTION = 160;

    public Pairs {
        shown = List.copyOf(shown);
    }

    /** @param asked what the reader searches for; names in it come first */
    public static Pairs of(Map<String, String> all, String asked) {
        return new Pairs(all.keySet().stream()
                .sorted(Comparator.comparing(name -> spellings(name).noneMatch(spelt -> names(asked, spelt))))
                .limit(MOST)
                .map(name -> name + "=" + brief(FieldChange.visible(all.getOrDefault(name, "")), LONGEST)).toList(),
                Math.max(0, all.size() - MOST));
    }

    /** A condition escapes a comma, and may escape a backslash. */
    private static Stream<String> spellings(String name) {
        return Stream.of(name, name.replace(",", "\\,"), name.replace("\\", "\\\\").replace(",", "\\,"));
    }

    private static boolean names(String asked, String name) {
        return asked.contains(name) && Pattern.compile("(^|,|metric:)\\s*" + Pattern.quote(name) + "\\s*($|[,:=<>!])")
                .matcher(asked).find();
    }

    /** As much of a description as fits into a line of a list. */
    public static String excerpt(String description) {
        return brief(description, LONGEST_DESCRIPTION);
    }

    public static String brief(String value, int longest) {
        return value.codePointCount(0, value.length()) > longest
                ? value.substring(0, value.offsetByCodePoints(0, longest)) + "…"
                : value;
    }
}
