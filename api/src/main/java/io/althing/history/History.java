package io.althing.history;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.search.AuditSearch;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happened, by this replica's audit log and rows. Any thread; blocks while it reads. */
public final class History {
    /** Over which time success rates are told if nobody says otherwise. */
    public static final Duration USUAL = Duration.ofDays(30);

    private static final List<Class<? extends Event>> SERVING = List.of(Event.TargetChanged.class,
            Event.ActualReported.class);
    private static final List<Class<? extends Event>> REMOVAL = List.of(Event.RegionRemoved.class);
    private static final int FIRST_REPORTS = 32;

    private final RegistryStore store;
    private final EntryReader log;
    private final InstantSource clock;

    /** @param search finds entries of the same replica as the store's */
    public History(RegistryStore store, AuditSearch search, InstantSource clock) {
        this.store = store;
        this.log = new EntryReader(search);
        this.clock = clock;
    }

    /** What happened in a rollout, oldest first. */
    public List<Happened> timeline(Rollout rollout) {
        return story(rollout).stream().map(Happened::of).toList();
    }

    /** The entries that tell of a rollout, oldest first. */
    public List<LogEntry> story(Rollout rollout) {
        List<LogEntry> named = named(rollout);
        return Story.of(rollout, named, since(rollout, named));
    }

    /** So many of the entries that pass the filter, newest first, however far back they lie. */
    public List<LogEntry> newest(EntryFilter filter, int most) {
        return log.newest(filter, most);
    }

    /** What was last recorded of a member; empty for a seed that never changed. The registry's state does not say whether a member votes. */
    public Optional<Command.MembershipChange> lastChange(Genesis.Member member) {
        return log
                .newest(EntryFilter.ALL.with(EntryField.REGION, member.region().value()), Event.MembershipChanged.class)
                .flatMap(entry -> entry.events(Event.MembershipChanged.class))
                .filter(event -> event.node().equals(member.node())).map(Event.MembershipChanged::change).findFirst();
    }

    /**
     * So many of the newest reports on a model, and the removals of regions, oldest first. What regions had reported before comes first, with the time
     * of the oldest of these reports.
     */
    public List<Happened.Dated> reports(ModelName model, int most) {
        List<LogEntry> newest = log.newest(of(model).with(EntryField.ACTION, "report-actual"), most);
        if (newest.isEmpty()) {
            return List.of();
        }
        LogEntry oldest = newest.getLast();
        Stream<LogEntry> before = read(state -> state.all(Table.TARGETS, model + "/")).stream()
                .flatMap(target -> new RegionLog(log, model, target.region()).lastReport(oldest.auditIndex()).stream());
        return withRemovals(Stream.concat(before, newest.stream()).toList()).stream()
                .flatMap(entry -> entry.events().stream().map(event -> new Happened.Dated(
                        entry.auditIndex() < oldest.auditIndex() ? oldest.time() : entry.time(), event)))
                .toList();
    }

    /** All that is known of a rollout. */
    public Postmortem postmortem(RolloutRows rows) {
        Rollout rollout = rows.rollout();
        List<LogEntry> named = named(rollout);
        List<LogEntry> since = since(rollout, named);
        List<Period> periods = Periods.all(rollout.model(), withRemovals(since), rollouts(since));
        List<LogEntry> failures = log.all(of(rollout.model()).with(EntryField.VERSION, rollout.version().value())
                .between(Optional.empty(), Optional.of(rollout.requestedAt())),
                List.of(Event.VersionQuarantined.class));
        return Postmortem.of(rows, Story.of(rollout, named, since), periods, failures, clock.instant());
    }

    /** Which versions regions served at that instant. */
    public List<Period> periods(ModelName model, Instant at) {
        Stream<Region> removed = log.all(EntryFilter.ALL.between(Optional.of(at), Optional.empty()), REMOVAL).stream()
                .flatMap(entry -> entry.events(Event.RegionRemoved.class)).map(Event.RegionRemoved::region);
        Stream<Region> present = read(state -> state.all(Table.TARGETS, model + "/")).stream()
                .map(ServingTarget::region);
        return Stream.concat(removed, present).distinct().sorted().flatMap(region -> {
            List<LogEntry> entries = withRemovals(new RegionLog(log, model, region).around(at));
            return Periods.at(at, model, entries, rollouts(entries)).stream();
        }).toList();
    }

    /**
     * Which versions regions served, newest first.
     *
     * @param enough whether older periods than these may be left out
     */
    public List<Period> periods(ModelName model, Predicate<List<Period>> enough) {
        for (long reports = FIRST_REPORTS;; reports *= 4) {
            Optional<Instant> start = log.newest(of(model), Event.ActualReported.class).skip(reports).findFirst()
                    .map(LogEntry::time);
            List<LogEntry> recent = log.all(of(model).between(start, Optional.empty()), SERVING);
            Stream<LogEntry> before = reporting(model, recent)
                    .flatMap(region -> new RegionLog(log, model, region).before(recent.getFirst()).stream());
            List<LogEntry> entries = withRemovals(Stream.concat(before, recent.stream()).toList());
            List<Period> periods = Periods.all(model, entries, rollouts(entries));
            if (start.isEmpty()) {
                return periods;
            }
            List<Period> whole = periods.stream().filter(period -> period.from().isAfter(start.get())).toList();
            if (enough.test(whole)) {
                return whole;
            }
        }
    }

