package io.althing.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.ProbationEvidence.Result;
import io.althing.registry.Boundary;
import io.althing.registry.evidence.LogWealth;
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
    private long apart = 100_000_000;
    private long nanos;

    private Result fails(double version, double previous) {
        if (random.nextDouble() >= version) {
            return Result.ANSWERED;
        }
        return random.nextDouble() < previous ? Result.LOST : Result.RESCUED;
    }

    private boolean proves(ProbationEvidence evidence, int requests, LongSupplier users, LongFunction<Result> result) {
        for (int i = 0; i < requests; i++) {
            long user = users.getAsLong();
            nanos += apart;
            boolean drawn = evidence.begins(user, nanos);
            evidence.ends(user, drawn, result.apply(user), nanos);
            if (drawn && evidence.wealth().mixture().atLeast(ONE_IN_100)) {
                return true;
            }
        }
        return false;
    }

    private long provenOf100(int requests, LongSupplier users, LongFunction<Result> result) {
        return IntStream.range(0, 100).filter(_ -> proves(new ProbationEvidence(MARGIN), requests, users, result))
                .count();
    }

    @ParameterizedTest
    @CsvSource({"1, 120", "0.4, 300", "0.1, 3000", "0.05, 15000"})
    void it_proves_failures_that_the_previous_version_does_not_have(double rate, int requests) {
        assertThat(provenOf100(requests, () -> random.nextLong(200), _ -> fails(rate, 0))).isGreaterThan(90);
    }

    @ParameterizedTest
    @CsvSource({"0.01, 0", "0.06, 0.05", "0.5, 0.5", "0.9, 0.9", "1, 1"})
    void failures_within_the_margin_of_the_previous_version_prove_nothing(double version, double previous) {
        assertThat(provenOf100(3_000, random::nextLong, _ -> fails(version, previous))).isLessThanOrEqualTo(1);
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
        evidence.ends(0, false, Result.RESCUED, nanos);
        proves(evidence, 100, random::nextLong, _ -> Result.NONE);
        assertThat(evidence.pairs()).isEqualTo(ProbationEvidence.Pairs.NONE);
        assertThat(evidence.draws()).isTrue();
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
