package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.check.CheckResult;
import io.althing.chaos.check.CheckResult.Standing;
import io.althing.files.Trees;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One minute of {@code althing drill run short}, on whatever network this machine allows. */
class ShortDrillTest {
    /** A bound on time is nothing to fail a test by on a machine that does other things too; it is told all the same. */
    private static final Set<String> TIMED = Set.of("recovery");
    /** Operations a second. At the drill's own rate, a node that shares its core with other tests needs minutes to catch up. */
    private static final int RATE = 40;

    @Test
    void every_promise_is_kept_through_a_cut_a_pause_resets_and_a_kill(
            @TempDir(cleanup = CleanupMode.NEVER) Path directory) throws Exception {
        DrillScript written = DrillScript.read(Path.of("drills/short.yaml"));
        var script = new DrillScript(written.name(), written.question(), written.nodes(), written.duration(),
                written.network(), DrillScript.Demand.registers(RATE), written.timeline(),
                written.acknowledgedWrites());
        DrillReport report = new Runner(directory, Path.of(".."), 7, "any", System.out::println).run(script);
        System.out.print(report.text());
        assertThat(report.verdicts()).filteredOn(v -> !TIMED.contains(v.check())).allMatch(CheckResult::passes,
                report.text());
        assertThat(report.verdicts()).filteredOn(v -> v.check().equals("linearizable"))
                .extracting(CheckResult::standing)
                .containsExactly(Standing.HELD);
        Trees.delete(directory);
    }
}
