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
import io.althing.registry.values.VersionId;
import io.althing.search.AuditSearch;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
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

    /**
     * A rollout's past.
     *
     * @param story as {@link #story} gives it
     */
    public record Past(List<LogEntry> story, Optional<RollbackReport> rollback) {}

    public Past past(RolloutRows rows) {
        Rollout rollout = rows.rollout();
        List<LogEntry> named = named(rollout);
        List<LogEntry> since = since(rollout, named);
        List<LogEntry> story = Story.of(rollout, named, since);
        return new Past(story, Postmortem.rollback(rows, story,
                Periods.all(rollout.model(), withRemovals(since), rollouts(since)), clock.instant()));
    }

    /** What the model and its versions were called before; nothing for a name that no model has now. */
    public Names names(ModelName model) {
        return read(state -> state.get(Table.MODELS, model.value())).map(row -> Names.of(log, row))
                .orElseGet(() -> Names.none(model));
    }

    /** The same for lists and searches, which must not depend on a cold store: no renames while old audit entries cannot be read. */
    public Names names(RegistryState state, ModelName model) {
        try {
            return state.get(Table.MODELS, model.value()).map(row -> Names.of(log, row))
                    .orElseGet(() -> Names.none(model));
        } catch (ColdStoreFault _) {
            return Names.none(model);
        }
    }

    /** What the model, or this version of it, was called before; as {@link #names(RegistryState, ModelName)} knows it. */
    public List<Names.Former> former(ModelName model, Optional<String> version) {
        return read(state -> {
            Names names = names(state, model);
            return version.flatMap(name -> state.get(Table.VERSIONS, Table.key(model, name))).map(names::former)
                    .orElseGet(names::former);
        });
    }

    /** The reports under each name that the model has had, oldest first, and with the names that its versions have now. */
    public List<Happened.Dated> reports(Names names, int most) {
        Stream<Happened.Dated> former = names.former().reversed().stream()
                .flatMap(name -> reports(name.model(), most).stream().filter(report -> name.includes(report.at())));
        return Stream
                .concat(former,
                        reports(names.model(), most).stream()
                                .filter(report -> !report.at().isBefore(names.createdAt())))
                .map(report -> report.event() instanceof Event.ActualReported e
                        ? new Happened.Dated(report.at(), named(e, names, report.at()))
                        : report)
                .toList();
    }

    private static Event named(Event.ActualReported report, Names names, Instant at) {
        ServingTarget.Actual actual = report.actual();
        UnaryOperator<VersionId> now = then -> names.present(then, at).orElse(then);
        return new Event.ActualReported(names.model(), report.region(), new ServingTarget.Actual(actual.index(),
                actual.stable().map(now), actual.canary().map(now), actual.weightBasisPoints(), actual.at()),
                report.signature());
    }

    /** Which versions regions served at that instant, whatever they and the model were called then. */
    public List<Period> periods(Names names, Instant at) {
        return periods(names.at(at), at).stream().map(period -> period.named(names)).toList();
    }

    /** The periods under each name that the model has had, newest first. */
    public List<Period> periods(Names names, Predicate<List<Period>> enough) {
        UnaryOperator<List<Period>> named = then -> then.stream().map(period -> period.named(names)).toList();
        List<Period> all = new ArrayList<>(
                named.apply(periods(names.model(), newest -> enough.test(named.apply(newest)))));
        for (Names.Former name : names.former()) {
            if (!enough.test(all)) {
                named.apply(periods(name.model(), _ -> false)).stream().filter(period -> name.includes(period.from()))
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** The entry in which the region reported what it served at that instant of the period. */
    public Optional<LogEntry> report(Names names, Period period, Instant at) {
        return new RegionLog(log, names.at(at), period.region()).telling(at, period.auditIndex());
    }

    /** The entries in which people approved the rollout or its full promotion, oldest first. */
    public List<LogEntry> approvals(RolloutId rollout) {
        return log.all(EntryFilter.ALL.with(EntryField.ROLLOUT, rollout.value()),
                List.of(Event.RolloutApproved.class, Event.UrgencyApproved.class));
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
        return success(model, since, Optional.empty());
    }

    /** The same under each name that a model has had. */
    public List<SuccessRate> success(Names names, Instant since) {
        Map<Optional<Region>, SuccessRate> all = new LinkedHashMap<>();
        Stream.concat(success(Optional.of(names.model()), since).stream(),
                names.former().stream().filter(name -> name.until().isAfter(since))
                        .flatMap(
                                name -> success(Optional.of(name.model()), Collections.max(List.of(since, name.from())),
                                        Optional.of(name.until().plusMillis(1))).stream()))
                .forEach(rate -> all.merge(rate.region(), rate.of(names.model()), SuccessRate::plus));
        return List.copyOf(all.values());
    }

    private List<SuccessRate> success(Optional<ModelName> model, Instant since, Optional<Instant> until) {
        EntryFilter filter = model.map(History::of).orElse(EntryFilter.ALL).between(Optional.of(since), until);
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
