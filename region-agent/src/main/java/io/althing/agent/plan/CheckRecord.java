package io.althing.agent.plan;

import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.EvidenceReplay;
import io.althing.canary.JoinedChecks;
import io.althing.canary.metric.CanarySettings;
import io.althing.codec.RecordJson;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.Probation;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.ProbationEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The counts of one region's checks of one rollout, as they are kept beside a failed analysis: canonical JSON from which anyone can
 * recompute the evidence under any policy. Those of a long analysis are joined ({@link JoinedChecks}).
 *
 * @param scales how each metric was counted ({@link AnalysisSettings#scaleText}); earlier builds do not say
 * @param probation in place of checks, if the version failed its probation
 */
public record CheckRecord(int schema, RolloutId rollout, Region region, List<CheckCounts> checks,
        SortedMap<String, String> scales, Optional<ProbationEvidence.Pairs> probation) {
    /** The schema this build writes. */
    public static final int SCHEMA = 1;

    public CheckRecord {
        checks = List.copyOf(checks);
    }

    /** Checks that were counted by the policy. */
    public static CheckRecord of(RolloutId rollout, Region region, List<CheckCounts> checks, RegionPolicy policy) {
        SortedMap<String, String> scales = new TreeMap<>();
        policy.analysis().metrics().forEach(rule -> scales.put(rule.name(), AnalysisSettings.scaleText(rule)));
        return new CheckRecord(SCHEMA, rollout, region, checks, scales, Optional.empty());
    }

    /** The pairs of a probation. */
    public static CheckRecord of(RolloutId rollout, Region region, ProbationEvidence.Pairs pairs) {
        return new CheckRecord(SCHEMA, rollout, region, List.of(), new TreeMap<>(), Optional.of(pairs));
    }

    /** The policy's metrics that were counted here on another scale, so that their counts mean nothing under it. */
    List<String> countedOtherwise(RegionPolicy policy) {
        return policy.analysis().metrics().stream()
                .filter(rule -> scales.containsKey(rule.name())
                        && !scales.get(rule.name()).equals(AnalysisSettings.scaleText(rule)))
                .map(MetricRule::name).toList();
    }

    /**
     * The evidence of harm under the policy, by the metrics that it counts alike.
     *
     * @throws IllegalArgumentException if counts of an earlier build do not fit their metric
     */
    LogWealth evidence(RegionPolicy policy) {
        if (probation.isPresent()) {
            return new ProbationEvidence(Probation.margin(policy.analysis()), probation.get(), List.of()).wealth()
                    .mixture();
        }
        Set<String> alike = policy.analysis().metrics().stream().map(MetricRule::name)
                .filter(Predicate.not(countedOtherwise(policy)::contains)).collect(Collectors.toSet());
        List<Check> judged = EvidenceReplay.replay(AnalysisSettings.settings(policy), List.of(),
                checks.stream().map(check -> check.only(alike)).toList());
        return judged.isEmpty() ? LogWealth.ONE : judged.getLast().evidence().peak();
    }

    /** The record's bytes. */
    public Blob blob(RecordJson json) {
        return Blob.of(json.write(CheckRecord.class, this));
    }

    /** @throws RecordJson.Problem if the blob is no such record */
    public static CheckRecord read(RecordJson json, Blob blob) {
        CheckRecord record = json.read(CheckRecord.class, blob.bytes(), RecordJson.Reading.TOLERANT);
        if (record.schema() != SCHEMA) {
            throw new RecordJson.Problem("schema", "is " + record.schema() + "; this build reads " + SCHEMA);
        }
        return record;
    }

    /**
     * The request with a record that the registry takes in whatever the length of the analysis, and that proves no more than the analysis did.
     *
     * @param policy by which the region judged; if nobody knows it any more, the record of a long analysis is left empty
     */
    public static Command.OpenRollbackVote fitting(Command.OpenRollbackVote asked, Optional<RegionPolicy> policy,
            RecordJson json) {
        CheckRecord whole = read(json, asked.checkCounts());
        List<CheckCounts> checks = new ArrayList<>(whole.checks());
        boolean joined = JoinedChecks.join(checks) || (!checks.isEmpty() && checks.getLast().index() > checks.size());
        if (!joined && !JoinedChecks.tooMany(checks)) {
            return asked;
        }
        List<CheckCounts> told = policy.map(AnalysisSettings::settings)
                .map(settings -> proving(asked.evidence().rollback(), settings, checks)).orElse(List.of());
        return new Command.OpenRollbackVote(asked.rollbackVote(), asked.rollout(), asked.region(), asked.evidence(),
                asked.basis(), asked.minor(),
                new CheckRecord(SCHEMA, asked.rollout(), asked.region(), told, whole.scales(), whole.probation())
                        .blob(json),
                asked.journal(), asked.signature());
    }

    /**
     * Joined checks may prove a little more by themselves than each did. Then some of the oldest and the newest are left out, until the rest
     * suffices and proves at most as much as there was.
     */
    private static List<CheckCounts> proving(LogWealth evidence, CanarySettings settings, List<CheckCounts> checks) {
        LogWealth enough = VoteCounting.bound(settings.alpha().rollback());
        LogWealth most = LogWealth.ONE;
        List<CheckCounts> best = List.of();
        for (int from = 0; from <= checks.size() / 2 && !most.atLeast(enough); from++) {
            List<CheckCounts> newer = checks.subList(from, checks.size());
            if (JoinedChecks.tooMany(newer)) {
                continue;
            }
            List<LogWealth> peaks = EvidenceReplay.replay(settings, List.of(), newer).stream()
                    .map(check -> check.evidence().peak()).takeWhile(evidence::atLeast).toList();
            if (!peaks.isEmpty() && peaks.getLast().atLeast(most)) {
                most = peaks.getLast();
                best = newer.subList(0, peaks.size());
            }
        }
        return best;
    }
}
