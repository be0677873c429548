package io.althing.registry;

import io.althing.registry.command.Command;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Policy files, evidence and votes as the stories need them. */
public final class Papers {
    private Papers() {}

    /** Weights 10, 25, 100 with pauses of two seconds, one approval. */
    public static RegionPolicy regionPolicy(Region region) {
        return regionPolicy(region, RegionPolicy.Strategy.CANARY);
    }

    public static RegionPolicy regionPolicy(Region region, RegionPolicy.Strategy strategy) {
        List<RegionPolicy.Step> steps = strategy == RegionPolicy.Strategy.ALL_AT_ONCE
                ? List.of(new RegionPolicy.Step.SetWeight(10_000))
                : List.of(new RegionPolicy.Step.SetWeight(1_000), new RegionPolicy.Step.Pause(Optional.of(2_000L)),
                        new RegionPolicy.Step.SetWeight(2_500), new RegionPolicy.Step.Pause(Optional.of(2_000L)),
                        new RegionPolicy.Step.SetWeight(10_000));
        var accuracy = new MetricRule("accuracy", MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.DECREASE,
                Optional.of(new Boundary.Absolute(new BigDecimal("0.01"))),
                Optional.of(new Boundary.Absolute(new BigDecimal("0.05"))), Optional.empty(), BigDecimal.ONE,
                Optional.of(1_000L), MetricRule.Mode.CRITICAL);
        var analysis = new RegionPolicy.Analysis(500, 100, 60_000, new BigDecimal("0.01"), new BigDecimal("0.05"),
                RegionPolicy.OnInconclusive.PAUSE, RegionPolicy.OnNoData.WAIT, List.of(accuracy));
        List<RegionPolicy.Strategy> forbidden = region.equals(Town.EU)
                ? List.of(RegionPolicy.Strategy.ALL_AT_ONCE)
                : List.of();
        return new RegionPolicy(region, "team-" + region, strategy, steps, analysis,
                new RegionPolicy.Gates(1, 60_000, List.of()), new RegionPolicy.Rollback(2_000),
                new RegionPolicy.Partition(RegionPolicy.OnPartition.ROLLBACK, 60_000),
                new RegionPolicy.Accepts(Optional.empty(), Optional.empty(), Optional.empty(), forbidden, false));
    }

