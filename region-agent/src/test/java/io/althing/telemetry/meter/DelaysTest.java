package io.althing.telemetry.meter;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.evidence.Arm;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DelaysTest {
    @Test
    void while_both_versions_turn_most_users_away_the_few_whom_they_answer_count() {
        var random = new Random(1);
        int delayed = 0;
        for (int outage = 0; outage < 20; outage++) {
            var delays = new Delays();
            for (int user = 0; user < 1_500; user++) {
                Arm arm = random.nextInt(10) == 0 ? Arm.CANARY : Arm.STABLE;
                if (user % 6 > 0) {
                    delays.turnedAway(arm, 9);
                } else if (delays.delays(arm, 9)) {
                    delayed++;
                }
            }
        }
        assertThat(delayed).as("of 5,000").isLessThan(250);
    }
}
