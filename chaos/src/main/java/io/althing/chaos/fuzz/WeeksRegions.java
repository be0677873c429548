package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Deadline;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import java.util.Optional;

/** People who open votes, and hold, release, add and remove regions or declare them absent. One thread. */
final class WeeksRegions {
    private final Dice dice;
    private final Theme theme;

    WeeksRegions(Dice dice, Theme theme) {
        this.dice = dice;
        this.theme = theme;
    }

    Optional<Ask> next(RegistryState state) {
        if (state.get(Table.POLICY_STATE, Table.ONLY).filter(policies -> policies.active() > 0).isEmpty()) {
            return Optional.empty();
        }
        Region region = dice.pick(Callers.WITH_NEWCOMER);
        Optional<RegionRecord> known = state.get(Table.REGIONS, region.value());
        if (theme != Theme.REGIONS) {
            return known.filter(r -> r.paused() && !r.absent()).map(r -> anybody(new Command.ReleaseRegion(region, "")))
                    .or(() -> vote(state));
        }
        boolean voting = !state.all(Table.OPEN_ROLLBACK_VOTES, "").isEmpty();
        boolean unusual = known.filter(r -> r.paused() || r.declaration().isPresent()).isPresent();
        if (!dice.chance(unusual ? 0.3 : voting ? 0.15 : 0.03)) {
            return vote(state);
        }
        return Optional.of(known.map(record -> wish(state, record))
                .orElseGet(() -> Ask.of(Callers.ADMIN, new Command.AddRegion(region, Seals.key(region), ""))));
    }

    /** Votes are opened most often while a rollout waits for its last confirmations. */
    private Optional<Ask> vote(RegistryState state) {
        return state.all(Table.LATEST_ROLLOUTS, "").stream()
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()).stream())
                .filter(r -> r.state().analysed() && r.rollbackVote().isEmpty() && theme != Theme.HISTORY)
                .filter(r -> dice.chance(theme == Theme.VOTES
                        && state.get(Table.DEADLINE_OF, Table.key(Deadline.Kind.CONFIRMATION, r.id())).isPresent()
                                ? 0.6
                                : 0.01))
                .findFirst().map(r -> anybody(new Command.CallRollbackVote(r.id(), "complaints")));
    }

    private Ask wish(RegistryState state, RegionRecord record) {
        Region region = record.region();
        if (dice.chance(0.15)) {
            return Ask.of(Callers.ADMIN,
                    state.all(Table.MEMBERS, "").stream().filter(m -> m.region().equals(region)).findFirst()
                            .<Command>map(m -> new Command.RecordMembership(m.node(), region, m.peer(),
                                    Command.MembershipChange.REMOVED, ""))
                            .orElseGet(() -> new Command.RemoveRegion(region, "retired")));
        }
        if (dice.chance(record.absent() && record.declaration().isPresent() ? 0.7 : 0.05)) {
            return Ask.of(Callers.ADMIN, new Command.ReturnRegion(region, ""));
        }
        if (dice.chance(record.paused() ? 0.85 : 0.05)) {
            return anybody(new Command.ReleaseRegion(region, ""));
        }
        return anybody(record.declaration().isPresent() || dice.chance(0.5)
                ? new Command.DeclareRegionAbsent(region, "flooded")
                : new Command.HoldRegion(region, "moving"));
    }

    private Ask anybody(Command command) {
        return Ask.of(dice.pick(dice.chance(0.1) ? Callers.LIMITED : Callers.PEOPLE), command);
    }
}
