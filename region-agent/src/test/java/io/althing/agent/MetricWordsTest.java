package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.Effect;
import io.althing.registry.MetricRule;
import java.math.BigDecimal;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricWordsTest {
    @ParameterizedTest
    @CsvSource({"RATE, sold +0.00 points (-100.00 to +100.00)", "MEAN, sold +0.00 (-1.12 to +1.12)"})
    void with_few_users_only_the_range_of_a_rate_ends_at_a_hundred_points(MetricRule.Kind kind, String words) {
        var rule = new MetricRule("sold", kind, Optional.empty(), MetricRule.Bad.DECREASE, Optional.empty(),
                Optional.empty(), Optional.empty(), BigDecimal.ONE, Optional.empty(), MetricRule.Mode.MINOR);

        assertThat(MetricWords.difference(rule, new Effect(0, -1_120_000_000, 1_120_000_000))).isEqualTo(words);
    }
}
