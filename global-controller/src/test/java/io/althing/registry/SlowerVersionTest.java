package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.REGIONS;
import static io.althing.registry.Town.US;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** v2 has replaced v1, which served well. Then a canary is slower than v2. */
class SlowerVersionTest {
    private static final MetricRule LATENCY = new MetricRule("latency_p95", MetricRule.Kind.QUANTILE,
            Optional.of(new BigDecimal("0.95")), MetricRule.Bad.INCREASE,
            Optional.of(new Boundary.Ratio(new BigDecimal("1.2"))), Optional.empty(), Optional.empty(), BigDecimal.ONE,
            Optional.empty(), MetricRule.Mode.MINOR);

    private Town town = Town.serving(SlowerVersionTest::timed, g -> g);

    @BeforeEach
    void v2_has_all_users() {
        town.live(V2);
    }

    @ParameterizedTest
    @EnumSource(GlobalPolicy.AbortScope.class)
    void a_lost_comparison_of_speed_ends_its_rollout_and_nothing_else(GlobalPolicy.AbortScope scope) {
        town = Town.serving(SlowerVersionTest::timed,
                g -> Papers.voting(g, scope, GlobalPolicy.OnSilence.ABSTAIN, Optional.empty()));
        town.live(V2);
        RolloutId id = fails(V1, 0, 20);
        town.passes(31_000);
        assertThat(town.rollbackVote(town.rollout(id).rollbackVote().orElseThrow()).result())
                .isEqualTo(RollbackVote.Result.ROLLBACK);
        assertThat(town.part(id, AP).phase()).isEqualTo(RegionRollout.Phase.ROLLED_BACK);
        assertThat(town.stored(V1).quarantine()).isEmpty();
        returnsEverywhereTo(V1);
    }

    @Test
    void a_region_that_has_it_from_an_earlier_rollout_keeps_it_although_it_is_slower() {
        town.promote(town.rollout(V3, EU), EU);
        town.promote(town.rollout(V2, EU), EU);
        town.promote(town.rollout(V3, US), US);
        fails(V3, 0, 20);
        assertThat(stable()).containsExactly(V2, V2, V3);
    }

    @Test
    void other_harm_beside_it_is_held_against_the_version() {
        fails(V1, 20, 30);
        assertThat(town.stored(V1).quarantine()).isPresent();
        town.does(OPERATOR, new Command.LiftQuarantine(DIGITS, V1, "the labels were wrong"));
        town.confirmAll();
        assertThat(Causes.advisedRollbacks(town.refused(OPERATOR, town.rollback(Optional.of(V2), AP)).why()))
                .containsExactly("v2 ap-south v1");
        town.does(OPERATOR, to(V1));
        assertThat(stable()).containsOnly(V1);
    }

    @Test
    void a_version_that_has_never_served_is_quarantined_for_its_speed() {
        fails(V3, 0, 20);
        assertThat(town.stored(V3).quarantine()).isPresent();
    }

    @Test
    void an_earlier_vote_does_not_say_what_failed_now() {
        RolloutId id = town.rollout(V1);
        town.advance(id, AP);
        town.does(OPERATOR, new Command.CallRollbackVote(id, "doubts"));
        town.passes(31_000);
        fails(id, 0, 20);
        returnsEverywhereTo(V1);
    }

    private void returnsEverywhereTo(VersionId version) {
        town.does(OPERATOR, town.rollback(Optional.of(V2)));
        assertThat(stable()).containsOnly(version);
    }

    private List<VersionId> stable() {
        return REGIONS.stream().map(region -> town.target(region).stable().orElseThrow()).toList();
    }

    private static Command to(VersionId version) {
        return new Command.RollbackModel(DIGITS, Optional.of(V2), Optional.of(version), List.of(), "harm");
    }

    /** The version's canary fails in ap-south, with so many nats against its accuracy and its speed. */
    private RolloutId fails(VersionId version, double accuracy, double speed) {
        RolloutId id = town.rollout(version);
        town.advance(id, AP);
        return fails(id, accuracy, speed);
    }

    private RolloutId fails(RolloutId id, double accuracy, double speed) {
        RegionEvidence base = Papers.evidence(1, accuracy);
        var latency = new RegionEvidence.Metric(LATENCY.name(), LATENCY.kind(), "ratio 1.2", BigDecimal.ONE,
                Collections.nCopies(7, LogWealth.of(speed)), new RegionEvidence.ArmCounts(200, 80),
                new RegionEvidence.ArmCounts(600, 30));
        Command.OpenRollbackVote usual = Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), id, AP);
        town.does(Town.agent(AP), new Command.OpenRollbackVote(usual.rollbackVote(), id, AP,
                new RegionEvidence(1, LogWealth.of(speed), LogWealth.ONE, List.of(base.metrics().getFirst(), latency)),
                "slower", true, usual.checkCounts(), usual.journal(), usual.signature()));
        return id;
    }

    private static RegionPolicy timed(RegionPolicy p) {
        RegionPolicy.Analysis a = p.analysis();
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(),
                new RegionPolicy.Analysis(a.intervalMillis(), a.minSampleSize(), a.maxDurationMillis(),
                        a.alphaRollback(), a.alphaPromote(), a.onInconclusive(), a.onNoData(),
                        Stream.concat(a.metrics().stream(), Stream.of(LATENCY)).toList()),
                p.gates(), p.rollback(), p.partition(), p.accepts());
    }
}
