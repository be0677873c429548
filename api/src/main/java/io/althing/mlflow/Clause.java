package io.althing.mlflow;

import java.util.List;
import java.util.Locale;

/**
 * One comparison of a search's filter.
 *
 * @param key an attribute, or a tag's key
 * @param operator in upper case
 * @param values one, but for {@code IN} and {@code NOT IN}
 */
record Clause(boolean tag, String key, String operator, List<String> values) {
    static final String NUMBER = "version_number";

    boolean on(String attribute) {
        return !tag && key.equals(attribute);
    }

    /** Whether only its own values can match. */
    boolean exact() {
        return operator.equals("=") || operator.equals("IN");
    }

    /** What every matching text begins with. */
    String prefix() {
        return operator.equals("LIKE") ? values.getFirst().split("[%_\\\\]", 2)[0] : "";
    }

    boolean matches(String text) {
        return switch (operator) {
            case "LIKE" -> like(values.getFirst(), text);
            case "ILIKE" -> like(values.getFirst().toLowerCase(Locale.ROOT), text.toLowerCase(Locale.ROOT));
            default -> values.contains(text) == exact();
        };
    }

    boolean matches(long number) {
        int order = Double.compare((double) number, Double.parseDouble(values.getFirst()));
        return operator.equals("!=") ? order != 0 : operator.contains(order < 0 ? "<" : order > 0 ? ">" : "=");
    }

    /** Goes back only to the last {@code %}; a regular expression may take exponential time. */
    private static boolean like(String pattern, String text) {
        int end = pattern.length() - 1;
        if (pattern.startsWith("%") && pattern.indexOf('%', 1) == end && pattern.indexOf('_') < 0
                && pattern.indexOf('\\') < 0) {
            return text.contains(pattern.substring(1, end));
        }
        int at = 0;
        int afterAny = -1;
        int resume = 0;
        for (int read = 0; read < text.length();) {
            int wanted = at < pattern.length() ? pattern.charAt(at) : -1;
            int escape = pattern.startsWith("\\%", at) || pattern.startsWith("\\_", at) ? 1 : 0;
            if (wanted == '%') {
                afterAny = ++at;
                resume = read;
            } else if (wanted == '_') {
                at++;
                read += Character.charCount(text.codePointAt(read));
            } else if (wanted >= 0 && pattern.charAt(at + escape) == text.charAt(read)) {
                at += 1 + escape;
                read++;
            } else if (afterAny >= 0) {
                at = afterAny;
                read = ++resume;
            } else {
                return false;
            }
        }
        return pattern.substring(at).chars().allMatch(c -> c == '%');
    }
}
