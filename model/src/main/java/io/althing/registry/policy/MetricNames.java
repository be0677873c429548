package io.althing.registry.policy;

import java.util.Set;

/**
 * Where a metric's numbers come from, by its name: {@code error_rate} from requests, {@code accuracy} from labels, names that begin with
 * {@code latency} from latencies. Any other name is a business metric, whose values are sent in under that name. In a
 * mirrored step the gateway itself gives the values of {@code agreement}, and with a language model's answers those of {@link #MEASURED}.
 */
public final class MetricNames {
    /** 1 if the canary's answer to a mirrored request agrees with the stable version's, else 0. */
    public static final String AGREEMENT = "agreement";
    /** Milliseconds for each token after the first. */
    public static final String TOKEN_MILLIS = "token_ms";
    public static final String INPUT_TOKENS = "input_tokens";
    public static final String OUTPUT_TOKENS = "output_tokens";
    /** What a thousand such requests cost. */
    public static final String COST = "cost_per_1k";
    /** 1 if the answer was cut at the limit of its length, else 0. */
    public static final String TRUNCATED = "truncated";
    /** 1 if an answer that should be JSON is not, else 0. */
    public static final String INVALID_JSON = "invalid_json";
    /** What the gateway measures of a language model's answer. */
    public static final Set<String> MEASURED = Set.of(TOKEN_MILLIS, INPUT_TOKENS, OUTPUT_TOKENS, COST, TRUNCATED,
            INVALID_JSON);
    private static final Set<String> RATINGS = Set.of("thumbs_up", "judge_score");
    private static final String ERRORS = "error_rate";
    private static final String ACCURACY = "accuracy";
    private static final String LATENCY = "latency";

    private MetricNames() {}

    /** What a metric is counted from. */
    public enum Source {
        REQUESTS, LABELS, LATENCIES, BUSINESS
    }

    public static Source source(MetricRule metric) {
        if (metric.name().startsWith(LATENCY)) {
            return Source.LATENCIES;
        }
        return switch (metric.name()) {
            case ERRORS -> Source.REQUESTS;
            case ACCURACY -> Source.LABELS;
            default -> Source.BUSINESS;
        };
    }

    /** Whether it is the share of mirrored requests whose answers agree. */
    public static boolean isAgreement(MetricRule metric) {
        return metric.name().equals(AGREEMENT) && metric.kind() == MetricRule.Kind.RATE
                && metric.bad() == MetricRule.Bad.DECREASE && metric.labelWindowMillis().isEmpty();
    }

    /** Whether its values follow from what users do with an answer, so that copies of requests say nothing of it. */
    public static boolean ofUsersActions(MetricRule metric) {
        return source(metric) == Source.BUSINESS && !isAgreement(metric) && !isMeasured(metric);
    }

    /** Whether the gateway gives its value with each answer, also with a copy's. */
    public static boolean isMeasured(MetricRule metric) {
        return MEASURED.contains(metric.name()) && metric.labelWindowMillis().isEmpty();
    }

    /** Whether its values are milliseconds. */
    public static boolean inMillis(String metric) {
        return metric.startsWith(LATENCY) || metric.equals(TOKEN_MILLIS);
    }

    /** Whether a language model may well have no value of it: not every one has prices, answers in JSON or is rated. */
    public static boolean mayBeAbsent(String metric) {
        return MEASURED.contains(metric) || RATINGS.contains(metric);
    }

    /** Whether the metric is known as soon as the request is answered, whatever the policy says. */
    static boolean atOnce(MetricRule metric) {
        Source source = source(metric);
        return source == Source.REQUESTS || source == Source.LATENCIES;
    }
}
