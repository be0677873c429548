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
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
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
    private final Map<Metric, Gauge> gauges = new EnumMap<>(Metric.class);
    private final Set<Metric> degraded = ConcurrentHashMap.newKeySet();
    private final Set<VersionId> unkept = new HashSet<>();
    private Set<VersionId> versions = Set.of();
    /** The version that had most users at the last check. */
    private Optional<VersionId> main = Optional.empty();
    private Optional<Told> told = Optional.empty();
    /** Whether the registry knew all that the last check found, and has said nothing new since. */
    private boolean known;
    /** Before this time a check has nothing to do. */
    private final AtomicLong due = new AtomicLong();
    private long keptAt;
    private long keepAfter = FIRST_KEEP_MILLIS;

    /** What the registry says, and the watches of the versions that it names. */
    private record Told(ServingTarget target, VersionWatch.Allowed allowed, List<Alarm> alarms,
            Map<VersionId, WatchedVersion> watched) {}

    /** @param few whether the region has few models; else a metric's gauge appears with its first alarm */
    ModelWatch(ModelName model, Watches watches, WatchFiles files, MeterRegistry meters, boolean few) {
        this.model = model;
        this.watches = watches;
        this.files = files;
        this.meters = meters;
        if (few) {
            Stream.of(Metric.values()).forEach(this::show);
        }
    }

    private void show(Metric shown) {
        gauges.computeIfAbsent(shown,
                metric -> Gauge.builder("althing.stable.degraded", () -> degraded.contains(metric) ? 1 : 0)
                        .tags("model", model.value(), "metric", metric.word())
                        .description("1 while the stable version is worse than its own past or its slo."
                                + " Labels: model, metric.")
                        .register(meters));
    }

    /** @param alarms the registry's, of the model */
    void follow(ServingTarget target, WatchView.Terms terms, List<Alarm> alarms) {
        follow(Stream.concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                .collect(Collectors.toSet()));
        told = Optional.of(new Told(target,
                new VersionWatch.Allowed(share(terms.errorSlo()),
                        share(terms.accuracySlo().map(BigDecimal.ONE::subtract)), terms.labelWindowMillis().orElse(0L)),
                alarms, versions.stream().collect(Collectors.toUnmodifiableMap(version -> version, this::of))));
        versions.forEach(version -> of(version).onNews(this::wake));
        known = false;
        wake();
    }

    /** The next check looks at everything. Any thread. */
    void wake() {
        due.set(0);
    }

    /**
     * Judges what is due.
     *
     * @param judgesProbation whether an alarm of errors fails a version's probation
     * @param news takes what the registry does not know yet
     */
    void check(Predicate<ModelName> judgesProbation, long now, List<ReportAlarm> news) {
        if (now < due.get()) {
            return;
        }
        due.set(Long.MAX_VALUE);
        long next = 0;
        try {
            next = check(told.orElseThrow(), judgesProbation, now, news);
        } finally {
            due.accumulateAndGet(next, Math::min);
        }
    }

    /** @return when the next check is due */
    private long check(Told own, Predicate<ModelName> judgesProbation, long now, List<ReportAlarm> news) {
        own.watched().forEach((version, watched) -> {
            if (watched.with(watch -> watch.check(own.allowed(), now))) {
                unkept.add(version);
                known = false;
            }
        });
        if (!known) {
            List<ReportAlarm> found = compare(own, judgesProbation.test(model), now);
            known = found.isEmpty();
            news.addAll(found);
        }
        if (!unkept.isEmpty() && Math.abs(now - keptAt) >= keepAfter) {
            keptAt = now;
            keepAfter = Math.min(KEEP_MILLIS, 2 * keepAfter);
            keep();
        }
        return !known
                ? 0
                : own.watched().values().stream().mapToLong(watched -> watched.with(VersionWatch::due))
                        .reduce(unkept.isEmpty() ? Long.MAX_VALUE : keptAt + keepAfter, Math::min);
    }

    private List<ReportAlarm> compare(Told own, boolean judgesProbation, long now) {
        ServingTarget target = own.target();
        VersionId version = Alarm.watched(target.stable(), target.canary()).orElseThrow();
        main = Optional.of(version);
        Set<Metric> before = Set.copyOf(degraded);
        boolean onProbation = judgesProbation && target.probation()
                .filter(its -> its.version().equals(version) && its.runs(Instant.ofEpochMilli(now))).isPresent();
        List<ReportAlarm> news = of(version).with(watch -> news(target, version, watch, own.alarms(), onProbation));
        if (!before.equals(degraded)) {
            degraded.forEach(this::show);
            unkept.add(version);
            keep();
        }
        return news;
    }

    private List<ReportAlarm> news(ServingTarget target, VersionId version, VersionWatch watch, List<Alarm> alarms,
            boolean onProbation) {
        List<ReportAlarm> news = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            Optional<Alarm> row = alarms.stream().filter(alarm -> alarm.metric() == metric).findFirst();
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

            keep();
            versions = served;
            keepAfter = FIRST_KEEP_MILLIS;
        }
    }

    /** After a restart a stored watch goes on as it was. Any other succeeds that of the version which had the users. */
    private VersionWatch begin(VersionId version) {
        Optional<VersionWatch> stored = files.read(model, version);
        VersionWatch watch = stored.orElseGet(VersionWatch::new);
        Optional<VersionWatch> predecessor = Optional.empty();
        if (main.isPresent() || stored.isEmpty()) {
            predecessor = main.flatMap(before -> files.read(model, before)).or(() -> files.latest(model));
            watch.succeed(predecessor.orElseGet(VersionWatch::new));
        }
        // neither a blank watch nor one that goes on as it was needs storing
        if (predecessor.isPresent() || (stored.isPresent() && !files.isLatest(model, version))) {
            unkept.add(version);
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
        gauges.values().forEach(meters::remove);
    }
}
