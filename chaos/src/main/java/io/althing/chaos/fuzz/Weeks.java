package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.planner.Plan;
import io.althing.planner.PlannerSettings;
import io.althing.planner.RolloutPlanner;
import io.althing.registry.Clock;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.util.Optional;

/**
 * Weeks of several regions: one version after the other, regions that joined later, stopped or went back alone, people who interfere, agents
 * that do what they are told as far as they can, and the real controller's plans. One thread.
 */
final class Weeks {
    private static final NodeId NODE = new NodeId("node-ap-south");

    private final Dice dice;
    private final WeeksPeople people;
    private final WeeksAgents agents;
    private final WeeksRegions regions;
    private final Optional<WeeksLinks> links;
    private final RolloutPlanner controller = new RolloutPlanner(NODE, PlannerSettings.defaults());
    private final int turns = 3 + Callers.WITH_NEWCOMER.size();
    private boolean willing;
    private long now;

    Weeks(Dice dice) {
        this.dice = dice;
        Theme theme = Theme.of(dice);
        this.people = new WeeksPeople(dice.of("people"), theme);
        this.agents = new WeeksAgents(dice.of("agents"), theme);
        this.regions = new WeeksRegions(dice.of("regions"), theme);
        this.links = theme == Theme.REGIONS ? Optional.of(new WeeksLinks(dice.of("links"))) : Optional.empty();
    }

    /** From now on everybody does what is asked, and nothing else. A region that is lost stays silent. */
    void settles() {
        willing = true;
    }

    /** The next request; always one that could make sense. */
    Ask next(RegistryState state) {
        return wanted(state).orElseGet(FuzzStory::tick);
    }

    /** What somebody wants now; empty if all wait for time to pass, or for nothing. */
    Optional<Ask> wanted(RegistryState state) {
        if (state.get(Table.GENESIS, Table.ONLY).isEmpty()) {
            return Optional.of(Ask.of(Callers.node(Callers.REGIONS.get(0)), Papers.genesis()));
        }
        for (int tries = 0; tries < turns; tries++) {
            Optional<Ask> ask = turn(state, (int) (now++ % turns));
            if (ask.isPresent()) {
                return ask;
            }
        }
        return Optional.empty();
    }

    private Optional<Ask> turn(RegistryState state, int whose) {
        if (whose < Callers.WITH_NEWCOMER.size()) {
            return state.get(Table.REGIONS, Callers.WITH_NEWCOMER.get(whose).value())
                    .flatMap(known -> agent(state, known.region()));
        }
        if (whose == turns - 1) {
            return willing ? Optional.empty() : regions.next(state);
        }
        if (whose == Callers.WITH_NEWCOMER.size()) {
            return willing ? people.willing(state) : people.next(state);
        }
        Plan plan = controller.plan(state, state.get(Table.CLOCK, Table.ONLY).orElseGet(Clock::start).time());
        if (!plan.due().isEmpty()) {
            return Optional.of(Ask.of(Callers.CONTROLLER, dice.pick(plan.due()).command()));
        }
        return plan.clock() ? Optional.of(FuzzStory.tick()) : Optional.empty();
    }

    private Optional<Ask> agent(RegistryState state, Region region) {
        if (links.filter(link -> willing ? link.lost(region) : link.partitioned(state, region, now)).isPresent()) {
            return Optional.empty();
        }
        return links.flatMap(link -> link.report(state, region)).map(report -> Ask.of(Callers.agent(region), report))
                .or(() -> willing ? agents.willing(state, region) : agents.next(state, region, now));
    }
}
