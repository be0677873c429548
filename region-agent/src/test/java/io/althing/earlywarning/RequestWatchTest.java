package io.althing.earlywarning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.canary.drift.AnswerShift;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.drift.ReferenceSketch;
import io.althing.canary.metric.ArmCounts;
import io.althing.codec.RecordJson;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.RequestMetrics;
import io.althing.telemetry.Sighting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestWatchTest {
    private static final double ALARM = Math.log(100);

    private final Random random = new Random(17);
    private final RecordJson json = new RecordJson();

    /** How far the canary's first feature, its correlation and its score are from stable's. */
    private record Shift(double feature, boolean torn, double score) {}

    @Test
    void requests_like_those_of_training_and_of_stable_raise_nothing() {
        assertThat(evidence(new Shift(0, false, 0)).values()).allMatch(log -> log < ALARM);
    }

    @Test
    void a_feature_that_left_its_training_is_named() {
        assertThat(evidence(new Shift(1, false, 0))).hasEntrySatisfying("training: x[0]",
                log -> assertThat(log).isGreaterThan(ALARM));
    }

    @Test
    void a_canary_that_scores_otherwise_is_noticed() {
        assertThat(evidence(new Shift(0, false, 0.15))).hasEntrySatisfying("score",
                log -> assertThat(log).isGreaterThan(ALARM));
    }

    @Test
    void a_canary_that_answers_otherwise_is_noticed() {
        assertThat(evidence(new Shift(0, false, 0.15)).get("answers")).isGreaterThan(ALARM);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_snapshot_that_ends_before_or_after_the_answers_is_restored(boolean before) throws IOException {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        watch.check(check(0, new Shift(0, false, 0)), Instant.EPOCH);
        var answers = new ByteArrayOutputStream();
        new AnswerShift().save(new DataOutputStream(answers));
        byte[] whole = new InflaterInputStream(new ByteArrayInputStream(watch.snapshot(json))).readAllBytes();
        var older = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(older)) {
            out.write(whole, 0, whole.length - Long.BYTES - (before ? answers.size() : 0));
        }
        assertThat(RequestWatch.restore(json, older.toByteArray()).units()).isEqualTo(watch.units());
    }

    @Test
    void features_torn_apart_are_noticed_though_each_alone_looks_as_ever() {
        Map<String, Double> evidence = evidence(new Shift(0, true, 0));
        assertThat(evidence).hasEntrySatisfying("anomaly", log -> assertThat(log).isGreaterThan(ALARM));
        assertThat(evidence.get("training: x[0]")).isLessThan(ALARM);
    }

    @Test
    void a_canary_that_has_another_input_first_gets_no_more_unusual_requests() {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        for (int check = 0; check < 4; check++) {
            List<Sighting> seen = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                boolean canary = i % 2 == 0;
                double[] row = {(canary ? 30_000 : 40) + random.nextGaussian()};
                seen.add(new Sighting(check + "/" + i, canary ? Arm.CANARY : Arm.STABLE,
                        new RequestMetrics.Sight(canary ? "income" : "age", row, OptionalDouble.empty())));
            }
            watch.check(seen, Instant.EPOCH.plusSeconds(check));
            watch = RequestWatch.restore(json, watch.snapshot(json));
        }

        assertThat(watch.findings(0)).allMatch(finding -> finding.logEvidence() < ALARM);
    }

    @Test
    void unusual_requests_show_although_only_one_version_has_a_schema_that_names_the_input_otherwise() {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        for (int check = 0; check < 4; check++) {
            List<Sighting> seen = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                boolean canary = i % 2 == 0;
                double[] row = {(canary ? 30_000 : 40) + random.nextGaussian()};
                seen.add(new Sighting(check + "/" + i, canary ? Arm.CANARY : Arm.STABLE,
                        new RequestMetrics.Sight(canary ? "x" : "input-0", "input-0", row, OptionalDouble.empty())));
            }
            watch.check(seen, Instant.EPOCH.plusSeconds(check));
        }

        assertThat(watch.findings(0)).anyMatch(finding -> finding.logEvidence() > ALARM);
    }

    @Test
    void unusual_requests_show_although_the_first_caller_names_the_input_otherwise_than_all_others() {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        watch.check(List.of(new Sighting("probe", Arm.STABLE,
                new RequestMetrics.Sight("x", new double[]{40}, OptionalDouble.empty()))), Instant.EPOCH);
        for (int check = 1; check < 5; check++) {
            List<Sighting> seen = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                boolean canary = i % 2 == 0;
                double[] row = {(canary ? 30_000 : 40) + random.nextGaussian()};
                seen.add(new Sighting(check + "/" + i, canary ? Arm.CANARY : Arm.STABLE,
                        new RequestMetrics.Sight("x", "input-0", row, OptionalDouble.empty())));
            }
            watch.check(seen, Instant.EPOCH.plusSeconds(check));
        }

        assertThat(watch.findings(0)).anyMatch(finding -> finding.logEvidence() > ALARM);
    }

    @Test
    void inputs_beyond_single_precision_spoil_neither_a_check_nor_the_snapshot() {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        for (int check = 0; check < 3; check++) {
            List<Sighting> seen = new ArrayList<>(check(check, new Shift(0, false, 0)));
            seen.stream().filter(each -> each.arm() == Arm.STABLE).limit(3)
                    .forEach(each -> each.sight().features()[0] = Double.MAX_VALUE);
            watch.check(seen, Instant.EPOCH);
        }
        assertThat(RequestWatch.restore(json, watch.snapshot(json)).findings(0)).isEqualTo(watch.findings(0));
    }

    @Test
    void the_quantities_of_a_profile_share_the_chance_of_a_false_alarm() {
        assertThat(strongestAmong(1) - strongestAmong(100)).isCloseTo(Math.log(100), within(1e-6));
    }

    /** The evidence that the first of so many sketched features has moved. */
    private static double strongestAmong(int sketches) {
        double[] training = new Random(1).doubles(500).toArray();
        var watch = new RequestWatch(Optional.of(ReferenceProfile.of(
                IntStream.range(0, sketches).mapToObj(i -> ReferenceSketch.of("x[" + i + "]", training)).toList())), 1,
                Instant.EPOCH);
        var sight = new RequestMetrics.Sight("x", new double[]{0.5}, OptionalDouble.empty());
        watch.check(IntStream.range(0, 50).mapToObj(i -> new Sighting("user-" + i, Arm.CANARY, sight)).toList(),
                Instant.EPOCH);
        return watch.findings(1).getLast().logEvidence();
    }

    @Test
    void a_unit_counts_once_however_often_it_comes() {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        Sighting sighting = sighting("ann", Arm.CANARY, new Shift(0, false, 0));
        watch.check(List.of(sighting, sighting), Instant.EPOCH);
        watch.check(List.of(sighting), Instant.EPOCH);
        assertThat(watch.units()).isEqualTo(1);
    }

    @Test
    @Tag("long")
    void restored_from_a_snapshot_it_goes_on_to_the_same_bits() {
        ReferenceProfile profile = profile();
        RequestWatch whole = new RequestWatch(Optional.of(profile), 1, Instant.EPOCH);
        RequestWatch stopped = new RequestWatch(Optional.of(profile), 1, Instant.EPOCH);
        for (int check = 0; check < 8; check++) {
            List<Sighting> seen = check(check, new Shift(0.5, true, 0.1));
            Instant at = Instant.EPOCH.plusSeconds(check);
            whole.check(seen, at);
            stopped.check(seen, at);
            stopped = RequestWatch.restore(json, stopped.snapshot(json));
            assertThat(stopped.findings(5)).isEqualTo(whole.findings(5));
            assertThat(stopped.snapshot(json)).isEqualTo(whole.snapshot(json));
        }
        assertThat(stopped.units()).isEqualTo(whole.units()).isPositive();
        assertThat(stopped.findings(5)).anyMatch(finding -> finding.quantity().equals("anomaly")
                && finding.logEvidence() > 0);
    }

    @Test
    @Tag("long")
    void what_it_remembers_is_bounded_however_many_units_come_and_however_long_their_rows_are() {
        RequestWatch watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        for (int check = 0; check < 6; check++) {
            List<Sighting> seen = new ArrayList<>();
            for (int i = 0; i < 150; i++) {
                List<Double> row = random.doubles(256).boxed().toList();
                seen.add(new Sighting(check + "/" + i, i % 3 == 0 ? Arm.CANARY : Arm.STABLE,
                        new RequestMetrics.Sight("x", row.stream().mapToDouble(x -> x).toArray(),
                                OptionalDouble.of(random.nextDouble()))));
            }
            watch.check(seen, Instant.EPOCH.plusSeconds(check));
        }
        assertThat(watch.snapshot(json)).hasSizeLessThan(384 << 10);
    }

    @Test
    void a_damaged_snapshot_is_refused() {
        assertThatThrownBy(() -> RequestWatch.restore(json, new byte[]{1, 2, 3}))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("damaged");
    }

    @Test
    void a_check_whose_arms_differ_as_never_before_ranks_first_and_a_storm_in_both_does_not() {
        CheckForest forest = new CheckForest(1);
        for (int check = 1; check <= 80; check++) {
            forest.check(check(check, 1 + random.nextInt(3), 19 + random.nextInt(9)));
        }
        CheckForest.Rank storm = forest.check(check(81, 15, 285));
        assertThat(storm.share()).isGreaterThan(0.05);
        assertThat(forest.check(check(82, 30, 22)).share()).isLessThan(0.05);
    }

    @Test
    void a_steadily_better_canary_is_no_anomaly_when_it_gets_more_users() {
        CheckForest forest = new CheckForest(1);
        for (int check = 1; check <= 40; check++) {
            forest.check(check(check, random.nextInt(6), 360 + random.nextInt(40)));
        }
        var wider = new MetricCounts("error_rate", ArmCounts.rate(1_000, 25), ArmCounts.rate(1_000, 200));

        assertThat(forest.check(new CheckCounts(41, 2, 5_000, List.of(wider))).score()).isLessThan(2);
    }

    @Test
    void rows_that_differ_only_in_the_sign_of_a_zero_are_learned() {
        var watch = new RequestWatch(Optional.empty(), 1, Instant.EPOCH);
        for (int check = 0; check < 4; check++) {
            List<Sighting> seen = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                double[] rounded = {Math.rint(random.nextGaussian()), Math.rint(random.nextGaussian())};
                seen.add(new Sighting(check + "-" + i, Arm.STABLE,
                        new RequestMetrics.Sight("x", rounded, OptionalDouble.empty())));
            }
            watch.check(seen, Instant.EPOCH);
        }

        assertThat(RequestWatch.restore(new RecordJson(), watch.snapshot(new RecordJson())).units())
                .isEqualTo(watch.units());
    }

    @Test
    void a_row_with_a_missing_value_counts_by_its_other_values() {
        var watch = new RequestWatch(Optional.of(profile()), 1, Instant.EPOCH);
        List<Sighting> seen = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            double[] row = i % 2 == 0 ? new double[]{9, Double.NaN} : new double[]{Double.NaN, 0};
            seen.add(new Sighting("u" + i, Arm.CANARY, new RequestMetrics.Sight("x", row, OptionalDouble.empty())));
        }
        watch.check(seen, Instant.EPOCH);

        assertThat(watch.findings(1).getLast().logEvidence()).isGreaterThan(10);
    }

    @ParameterizedTest
    @ValueSource(doubles = {Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY})
    void a_feature_that_has_become_infinite_has_moved(double value) {
        var watch = new RequestWatch(Optional.of(profile()), 1, Instant.EPOCH);
        var sight = new RequestMetrics.Sight("x", new double[]{value}, OptionalDouble.empty());
        watch.check(IntStream.range(0, 50).mapToObj(i -> new Sighting("user-" + i, Arm.CANARY, sight)).toList(),
                Instant.EPOCH);

        assertThat(watch.findings(1).getLast().logEvidence()).isGreaterThan(ALARM);
    }

    private static CheckCounts check(int index, int canaryBad, int stableBad) {
        return new CheckCounts(index, 1, 500,
                List.of(new MetricCounts("error_rate", ArmCounts.rate(100, canaryBad),
                        ArmCounts.rate(1900, stableBad))));
    }

    private ReferenceProfile profile() {
        double[] first = random.doubles(2_000).map(u -> 0).toArray();
        for (int i = 0; i < first.length; i++) {
            first[i] = random.nextGaussian();
        }
        return ReferenceProfile.of(List.of(ReferenceSketch.of("x[0]", first)));
    }

    private List<Sighting> check(int check, Shift shift) {
        List<Sighting> seen = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            boolean canary = i % 3 == 0;
            seen.add(sighting(check + "/" + i, canary ? Arm.CANARY : Arm.STABLE,
                    canary ? shift : new Shift(0, false, 0)));
        }
        return seen;
    }

    private Map<String, Double> evidence(Shift shift) {
        RequestWatch watch = new RequestWatch(Optional.of(profile()), 1, Instant.EPOCH);
        for (int check = 0; check < 12; check++) {
            watch.check(check(check, shift), Instant.EPOCH.plusSeconds(check));
        }
        return watch.findings(5).stream()
                .collect(Collectors.toMap(RequestWatch.Drift::quantity, RequestWatch.Drift::logEvidence));
    }

    /** Two features that go together, unless torn. */
    private Sighting sighting(String unit, Arm arm, Shift shift) {
        double common = random.nextGaussian();
        double second = shift.torn() ? random.nextGaussian() : common + 0.05 * random.nextGaussian();
        double score = Math.min(1, Math.max(0, 0.5 + shift.score() + 0.15 * random.nextGaussian()));
        return new Sighting(unit, arm, new RequestMetrics.Sight("x", new double[]{common + shift.feature(), second},
                OptionalDouble.of(score)), Optional.of(score > 0.5 ? "yes" : "no"));
    }
}
