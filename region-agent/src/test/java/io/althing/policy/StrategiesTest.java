package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.RegionPolicy;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrategiesTest {
    private static RegionPolicy read(String spec) {
        String file = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec: " + spec;
        return ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml", file.getBytes(StandardCharsets.UTF_8)))
                .policy();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            blueGreen: {keep: 30m} | [SetWeight[basisPoints=10000]] | 0 for 1800000
            shadow: {mirror: 20, duration: 5m} | [Mirror[basisPoints=2000], Pause[durationMillis=Optional[300000]], Pause[durationMillis=Optional.empty], SetWeight[basisPoints=10000]] | none
            abTest: {} | [SetWeight[basisPoints=5000], Pause[durationMillis=Optional[3600000]], SetWeight[basisPoints=10000]] | none
            bandit: {metric: error_rate, floor: 10, ceiling: 90, duration: 1h} | [Explore[least=1000, basisPoints=9000, metric=error_rate], Pause[durationMillis=Optional[3600000]], SetWeight[basisPoints=10000]] | none
            """)
    void every_strategy_is_a_way_to_write_steps(String strategy, String steps, String afterwards) {
        RegionPolicy policy = read("{strategy: {" + strategy + "}}");

        assertThat(policy.steps()).hasToString(steps);
        assertThat(policy.monitoring().map(m -> m.holdbackBasisPoints() + " for " + m.durationMillis()).orElse("none"))
                .isEqualTo(afterwards);
    }

    @ParameterizedTest
    @CsvSource({"7d,1h,168", "1h,2h,2"})
    void blue_green_with_monitoring_keeps_the_version_before_for_the_longer_time(String keep, String monitored,
            long hours) {
        RegionPolicy policy = read("{strategy: {blueGreen: {keep: " + keep + "}}, monitoring: {holdback: 2, duration: "
                + monitored + "}}");

        assertThat(policy.monitoring()).contains(new RegionPolicy.Monitoring(200, hours * 3_600_000));
    }
}
