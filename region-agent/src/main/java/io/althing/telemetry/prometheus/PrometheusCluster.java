package io.althing.telemetry.prometheus;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Keeps clusters apart in one Prometheus. An agent learns its cluster from its node, after its meters were made, so a series of its own names the
 * cluster. Series of agents that name none, such as those of an earlier build, count for every cluster.
 */
public final class PrometheusCluster {
    private static final String LABEL = "althing_cluster";
    private static final String METERS = "althing_gateway_[^#]*}";

    private PrometheusCluster() {}

    /** Adds {@code althing_agent_cluster}. */
    public static void show(MeterRegistry meters, String cluster) {
        Gauge.builder("althing.agent.cluster", () -> 1).tag(LABEL, cluster)
                .description("Always 1; it names the agent's cluster. Labels: althing_cluster.").register(meters);
    }

    /** Leaves other clusters' agents out of an expression that selects the gateway's meters or their times; any other stays as it is. */
    public static String only(String cluster, String expression) {
        return expression.strip().matches(METERS + "|timestamp\\(" + METERS + "\\)")
                ? "(" + expression + ") unless ignoring (model, version, " + PrometheusAnswer.EXPORTED_VERSION
                        + ", arm, le, " + LABEL + ") althing_agent_cluster{" + LABEL + "!=\"" + cluster + "\"}"
                : expression;
    }
}
