package io.althing.registry.rules.rollback;

import io.althing.registry.Alarm;
import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.AcceptAlarms;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How an {@link Alarm} begins and ends. */
public final class Alarms {
    private Alarms() {}

    public static Outcome decide(DecisionContext context, Command.OfAlarms command) {
        return switch (command) {
            case ReportAlarm c -> report(context, c);
            case AcceptAlarms c -> accept(context, c);
        };
    }

    private static Outcome report(DecisionContext context, ReportAlarm command) {
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        if (command.basis().isBlank()) {
            return DecisionContext.invalid("basis", "", RollbackRefusal.NO_FIGURES);
        }
        if (Targets.of(context.state(), command.model(), command.region())
                .flatMap(target -> Alarm.watched(target.stable(), target.canary())).filter(command.version()::equals)
                .isEmpty()) {
            return DecisionContext.notNow("outdated", RollbackRefusal.ALARM_OF_OTHER_VERSION, command.version(),
                    command.model(), command.region());
        }
        Optional<Alarm> known = context.state().get(Table.ALARMS,
                key(command.model(), command.region(), command.metric()));
        if (known.map(Alarm::revision).orElse(0L) != command.revision()) {
            return DecisionContext.notNow("outdated", RollbackRefusal.ALARM_CHANGED);
        }
        if (known.filter(Alarm::open).isPresent() == command.open()) {
            return DecisionContext.notNow("reported", RollbackRefusal.REPORTED_BEFORE);
        }
        if (!command.open()) {
            return DecisionContext.accept(new Event.AlarmEnded(command.model(), command.region(), command.version(),
                    command.metric(), Alarm.End.RECOVERED, command.basis(), command.revision(),
                    Optional.of(command.signature())));
        }
        var raised = new Event.AlarmRaised(command.model(), command.region(), command.version(), command.metric(),
                command.basis(), command.revision(), command.signature(), command.failsProbation());
        var story = new PendingEvents(context);
        story.add(raised);
        story.addAll(AlarmRollbacks.after(context.in(story.state()), raised));
        return story.accepted();
    }

    private static Outcome accept(DecisionContext context, AcceptAlarms command) {
        if (context.state().get(Table.MODELS, command.model().value()).isEmpty()) {
            return DecisionContext.noSuch("model", command.model());
        }
        for (Region region : command.regions()) {
            if (context.state().get(Table.REGIONS, region.value()).isEmpty()) {
                return DecisionContext.noSuch("region", region);
            }
        }
        if (command.reason().isBlank()) {
            return DecisionContext.invalid("reason", "", RollbackRefusal.NO_REASON_TO_ACCEPT);
        }
        List<Event> ended = context.state().all(Table.ALARMS, command.model() + "/").stream().filter(Alarm::open)
                .filter(alarm -> command.regions().isEmpty() || command.regions().contains(alarm.region()))
                .filter(alarm -> command.metric().map(alarm.metric()::equals).orElse(true))
                .map(alarm -> end(alarm, Alarm.End.ACCEPTED, command.reason())).toList();
        return ended.isEmpty()
                ? DecisionContext.notNow("no-alarm",
                        Cause.Refused.of(RollbackRefusal.NO_SUCH_ALARM, command.model()))
                : DecisionContext.accept(ended);
    }

    /** The outcome with the ends of the alarms whose versions leave by it. */
    public static Outcome after(DecisionContext context, Outcome outcome) {
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return outcome;
        }
        var raised = new PendingEvents(context);
        accepted.events().stream().filter(Event.AlarmRaised.class::isInstance).forEach(raised::add);
        List<Event> ended = accepted.events().stream().flatMap(event -> left(raised.state(), event))
                .filter(Alarm::open).distinct().map(alarm -> end(alarm, Alarm.End.REPLACED, "")).toList();
        return ended.isEmpty()
                ? outcome
                : DecisionContext.accept(Stream.concat(accepted.events().stream(), ended.stream()).toList());
    }

    /** The alarms of the versions that are no longer watched after the event. */
    private static Stream<Alarm> left(RegistryState state, Event event) {
        return switch (event) {
            case Event.TargetChanged e -> state.all(Table.ALARMS, Table.key(e.model(), e.region()) + "/").stream()
                    .filter(alarm -> !Alarm.watched(e.stable(), e.canary()).equals(Optional.of(alarm.version())));
            case Event.RegionRemoved e ->
                state.all(Table.ALARMS, "").stream().filter(alarm -> alarm.region().equals(e.region()));
            default -> Stream.empty();
        };
    }

    private static Event end(Alarm alarm, Alarm.End end, String why) {
        return new Event.AlarmEnded(alarm.model(), alarm.region(), alarm.version(), alarm.metric(), end, why,
                alarm.revision(), Optional.empty());
    }

    /** What any event changes of the alarms. */
    public static void evolve(Draft draft, Event event, Applied at) {
        switch (event) {
            case Event.AlarmRaised e -> {
                String key = key(e.model(), e.region(), e.metric());
                draft.put(Table.ALARMS, key, new Alarm(e.model(), e.region(), e.version(), e.metric(), true, e.basis(),
                        at.time(), draft.get(Table.ALARMS, key).map(Alarm::accepted).orElse(0L), at.index()));
            }
            case Event.AlarmEnded e -> draft.update(Table.ALARMS, key(e.model(), e.region(), e.metric()),
                    was -> new Alarm(was.model(), was.region(), was.version(), was.metric(), false, was.basis(),
                            was.since(), e.end() == Alarm.End.ACCEPTED ? at.index() : was.accepted(), at.index()));
            case Event.TargetChanged _,Event.RegionRemoved _ -> {
                left(draft, event).forEach(alarm -> {
                    draft.delete(Table.ALARMS, key(alarm.model(), alarm.region(), alarm.metric()));
                    if (alarm.open() || alarm.accepted() > 0) {
                        draft.put(Table.LEFT_DEGRADED, Table.key(alarm.model(), alarm.region()), alarm);
                    }
                });
                forgiven(draft, event)
                        .forEach(alarm -> draft.delete(Table.LEFT_DEGRADED, Table.key(alarm.model(), alarm.region())));
            }
            default -> {
            }
        }
    }

    /** The alarms that versions left with and that say nothing after the event: the version is back, or the region serves none. */
    private static Stream<Alarm> forgiven(RegistryState state, Event event) {
        return switch (event) {
            case Event.TargetChanged e -> state.get(Table.LEFT_DEGRADED, Table.key(e.model(), e.region())).stream()
                    .filter(alarm -> Alarm.watched(e.stable(), e.canary()).stream().allMatch(alarm.version()::equals));
            case Event.RegionRemoved e ->
                state.all(Table.LEFT_DEGRADED, "").stream().filter(alarm -> alarm.region().equals(e.region()));
            default -> Stream.empty();
        };
    }

    private static String key(ModelName model, Region region, Alarm.Metric metric) {
        return Table.key(model, region, metric.word());
    }
}
