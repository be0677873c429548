package io.althing.telemetry.prometheus;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.WorkloadNames;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What an expression is asked about.
 *
 * @param arm {@code canary} or {@code stable}
 * @param version empty if the arm has none
 */
record Subject(ModelName model, String arm, Optional<VersionId> version) {
    /** A string literal of PromQL. */
    static final String TEXT = "\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|`[^`]*+`";

    private static final Pattern REGULAR_EXPRESSION = Pattern.compile("[=!]~\\s*+(?:" + TEXT + ")");
    private static final Pattern NAME = Pattern.compile("\\$name\\b");
    /** No version has such a name, so it selects no series. */
    private static final String NONE = "_none";

    /** Whether the expression tells the canary from the stable version. */
    static boolean variesIn(String expression) {
        return expression.contains("$arm") || expression.contains("$version") || NAME.matcher(expression).find();
    }

    /** @throws IllegalArgumentException if both arms would get the same series */
    static void require(String field, String expression) {
        if (!variesIn(expression)) {
            throw new IllegalArgumentException(field + " must contain $arm, which becomes canary or stable, or"
                    + " $version or $name; without them both arms are the same: " + expression);
        }
    }

    /** Replaces the variables. The dot is the only character of a name that needs an escape, and only in a regular expression. */
    String in(String expression) {
        return named(REGULAR_EXPRESSION.matcher(expression)
                .replaceAll(found -> Matcher.quoteReplacement(named(found.group(), "[.]"))), ".");
    }

    private String named(String text, String dot) {
        return NAME.matcher(text).replaceAll(version.map(own -> WorkloadNames.of(model, own)).orElse(NONE))
                .replace("$model", model.value().replace(".", dot)).replace("$arm", arm).replace("$version",
                        version.map(VersionId::value).orElse(NONE).replace(".", dot));
    }
}
