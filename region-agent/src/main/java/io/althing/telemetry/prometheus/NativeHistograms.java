package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Turns a native histogram into the buckets of a classic one. Its own buckets come and go, and change their width, so all are laid over the same edges:
 * those of schema 3, the usual one.
 */
final class NativeHistograms {
    private static final int PER_DOUBLING = 8;
    private static final double[] EDGES = IntStream.rangeClosed(-14 * PER_DOUBLING, 24 * PER_DOUBLING)
            .mapToDouble(step -> Math.pow(2, (double) step / PER_DOUBLING)).toArray();

    private NativeHistograms() {}

    /**
     * @param histogram as the HTTP API writes it; each bucket is its boundary rule, lower edge, upper edge and count
     * @param bucket gets the labels with {@code le}, and the cumulative count
     */
    static void classic(ObjectNode labels, JsonNode histogram, BiConsumer<JsonNode, Double> bucket) {
        double[] below = new double[EDGES.length];
        double all = 0;
        for (JsonNode own : histogram.path("buckets")) {
            double lower = Math.max(0, PrometheusAnswer.number(own.path(1).asText()));
            double upper = PrometheusAnswer.number(own.path(2).asText());
            double count = PrometheusAnswer.number(own.path(3).asText());
            if (!(count >= 0) || Double.isNaN(lower) || Double.isNaN(upper)) {
                throw new IllegalArgumentException("a native histogram has the bucket " + own + "; ask for counters");
            }
            all += count;
            for (int edge = 0; edge < EDGES.length; edge++) {
                below[edge] += EDGES[edge] >= upper
                        ? count
                        : EDGES[edge] <= lower ? 0 : count * (EDGES[edge] - lower) / (upper - lower);
            }
        }
        for (int edge = 0; edge < EDGES.length; edge++) {
            bucket.accept(labels.deepCopy().put("le", Double.toString(EDGES[edge])), below[edge]);
        }
        bucket.accept(labels.deepCopy().put("le", "+Inf"), all);
    }
}
