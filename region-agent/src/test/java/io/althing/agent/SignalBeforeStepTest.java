package io.althing.agent;

import static io.althing.agent.World.AP;
import static io.althing.agent.World.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.policy.Finding;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.RequestMetrics;
import io.althing.telemetry.Sighting;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignalBeforeStepTest {
    private static final String NO_PAUSE = "strategy: {canary: {steps: [{setWeight: 50}, {setWeight: 100}]}}";

    private final World world;

    SignalBeforeStepTest(@TempDir Path directory) {
        world = new World(directory);
    }

    @AfterEach
    void close() {
        world.close();
    }

    private RolloutId atHalf(String strategy) {
        world.under(strategy + "\nsignals: {drift: pause}");
        world.serving();
        RolloutId id = world.rollout(V2);
        world.until("at 50 %", () -> world.weight(AP) == 5_000);
        return id;
    }

    private void versionsAnswerDifferently() {
        for (int user = 0; user < 1_000; user++) {
            Arm arm = user % 2 == 0 ? Arm.CANARY : Arm.STABLE;
            var sight = new RequestMetrics.Sight("x", new double[0], OptionalDouble.empty());
            world.station(AP).traffic.seen.add(new Sighting("u" + user, arm, sight, Optional.of(arm.name())));
        }
    }

    private void driftIsWorkedOutLate() {
        FakeHost host = world.station(AP).host;
        host.busy = true;
        versionsAnswerDifferently();
        world.passes(10_000);
        host.catchUp();
        world.passes(1_000);
    }

    @Test
    void a_step_without_a_pause_does_not_pass_at_the_check_that_shows_drift() {
        RolloutId id = atHalf(NO_PAUSE);
        driftIsWorkedOutLate();

        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.weight(AP)).isEqualTo(5_000);
        world.station(AP).host.busy = false;
        world.station(AP).host.catchUp();
        world.resume(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void drift_that_shows_while_a_passed_step_is_paused_is_asked_about_before_the_next_step() {
        RolloutId id = atHalf("strategy: {canary: {steps: [{setWeight: 50}, {pause: {}}, {setWeight: 100}]}}");
        world.until("a person decides", () -> world.part(id, AP).promotable());
        world.pause(id);
        versionsAnswerDifferently();
        world.passes(10_000);
        world.promote(id);
        world.resume(id);
        world.passes(5_000);

        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.part(id, AP).findings()).contains(Finding.DRIFT);
        assertThat(world.weight(AP)).isEqualTo(5_000);
        world.resume(id);
        world.until("promoted", () -> world.serves(AP, V2));
    }

    @Test
    void drift_of_the_last_check_before_a_restart_is_asked_about() {
        RolloutId id = atHalf(
                "strategy: {canary: {steps: [{setWeight: 50}, {pause: {duration: 20s}}, {setWeight: 100}]}}");
        world.pause(id);
        versionsAnswerDifferently();
        world.until("checked", () -> world.station(AP).traffic.seen.isEmpty());
        world.passes(200);
        world.station(AP).restart();
        world.resume(id);
        world.passes(5_000);

        assertThat(world.part(id, AP).findings()).contains(Finding.DRIFT);
    }

    @Test
    void a_signal_against_the_first_step_does_not_leave_the_analysis_without_a_result() {
        World.REGIONS.forEach(region -> world.writePolicy(region, "ap-south", text -> text
                .replace("ap-south", region.value())
                .replaceAll(" promoteWithin: \\{[^}]*},", "")
                .replace("maxDuration: 2m", "maxDuration: 10s\n    onInconclusive: rollback")
                .replace("  gates:", "  signals: {drift: pause}\n  gates:")
                .replaceFirst("(?s)steps:.*?(?=\n  analysis)",
                        "steps: [{setWeight: 50}, {pause: {}}, {setWeight: 100}]")));
        world.serving();
        RolloutId id = world.rollout(V2);
        world.passes(30_000);
        assertThat(world.part(id, AP).stepPassed()).isTrue();
        world.pause(id);
        versionsAnswerDifferently();
        world.passes(10_000);
        world.resume(id);
        world.passes(5_000);

        assertThat(world.part(id, AP).findings()).containsExactly(Finding.DRIFT);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    @Tag("long")
    void an_anomaly_that_is_over_when_the_rollout_goes_on_is_asked_about() {
        world.under("""
                strategy: {canary: {steps: [{setWeight: 50}, {pause: {}}, {setWeight: 100}]}}
                signals: {anomaly: pause}""").serving();
        RolloutId id = world.rollout(V2);
        world.passes(60_000);
        assertThat(world.part(id, AP).findings()).isEmpty();
        world.pause(id);
        var usual = Map.copyOf(world.station(AP).accuracy);
        world.station(AP).accuracy.put(World.V1, 0.3);
        world.passes(1_000);
        world.station(AP).accuracy.putAll(usual);
        world.passes(20_000);
        world.promote(id);
        world.resume(id);
        world.passes(10_000);

        assertThat(world.part(id, AP).findings()).containsExactly(Finding.ANOMALY);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void going_on_without_a_result_waits_for_the_signals_of_its_check() {
        World.REGIONS.forEach(region -> world.writePolicy(region, "ap-south", text -> text
                .replace("ap-south", region.value()).replaceFirst("minSampleSize: \\d+", "minSampleSize: 1000000")
                .replace("maxDuration: 2m", "maxDuration: 5s\n    onInconclusive: promote")
                .replaceFirst("(?s)strategy:.*?(?=\n  analysis)", NO_PAUSE + "\n  signals: {drift: pause}")));
        world.serving();
        RolloutId id = world.rollout(V2);
        world.until("at 50 %", () -> world.weight(AP) == 5_000);
        driftIsWorkedOutLate();

        assertThat(world.state(id)).isEqualTo(Rollout.State.PAUSED);
        assertThat(world.weight(AP)).isEqualTo(5_000);
    }

    @Test
    void a_step_passes_although_the_search_for_drift_never_rests() {
        atHalf(NO_PAUSE);
        FakeHost host = world.station(AP).host;
        host.busy = true;

        world.until("promoted", () -> {
            world.passes(900);
            host.catchUp();
            return world.serves(AP, V2);
        });
    }

    @Test
    void drift_that_shows_while_the_rollout_is_paused_is_asked_about_before_the_monitoring_ends() {
        RolloutId id = atHalf("strategy: {allAtOnce: {}}\nmonitoring: {holdback: 50, duration: 5s}");
        world.pause(id);
        versionsAnswerDifferently();
        world.passes(10_000);
        world.resume(id);
        world.passes(1_000);

        assertThat(world.part(id, AP).findings()).contains(Finding.DRIFT);
        assertThat(world.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.MONITORING);
    }
}
