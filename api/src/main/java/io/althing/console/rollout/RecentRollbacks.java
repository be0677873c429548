package io.althing.console.rollout;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.codec.AuditEntryCodec;
import io.althing.history.History;
import io.althing.history.LogEntry;
import io.althing.history.RollbackReport;
import io.althing.history.RolloutRows;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.values.RolloutId;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The newest rollbacks, for the overview. A report is kept until its rollout, a part of that or its model's targets change. Any thread; blocks. */
public final class RecentRollbacks {
    private static final Duration RECENT = Duration.ofDays(7);
    private static final int MOST = 3;
    /** Of each kind. Most aborts and stops are among them, and one rollback may have an entry for each region. */
    private static final int ENTRIES = 24;

    private final History history;
    private final RegistryStore store;
    private final PastRollouts past;
    private final Map<RolloutId, Known> known = new ConcurrentHashMap<>();

    private record Basis(Rollout rollout, List<RegionRollout> parts, List<ServingTarget> targets) {}

    private record Known(Basis basis, Optional<RollbackReport> report) {}

    public RecentRollbacks(History history, RegistryStore store, PastRollouts past) {
        this.history = history;
        this.store = store;
        this.past = past;
    }

    /** Newest first; none while old audit entries cannot be read. */
    public List<RollbackReport> newest(Instant now) {
        EntryFilter recent = EntryFilter.ALL.between(Optional.of(now.minus(RECENT)), Optional.empty());
        try {
            List<LogEntry> entries = Stream.of(Event.RegionRolledBack.class, Event.ModelRolledBack.class)
                    .map(type -> recent.with(EntryField.EVENT, AuditEntryCodec.eventType(type)))
                    .flatMap(filter -> history.newest(filter, ENTRIES).stream())
                    .sorted(Comparator.comparingLong(LogEntry::auditIndex).reversed()).toList();
            List<RolloutId> rollouts = read(state -> entries.stream().flatMap(entry -> entry.events().stream())
                    .flatMap(event -> rollout(state, event)).distinct().limit(ENTRIES).toList());
            known.keySet().retainAll(rollouts);
            return rollouts.stream().flatMap(id -> report(id).stream()).limit(MOST).toList();
        } catch (ColdStoreFault _) {
            return List.of();
        }
    }

    private Stream<RolloutId> rollout(RegistryState state, Event event) {
        return switch (event) {
            case Event.RegionRolledBack e -> Stream.of(e.rollout());
            case Event.ModelRolledBack e -> past.of(state, e.model(), rollout -> rollout.version().equals(e.version()))
                    .filter(rollout -> Rollouts.parts(state, rollout).stream().anyMatch(RegionRollout::begun)).limit(1)
                    .map(Rollout::id);
            default -> Stream.empty();
        };
    }

    private Optional<RollbackReport> report(RolloutId id) {
        Basis basis = read(state -> state.get(Table.ROLLOUTS, id.value())
                .map(rollout -> new Basis(rollout, Rollouts.parts(state, rollout),
                        state.all(Table.TARGETS, rollout.model() + "/"))))
                .orElseThrow();
        Known last = known.get(id);
        if (last != null && last.basis().equals(basis) && last.report().stream().allMatch(RollbackReport::over)) {
            return last.report();
        }
        Optional<RollbackReport> report = history.past(read(state -> RolloutRows.of(state, id)).orElseThrow())
                .rollback();
        known.put(id, new Known(basis, report));
        return report;
    }

    private <T> T read(Function<RegistryState, T> query) {
        return store.read(new Consistency.Local(), query).join().value();
    }
}
