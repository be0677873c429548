package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V1;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Rollout;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One trouble of a waiting canary hides no other. */
class SecondTroubleTest extends UsersStory {
    private static final String ANALYSIS = "interval: 1s, minSampleSize: 400, maxDuration: 30s";
    private static final String LABELLED = "{name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {relative: 0.5},"
            + " promoteWithin: {absolute: 0.02}, labelWindow: 3s}";

    SecondTroubleTest(@TempDir Path directory) {
        super(directory);
    }

    @Test
    void a_metric_that_looks_worse_takes_the_pass_back_while_prometheus_is_down() {
        try (var prometheus = scraped()) {
            users.perTick = 10;
            policy(steps("{setWeight: 25}, {pause: {}}"), ANALYSIS, ERRORS + "," + LABELLED);
            RolloutId id = world.rollout(V2, AP);
            world.until("the proof", () -> world.part(id, AP).promotable());
            prometheus.down = true;
            world.passes(10_000);
            assertThat(world.part(id, AP).stepPassed()).isTrue();

            world.station(AP).accuracy.put(V2, 0.7);
            world.until("the setback", () -> !world.part(id, AP).stepPassed());
            assertThat(world.station(AP).status().analyses().getFirst().state().words()).contains("Prometheus",
                    "looks worse than allowed");
        }
    }

    private ScrapedGateways scraped() {
        var prometheus = new ScrapedGateways();
        users.prometheus = Optional.of(prometheus);
        world.station(AP).restart();
        return prometheus;
    }

    @Test
    void a_question_about_prometheus_names_a_breakdown_too() {
        try (var prometheus = scraped()) {
            policy(QUARTER, ANALYSIS, ERRORS);
            users.perTick = 10;
            users.fallback = true;
            RolloutId id = world.rollout(V2, AP);
            world.passes(5_000);
            prometheus.down = true;
            world.passes(2_000);
            users.failing = 1;
            world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
            assertThat(world.rollout(id).why()).contains("Prometheus", "the version failed for");
        }
    }

    @Test
    void labels_that_cannot_be_compared_take_the_pass_back_while_prometheus_is_down() {
        try (var prometheus = scraped()) {
            users.perTick = 10;
            policy(steps("{setWeight: 25}, {pause: {}}"), ANALYSIS, ERRORS + "," + ACCURACY);
            RolloutId id = world.rollout(V2, AP);
            world.until("the proof", () -> world.part(id, AP).promotable());
            prometheus.down = true;
            world.passes(2_000);
            users.labelsOfAnotherKind = true;
            world.passes(25_000);
            assertThat(world.part(id, AP).stepPassed()).isFalse();
        }
    }

    @Test
    void the_end_of_its_time_does_not_let_a_bandit_rise_while_a_metric_looks_worse() {
        policy("bandit: {metric: bought, floor: 5, ceiling: 95, duration: 20s}", ANALYSIS, LABELLED
                + ", {name: bought, kind: rate, bad: decrease, rollbackBeyond: {absolute: 0.1}, labelWindow: 3s}");
        users.perTick = 20;
        users.buying = Map.of(V1, 0.2, V2, 0.3);
        world.station(AP).accuracy.put(V2, 0.7);
        RolloutId id = world.rollout(V2, AP);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.resume(id);
        world.passes(3_000);
        assertThat(world.weight(AP)).isLessThanOrEqualTo(5_000);
    }

    private RolloutId asks() {
        policy(QUARTER, ANALYSIS, LABELLED);
        users.perTick = 20;
        users.fallback = true;
        RolloutId id = world.rollout(V2, AP);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        return id;
    }

    private void requireNoPassByAWaiver(RolloutId id) {
        world.passes(20_000);
        world.resumeWithoutEvidence(id);
        world.passes(2_000);
        assertThat(world.weight(AP)).isEqualTo(2_500);
    }

    @Test
    void the_answer_to_an_overload_does_not_cover_a_breakdown() {
        users.regulars = 3000;
        users.turnedAway = 0.6;
        RolloutId id = asks();
        users.turnedAway = 0;
        world.passes(60_000);
        users.failing = 1;
        requireNoPassByAWaiver(id);
    }

    @Test
    void the_answer_to_an_overload_does_not_cover_labels_that_cannot_be_compared() {
        users.turnedAway = 0.03;
        RolloutId id = asks();
        users.labelsOfAnotherKind = true;
        requireNoPassByAWaiver(id);
    }

    @Test
    void the_wait_for_an_answer_names_each_agent_with_a_trouble() throws IOException {
        policy(QUARTER, ANALYSIS, LABELLED);
        standby().users().turnedAway = 0.05;
        users.fallback = true;
        users.failing = 1;
        RolloutId id = world.rollout(V2, AP);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.passes(5_000);

        assertThat(world.read(state -> ToldWaits.of(state, id, AP, StepGates.clock(state, world.time().wall())))
                .orElseThrow().detail()).contains("read the analysis of agent a and b");
    }

    @Test
    void a_breakdown_that_begins_while_a_standby_is_cut_off_is_not_waived() throws IOException {
        policy(QUARTER, "interval: 1s, minSampleSize: 9000, maxDuration: 30s", LABELLED);
        Station standby = standby();
        standby.users().fallback = true;
        RolloutId id = world.rollout(V2, AP);
        world.passes(25_000);
        standby.link.now(FakeLink.Trouble.DOWN);
        world.until("a question", () -> world.state(id) == Rollout.State.PAUSED);
        world.passes(3_000);
        standby.users().failing = 1;
        world.passes(5_000);
        standby.link.now(FakeLink.Trouble.NONE);
        requireNoPassByAWaiver(id);
    }

    @Test
    void the_answer_to_a_breakdown_does_not_cover_an_overload() {
        users.failing = 1;
        RolloutId id = asks();
        users.failing = 0;
        world.passes(60_000);
        users.turnedAway = 0.4;
        requireNoPassByAWaiver(id);
    }
}
