package io.althing.history;

import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Puts together which versions of a model regions served, from the targets they got and what they reported. */
public final class Periods {
    private static final Comparator<Period> NEWEST_FIRST = Comparator.comparing(Period::from).reversed()
            .thenComparing(Period::region).thenComparing(Period::version);

    private final ModelName model;
    private final Map<RolloutId, Rollout> rollouts;
    private final Map<Region, Target> targets = new HashMap<>();
    private final Map<Region, Map<VersionId, Period>> serving = new TreeMap<>();
    /** What each region was told to serve no more since its last report. */
    private final Map<Region, Set<VersionId>> withdrawn = new HashMap<>();
    private final List<Period> over = new ArrayList<>();

    /** Why a region is to serve something, and since when that or less of it may be so. */
    private record Target(LogEntry entry, Event.TargetChanged changed, Optional<RolloutId> rollout, Instant since) {}

    private Periods(ModelName model, Map<RolloutId, Rollout> rollouts) {
        this.model = model;
        this.rollouts = rollouts;
    }

    /**
     * All periods, newest first.
     *
     * @param entries in which targets of the model changed or were reported, or regions were removed, oldest first
     * @param rollouts those that the entries name
     */
    static List<Period> all(ModelName model, List<LogEntry> entries, Map<RolloutId, Rollout> rollouts) {
        var periods = new Periods(model, rollouts).read(entries, Instant.MAX);
        var all = new ArrayList<>(periods.over);
        periods.serving.values().forEach(versions -> all.addAll(versions.values()));
        return all.stream().sorted(NEWEST_FIRST).toList();
    }

    /** What regions served at that instant. */
    static List<Period> at(Instant instant, ModelName model, List<LogEntry> entries, Map<RolloutId, Rollout> rollouts) {
        return new Periods(model, rollouts).read(entries, instant).serving.values().stream()
                .flatMap(versions -> versions.values().stream()).toList();
    }

    private Periods read(List<LogEntry> entries, Instant last) {
        for (LogEntry entry : entries) {
            for (Event event : entry.events()) {
                if (event instanceof Event.TargetChanged changed && changed.model().equals(model)) {
                    targets.put(changed.region(), target(entry, changed));
                    serving.getOrDefault(changed.region(), Map.of()).keySet().stream()
                            .filter(version -> !names(changed, version))
                            .forEach(withdrawn.computeIfAbsent(changed.region(), region -> new HashSet<>())::add);
                } else if (event instanceof Event.ActualReported report && report.model().equals(model)) {
                    Instant since = since(entry, report);
                    if (!since.isAfter(last)) {
                        reported(report, since);
                    }
                } else if (event instanceof Event.RegionRemoved removed && !entry.time().isAfter(last)) {
                    Optional.ofNullable(serving.remove(removed.region())).ifPresent(
                            versions -> versions.values().forEach(period -> over.add(period.until(entry.time()))));
                }
            }
        }
        return this;
    }

    static boolean names(Event.TargetChanged target, VersionId version) {
        return target.stable().equals(Optional.of(version))
                || target.canary().filter(share -> share.version().equals(version)).isPresent();
    }

    private Target target(LogEntry entry, Event.TargetChanged changed) {
        Optional<RolloutId> rollout = entry.events(Event.RegionAdvanced.class)
                .filter(advanced -> advanced.region().equals(changed.region())).map(Event.RegionAdvanced::rollout)
                .filter(id -> rollouts.containsKey(id) && rollouts.get(id).model().equals(model))
                .findFirst().or(() -> Optional.ofNullable(targets.get(changed.region()))
                        .filter(before -> keepsStep(before.changed(), changed)).flatMap(Target::rollout));
        return new Target(entry, changed, rollout, entry.time());
    }

    /** A restore, or a rollback of the version beside a canary, replaces a target that the region may not have reported yet. */
    private static boolean keepsStep(Event.TargetChanged before, Event.TargetChanged next) {
        return next.canary().equals(before.canary())
                && (next.canary().isPresent() || next.stable().equals(before.stable()));
    }

