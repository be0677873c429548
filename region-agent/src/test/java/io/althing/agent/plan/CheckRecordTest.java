package io.althing.agent.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.EvidenceReplay;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.canary.metric.CanarySettings;
import io.althing.codec.RecordJson;
import io.althing.policy.AnalysisSettings;
import io.althing.policy.PolicyFile;
import io.althing.registry.RegionEvidence;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.serving.evidence.Arm;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CheckRecordTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final Region EU = new Region("eu-west");
    /** What a node takes in one request, whose record is written in base64. */
    private static final int REQUEST = (1 << 20) * 3 / 4;
    private static final RegionPolicy POLICY = ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml", """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: eu-west}
            spec: {profile: standard}
            """.getBytes(StandardCharsets.UTF_8))).policy();
    private static final CanarySettings SETTINGS = AnalysisSettings.settings(POLICY);

    private final RecordJson json = new RecordJson();
    private final Random dice = new Random(5);

    /** All checks of an analysis that fails some time after so many quiet checks, as the journals of earlier builds have them. */
    private Command.OpenRollbackVote failed(int quiet) {
        var analysis = new CanaryAnalysis(SETTINGS);
        analysis.beginStep(new StepStart(0, 5_000, Instant.EPOCH));
        List<CheckCounts> checks = new ArrayList<>();
        LogWealth evidence = LogWealth.ONE;
        for (boolean harm = false; !harm;) {
            for (Arm arm : Arm.values()) {
                double errors = arm == Arm.CANARY && checks.size() >= quiet ? 0.05 : 0.01;
                analysis.record(arm, "error_rate", dice.doubles(500).filter(p -> p < errors).count(), 500);
                for (int i = 0; i < 500; i++) {
                    double millis = 20 * Math.exp(0.6 * dice.nextGaussian());
                    SETTINGS.metrics().stream().filter(metric -> metric.name().startsWith("latency"))
                            .forEach(metric -> analysis.record(arm, metric.name(), millis));
                }
            }
            Check check = analysis.closeCheck(Instant.EPOCH);
            checks.add(check.counts());
            evidence = check.evidence().peak();
            harm = check.verdict() instanceof Verdict.Rollback;
        }
        return new Command.OpenRollbackVote(new RollbackVoteId(ROLLOUT.value()), ROLLOUT, EU,
                new RegionEvidence(checks.size(), evidence, LogWealth.ONE, List.of()), "error_rate is worse",
                CheckRecord.of(ROLLOUT, EU, checks, POLICY).blob(json), new JournalRef("j", 1),
                Signature.UNSIGNED);
    }

    private LogWealth proven(Command.OpenRollbackVote asked) {
        List<CheckCounts> checks = CheckRecord.read(json, asked.checkCounts()).checks();
        return EvidenceReplay.replay(SETTINGS, List.of(), checks).getLast().evidence().peak();
    }

    @Test
    void the_other_regions_can_judge_a_version_that_became_bad_after_hours() {
        Command.OpenRollbackVote whole = failed(400);
        assertThat(whole.checkCounts().size()).as("all checks").isGreaterThan(2 * REQUEST);

        Command.OpenRollbackVote told = CheckRecord.fitting(whole, Optional.of(POLICY), json);

        assertThat(told.checkCounts().size()).isLessThan(REQUEST);
        assertThat(proven(told)).isBetween(VoteCounting.bound(POLICY.analysis().alphaRollback()),
                whole.evidence().rollback());
        assertThat(CheckRecord.fitting(told, Optional.of(POLICY), json).checkCounts().size()).isLessThan(REQUEST);
    }

    @Test
    void a_long_record_by_a_policy_that_nobody_knows_any_more_proves_nothing() {
        Command.OpenRollbackVote told = CheckRecord.fitting(failed(150), Optional.empty(), json);
        assertThat(CheckRecord.read(json, told.checkCounts()).checks()).isEmpty();
    }

    private static RegionPolicy revenue(int cap, int margin) {
        return ((PolicyFile.Result.ForRegion) PolicyFile.read("eu-west.yaml", """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  profile: standard
                  analysis:
                    metrics:
                      - {name: revenue, kind: mean, cap: %d, bad: decrease, rollbackBeyond: {absolute: %d}}
                """.formatted(cap, margin).getBytes(StandardCharsets.UTF_8))).policy();
    }

    @Test
    void a_loss_within_the_own_margin_is_no_evidence_although_the_other_region_has_another_cap() {
        RegionPolicy theirs = revenue(100, 1);
        var analysis = new CanaryAnalysis(AnalysisSettings.settings(theirs));
        List<CheckCounts> checks = new ArrayList<>();
        while (checks.size() < 20) {
            dice.doubles(1_000, 37, 77).forEach(value -> analysis.record(Arm.CANARY, "revenue", value));
            dice.doubles(1_000, 40, 80).forEach(value -> analysis.record(Arm.STABLE, "revenue", value));
            checks.add(analysis.closeCheck(Instant.EPOCH).counts());
        }
        CheckRecord told = CheckRecord.read(json, CheckRecord.of(ROLLOUT, EU, checks, theirs).blob(json));
        LogWealth bound = VoteCounting.bound(theirs.analysis().alphaRollback());

        assertThat(told.evidence(revenue(100, 2))).isGreaterThan(bound);
        assertThat(told.evidence(revenue(1_000, 10))).isLessThan(bound);
        assertThat(told.countedOtherwise(revenue(1_000, 10))).containsExactly("revenue");
    }

    @Test
    void a_record_of_an_earlier_build_names_no_scales_and_is_judged_whole() {
        Command.OpenRollbackVote asked = failed(5);
        String earlier = new String(asked.checkCounts().bytes(), StandardCharsets.UTF_8)
                .replaceFirst(",\"scales\":\\{[^}]*}", "");

        CheckRecord told = CheckRecord.read(json, Blob.of(earlier.getBytes(StandardCharsets.UTF_8)));

        assertThat(told.scales()).isEmpty();
        assertThat(told.evidence(POLICY)).isEqualTo(asked.evidence().rollback());
    }

    @Test
    void a_short_record_is_told_as_it_is() {
        Command.OpenRollbackVote whole = failed(5);
        assertThat(CheckRecord.fitting(whole, Optional.of(POLICY), json)).isEqualTo(whole);
        assertThat(proven(whole)).isEqualTo(whole.evidence().rollback());
    }
}
