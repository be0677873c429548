package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.World;
import io.althing.agent.port.AgentFiles;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.metric.ArmCounts;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.RequestWatch;
import io.althing.earlywarning.Trace;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Finding;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.RequestMetrics;
import io.althing.telemetry.Sighting;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlyWarningsTest {
    private static final RolloutAnalysis.Subject SUBJECT = new RolloutAnalysis.Subject(World.DIGITS,
            new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA"), World.AP, Policies.builtIn(World.AP));

    private final Queue<Runnable> beside = new ArrayDeque<>();
    private final List<CheckCounts> checks = new ArrayList<>();
    private final RecordJson json = new RecordJson();
    private final RolloutHistory history;
    private EarlyWarnings warnings;

    EarlyWarningsTest(@TempDir Path directory) {
        AgentFiles files = AgentFiles.onDisk(directory.resolve("policy.yaml"), directory);
        history = new RolloutHistory(json, files, Runnable::run);
        warnings = new EarlyWarnings(SUBJECT, history, beside::add);
    }

    private void check(long bad, String... units) {
        checks.add(new CheckCounts(checks.size() + 1, 0, 500, List.of(
                new MetricCounts("error_rate", ArmCounts.rate(100, bad), ArmCounts.rate(1_900, 19)))));
        var sight = new RequestMetrics.Sight("x", new double[]{1, 2}, OptionalDouble.of(0.5));
        warnings.check(new Trace(checks, Collections.nCopies(checks.size(), LogWealth.ONE)),
                List.of(units).stream().map(unit -> new Sighting(unit, Arm.CANARY, sight)).toList(), Optional::empty,
                Instant.EPOCH);
    }

    @Test
    void a_check_that_takes_long_keeps_nobody_waiting_and_is_the_only_one() {
        check(1, "ann");
        beside.remove().run();
        check(1, "ben");
        check(1, "cid");
        assertThat(warnings.shown().requests()).hasValueSatisfying(seen -> assertThat(seen.units()).isEqualTo(1));
        assertThat(beside).hasSize(1);
        beside.remove().run();
        assertThat(warnings.shown().requests()).hasValueSatisfying(seen -> assertThat(seen.units()).isEqualTo(2));
    }

    @Test
    void after_a_restart_the_joined_checks_of_a_long_wait_do_not_hide_a_jump() {
        for (int i = 1; i <= 110; i++) {
            int joined = i <= 60 ? 100 : 1;
            long bad = i == 110 ? 90 : joined * (16 + i * 4L % 9);
            checks.add(new CheckCounts((checks.isEmpty() ? 0 : checks.getLast().index()) + joined, 0, 5_000,
                    List.of(new MetricCounts("error_rate", ArmCounts.rate(200L * joined, bad),
                            ArmCounts.rate(200L * joined, 20L * joined)))));
        }
        warnings.check(new Trace(checks, Collections.nCopies(checks.size(), LogWealth.ONE)), List.of(), Optional::empty,
                Instant.EPOCH);
        beside.remove().run();

        assertThat(Signals.of(List.of(), warnings.shown())).containsKey(Finding.ANOMALY);
    }

    @Test
    void checks_that_came_during_a_check_are_caught_up_with_and_an_odd_one_ranks_first() {
        for (int i = 0; i < 40; i++) {
            check(i % 3);
        }
        beside.remove().run();
        check(60);
        beside.remove().run();
        assertThat(warnings.shown().anomaly().checks()).isPositive();
        assertThat(warnings.shown().anomaly().share()).isLessThan(0.1);
    }

    @Test
    void who_was_seen_is_remembered_across_a_restart() {
        check(1, "ann");
        beside.remove().run();
        byte[] memory = warnings.remembered(json).orElseThrow().bytes();
        warnings = new EarlyWarnings(SUBJECT, history, beside::add);
        warnings.resume(RequestWatch.restore(json, memory));
        check(1, "ann");
        beside.remove().run();
        assertThat(warnings.shown().requests()).hasValueSatisfying(seen -> assertThat(seen.units()).isEqualTo(1));
    }
}