    /** The same policy with another number of approvals. */
    static RegionPolicy approvedBy(int approvals, RegionPolicy p) {
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(),
                new RegionPolicy.Gates(approvals, p.gates().approvalDeadlineMillis(), p.gates().requiresPromoted()),
                p.rollback(), p.partition(), p.accepts());
    }

    /** The same policy where a region leaves a rollout whose analysis ends without a result. */
    static RegionPolicy cautious(RegionPolicy p) {
        RegionPolicy.Analysis a = p.analysis();
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(),
                new RegionPolicy.Analysis(a.intervalMillis(), a.minSampleSize(), a.maxDurationMillis(),
                        a.alphaRollback(), a.alphaPromote(), RegionPolicy.OnInconclusive.ROLLBACK, a.onNoData(),
                        a.metrics()),
                p.gates(), p.rollback(), p.partition(), p.accepts());
    }

    /** The same policy where no metric has a {@code promoteWithin}. */
    static RegionPolicy withoutProof(RegionPolicy p) {
        RegionPolicy.Analysis a = p.analysis();
        List<MetricRule> metrics = a.metrics().stream()
                .map(m -> new MetricRule(m.name(), m.kind(), m.quantile(), m.bad(),
                        m.rollbackBeyond(), Optional.empty(), m.slo(), m.share(), m.labelWindowMillis(), m.mode()))
                .toList();
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(),
                new RegionPolicy.Analysis(a.intervalMillis(), a.minSampleSize(), a.maxDurationMillis(),
                        a.alphaRollback(), a.alphaPromote(), a.onInconclusive(), a.onNoData(), metrics),
                p.gates(), p.rollback(), p.partition(), p.accepts());
    }

    /** The same policy with one reaction to one finding. */
    static RegionPolicy reacting(RegionPolicy p, Finding finding, RegionPolicy.Reaction reaction) {
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(), p.gates(), p.rollback(),
                p.partition(), p.accepts(), p.validation(), p.testers(), p.monitoring(), p.retention(),
                List.of(new RegionPolicy.SignalRule(finding, reaction)), p.selector(), p.forModels());
    }

    /** The same policy for certain models. */
    static RegionPolicy only(RegionPolicy p, RegionPolicy.Selector selector) {
        return new RegionPolicy(p.region(), p.owner(), p.strategy(), p.steps(), p.analysis(), p.gates(), p.rollback(),
                p.partition(), p.accepts(), p.validation(), p.testers(), p.monitoring(), p.retention(), p.signals(),
                selector, List.of());
    }

    /** The same policy with other rules for what a rollback vote reaches, for a silent region, and for the votes it needs. */
    static GlobalPolicy voting(GlobalPolicy g, GlobalPolicy.AbortScope scope, GlobalPolicy.OnSilence silence,
            Optional<Integer> needed) {
        GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
        return voting(g, new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), v.veto(), v.alpha(), v.alphaVote(),
                v.deadlineMillis(), silence, v.untrustedRegions(), needed, scope));
    }

    static GlobalPolicy voting(GlobalPolicy g, GlobalPolicy.RollbackVoteRules rules) {
        return new GlobalPolicy(g.waves(), g.barrier(), g.bakeMillis(), g.maxConcurrentRollouts(), g.policyQuorum(),
                rules);
    }

    /** The same policy where so many regions may lie. */
    static GlobalPolicy untrusting(GlobalPolicy g, int regions) {
        GlobalPolicy.RollbackVoteRules v = g.rollbackVote();
        return voting(g, new GlobalPolicy.RollbackVoteRules(v.quorum(), v.votes(), v.veto(), v.alpha(), v.alphaVote(),
                v.deadlineMillis(), v.onSilence(), regions));
    }

    public static Command.ProposeRegionPolicy policy(Region region) {
        return policy(regionPolicy(region));
    }

    public static Command.ProposeRegionPolicy policy(RegionPolicy policy) {
        return policy(policy, 0);
    }

    /** @param replaces revision of the region's present policy */
    public static Command.ProposeRegionPolicy policy(RegionPolicy policy, long replaces) {
        Blob file = Blob.of(policy.toString().getBytes(StandardCharsets.UTF_8));
        return new Command.ProposeRegionPolicy(policy, file, replaces, Town.signed(policy.region()));
    }

    /** ap-south and us-east first, then eu-west; rollback votes need evidence of 1000 or a majority. */
    public static Command.ProposeGlobalPolicy global() {
        return global(GlobalPolicy.OnSilence.ABSTAIN);
    }

    public static Command.ProposeGlobalPolicy global(GlobalPolicy.OnSilence silence) {
        var rollbackVote = new GlobalPolicy.RollbackVoteRules(GlobalPolicy.QuorumRule.MAJORITY, new TreeMap<>(),
                List.of(),
                new BigDecimal("0.001"), new BigDecimal("0.1"), 30_000, silence, 0);
        var policy = new GlobalPolicy(List.of(List.of(Town.AP, Town.US), List.of(Town.EU)), GlobalPolicy.Barrier.WAVES,
                1_000, 1, GlobalPolicy.QuorumRule.MAJORITY, rollbackVote);
        return new Command.ProposeGlobalPolicy(policy, Blob.of(policy.toString().getBytes(StandardCharsets.UTF_8)));
    }

    public static Command.VoteOnCandidate accept(Region region, long policySet, long attempt) {
        return new Command.VoteOnCandidate(policySet, attempt, region, true, List.of(), Town.signed(region));
    }

    /** Evidence of that log-wealth, in nats, on accuracy alone; every bet stands equally. */
    public static RegionEvidence evidence(long check, double nats) {
        LogWealth wealth = LogWealth.of(nats);
        var metric = new RegionEvidence.Metric("accuracy", MetricRule.Kind.RATE, "absolute 0.01", BigDecimal.ONE,
                Collections.nCopies(7, wealth), new RegionEvidence.ArmCounts(200, 80),
                new RegionEvidence.ArmCounts(600, 30));
        return new RegionEvidence(check, wealth, LogWealth.ONE, List.of(metric));
    }

    public static Command.OpenRollbackVote failedAnalysis(Town town, RollbackVoteId rollbackVote, RolloutId rollout,
            Region region) {
        return new Command.OpenRollbackVote(rollbackVote, rollout, region,
                evidence(town.part(rollout, region).lastCheck() + 1, 4.7),
                "accuracy fell", Blob.of("[]".getBytes(StandardCharsets.UTF_8)), new JournalRef("journal-1", 1),
                Town.signed(region));
    }

    public static Command.CastVote vote(RollbackVoteId rollbackVote, Region region, Vote.Choice choice,
            RegionEvidence evidence) {
        return new Command.CastVote(rollbackVote, region, choice, evidence, "by its own checks", Town.signed(region));
    }

    /** The region reports the rollback at that place of its journal. */
    public static Command.ReportLocalRollback alone(Region region, RolloutId rollout, long sequence, boolean harmful) {
        return new Command.ReportLocalRollback(region, new LocalRollback(new JournalRef("journal-1", sequence), rollout,
                harmful, harmful ? "accuracy fell" : "no quorum"), Town.signed(region));
    }

    /** A named agent's part in a roll call. */
    public static Command.ReportAgent rollCall(Region region, String name, long call, Long... silent) {
        return new Command.ReportAgent(region,
                new AgentReport(name, "journal-" + name, Optional.empty(), List.of(), List.of(), List.of(), false),
                call, List.of(silent), Town.signed(region));
    }
}
