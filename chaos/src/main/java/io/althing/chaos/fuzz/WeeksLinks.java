package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** When regions are partitioned, and the rollbacks that they journal meanwhile. Time is counted in turns. One thread. */
final class WeeksLinks {
    private final Dice dice;
    private final Optional<Region> lost;
    private final long lostAt;
    private final Map<Region, Long> healsAt = new HashMap<>();
    private final Map<Region, List<LocalRollback>> journals = new HashMap<>();
    private final Map<Region, Integer> answered = new HashMap<>();

    WeeksLinks(Dice dice) {
        this.dice = dice;
        this.lost = Optional.of(dice.pick(Callers.REGIONS)).filter(region -> dice.chance(0.6));
        this.lostAt = dice.between(1_000, 8_000);
    }

    /** Whether the region is silent for good by the end of the life. */
    boolean lost(Region region) {
        return lost.equals(Optional.of(region));
    }

    /** Whether the region reaches nobody in this turn. A link that has just healed often breaks again. */
    boolean partitioned(RegistryState state, Region region, long now) {
        long healed = now - healsAt.getOrDefault(region, -100L);
        if (healed > 0 && dice.chance(healed < 30 ? 0.1 : 0.005)) {
            healsAt.put(region, now + dice.between(10, 350));
        }
        if (healed < 0 && dice.chance(0.2)) {
            state.all(Table.TARGETS, "").stream().filter(t -> t.region().equals(region))
                    .flatMap(t -> t.canary().stream()).forEach(canary -> rollBack(region, canary.rollout()));
        }
        return healed < 0 || (lost(region) && now > lostAt);
    }

    private List<LocalRollback> journal(Region region) {
        return journals.computeIfAbsent(region, first -> new ArrayList<>());
    }

    private boolean rolledBack(Region region, RolloutId rollout) {
        return journal(region).stream().anyMatch(entry -> entry.rollout().equals(rollout));
    }

    private void rollBack(Region region, RolloutId rollout) {
        if (!rolledBack(region, rollout)) {
            journal(region).add(new LocalRollback(new JournalRef("journal", journal(region).size() + 1L), rollout,
                    dice.chance(0.5), "alone"));
        }
    }

    /** What the region has to tell of its journal. Answers get lost, and old requests arrive late. */
    Optional<Command> report(RegistryState state, Region region) {
        int next = answered.getOrDefault(region, 0);
        if (next == journal(region).size()) {
            return Optional.empty();
        }
        return state.all(Table.TARGETS, "").stream()
                .filter(t -> t.region().equals(region)
                        && t.canary().filter(c -> rolledBack(region, c.rollout())).isPresent())
                .findFirst().map(t -> WeeksAgents.report(t, Optional.empty(), "")).or(() -> {
                    int sent = dice.chance(0.2) ? dice.below(next + 1) : next;
                    answered.put(region, sent == next && dice.chance(0.6) ? next + 1 : next);
                    return Optional
                            .of(new Command.ReportLocalRollback(region, journal(region).get(sent), Papers.UNSIGNED));
                });
    }
}
