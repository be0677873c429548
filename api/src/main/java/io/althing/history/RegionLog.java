package io.althing.history;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What one region was to serve of a model, and what it reported. Any thread; blocks while it reads. */
record RegionLog(EntryReader log, ModelName model, Region region) {
    /** Its targets and reports from before the periods that include the instant, to the last report that may tell of that instant. */
    List<LogEntry> around(Instant at) {
        // the next report may come late; the targets after its own are set after it
        EntryFilter after = between(Optional.of(at.plusNanos(1)), Optional.empty());
        Optional<Long> target = reports(log.oldest(after, Event.ActualReported.class)).findFirst()
                .flatMap(this::report).map(ServingTarget.Actual::index);
        Instant last = reports(log.oldest(after, Event.ActualReported.class))
                .takeWhile(entry -> report(entry).map(ServingTarget.Actual::index).equals(target))
                .map(LogEntry::time).reduce(at, (before, later) -> later);
        EntryFilter filter = between(lastBreak(at).flatMap(this::ordered), Optional.of(last.plusMillis(1)));
        return log.all(filter, List.of(Event.TargetChanged.class, Event.ActualReported.class)).stream()
                .map(entry -> entry.only(event -> !(event instanceof Event.ActualReported e) || own(e))).toList();
    }

    /** What it served and was to serve before the entry's time: its targets and reports from the target of its last report on. */
    List<LogEntry> before(LogEntry entry) {
        return log.all(between(lastReport(entry.auditIndex() - 1).flatMap(this::ordered), Optional.of(entry.time())),
                List.of(Event.TargetChanged.class, Event.ActualReported.class));
    }

    /**
     * Its targets and reports from a rollout's request on, without the times in which it lacked the version, until another rollout brings that.
     */
    List<LogEntry> having(Rollout rollout, LogEntry request) {
        List<LogEntry> all = new ArrayList<>();
        EntryFilter always = between(Optional.empty(), Optional.empty());
        Optional<LogEntry> start = Optional.of(request);
        while (start.isPresent()) {
            Optional<LogEntry> end = reports(log.farAfter(start.get(), always, Event.ActualReported.class))
                    .filter(entry -> isRidOf(rollout.version(), entry)).findFirst();
            log.from(request.auditIndex(),
                    between(start.map(LogEntry::time), end.map(last -> last.time().plusMillis(1))),
                    List.of(Event.TargetChanged.class, Event.ActualReported.class)).stream()
                    .filter(entry -> report(entry).isPresent() || targets(entry).findAny().isPresent())
                    .forEach(all::add);
            start = end.flatMap(last -> log
                    .after(last, always.with(EntryField.VERSION, rollout.version().value()), Event.TargetChanged.class)
                    .filter(entry -> targets(entry).anyMatch(target -> Periods.names(target, rollout.version())))
                    .findFirst())
                    .filter(entry -> entry.events(Event.RegionAdvanced.class)
                            .noneMatch(e -> e.region().equals(region) && !e.rollout().equals(rollout.id())));
        }
        return all;
    }

    /** Whether it reported the entry's target, or a later one, within that time. The log takes no report of an earlier one. */
    boolean confirmed(LogEntry target, Duration within) {
        return reports(log.after(target, between(Optional.empty(), Optional.empty()), Event.ActualReported.class))
                .findFirst().filter(next -> !next.time().isAfter(target.time().plus(within))).isPresent();
    }

    /** Whether users got the version, by its last report up to this place in the audit log. */
    boolean served(VersionId version, long auditIndex) {
        return lastReport(auditIndex).flatMap(this::report)
                .filter(actual -> Periods.shares(actual).containsKey(version)).isPresent();
    }

    /**
     * The entry of its report on that instant: the last one that had taken effect by then, which may have come later.
     *
     * @param after the audit entry that the report must follow
     */
    Optional<LogEntry> telling(Instant at, long after) {
        Optional<LogEntry> late = reports(
                log.oldest(between(Optional.of(at), Optional.empty()), Event.ActualReported.class))
                .takeWhile(entry -> !report(entry).orElseThrow().at().isAfter(at)).reduce((_, later) -> later);
        return late.or(() -> reports(log.newest(between(Optional.empty(), Optional.of(at)), Event.ActualReported.class))
                .findFirst()).filter(entry -> entry.auditIndex() > after);
    }

    /** The entry of its last report up to this place in the audit log. */
    Optional<LogEntry> lastReport(long auditIndex) {
        return reports(log.upTo(auditIndex, between(Optional.empty(), Optional.empty()), Event.ActualReported.class))
                .findFirst();
    }

    /** A region that takes its canary back by itself gets a new target with that report, and confirms it in the next. */
    private boolean isRidOf(VersionId version, LogEntry report) {
        ServingTarget.Actual actual = report(report).orElseThrow();
        return !actual.stable().equals(Optional.of(version)) && !actual.canary().equals(Optional.of(version))
                && targets(report).findAny().isEmpty();
    }

    private Stream<Event.TargetChanged> targets(LogEntry entry) {
        return entry.events(Event.TargetChanged.class)
                .filter(e -> e.model().equals(model) && e.region().equals(region));
    }

    /** The newest report since which no version was served without a break until the instant; empty if one was from the first report on. */
    private Optional<LogEntry> lastBreak(Instant at) {
        Iterator<LogEntry> reports = reports(
                log.newest(between(Optional.empty(), Optional.of(at)), Event.ActualReported.class)).iterator();
        Optional<Set<VersionId>> unbroken = Optional.empty();
        while (reports.hasNext()) {
            LogEntry entry = reports.next();
            Set<VersionId> served = new HashSet<>(Periods.shares(report(entry).orElseThrow()).keySet());
            unbroken.ifPresent(served::retainAll);
            if (served.isEmpty()) {
                return Optional.of(entry);
            }
            unbroken = Optional.of(served);
        }
        return Optional.empty();
    }

    /** When the region got the target that it reports. */
    private Optional<Instant> ordered(LogEntry report) {
        return log
                .newest(between(Optional.empty(), Optional.of(report.time().plusMillis(1))), Event.TargetChanged.class)
                .filter(entry -> entry.auditIndex() < report.auditIndex() && targets(entry).findAny().isPresent())
                .findFirst().map(LogEntry::time);
    }

    private Stream<LogEntry> reports(Stream<LogEntry> entries) {
        return entries.filter(entry -> report(entry).isPresent());
    }

    private Optional<ServingTarget.Actual> report(LogEntry entry) {
        return entry.events(Event.ActualReported.class).filter(this::own).map(Event.ActualReported::actual).findFirst();
    }

    private boolean own(Event.ActualReported report) {
        return report.model().equals(model) && report.region().equals(region);
    }

    private EntryFilter between(Optional<Instant> from, Optional<Instant> until) {
        return EntryFilter.ALL.with(EntryField.MODEL, model.value()).with(EntryField.REGION, region.value())
                .between(from, until);
    }
}
