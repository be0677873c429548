package io.althing.agent.alarm;

import io.althing.registry.Alarm;
import io.althing.registry.Alarm.Metric;
import io.althing.registry.CanaryShare;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.rules.WatchView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.WatchedVersion;
import io.althing.telemetry.Watches;
import io.althing.watch.VersionWatch;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The watches of one model's versions, their files, and {@code althing_stable_degraded}. A canary is watched too, so that it has a past. */
final class ModelWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ModelWatch.class);
    /** A crash loses so much of the past, and no alarm. */
    private static final long KEEP_MILLIS = Duration.ofMinutes(5).toMillis();
    /** While the past is short, all of it counts. */
    private static final long FIRST_KEEP_MILLIS = Duration.ofSeconds(5).toMillis();
    /** So many versions that no longer serve keep their past, since they may return. */
    private static final int FORMER_VERSIONS = 20;

    private final ModelName model;
    private final Watches watches;
    private final WatchFiles files;
    private final MeterRegistry meters;
    private final List<Gauge> gauges;
    private final Set<Metric> degraded = ConcurrentHashMap.newKeySet();
    private final Set<VersionId> unkept = new HashSet<>();
    private Set<VersionId> versions = Set.of();
    /** The version that had most users at the last check. */
    private Optional<VersionId> main = Optional.empty();
    private long keptAt;
    private long keepAfter = FIRST_KEEP_MILLIS;

    ModelWatch(ModelName model, Watches watches, WatchFiles files, MeterRegistry meters) {
        this.model = model;
        this.watches = watches;
        this.files = files;
        this.meters = meters;
        this.gauges = Stream.of(Metric.values())
                .map(metric -> Gauge.builder("althing.stable.degraded", () -> degraded.contains(metric) ? 1 : 0)
                        .tags("model", model.value(), "metric", metric.word())
                        .description("1 while the stable version is worse than its own past or its slo."
                                + " Labels: model, metric.")
                        .register(meters))
                .toList();
    }

    /**
     * Judges what is due, and returns what the registry does not know yet.
     *
     * @param known the registry's alarms of the model
     * @param judgesProbation whether an alarm of errors fails the version's probation
     */
    List<ReportAlarm> check(ServingTarget target, WatchView.Terms terms, List<Alarm> known, boolean judgesProbation,
            long now) {
        follow(Stream.concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                .collect(Collectors.toSet()));
        var allowed = new VersionWatch.Allowed(share(terms.errorSlo()),
                share(terms.accuracySlo().map(BigDecimal.ONE::subtract)), terms.labelWindowMillis().orElse(0L));
        versions.stream().filter(version -> of(version).with(watch -> watch.check(allowed, now))).forEach(unkept::add);
        VersionId version = Alarm.watched(target.stable(), target.canary()).orElseThrow();
        main = Optional.of(version);
        Set<Metric> before = Set.copyOf(degraded);
        boolean onProbation = judgesProbation && target.probation()
                .filter(own -> own.version().equals(version) && own.runs(Instant.ofEpochMilli(now))).isPresent();
        List<ReportAlarm> news = of(version).with(watch -> news(target, version, watch, known, onProbation));
        if (!before.equals(degraded)) {
            unkept.add(version);
            keep();
        } else if (!unkept.isEmpty() && Math.abs(now - keptAt) >= keepAfter) {
            keptAt = now;
            keepAfter = Math.min(KEEP_MILLIS, 2 * keepAfter);
            keep();
        }
        return news;
    }

    private List<ReportAlarm> news(ServingTarget target, VersionId version, VersionWatch watch, List<Alarm> known,
            boolean onProbation) {
        List<ReportAlarm> news = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            Optional<Alarm> row = known.stream().filter(alarm -> alarm.metric() == metric).findFirst();
            row.ifPresent(alarm -> watch.accept(metric, alarm.accepted()));
            Optional<String> basis = watch.alarm(metric);
            if (basis.isEmpty()) {
                degraded.remove(metric);
            } else if (degraded.add(metric)) {
                LOG.warn("{}", Alarm.words(model, version, target.region(), basis.get()));
            }
            boolean open = row.filter(Alarm::open).isPresent();
            if (open ? watch.well(metric) : basis.isPresent()) {
                news.add(new ReportAlarm(model, target.region(), version, metric, !open,
                        row.map(Alarm::revision).orElse(0L), basis.orElse("the latest observations are as allowed"),
                        Signature.UNSIGNED,
                        Optional.of(true).filter(_ -> onProbation && !open && metric == Metric.ERRORS)));
            }
        }
        return news;
    }

    private static OptionalDouble share(Optional<BigDecimal> given) {
        return given.stream().mapToDouble(BigDecimal::doubleValue).findFirst();
    }

    private WatchedVersion of(VersionId version) {
        return watches.of(model, version).orElseThrow();
    }

    private void follow(Set<VersionId> served) {
        if (!served.equals(versions)) {
            keep();
            watches.follow(model, served, this::begin);
            files.prune(model, served, served.isEmpty() ? 0 : FORMER_VERSIONS);
            served.stream().filter(version -> !versions.contains(version)).forEach(unkept::add);
            keep();
            versions = served;
            keepAfter = FIRST_KEEP_MILLIS;
        }
    }

    /** After a restart a stored watch goes on as it was. Any other succeeds that of the version which had the users. */
    private VersionWatch begin(VersionId version) {
        Optional<VersionWatch> stored = files.read(model, version);
        VersionWatch watch = stored.orElseGet(VersionWatch::new);
        if (main.isPresent() || stored.isEmpty()) {
            watch.succeed(main.flatMap(before -> files.read(model, before)).or(() -> files.latest(model))
                    .orElseGet(VersionWatch::new));
        }
        return watch;
    }

    /** Stores what has changed. */
    void keep() {
        unkept.forEach(version -> files.write(model, version, of(version)));
        unkept.clear();
    }

    /** The model is no longer served. */
    void end() {
        follow(Set.of());
        gauges.forEach(meters::remove);
    }
}
