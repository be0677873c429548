package io.althing.agent.backend;

import io.althing.agent.port.Observations;
import io.althing.serving.route.TrafficRouter;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.util.Optional;

/**
 * Who splits a model's traffic, and where its numbers come from. Entries that say the same of both share one.
 *
 * @param watched where the stable version's errors and latencies are read, if nobody may send them; it has no other reader
 */
public record Steering(TrafficRouter router, Observations observations, Optional<PrometheusSource> watched) {}