    /** The region's clock says when it took effect there; the log's says between which times that must have been. */
    private Instant since(LogEntry entry, Event.ActualReported report) {
        Instant claimed = report.actual().at();
        Instant earliest = Optional.ofNullable(targets.get(report.region())).map(Target::since).orElse(claimed);
        Instant since = claimed.isBefore(earliest) ? earliest : claimed;
        return since.isAfter(entry.time()) ? entry.time() : since;
    }

    private void reported(Event.ActualReported report, Instant since) {
        Map<VersionId, Integer> now = shares(report.actual());
        Map<VersionId, Period> before = serving.computeIfAbsent(report.region(), region -> new TreeMap<>());
        Set<VersionId> gone = Optional.ofNullable(withdrawn.remove(report.region())).orElse(Set.of());
        // a rollout may bring a version again before the region has confirmed that it left
        List.copyOf(before.keySet()).stream()
                .filter(version -> !now.containsKey(version)
                        || (gone.contains(version) && bringing(report.region(), version).isPresent()))
                .forEach(version -> over.add(Objects.requireNonNull(before.remove(version)).until(since)));
        Optional<Event.TargetChanged> told = Optional.ofNullable(targets.get(report.region())).map(Target::changed);
        now.forEach((version, weight) -> before.put(version, Optional.ofNullable(before.get(version))
                .orElseGet(() -> begun(report.region(), version, since))
                .weighing(weight, most(version, report.actual(), told))));
        targets.computeIfPresent(report.region(),
                (region, target) -> new Target(target.entry(), target.changed(), target.rollout(), since));
    }

    /** Each version that users get, with its share in basis points. */
    public static Map<VersionId, Integer> shares(ServingTarget.Actual actual) {
        var shares = new TreeMap<VersionId, Integer>();
        int canary = actual.canary().isPresent() ? actual.weightBasisPoints() : 0;
        actual.stable().filter(version -> canary < BasisPoints.FULL)
                .ifPresent(version -> shares.put(version, BasisPoints.FULL - canary));
        actual.canary().filter(version -> canary > 0).ifPresent(version -> shares.merge(version, canary, Integer::sum));
        return shares;
    }

    /**
     * The highest share, in basis points, that the version can have had from this report to the next. A bandit reports only the share that it begins
     * with, and its target is its ceiling.
     *
     * @param target the one that the report confirms, if it is known
     */
    public static int most(VersionId version, ServingTarget.Actual actual, Optional<Event.TargetChanged> target) {
        int allowed = target.flatMap(Event.TargetChanged::canary)
                .filter(share -> share.version().equals(version) && actual.canary().equals(Optional.of(version)))
                .map(CanaryShare::live).orElse(0);
        return Math.max(allowed, shares(actual).getOrDefault(version, 0));
    }

    private Optional<Rollout> bringing(Region region, VersionId version) {
        return Optional.ofNullable(targets.get(region)).flatMap(Target::rollout).map(rollouts::get)
                .filter(brought -> brought.version().equals(version));
    }

    private Period begun(Region region, VersionId version, Instant since) {
        Optional<Target> target = Optional.ofNullable(targets.get(region));
        Optional<Rollout> rollout = bringing(region, version);
        return new Period(region, version, 0, 0, since, Optional.empty(),
                rollout.map(Rollout::reason).orElseGet(() -> target.map(t -> t.changed().why()).orElse("")),
                rollout.map(Rollout::id),
                rollout.map(Rollout::requestedBy).orElseGet(() -> target.map(t -> t.entry().who()).orElse("")),
                rollout.map(Rollout::approvals).orElseGet(List::of).stream().map(Rollout.Approval::by).toList(),
                target.map(t -> t.entry().auditIndex()).orElse(0L));
    }
}
