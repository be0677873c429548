package io.althing.chaos.fuzz;

import io.althing.registry.Deadline;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandScope;
import io.althing.registry.command.Event;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Which state of a rollout, and which phase of a region, followed which, and who made it so by what. */
final class Transitions implements BiConsumer<Command, List<Event>> {
    /** One change; nothing came before the first. */
    private record Change(Optional<Enum<?>> from, Enum<?> to) {}

    private final Map<String, Enum<?>> now = new HashMap<>();
    private final Map<Change, TreeMap<String, TreeSet<String>>> seen = new TreeMap<>(
            Comparator.<Change>comparingInt(c -> c.from().map(Enum::ordinal).orElse(-1))
                    .thenComparingInt(c -> c.to().ordinal()).thenComparing(c -> c.to().getDeclaringClass().getName()));

    @Override
    public void accept(Command command, List<Event> events) {
        Optional<Deadline> due = Optional.empty();
        for (Event event : events) {
            switch (event) {
                case Event.DeadlinePassed e -> due = Optional.of(e.deadline());
                case Event.RolloutRequested e -> {
                    now.remove(e.rollout().value());
                    change(command, due, e.rollout().value(), e.state());
                    e.scope().forEach(region -> now.put(Table.key(e.rollout(), region), RegionRollout.Phase.WAITING));
                }
                case Event.RolloutMoved e -> change(command, due, e.rollout().value(), e.state());
                case Event.RegionAdvanced e -> change(command, due, Table.key(e.rollout(), e.region()), e.phase());
                case Event.RegionRolledBack e ->
                    change(command, due, Table.key(e.rollout(), e.region()), RegionRollout.Phase.ROLLED_BACK);
                default -> {
                }
            }
        }
    }

    private void change(Command command, Optional<Deadline> due, String whose, Enum<?> next) {
        Optional<Enum<?>> before = Optional.ofNullable(now.put(whose, next));
        if (!before.equals(Optional.of(next))) {
            seen.computeIfAbsent(new Change(before, next), change -> new TreeMap<>())
                    .computeIfAbsent(who(command), who -> new TreeSet<>()).add(due.map(d -> words(d.kind()))
                            .orElseGet(() -> "`" + kebab(command.getClass().getSimpleName()) + "`"));
        }
    }

    private static String who(Command command) {
        return switch (command) {
            case Command.Tick c -> "time";
            case Command.AdvanceRegion c -> "controller";
            case Command.GiveUpRegion c -> "controller";
            case Command.ApproveRollout c -> "approver";
            case CommandScope.OfRegion c -> "region";
            default -> "operator";
        };
    }

    private static String words(Deadline.Kind kind) {
        return switch (kind) {
            case APPROVAL -> "too few approvals in time";
            case ROLLBACK_VOTE -> "the vote's deadline";
            case CONFIRMATION -> "a region stayed silent";
            case CANDIDATE -> "the candidate's deadline";
        };
    }

    private static String kebab(String name) {
        return name.replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    /** The rows of rollouts' states, or of regions' phases. */
    List<String> rows(Class<? extends Enum<?>> of) {
        return seen.entrySet().stream().filter(e -> of.isInstance(e.getKey().to()))
                .map(e -> "| " + e.getKey().from().map(Object::toString).orElse("") + " | " + e.getKey().to() + " | "
                        + e.getValue().entrySet().stream()
                                .map(by -> by.getKey() + ": " + String.join(", ", by.getValue()))
                                .collect(Collectors.joining("; "))
                        + " |")
                .toList();
    }

    /** The names of both kinds for the page. */
    static List<Class<? extends Enum<?>>> kinds() {
        return List.of(Rollout.State.class, RegionRollout.Phase.class);
    }
}
