package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrategyFaultsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bandit: {metric: buys}                                | bandit.metric is buys
            bandit: {metric: error_rate, floor: 60, ceiling: 40}  | bandit is {
            bandit: {metric: error_rate, ceiling: 100}            | bandit.ceiling is 100
            shadow: {mirror: 100}                                 | shadow.mirror is 100
            abTest: {weight: 100}                                 | abTest.weight is 100
            canary: {steps: [{setWeight: 100}, {setWeight: 100}]} | canary.steps[1].setWeight is 100
            """)
    void a_fault_names_the_field_as_the_file_has_it(String strategy, String named) {
        String text = """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec: {strategy: {%s}}
                """.formatted(strategy);

        var faulty = (PolicyFile.Result.Faulty) PolicyFile.read("eu-west.yaml", text.getBytes(StandardCharsets.UTF_8));

        assertThat(faulty.text()).contains("eu-west.yaml:4: spec.strategy." + named);
    }
}
