package io.althing.serving.openai;

import io.althing.registry.policy.MetricNames;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The built-in metrics of one version's answers. One that does not apply to an answer has no value.
 */
record Measures(Optional<Prices> prices) {
    private static final double NANOS_PER_MILLI = 1e6;
    /** Tokens that come faster arrive in bunches, and their times are the network's. */
    private static final double SHORTEST_MILLIS = 1;

    /** @param generating nanoseconds from the first token to the last */
    static OptionalDouble paceOfStream(AnswerScan scan, long generating) {
        return scan.pieces() < 2
                ? OptionalDouble.empty()
                : pace(generating, scan.outputTokens().orElse(scan.pieces()) - 1);
    }

    /** The first token of a whole answer cannot be seen, so its time is shared among all. */
    static OptionalDouble paceOfWhole(AnswerScan scan, long nanos) {
        return pace(nanos, scan.outputTokens().orElse(0));
    }

    private static OptionalDouble pace(long nanos, long tokens) {
        return tokens < 1
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(SHORTEST_MILLIS, nanos / NANOS_PER_MILLI / tokens));
    }

    /** Of an answer that is complete. */
    Map<String, Double> of(Operation operation, AnswerScan scan, OptionalDouble pace, boolean wantsJson) {
        Map<String, Double> values = new HashMap<>();
        scan.inputTokens().ifPresent(tokens -> {
            values.put(MetricNames.INPUT_TOKENS, (double) tokens);
            prices.ifPresent(
                    own -> values.put(MetricNames.COST, own.perThousand(tokens, scan.outputTokens().orElse(0))));
        });
        if (operation != Operation.EMBEDDINGS) {
            pace.ifPresent(millis -> values.put(MetricNames.TOKEN_MILLIS, millis));
            scan.outputTokens().ifPresent(tokens -> values.put(MetricNames.OUTPUT_TOKENS, (double) tokens));
            values.put(MetricNames.TRUNCATED, scan.truncated() || !scan.finished() ? 1.0 : 0.0);
            scan.text().filter(_ -> wantsJson && scan.nothingButText())
                    .ifPresent(text -> values.put(MetricNames.INVALID_JSON, isJson(text) ? 0.0 : 1.0));
        }
        return values;
    }

    private static boolean isJson(String text) {
        try {
            return !Json.tree(text).isMissingNode();
        } catch (IOException e) {
            return false;
        }
    }
}
