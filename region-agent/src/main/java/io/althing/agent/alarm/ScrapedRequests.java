package io.althing.agent.alarm;

import io.althing.registry.ModelName;
import io.althing.registry.ServingTarget;
import io.althing.registry.VersionId;
import io.althing.registry.rules.RegionView;
import io.althing.telemetry.PrometheusSource;
import io.althing.telemetry.WatchedVersion;
import io.althing.telemetry.Watches;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Errors and latencies from Prometheus, for the stable versions whose router sends no observations. For one thread at a time. */
public final class ScrapedRequests {
    static final Duration APART = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(ScrapedRequests.class);
    private static final long UNOBSERVED_MILLIS = Duration.ofMinutes(10).toMillis();

    private final PrometheusSource source;
    private final Watches watches;
    private Map<ModelName, VersionId> asked = Map.of();
    private boolean troubled;

    /** @param source has no other reader */
    public ScrapedRequests(PrometheusSource source, Watches watches) {
        this.source = source;
        this.watches = watches;
    }

    /** Waits for the server. */
    void ask(RegionView view, long now) {
        Map<ModelName, VersionId> wanted = new HashMap<>();
        for (ServingTarget target : view.targets()) {
            target.stable()
                    .filter(version -> watches.of(target.model(), version)
                            .filter(watched -> now - watched.lastRequest() > UNOBSERVED_MILLIS).isPresent())
                    .ifPresent(version -> wanted.put(target.model(), version));
        }
        asked.keySet().stream()
                .filter(model -> !wanted.containsKey(model) || !wanted.get(model).equals(asked.get(model)))
                .forEach(source::forget);
        asked = wanted;
        boolean before = troubled;
        troubled = false;
        wanted.forEach((model, version) -> watches.of(model, version)
                .ifPresent(watched -> ask(model, version, watched, now, before)));
    }

    private void ask(ModelName model, VersionId version, WatchedVersion watched, long now, boolean known) {
        try {
            source.stable(model, version);
            watched.scraped(source.drainStable(model), now);
        } catch (UncheckedIOException e) {
            if (!known && !troubled) {
                LOG.warn("errors and latencies of {} are not watched until Prometheus answers: {}", model,
                        e.getMessage());
            }
            troubled = true;
        }
    }
}
