package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Outcomes;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose business metrics are evidence while requests fail. */
class OutageOfBothTest {
    private static ArmWindow arm(long users, long answered) {
        return new ArmWindow(0, 0, List.of(), new LabelCounts(answered, 0, 0), List.of(),
                new Outcomes(users, List.of()));
    }

    @ParameterizedTest
    @CsvSource({"50, 0, 0, 0", "50, 5, 1, 1", "95, 19, 5, 2", "3, 0, 0, 0", "0, 0, 3, 0", "300, 3, 100, 0"})
    void users_of_an_outage_are_no_evidence_although_the_canary_had_nobody_or_a_lucky_few(long ofStable,
            long stableAnswered, long ofCanary, long canaryAnswered) {
        ArmWindows left = new ArmWindows(arm(ofStable, stableAnswered), arm(ofCanary, canaryAnswered)).withoutOutage();

        assertThat(List.of(left.stable().outcomes(), left.canary().outcomes())).containsOnly(Outcomes.NONE);
        assertThat(left.stable().returned().entered()).isEqualTo(ofStable);
        assertThat(left.canary().returned().entered()).isEqualTo(ofCanary);
    }

    @ParameterizedTest
    @CsvSource({"95, 0, 5, 5", "300, 120, 100, 100", "20, 20, 80, 0", "50, 50, 1, 0", "2, 0, 1, 1", "0, 0, 1, 0"})
    void users_stay_evidence_where_one_version_fails_alone_or_few_fail(long ofStable, long stableAnswered,
            long ofCanary, long canaryAnswered) {
        var check = new ArmWindows(arm(ofStable, stableAnswered), arm(ofCanary, canaryAnswered));

        assertThat(check.withoutOutage()).isEqualTo(check);
    }
}
