package io.althing.agent.blocker;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.serving.evidence.Margin;
import io.althing.telemetry.count.Visits;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageTest {
    private static Visits.Count came(long all, long failed, long lost) {
        return new Visits.Count(all, 0, failed - lost, 0, failed, lost);
    }

    @ParameterizedTest
    @CsvSource({"0, 880, SUSPECTED", "60, 880, SUSPECTED", "60, 540, SILENT", "0, 0, ANSWERS"})
    void an_outage_of_both_versions_hides_none_in_the_check_after_it(long percentLost, long failed,
            AnalysisState.Health health) {
        var breakdown = new Breakdown(Breakdown.Counted.USERS, 10, new Margin(1, 1, 0.01));
        for (int i = 0; i < 3; i++) {
            breakdown.check(new Visits(came(100, 100, 100), came(900, 900, 900)));
        }
        breakdown.check(new Visits(came(100, percentLost, percentLost), came(900, failed, 9 * percentLost)));
        assertThat(breakdown.health()).isEqualTo(health);
    }
}
