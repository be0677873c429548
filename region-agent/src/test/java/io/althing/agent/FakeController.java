package io.althing.agent;

import io.althing.registry.Clock;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Actor;
import java.util.List;
import java.util.Optional;

/** Tells the time, assembles policy sets and takes the steps that are due, in place of the global controller. */
final class FakeController {
    private static final long TICK_MILLIS = 500;
    private static final Actor CONTROLLER = new Actor("controller", Actor.Kind.CONTROLLER, Optional.empty(),
            List.of(Actor.Role.CONTROLLER), "in-process", Optional.empty());

    private final World world;
    private long untold;
    private String assembled = "";

    FakeController(World world) {
        this.world = world;
    }

    void passes(long millis) {
        untold += millis;
        if (untold >= TICK_MILLIS) {
            world.does(CONTROLLER, new Command.Tick(untold));
            untold = 0;
        }
        assemble().ifPresent(command -> world.does(CONTROLLER, command));
        for (Command.AdvanceRegion step : world.read(FakeController::open)) {
            world.asks(CONTROLLER, Optional.empty(), step);
        }
    }

    /** The steps nothing stands in the way of. */
    private static List<Command.AdvanceRegion> open(RegistryState state) {
        return state.all(Table.ROLLOUTS, "").stream().filter(r -> r.state().active())
                .flatMap(rollout -> rollout.scope().stream()
                        .filter(region -> StepGates.next(state, rollout.id(), region, agreed(state)).isEmpty())
                        .map(region -> new Command.AdvanceRegion(rollout.id(), region,
                                StepGates.nextStep(state, rollout.id(), region).orElseThrow())))
                .toList();
    }

    private static long agreed(RegistryState state) {
        return state.get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
    }

    private Optional<Command> assemble() {
        String files = world.read(s -> s.all(Table.REGION_POLICIES, "").stream().map(f -> f.digest().value()).toList()
                + s.get(Table.GLOBAL_POLICIES, Table.ONLY).map(GlobalPolicyFile::digest).map(Object::toString)
                        .orElse(""));
        boolean ready = world.read(s -> s.all(Table.REGION_POLICIES, "").size() == World.REGIONS.size()
                && s.get(Table.GLOBAL_POLICIES, Table.ONLY).isPresent()
                && s.get(Table.POLICY_STATE, Table.ONLY).filter(p -> p.candidate() != 0).isEmpty());
        if (!ready || files.equals(assembled)) {
            return Optional.empty();
        }
        assembled = files;
        return Optional.of(new Command.AssembleCandidate(world.actual() + 1, 600_000));
    }
}
