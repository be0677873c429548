package io.althing.registry.rules.rollback;

import io.althing.registry.Alarm;
import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;

/**
 * The rollback that a policy's {@code onAlarm} or a failed probation asks for; it is a person's {@link EmergencyRollback}. An alarm has no comparison of two versions that other
 * regions could judge, so in a vote the regions' own alarms are the votes.
 */
final class AlarmRollbacks {
    private AlarmRollbacks() {}

    /**
     * What follows from an alarm; nothing where the version has no way back.
     *
     * @param context its state has the alarm
     */
    static List<Event> after(DecisionContext context, Event.AlarmRaised raised) {
        RegistryState state = context.state();
        long policySet = Policies.active(state);
        List<Region> alarmed = state.all(Table.ALARMS, raised.model() + "/").stream()
                .filter(alarm -> alarm.open() && alarm.version().equals(raised.version())).map(Alarm::region)
                .distinct().filter(region -> Presence.present(state, region))
                .filter(region -> asks(state, policySet, raised, region) != RegionPolicy.OnAlarm.ALERT).toList();
        Optional<List<Region>> leaving = switch (asks(state, policySet, raised, raised.region())) {
            case ALERT -> Optional.empty();
            case ROLLBACK -> Optional.of(List.of(raised.region()));
            case VOTE -> voted(state, Policies.global(state, policySet).rollbackVote(), raised, alarmed);
        };
        return leaving.map(regions -> EmergencyRollback.rollback(context,
                new Command.RollbackModel(raised.model(), Optional.of(raised.version()), Optional.empty(), regions,
                        ""),
                new Cause.Alarmed(regions.isEmpty() ? alarmed : regions, raised.basis())))
                .map(outcome -> outcome instanceof Outcome.Accepted accepted ? accepted.events() : List.<Event>of())
                .filter(events -> events.stream().noneMatch(event -> returnsToDegraded(state, event)))
                .orElse(List.of());
    }

    /** A version that left with an alarm is no better: its successor may be the cure. */
    private static boolean returnsToDegraded(RegistryState state, Event event) {
        return event instanceof Event.TargetChanged target
                && state.get(Table.LEFT_DEGRADED, Table.key(target.model(), target.region())).map(Alarm::version)
                        .filter(version -> target.stable().equals(Optional.of(version))).isPresent();
    }

    /** A region that has just gone back goes no further: if that version has an alarm too, the world has changed. */
    private static RegionPolicy.OnAlarm asks(RegistryState state, long policySet, Event.AlarmRaised raised,
            Region region) {
        if (state.get(Table.LAST_ROLLBACKS, Table.key(raised.model(), region)).isPresent()) {
            return RegionPolicy.OnAlarm.ALERT;
        }
        return raised.failsProbation().orElse(false) && region.equals(raised.region())
                ? RegionPolicy.OnAlarm.ROLLBACK
                : ModelPolicies.of(state, policySet, region, raised.model()).onAlarm();
    }

    /** The regions that go back if the alarms carry the vote; an empty list stands for all. */
    private static Optional<List<Region>> voted(RegistryState state, GlobalPolicy.RollbackVoteRules rules,
            Event.AlarmRaised raised, List<Region> alarmed) {
        List<Region> voters = Targets.all(state, raised.model()).stream()
                .filter(target -> Alarm.watched(target.stable(), target.canary()).equals(Optional.of(raised.version())))
                .map(ServingTarget::region).filter(region -> Presence.present(state, region)).toList();
        return Optional.of(rules.abortScope() == GlobalPolicy.AbortScope.FLEET ? List.<Region>of() : alarmed)
                .filter(_ -> VoteCounting.carried(rules, voters, alarmed));
    }
}
