package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.EU;
import static io.althing.agent.World.REGIONS;
import static io.althing.agent.World.US;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static io.althing.agent.World.V3;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What each part of a region's file does with real agents and a real registry; traffic and time are scripted. */
class PolicyPartsTest {
    private final World world;

    PolicyPartsTest(@TempDir Path directory) {
        world = new World(directory);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private List<CanaryShare> shares() {
        return world.station(AP).router.history().stream().map(ActualWeights::canary).flatMap(c -> c.stream())
                .toList();
    }

    @Test
    void blue_green_switches_once_and_back_once() {
        world.under("strategy: {blueGreen: {keep: 10s}}").serving();
        RolloutId good = world.rollout(V2);
        world.until("all traffic", () -> world.weight(AP) == 10_000);
        assertThat(world.station(AP).router.actual(World.DIGITS).stable()).as("v1 stays loaded").contains(V1);
        world.until("v2 is the stable one", () -> world.state(good) == Rollout.State.SUCCEEDED);

        RolloutId bad = world.rollout(V3);
        world.until("all traffic", () -> world.weight(AP) == 10_000);
        world.abort(bad);
        world.until("back", () -> REGIONS.stream().allMatch(r -> world.serves(r, V2)));
        assertThat(shares()).extracting(CanaryShare::weightBasisPoints).containsOnly(10_000);
    }

    @Test
    void blue_green_keeps_the_version_before_as_long_as_the_policy_says_however_long_it_was_live() {
        world.under("strategy: {blueGreen: {keep: 10s}}").serving();
        REGIONS.forEach(region -> world.station(region).link.now(FakeLink.Trouble.DISTANCE));
        world.passes(20_000);
        RolloutId id = world.rollout(V2);
        world.until("all traffic", () -> world.weight(AP) == 10_000);
        world.passes(9_000);
        assertThat(world.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.MONITORING);
        world.abort(id);
        world.until("back", () -> REGIONS.stream().allMatch(r -> world.serves(r, V1)));
    }

    @Test
    void a_mirrored_version_is_judged_before_any_user_gets_its_answers() {
        world.under("strategy: {shadow: {mirror: 50, duration: 2s}}").serving();
        RolloutId id = world.rollout(V3);
        world.until("harm was found", () -> world.part(id, AP).phase() == RegionRollout.Phase.ROLLED_BACK);
        assertThat(shares()).isNotEmpty().allMatch(CanaryShare::mirrored);

        RolloutId good = world.rollout(V2);
        world.until("a person decides", () -> world.part(good, AP).passed() == 0);
        world.passes(5_000);
        assertThat(world.weight(AP)).as("nobody has decided").isEqualTo(5_000);
    }

    @Test
    void the_log_says_that_a_mirrored_version_gets_copies() {
        world.under("strategy: {shadow: {mirror: 50, duration: 2s}}").serving();
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(ActionExecutor.class);
        lines.start();
        log.addAppender(lines);
        try {
            world.rollout(V2);
            world.until("copies", () -> world.weight(AP) == 5_000);
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).map(ILoggingEvent::getFormattedMessage).filteredOn(line -> line.contains("canary v2"))
                .isNotEmpty().allMatch(line -> line.contains("with copies of 50 %"));
    }

    @Test
    void an_ab_test_keeps_its_split_until_it_ends() {
        world.under("strategy: {abTest: {weight: 50, duration: 20s}}").serving();
        RolloutId id = world.rollout(V2);
        world.until("a split", () -> world.weight(AP) == 5_000);
        world.passes(19_000);
        assertThat(world.weight(AP)).isEqualTo(5_000);
        world.until("v2 has won", () -> world.state(id) == Rollout.State.SUCCEEDED);
        assertThat(shares()).extracting(CanaryShare::weightBasisPoints).containsOnly(5_000);
        assertThat(world.events(Event.StepPassed.class)).last()
                .satisfies(passed -> assertThat(passed.basis()).contains("accuracy +"));
    }

    @Test
    void a_bandit_gives_the_better_version_more_within_floor_and_ceiling() {
        world.under("strategy: {bandit: {metric: accuracy, floor: 10, ceiling: 80, duration: 30s}}").serving();
        world.rollout(V2);
        world.until("more traffic", () -> world.weight(AP) == 8_000);
        assertThat(shares()).extracting(CanaryShare::weightBasisPoints).contains(5_000)
                .allMatch(weight -> weight >= 1_000 && weight <= 8_000);
    }

    @Test
    void a_paused_bandit_gives_the_new_version_no_more_traffic_until_it_is_resumed() {
        world.under("strategy: {bandit: {metric: accuracy, floor: 5, ceiling: 95, duration: 60s}}").serving();
        RolloutId id = world.rollout(V2);
        world.until("a canary", () -> world.weight(AP) == 5_000);
        world.pause(id);
        world.passes(20_000);
        assertThat(world.weight(AP)).isBetween(500, 5_000);
        world.resume(id);
        world.until("more traffic", () -> world.weight(AP) == 9_500);
    }

    @Test
    void while_the_regions_vote_a_bandit_gives_the_new_version_no_more_traffic() {
        world.under("strategy: {bandit: {metric: accuracy, floor: 5, ceiling: 95, duration: 60s}}").serving();
        world.station(US).accuracy.put(V3, 0.97);
        world.station(EU).link.now(FakeLink.Trouble.CUT);
        world.rollout(V3);
        world.until("ap-south finds harm", () -> !world.events(Event.RollbackVoteOpened.class).isEmpty());
        int share = world.weight(US);
        world.passes(20_000);
        assertThat(world.events(Event.RollbackVoteSettled.class)).as("eu-west has not voted").isEmpty();
        assertThat(world.weight(US)).isBetween(500, share);
    }

    @Test
    void a_version_that_fails_on_recorded_requests_gets_no_traffic() {
        String validation = "strategy: {allAtOnce: {}}\nvalidation: {dataset: " + "a".repeat(64)
                + ", require: {accuracy: \">= 0.9\", latency_p95: \"<= 5ms\"}}";
        world.under(validation).serving();
        RolloutId id = world.rollout(V3);
        world.until("it is refused", () -> world.state(id) == Rollout.State.ROLLED_BACK);
        assertThat(world.part(id, AP).why()).contains("accuracy 0.6000, at least 0.9").contains("latency_p95 2.000");
        REGIONS.forEach(r -> assertThat(world.serves(r, V1)).isTrue());
        assertThat(shares()).isEmpty();
        world.until("it is unloaded", () -> REGIONS.stream().noneMatch(r -> world.station(r).host.loaded.contains(V3)));

        RolloutId good = world.rollout(V2);
        world.until("v2 is live", () -> world.state(good) == Rollout.State.SUCCEEDED);
    }

    @Test
    @Tag("long")
    void after_all_traffic_a_holdback_finds_harm_that_came_late() {
        world.under("strategy: {allAtOnce: {}}\nmonitoring: {holdback: 20, duration: 60s}").serving();
        RolloutId id = world.rollout(V3);
        world.until("almost all traffic", () -> world.weight(AP) == 8_000);
        world.until("back", () -> REGIONS.stream().allMatch(r -> world.serves(r, V1)));
        List<RollbackVote> votes = world.read(s -> s.all(Table.ROLLBACK_VOTES, ""));
        assertThat(votes).isNotEmpty();
        assertThat(world.state(id).active()).isFalse();

        RolloutId good = world.rollout(V2);
        world.until("monitored", () -> world.state(good) == Rollout.State.MONITORING);
        world.until("v2 is the stable one", () -> world.state(good) == Rollout.State.SUCCEEDED);
    }

    @Test
    void a_monitoring_that_the_agent_missed_still_finds_the_harm() {
        world.under("strategy: {allAtOnce: {}}\nmonitoring: {holdback: 20, duration: 15s}").serving();
        RolloutId id = world.rollout(V3, AP);
        world.until("almost all traffic", () -> world.weight(AP) == 8_000);
        world.passes(500);
        world.station(AP).down = true;
        world.passes(16_000);
        world.station(AP).down = false;
        world.station(AP).restart();

        world.until("an end", () -> world.state(id) != Rollout.State.MONITORING);
        assertThat(world.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
    }

    @Test
    void a_minor_failure_leaves_in_steps() {
        world.minor().under("strategy: {canary: {steps: [{setWeight: 90}, {pause: {duration: 2s}}, {setWeight: 100}]}}"
                + "\nrollback: {minor: {gradual: [50, 20, 0]}}").serving();
        world.rollout(V3);
        world.until("at 90 %", () -> world.weight(AP) == 9_000);
        world.until("back", () -> world.serves(AP, V1));
        assertThat(shares()).extracting(CanaryShare::weightBasisPoints)
                .containsSubsequence(9_000, 5_000, 2_000).containsOnly(9_000, 5_000, 2_000);
    }
}
