package io.althing.mlflow;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * One comparison of a search's filter.
 *
 * @param key an attribute, or a tag's key
 * @param operator in upper case
 * @param values one, but for {@code IN} and {@code NOT IN}
 */
record Clause(boolean tag, String key, String operator, List<String> values) {
    static final String NUMBER = "version_number";
    private static final Pattern CONTAINS = Pattern.compile("%[^%_\\\\]*%");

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

    /** Made once for a search, which may try it on every name. */
    Predicate<String> onText() {
        if (!operator.endsWith("LIKE")) {
            return text -> values.contains(text) == exact();
        }
        UnaryOperator<String> folded = operator.equals("LIKE") ? text -> text : text -> text.toLowerCase(Locale.ROOT);
        String pattern = folded.apply(values.getFirst());
        String part = pattern.replace("%", "");
        return CONTAINS.matcher(pattern).matches()
                ? text -> folded.apply(text).contains(part)
                : text -> like(pattern, folded.apply(text));
    }

    boolean matches(long number) {
        int order = Double.compare((double) number, Double.parseDouble(values.getFirst()));
        return operator.equals("!=") ? order != 0 : operator.contains(order < 0 ? "<" : order > 0 ? ">" : "=");
    }

    /** Goes back only to the last {@code %}; a regular expression may take exponential time. */
    private static boolean like(String pattern, String text) {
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
