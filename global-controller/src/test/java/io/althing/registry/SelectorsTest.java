package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which models a policy of a file is for, and what a selector may say. */
class SelectorsTest {
    private static RegionPolicy only(RegionPolicy p, String... models) {
        return Papers.only(p, new RegionPolicy.Selector(List.of(models), List.of()));
    }

    private static RegionPolicy file(String models) {
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        return p.with(List.of(only(p, models)));
    }

    private static boolean chosen(String models, String model) {
        RegionPolicy file = file(models);
        return ModelPolicies.of(file, new ModelName(model), Map.of()).equals(file.forModels().getFirst());
    }

    @Test
    void the_first_policy_of_a_file_is_for_all_models_and_says_so() {
        RegionPolicy p = Papers.regionPolicy(Town.AP);
        assertThat(PolicyRules.faults(p)).isEmpty();
        assertThat(PolicyRules.faults(only(p, "beta-*"))).singleElement().satisfies(fault -> {
            assertThat(fault.field()).isEqualTo("spec.selector");
            assertThat(fault.problem()).contains("remove its selector");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"*a", "a*b", "**", "*a*a*"})
    void a_star_stands_at_the_end_of_a_name(String models) {
        assertThat(PolicyRules.faults(file(models))).singleElement().satisfies(fault -> {
            assertThat(fault.field()).isEqualTo("forModels[0].spec.selector.models[0]");
            assertThat(fault.problem()).contains("fraud-*");
        });
        assertThat(PolicyRules.faults(file("a-*"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"*a*b, xaxb, true", "*a*b, ab, true", "*a*b, ba, false", "ab*ba, aba, false", "ab*ba, abba, true",
            "a*b*c, abbc, true", "a*b*c, ac, false", "fraud-*, fraud-, true", "fraud-*, fraud, false",
            "fraud, fraud2, false", "a.c*, abc, false"})
    void what_was_agreed_before_goes_on_matching(String models, String model, boolean fits) {
        assertThat(chosen(models, model)).isEqualTo(fits);
    }

    @Test
    void no_selector_keeps_a_replica_busy() {
        assertThat(chosen("*a".repeat(60) + "*b", "a".repeat(120))).isFalse();
    }
}
