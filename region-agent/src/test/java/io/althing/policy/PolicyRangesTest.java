package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.registry.policy.PolicyRanges;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyRangesTest {
    private static final String HEAD = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec: ";
    private static final String GLOBAL = "apiVersion: althing.io/v1\nkind: GlobalPolicy\nspec: ";
    private static final String METRIC = "{analysis: {metrics: [{name: accuracy, kind: rate, bad: decrease, %s}]}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {analysis: {interval: 0s}} | from 100ms to 24h
            {analysis: {interval: 9999999h}} | from 100ms to 24h
            {analysis: {maxDuration: 0s}} | from 1s to 2160h
            {analysis: {minSampleSize: 9000000000000000000}} | from 0 to 1000000
            {analysis: {minSampleSize: 99999999999999999999999999}} | from 0 to 1000000
            {analysis: {alpha: {rollback: 0.99}}} | from 0.000000000001 to 0.5
            {analysis: {alpha: {rollback: 1e-999999999}}} | far outside
            {analysis: {alpha: {promote: 0e999999999}}} | far outside
            {gates: {approvals: {count: 2, deadline: 0s}}} | from 1s to 720h
            {rollback: {recovery: {window: 0s}}} | from 100ms to 24h
            {rollback: {minor: gradual}} | must be immediate, or {gradual: …}
            {rollback: {minor: {gradual: 50}}} | must be a list
            {partition: {after: 0ms}} | from 1s to 24h
            {accepts: {others: {minFirstPause: 999999999h}}} | from 0ms to 720h
            {strategy: {canary: {steps: [{setWeight: 5}, {pause: {duration: 999999999h}}, {setWeight: 100}]}}} | from 0ms to 720h
            """)
    void a_value_outside_its_range_is_refused_with_the_range(String spec, String words) {
        refused(HEAD + spec, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            labelWindow: 0s | from 100ms to 720h
            labelWindow: 9999999h | from 100ms to 720h
            labelWindow: 1s, share: 0 | from 0.0001 to 1
            labelWindow: 1s, rollbackBeyond: {relative: 1e30} | from 0 to 1000
            labelWindow: 1s, rollbackBeyond: {ratio: 0} | from 0.001 to 1000
            labelWindow: 1s, slo: 1 | from 0.000001 to 0.999999
            """)
    void a_metric_outside_its_range_is_refused_with_the_range(String metric, String words) {
        refused(HEAD + METRIC.formatted(metric), words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bakeTime: 999999999h | from 0ms to 720h
            maxConcurrentRollouts: 0 | from 1 to 1000
            'rollbackVote: {untrustedRegions: -1}' | from 0 to 100
            'rollbackVote: {quorum: {votes: 4294967298}}' | from 1 to 100000
            'rollbackVote: {quorum: {votes: 1.5}}' | a whole number
            'rollbackVote: {quorum: {votes: 1, of: 3}}' | is not a field
            'rollbackVote: {quorum: most}' | must be majority, all, any, or {votes: …}
            'rollbackVote: {quorum: 2}' | must be majority, all, any, or {votes: …}
            'rollbackVote: {deadline: 1ms}' | from 1s to 24h
            'rollbackVote: {alpha: 0.7}' | from 0.000000000001 to 0.5
            'rollbackVote: {votes: {eu-west: 5000}}' | from 0 to 1000
            """)
    void a_global_value_outside_its_range_is_refused_with_the_range(String field, String words) {
        refused(GLOBAL + "{waves: [[eu-west]], " + field + "}", words);
    }

    private static void refused(String text, String words) {
        var result = PolicyFile.read("eu-west.yaml", text.getBytes(StandardCharsets.UTF_8));
        assertThat(result).isInstanceOfSatisfying(PolicyFile.Result.Faulty.class,
                faulty -> assertThat(faulty.faults()).singleElement()
                        .satisfies(fault -> assertThat(fault.problem()).contains(words)));
    }

    @Test
    void the_published_schema_names_the_ranges_that_the_registry_enforces() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(PolicySchema.region().json());
        String analysis = "/properties/spec/properties/analysis/properties/";
        Map.of(analysis + "interval", PolicyRanges.INTERVAL, analysis + "maxDuration", PolicyRanges.MAX_DURATION,
                "/$defs/metric/properties/labelWindow", PolicyRanges.LABEL_WINDOW,
                "/properties/spec/properties/partition/properties/after", PolicyRanges.PARTITION_AFTER,
                "/properties/spec/properties/rollback/properties/recovery/properties/window",
                PolicyRanges.RECOVERY_WINDOW)
                .forEach((at, span) -> assertThat(schema.at(at).path("description").asText())
                        .endsWith(span.words().replace("from", "Range:") + "."));

        String metric = "/$defs/metric/properties/";
        String boundary = "/$defs/boundary/properties/";
        Map.of("/$defs/probability", PolicyRanges.ALPHA, metric + "quantile", PolicyRanges.QUANTILE, metric + "slo",
                PolicyRanges.SLO, metric + "share", PolicyRanges.SHARE, metric + "cap", PolicyRanges.CAP,
                boundary + "absolute", PolicyRanges.ABSOLUTE, boundary + "relative", PolicyRanges.RELATIVE,
                boundary + "ratio", PolicyRanges.RATIO, boundary + "oddsRatio", PolicyRanges.ODDS_RATIO)
                .forEach((at, amount) -> assertThat(
                        List.of(schema.at(at).path("minimum").decimalValue(),
                                schema.at(at).path("maximum").decimalValue()))
                        .usingElementComparator(BigDecimal::compareTo)
                        .containsExactly(amount.least(), amount.most()));
    }
}
