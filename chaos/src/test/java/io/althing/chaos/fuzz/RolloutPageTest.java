package io.althing.chaos.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.sim.time.SimClock;
import io.althing.registry.MapState;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds the page on rollouts to the code: its tables are what happens in the stories and on a long random walk. */
@Tag("long")
class RolloutPageTest {
    private static final Path PAGE = Path.of("..", "docs", "explain", "rollouts.md");
    private static final int LIVES = 240;
    private static final int COMMANDS = 1_000;
    private static final List<String> STORIES = List.of("RolloutStoryTest", "RollbackStoryTest",
            "RollbackVoteStoryTest", "RegionPolicyStoryTest", "MonitoringStoryTest", "WaitingStoryTest",
            "StuckRolloutsTest", "PolicyLimitsTest", "EmergencyStoryTest", "SlowRollbackStoryTest",
            "ApproversStoryTest", "UnconfirmedStoryTest",
            "AwaitingApprovalStoryTest", "WayBackStoryTest", "LateVerdictTest", "OtherRegionsStoryTest",
            "PausedStoryTest", "RegionStoryTest", "RemovedRegionStoryTest", "ProvenHarmStoryTest",
            "RegionalRollbackStoryTest", "NamedWayBackStoryTest", "LeavingStoryTest", "UrgentStoryTest");

    private final Transitions seen = new Transitions();

    @Test
    void the_page_names_every_change_that_happens_and_no_other() throws Exception {
        stories();
        for (long seed = 1; seed <= LIVES; seed++) {
            walk(new Dice(seed));
        }
        var tables = new ArrayList<String>();
        Transitions.kinds().forEach(kind -> {
            tables.add("| from | to | by |");
            tables.add("|---|---|---|");
            tables.addAll(seen.rows(kind));
        });
        List<String> page = Files.readAllLines(PAGE).stream().dropWhile(line -> !line.equals(tables.getFirst()))
                .filter(line -> line.startsWith("|")).toList();
        assertThat(page).as("the tables of %s must be%n%s%n", PAGE, String.join("\n", tables)).isEqualTo(tables);
    }

    private void stories() throws ReflectiveOperationException {
        Town.WITNESS.set(seen);
        try {
            for (String name : STORIES) {
                Constructor<?> maker = Class.forName("io.althing.registry." + name).getDeclaredConstructor();
                maker.setAccessible(true);
                for (Method story : methods(maker.getDeclaringClass(), Test.class)) {
                    Object stage = maker.newInstance();
                    for (Method before : methods(maker.getDeclaringClass(), BeforeEach.class)) {
                        before.invoke(stage);
                    }
                    story.invoke(stage);
                }
            }
        } finally {
            Town.WITNESS.remove();
        }
    }

    private static List<Method> methods(Class<?> stories, Class<? extends Annotation> marked) {
        List<Method> methods = Stream.of(stories.getDeclaredMethods()).filter(m -> m.isAnnotationPresent(marked))
                .toList();
        methods.forEach(m -> m.setAccessible(true));
        return methods;
    }

    private void walk(Dice dice) {
        var story = new FuzzStory(dice.of("story"), 1 + dice.below(3));
        var seals = new Seals();
        var registry = new Registry(seals);
        var state = new MapState();
        Instant now = SimClock.BEGINNING;
        for (int i = 1; i <= COMMANDS; i++) {
            Ask ask = story.next(state);
            var proposal = new Proposal("r" + i, ask.actor(), new NodeId("node"), ask.revision(),
                    seals.signed(ask.command()));
            now = ask.command() instanceof Command.Tick ? now.plusSeconds(80) : now.plusMillis(1);
            Registry.Decision verdict = registry.apply(state, proposal, new Applied(i, now, now));
            state.take(verdict.delta());
            if (verdict.outcome() instanceof Outcome.Accepted accepted) {
                seen.accept(proposal.command(), accepted.events());
            }
        }
    }
}
