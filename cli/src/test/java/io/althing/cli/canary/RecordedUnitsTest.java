package io.althing.cli.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.MetricCounts;
import io.althing.canary.StepStart;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Threshold;
import io.althing.serving.evidence.Arm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordedUnitsTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");
    private static final Limits ANY_HARM = new Limits(Threshold.ZERO, Optional.empty(), Optional.empty());

    private final CanaryAnalysis analysis = begun(CanarySettings.of(MetricSettings.errorRate("error", ANY_HARM)));
    private final RecordedUnits units = new RecordedUnits(analysis, 1 << 20);

    private void see(String unit, Arm arm, double value) {
        units.see(new Recording.Row(1, 1, unit, arm, "error", value));
    }

    private MetricCounts counts() {
        units.close();
        return analysis.closeCheck(T0).counts().metrics().get(0);
    }

    @Test
    void a_unit_counts_once_by_its_first_value() {
        see("ann", Arm.CANARY, 0);
        see("ann", Arm.CANARY, 1);
        see("ann", Arm.CANARY, 0);
        see("bob", Arm.STABLE, 0);
        assertThat(counts()).isEqualTo(new MetricCounts("error", ArmCounts.rate(1, 0), ArmCounts.rate(1, 0)));
        see("ann", Arm.CANARY, 1);
        see("cid", Arm.CANARY, 0);
        see("dan", Arm.STABLE, 0);
        assertThat(counts()).isEqualTo(new MetricCounts("error", ArmCounts.rate(1, 0), ArmCounts.rate(1, 0)));
    }

    @Test
    void a_unit_seen_in_both_arms_is_left_out() {
        see("ann", Arm.CANARY, 1);
        see("ann", Arm.STABLE, 1);
        see("bob", Arm.STABLE, 0);
        see("cid", Arm.CANARY, 0);
        assertThat(counts()).isEqualTo(new MetricCounts("error", ArmCounts.rate(1, 0), ArmCounts.rate(1, 0)));
        assertThat(units.leftOut()).isEqualTo(2);
    }

    @Test
    void a_label_that_comes_a_check_after_its_request_counts() {
        CanaryAnalysis both = begun(CanarySettings.of(MetricSettings.errorRate("error", ANY_HARM),
                MetricSettings.errorRate("wrong", ANY_HARM)));
        var users = new RecordedUnits(both, 1 << 20);
        for (String metric : List.of("error", "wrong")) {
            users.see(new Recording.Row(1, 1, "ann", Arm.CANARY, metric, 1));
            users.see(new Recording.Row(2, 1, "bob", Arm.STABLE, metric, 0));
            users.close();
            assertThat(both.closeCheck(T0).counts().metrics())
                    .contains(new MetricCounts(metric, ArmCounts.rate(1, 1), ArmCounts.rate(1, 0)));
        }
    }

    @Test
    void a_unit_that_is_written_as_missing_is_none(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("traffic.csv"), Stream.concat(Stream.of(Recording.HEADER),
                Stream.of("NA", "NULL", "\\N", "nan", "Nan").map(unit -> "1," + unit + ",canary,error,0")).toList());
        var read = new ArrayList<String>();
        Recording.read(file, row -> read.add(row.unit()));
        assertThat(read).containsExactly("", "", "", "", "Nan");
    }

    private static CanaryAnalysis begun(CanarySettings settings) {
        var begun = new CanaryAnalysis(settings);
        begun.beginStep(new StepStart(1, 500, T0));
        return begun;
    }
}
