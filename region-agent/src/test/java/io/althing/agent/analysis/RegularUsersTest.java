package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.JudgedUsers;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.serving.evidence.Arm;
import java.time.Instant;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users who ask all the time have all been counted when a step's first check closes. */
class RegularUsersTest {
    private static final String ERRORS = "{name: error_rate, kind: rate, bad: increase, slo: 0.2}";

    private final Random random = new Random(3);
    private final RolloutAnalysis.Subject subject = JudgedUsers.subject("{abTest: {weight: 25, duration: 1h}}", ERRORS,
            "30s");

    private boolean rolledBack(int weight, double canaryFails) {
        var analysis = new CanaryAnalysis(subject.settings());
        analysis.beginStep(new StepStart(0, weight, Instant.EPOCH));
        for (int user = 0; user < 1_000; user++) {
            boolean canary = random.nextInt(StepStart.FULL) < weight;
            analysis.record(canary ? Arm.CANARY : Arm.STABLE, "error_rate",
                    random.nextDouble() < (canary ? canaryFails : 0.05) ? 1 : 0, 1);
        }
        return analysis.closeCheck(Instant.EPOCH).verdict() instanceof Verdict.Rollback;
    }

    @ParameterizedTest
    @CsvSource({"2500, 0.18", "10000, 0.4"})
    void a_canary_that_fails_many_of_them_is_rolled_back_by_that_check(int weight, double fails) {
        assertThat(rolledBack(weight, fails)).isTrue();
    }

    @Test
    void that_check_rolls_back_at_most_one_harmless_canary_in_a_hundred() {
        assertThat(IntStream.range(0, 500).filter(each -> rolledBack(2_500, 0.05)).count()).isLessThanOrEqualTo(5);
    }
}
