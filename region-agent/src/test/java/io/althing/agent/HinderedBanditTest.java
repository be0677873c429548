package io.althing.agent;

import static io.althing.agent.World.AP;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What holds up a step holds up a bandit, however good the canary looks by its metric. */
class HinderedBanditTest extends UsersStory {
    HinderedBanditTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_router_that_knows_only_whole_percents_can_follow() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY);
        rollsOutFor(10);
        assertThat(world.station(AP).router.history()).extracting(ActualWeights::canaryWeight)
                .anyMatch(weight -> weight > 5_000).allMatch(weight -> weight % 100 == 0);
    }

    @Test
    void an_overloaded_canary_gets_no_more_traffic_until_it_has_room_also_after_a_restart() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY);
        users.turnedAway = 0.4;
        rollsOutFor(10);
        assertThat(world.weight(AP)).isBetween(500, 5_000);
        world.station(AP).restart();
        world.passes(3_000);
        assertThat(world.weight(AP)).isBetween(500, 5_000);

        users.turnedAway = 0;
        world.until("more traffic", () -> world.weight(AP) > 5_000);
    }

    @Test
    void the_new_version_gets_no_more_traffic_until_a_closed_window_opens() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY,
                "gates: {windows: [{kind: deny, schedule: \"1 12 * * *\", duration: 1m}]}");
        world.sleeps(Duration.ofSeconds(56));
        rollsOutFor(12);
        assertThat(world.weight(AP)).isBetween(500, 5_000);

        world.sleeps(Duration.ofSeconds(52));
        world.until("more traffic", () -> world.weight(AP) > 5_000);
    }

    @Test
    void the_new_version_gets_no_more_traffic_while_its_feature_set_is_withdrawn() {
        policy("bandit: {metric: accuracy, duration: 5m}", "interval: 1s, maxDuration: 10m", ACCURACY);
        var clicks = new Dependency("clicks:12");
        var plain = World.version(World.DIGITS, new VersionId("v9"));
        var lineage = new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), new TreeMap<>(), Optional.empty(), Optional.of(List.of(clicks)), Optional.empty(),
                Optional.empty());
        world.does(World.ADMIN, new CatalogCommand.AddVersion(World.DIGITS, Optional.of(plain.version()), "",
                plain.artifacts(), plain.ioSchema(), lineage, new TreeMap<>(), Origin.NONE, List.of()));
        List.of(AP, World.EU).forEach(region -> world.does(World.node(region),
                new Command.ConfirmArtifacts(World.DIGITS, plain.version(), region)));
        world.does(World.ADMIN, new CatalogCommand.ServeFeatures(clicks, List.of()));
        world.rollout(plain.version(), AP);
        world.until("the first share", () -> world.weight(AP) > 0);

        world.does(World.ADMIN, new CatalogCommand.WithdrawFeatures(clicks, List.of(), "lost"));
        world.passes(12_000);
        assertThat(world.weight(AP)).isBetween(500, 5_000);

        world.does(World.ADMIN, new CatalogCommand.ServeFeatures(clicks, List.of()));
        world.until("more traffic", () -> world.weight(AP) > 5_000);
    }
}
