package io.althing.agent.backend;

import io.althing.agent.port.Observations;
import io.althing.agent.port.VersionHost;
import io.althing.serving.route.TrafficRouter;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.util.Optional;

/**
 * Who splits a model's traffic, and where its numbers come from. Entries that say the same of both share one.
 *
 * @param watched where the stable version's errors and latencies are read, if nobody may send them; it has no other reader
 * @param host readies the versions of an entry that has no runner
 */
public record Steering(TrafficRouter router, Observations observations, Optional<PrometheusSource> watched,
        VersionHost host) {
    /** Where the router's side loads versions by itself, or the gateway does. */
    public Steering(TrafficRouter router, Observations observations, Optional<PrometheusSource> watched) {
        this(router, observations, watched, VersionHost.elsewhere());
    }
}