    private static Stream<Region> reporting(ModelName model, List<LogEntry> entries) {
        return entries.stream().flatMap(entry -> entry.events(Event.ActualReported.class))
                .filter(report -> report.model().equals(model)).map(Event.ActualReported::region).distinct();
    }

    /**
     * How many rollouts and rollbacks succeeded.
     *
     * @param model empty for all models
     */
    public List<SuccessRate> success(Optional<ModelName> model, Instant since) {
        EntryFilter filter = model.map(History::of).orElse(EntryFilter.ALL).between(Optional.of(since),
                Optional.empty());
        List<SuccessRates.Ended> rollouts = ended(filter);
        List<LogEntry> entries = log.all(filter, List.of(Event.RegionRolledBack.class, Event.ModelRolledBack.class,
                Event.RollbackVoteSettled.class, Event.RegionRecovery.class));
        Map<RolloutId, Rollout> named = rollouts(entries.stream()
                .flatMap(entry -> entry.events(Event.RegionRolledBack.class)).map(Event.RegionRolledBack::rollout));
        Map<RolloutId, SuccessRates.Left> left = read(state -> named.values().stream()
                .collect(Collectors.toMap(Rollout::id, rollout -> SuccessRates.Left.of(state, rollout))));
        return SuccessRates.of(rollouts, entries, left, log, clock.instant()).stream()
                .filter(rate -> model.map(rate.model()::equals).orElse(true)).toList();
    }

    private List<SuccessRates.Ended> ended(EntryFilter filter) {
        Map<RolloutId, Long> lastMoves = new HashMap<>();
        log.each(filter, Event.RolloutMoved.class).forEach(entry -> entry.events(Event.RolloutMoved.class)
                .forEach(moved -> lastMoves.put(moved.rollout(), entry.auditIndex())));
        Map<RolloutId, Set<Region>> harmed = log.each(filter, Event.LocalRollbackReported.class)
                .flatMap(entry -> entry.events(Event.LocalRollbackReported.class)).filter(e -> e.rollback().harmful())
                .collect(Collectors.groupingBy(Event.LocalRollbackReported::rollout,
                        Collectors.mapping(Event.LocalRollbackReported::region, Collectors.toSet())));
        List<SuccessRates.Ended> all = new ArrayList<>();
        lastMoves.forEach((id, end) -> read(state -> SuccessRates.Ended.of(state, id, harmed))
                .map(ended -> ended.confirmedIn(
                        region -> new RegionLog(log, ended.model(), region).served(ended.version(), end)))
                .ifPresent(all::add));
        return all;
    }

    /** A region that was lost reports no end of what it served, and its removal need not name the model. */
    private List<LogEntry> withRemovals(List<LogEntry> entries) {
        Stream<LogEntry> removals = entries.stream().map(LogEntry::auditIndex).min(Long::compare).stream()
                .flatMap(first -> log.from(first, EntryFilter.ALL, REMOVAL).stream());
        return inOrder(Stream.concat(entries.stream(), removals));
    }

    private static List<LogEntry> inOrder(Stream<LogEntry> entries) {
        var all = new TreeMap<Long, LogEntry>();
        entries.forEach(entry -> all.put(entry.auditIndex(), entry));
        return List.copyOf(all.values());
    }

    private static EntryFilter of(ModelName model) {
        return EntryFilter.ALL.with(EntryField.MODEL, model.value());
    }

    private List<LogEntry> named(Rollout rollout) {
        EntryFilter filter = EntryFilter.ALL.with(EntryField.ROLLOUT, rollout.id().value());
        long request = log.upTo(Long.MAX_VALUE, filter, Event.RolloutRequested.class)
                .filter(entry -> entry.events(Event.RolloutRequested.class)
                        .anyMatch(requested -> requested.rollout().equals(rollout.id())))
                .findFirst().map(LogEntry::auditIndex).orElse(0L);
        return log.from(request, filter);
    }

    /** What became of the version since the request: in each region while that had it, and who requested it or rolled it back. */
    private List<LogEntry> since(Rollout rollout, List<LogEntry> named) {
        Stream<Region> regions = Stream.concat(rollout.scope().stream(),
                read(state -> state.all(Table.REGIONS, "")).stream().map(RegionRecord::region)).distinct();
        Stream<LogEntry> served = regions.flatMap(region -> named.stream().limit(1)
                .flatMap(request -> new RegionLog(log, rollout.model(), region).having(rollout, request).stream()));
        EntryFilter version = of(rollout.model()).with(EntryField.VERSION, rollout.version().value());
        Stream<LogEntry> asked = named.stream().limit(1).flatMap(request -> log.from(request.auditIndex(), version,
                List.of(Event.RolloutRequested.class, Event.ModelRolledBack.class)).stream());
        return inOrder(Stream.concat(served, asked));
    }

    /** The rollouts that brought what the entries tell of. */
    private Map<RolloutId, Rollout> rollouts(List<LogEntry> entries) {
        return rollouts(entries.stream().flatMap(entry -> entry.events(Event.RegionAdvanced.class))
                .map(Event.RegionAdvanced::rollout));
    }

    private Map<RolloutId, Rollout> rollouts(Stream<RolloutId> named) {
        List<RolloutId> ids = named.distinct().toList();
        return read(state -> ids.stream().flatMap(id -> state.get(Table.ROLLOUTS, id.value()).stream())
                .collect(Collectors.toMap(Rollout::id, Function.identity())));
    }

    private <T> T read(Function<RegistryState, T> query) {
        return store.read(new Consistency.Local(), query).join().value();
    }
}
