package io.althing.agent.alarm;

import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.WatchedVersion;
import io.althing.telemetry.Watches;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Errors and latencies from Prometheus, for the stable versions whose router sends no observations. For one thread at a time. */
public final class ScrapedRequests {
    static final Duration APART = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(ScrapedRequests.class);
    private static final long UNOBSERVED_MILLIS = Duration.ofMinutes(10).toMillis();

    private final Function<ModelName, Optional<PrometheusSource>> sources;
    private final Watches watches;
    private Set<Asked> asked = Set.of();
    private boolean troubled;

    private record Asked(ModelName model, VersionId version, PrometheusSource source) {}

    /** @param sources that of a model, if it has one; they have no other reader */
    public ScrapedRequests(Function<ModelName, Optional<PrometheusSource>> sources, Watches watches) {
        this.sources = sources;
        this.watches = watches;
    }

    /** Waits for the servers. */
    void ask(RegionView view, long now) {
        Set<Asked> wanted = new HashSet<>();
        for (ServingTarget target : view.targets()) {
            target.stable()
                    .filter(version -> watches.of(target.model(), version)
                            .filter(watched -> now - watched.lastRequest() > UNOBSERVED_MILLIS).isPresent())
                    .flatMap(version -> sources.apply(target.model())
                            .map(source -> new Asked(target.model(), version, source)))
                    .ifPresent(wanted::add);
        }
        asked.stream().filter(former -> !wanted.contains(former))
                .forEach(former -> former.source().forget(former.model()));
        asked = wanted;
        boolean before = troubled;
        troubled = false;
        wanted.forEach(each -> watches.of(each.model(), each.version())
                .ifPresent(watched -> ask(each, watched, now, before)));
    }

    private void ask(Asked of, WatchedVersion watched, long now, boolean known) {
        try {
            of.source().stable(of.model(), of.version());
            watched.scraped(of.source().drainStable(of.model()), now);
        } catch (UncheckedIOException e) {
            if (!known && !troubled) {
                LOG.warn("errors and latencies of {} are not watched until Prometheus answers: {}", of.model(),
                        e.getMessage());
            }
            troubled = true;
        }
    }
}
