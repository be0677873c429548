package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenPolicyTest {
    @Test
    void the_eleventh_step_is_listed_after_the_third() {
        assertThat(WrittenPolicy.ORDER.compare("steps[2].pause", "steps[10].setWeight")).isNegative();
    }

    private static <T> T read(String text, Class<T> type) {
        PolicyFile.Result read = PolicyFile.read("policy.yaml", text.getBytes(StandardCharsets.UTF_8));
        assertThat(read).isInstanceOf(type);
        return type.cast(read);
    }

    private static String file(String kind, ObjectNode tree) {
        return tree.put("apiVersion", "althing.io/v1").put("kind", kind).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"strategy: {allAtOnce: {}}", "strategy: {blueGreen: {keep: 7d}}",
            "strategy: {blueGreen: {}}, monitoring: {holdback: 2, duration: 90s}", "strategy: {shadow: {mirror: 20}}",
            "strategy: {abTest: {weight: 30}}", "strategy: {bandit: {metric: error_rate}}",
            "strategy: {canary: {steps: [{mirror: 10}, {pause: {duration: 1500ms}}, {setWeight: 0.5}, {pause: {}}, {setWeight: 100}]}}",
            """
                    gates: {requires: [{region: us}, {region: ap, outcome: monitored}], maxVersionSkew: 2, approvals: {role: admin},
                      windows: [{kind: deny, schedule: '0 18 * * 5', duration: 62h, timeZone: Europe/Dublin, description: weekend}]},
                    rollback: {minor: {gradual: [50, 0]}}, retention: {duration: 30d}, signals: {earlyWarning: pause},
                    overrides: [{header: x-app, value: '1.10', arm: stable}],
                    accepts: {others: {maxFirstWeight: 25, minFirstPause: 5m, maxRollbackAlpha: 0.02, forbidStrategies: [allAtOnce]}},
                    validation: {dataset: 'sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08',
                      require: {accuracy: '>= 0.9', latency_p95: '<= 50ms'}},
                    analysis: {metrics: [{name: error_rate, kind: rate, bad: increase, rollbackBeyond: {oddsRatio: 1.5}, slo: 0.01, dryRun: true},
                      {name: revenue, kind: mean, cap: 500, bad: decrease, promoteWithin: {relative: 0.02}, labelWindow: 1m}]}
                    """})
    void the_fields_of_a_region_are_a_file_that_says_the_same(String spec) {
        RegionPolicy policy = read("{apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: eu}, spec: {"
                + spec + "}}", PolicyFile.Result.ForRegion.class).policy();

        assertThat(read(file("RegionPolicy", WrittenPolicy.tree(policy)), PolicyFile.Result.ForRegion.class).policy())
                .isEqualTo(policy);
    }

    @Test
    void the_fields_of_the_global_policy_are_a_file_that_says_the_same() {
        GlobalPolicy policy = read("""
                {apiVersion: althing.io/v1, kind: GlobalPolicy, metadata: {owner: us}, spec: {waves: [[eu], [us, ap]],
                 bakeTime: 60s, rollbackVote: {quorum: {votes: 2}, votes: {eu: 2}, veto: [us], abortScope: wave}}}
                """, PolicyFile.Result.ForAll.class).policy();

        assertThat(read(file("GlobalPolicy", WrittenPolicy.tree(policy)), PolicyFile.Result.ForAll.class).policy())
                .isEqualTo(policy);
        assertThat(WrittenPolicy.fields(policy)).containsEntry("spec.bakeTime", "1m").containsEntry("spec.waves",
                "[[eu],[us,ap]]");
    }
}
