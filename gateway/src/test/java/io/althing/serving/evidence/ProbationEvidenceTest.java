package io.althing.serving.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Boundary;
import io.althing.serving.evidence.ProbationEvidence.Result;
import java.math.BigDecimal;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten requests a second come to a version on probation, with a margin of 1 in 100. */
class ProbationEvidenceTest {
    private static final Boundary MARGIN = new Boundary.Absolute(new BigDecimal("0.01"));
    private static final LogWealth ONE_IN_100 = LogWealth.bound(10_000);

    private final SplittableRandom random = new SplittableRandom(1);
    private Boundary margin = MARGIN;
    private long apart = 100_000_000;
    private long nanos;

    private Result fails(double version, double previous) {
        return result(random.nextDouble() < version, random.nextDouble() < previous);
    }

    private Result failsTheSame(double version, double previous) {
        double input = random.nextDouble();
        return result(input < version, input < previous);
    }

    private static Result result(boolean fails, boolean previousFails) {
        if (fails) {
            return previousFails ? Result.LOST : Result.RESCUED;
        }
        return previousFails ? Result.ANSWERED_ALONE : Result.ANSWERED;
    }

    private boolean proves(ProbationEvidence evidence, int requests, LongSupplier users, LongFunction<Result> result) {
        for (int i = 0; i < requests; i++) {
            long user = users.getAsLong();
            nanos += apart;
            boolean drawn = evidence.begins(user, nanos);
            Result outcome = result.apply(user);
            evidence.ends(user, drawn, outcome);
            if (drawn && outcome == Result.RESCUED && evidence.wealth().mixture().atLeast(ONE_IN_100)) {
                return true;
            }
        }
        return false;
    }

    private long provenOf100(int requests, LongSupplier users, LongFunction<Result> result) {
        return proven(100, requests, users, result);
    }

    private long proven(int runs, int requests, LongSupplier users, LongFunction<Result> result) {
        return IntStream.range(0, runs).filter(_ -> proves(new ProbationEvidence(margin), requests, users, result))
                .count();
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "0.4, 130", "0.1, 300", "0.05, 800", "0.02, 8000"})
    void it_proves_failures_that_the_previous_version_does_not_have(double rate, int requests) {
        assertThat(provenOf100(requests, () -> random.nextLong(200), _ -> fails(rate, 0))).isGreaterThan(90);
    }

    @Test
    void failures_of_both_versions_hide_no_further_ones() {
        assertThat(provenOf100(300, random::nextLong, _ -> failsTheSame(0.12, 0.02))).isGreaterThan(90);
        assertThat(provenOf100(800, random::nextLong, _ -> fails(0.12, 0.02))).isGreaterThan(90);
    }

    @Test
    void a_relative_margin_is_a_share_of_all_that_the_previous_version_fails() {
        margin = new Boundary.Relative(new BigDecimal("0.5"));
        assertThat(provenOf100(3_000, random::nextLong, _ -> failsTheSame(0.3, 0.2))).isLessThanOrEqualTo(1);
        assertThat(provenOf100(3_000, random::nextLong, _ -> failsTheSame(0.4, 0.2))).isGreaterThan(90);
    }

    @Test
    void a_failure_draws_one_request_each_of_the_next_other_users_and_one_at_a_time() {
        var evidence = new ProbationEvidence(MARGIN);
        assertThat(evidence.begins(0, nanos)).isFalse();
        evidence.ends(0, false, Result.RESCUED);
        assertThat(evidence.begins(0, nanos)).isFalse();
        assertThat(evidence.begins(1, nanos)).isTrue();
        assertThat(evidence.begins(2, nanos)).isFalse();
        evidence.ends(1, true, Result.ANSWERED);
        assertThat(evidence.begins(1, nanos)).isFalse();

        proves(evidence, 100, random::nextLong, _ -> Result.ANSWERED);
        assertThat(evidence.pairs().pairs()).isEqualTo("0".repeat(ProbationEvidence.DRAWS));
    }

    @Test
    void a_request_that_hangs_holds_up_the_next_draw_for_a_second_and_pairs_count_in_the_order_of_their_draws() {
        var evidence = new ProbationEvidence(MARGIN);
        long rest = ProbationEvidence.REST.toNanos();
        evidence.ends(0, false, Result.RESCUED);
        assertThat(evidence.begins(1, 0)).isTrue();
        assertThat(evidence.begins(2, rest - 1)).isFalse();
        assertThat(evidence.begins(2, rest)).isTrue();

        evidence.ends(2, true, Result.RESCUED);
        assertThat(evidence.pairs().pairs()).isEmpty();
        assertThat(evidence.begins(1, 2 * rest)).isFalse();
        evidence.ends(1, true, Result.ANSWERED);
        assertThat(evidence.pairs().pairs()).isEqualTo("0+");
    }

    @ParameterizedTest
    @CsvSource({"0.01, 0", "0.06, 0.05", "0.5, 0.5", "0.9, 0.9", "1, 1"})
    void failures_within_the_margin_of_the_previous_version_prove_nothing(double version, double previous) {
        assertThat(proven(1_000, 1_000, random::nextLong, _ -> fails(version, previous))).isLessThanOrEqualTo(10);
    }

    @Test
    void a_few_users_who_send_most_requests_and_always_fail_prove_nothing() {
        assertThat(provenOf100(3_000, () -> random.nextLong(random.nextDouble() < 0.8 ? 4 : 1_000),
                user -> user < 4 ? Result.RESCUED : Result.ANSWERED)).isZero();
    }

    @Test
    void the_trouble_of_a_moment_proves_nothing() {
        apart = 1_000_000;
        assertThat(proves(new ProbationEvidence(MARGIN), 3_000, random::nextLong, _ -> Result.RESCUED)).isFalse();
    }

    @Test
    void a_long_outage_of_both_versions_hides_no_later_harm() {
        var evidence = new ProbationEvidence(MARGIN);
        assertThat(proves(evidence, 20_000, random::nextLong, _ -> fails(0.5, 0.5))).isFalse();
        assertThat(proves(evidence, 400, random::nextLong, _ -> Result.RESCUED)).isTrue();
    }

    @Test
    void requests_that_say_nothing_make_no_pair() {
        var evidence = new ProbationEvidence(MARGIN);
        evidence.ends(0, false, Result.RESCUED);
        proves(evidence, 100, random::nextLong, _ -> Result.NONE);
        assertThat(evidence.pairs()).isEqualTo(ProbationEvidence.Pairs.NONE);
    }

    @Test
    void its_pairs_give_the_same_evidence_again() {
        var evidence = new ProbationEvidence(MARGIN);
        proves(evidence, 500, random::nextLong, _ -> fails(0.3, 0.2));
        var again = new ProbationEvidence(MARGIN, evidence.pairs(), evidence.spent());
        assertThat(again.wealth()).isEqualTo(evidence.wealth()).isNotEqualTo(new ProbationEvidence(MARGIN).wealth());
        assertThat(again.spent()).isEqualTo(evidence.spent());
    }
}
