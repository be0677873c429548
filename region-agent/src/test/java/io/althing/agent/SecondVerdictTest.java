package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both agents of a region find harm, but one cannot say so until a second try of the version has succeeded. */
class SecondVerdictTest {
    private static final String STEPS = "strategy: {canary: {steps: [{setWeight: 25}, {pause: {duration: 2s}},"
            + " {setWeight: 50}, {pause: {duration: 2s}}, {setWeight: 100}]}}";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_agent_that_returns_reports_its_rollback_and_follows_the_region(boolean atSameCheck,
            @TempDir Path directory)
            throws IOException {
        try (World world = new World(directory)) {
            Station a = world.under(STEPS).serving().station(AP).named();
            world.passes(1_000);
            Station b = world.second(AP, new FakeRouter()).named();
            world.passes(3_000);
            RolloutId first = world.rollout(V2, AP);
            world.until("both serve the canary", () -> b.router.weight(DIGITS) > 0 && world.weight(AP) > 0);
            b.link.now(FakeLink.Trouble.CUT);
            b.traffic.failing.add(V2);
            if (atSameCheck) {
                a.traffic.failing.add(V2);
            }
            world.until("b rolls back", () -> b.router.weight(DIGITS) == 0);
            b.down = true;
            world.until("the next step", () -> atSameCheck || world.weight(AP) == 5_000);
            a.traffic.failing.add(V2);
            world.until("the users have recovered", () -> world.state(first) == Rollout.State.RECOVERED);

            a.traffic.failing.clear();
            world.asks(World.ADMIN, Optional.empty(), new Command.LiftQuarantine(DIGITS, V2, "its server was down"));
            RolloutId second = world.rollout(V2, AP);
            world.until("the second try succeeds", () -> world.state(second) == Rollout.State.SUCCEEDED);
            b.down = false;
            b.link.now(FakeLink.Trouble.NONE);
            world.passes(10_000);

            assertThat(b.router.actual(DIGITS).stable()).isEqualTo(a.router.actual(DIGITS).stable());
            assertThat(b.status().journal().waiting()).isZero();
            assertThat(b.status().troubles()).isEmpty();
            assertThat(world.events(Event.LocalRollbackReported.class)).hasSize(2);
        }
    }
}
