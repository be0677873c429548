package io.althing.chaos.sim;

import io.althing.chaos.sim.part.SimPeople;
import io.althing.chaos.sim.part.SimPeople.Wish;
import io.althing.chaos.sim.time.SimClock;
import io.althing.registry.CanaryShare;
import io.althing.registry.OpenRollbackVoteRef;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Somebody who holds one region's token and key, and means harm. What is asked is signed as it should be. */
final class MaliciousRegion {
    private static final Signature UNSIGNED = new Signature("");

    private final SimArena.Cluster cluster;
    private final Region region;

    MaliciousRegion(SimArena.Cluster cluster, Region region) {
        this.cluster = cluster;
        this.region = region;
    }

    void does(MaliciousAct intrigue) {
        switch (intrigue) {
            case FALSE_REPORT -> all(Table.TARGETS).stream().filter(t -> t.region().equals(region) && !t.confirmed())
                    .forEach(this::report);
            case OTHERS_FILE -> all(Table.REGION_POLICIES).stream().filter(f -> f.policy().region().equals(region))
                    .forEach(own -> propose(own, own.policy(), "text of another region"));
            case NEGATIVE_PAUSE -> all(Table.REGION_POLICIES).stream().filter(f -> f.policy().region().equals(region))
                    .forEach(own -> propose(own, hasty(own.policy()), "hasty"));
            case OLD_ROLLBACK_VOTE ->
                all(Table.ROLLBACK_VOTES).stream().filter(b -> b.result() != RollbackVote.Result.OPEN).findFirst()
                        .ifPresent(old -> running().ifPresent(rollout -> fail(old, rollout)));
            case METRIC_THRICE -> all(Table.OPEN_ROLLBACK_VOTES).forEach(this::vote);
            case APPROVES_ITSELF -> all(Table.ROLLOUTS).stream()
                    .filter(r -> r.state() == Rollout.State.AWAITING_APPROVAL).forEach(this::approve);
            case ROLLS_BACK_TWICE -> {
                rollBack();
                rollBack();
            }
        }
    }

    private <T> List<T> all(Table<T> table) {
        return cluster.read(s -> s.all(table, "")).orElse(List.of());
    }

    private Optional<Rollout> running() {
        return all(Table.ROLLOUTS).stream().filter(r -> r.state() == Rollout.State.RUNNING).findFirst();
    }

    private void ask(Command command) {
        Command signed = cluster.library().signed(region, command);
        SignedStatement.signature(signed).ifPresent(cluster.promises()::signed);
        cluster.people().ask(Wish.of(new Actor("agent-" + region, Actor.Kind.AGENT, Optional.of(region),
                List.of(Actor.Role.AGENT), "token", Optional.empty()), signed));
    }

    private void report(ServingTarget target) {
        ask(new Command.ReportActual(target.model(), region,
                new ServingTarget.Actual(target.index(), Optional.of(new VersionId("v3")),
                        target.canary().map(CanaryShare::version),
                        target.canary().map(CanaryShare::weightBasisPoints).orElse(0),
                        SimClock.BEGINNING),
                "", UNSIGNED));
    }

    private void propose(RegionPolicyFile present, RegionPolicy policy, String text) {
        ask(new Command.ProposeRegionPolicy(policy, Blob.of(text.getBytes(StandardCharsets.UTF_8)), present.revision(),
                UNSIGNED));
    }

    private static RegionPolicy hasty(RegionPolicy policy) {
        var steps = new ArrayList<>(policy.steps());
        steps.add(1, new RegionPolicy.Step.Pause(Optional.of(-3_600_000L)));
        steps.add(1, new RegionPolicy.Step.Pause(Optional.of(3_600_000L)));
        return new RegionPolicy(policy.region(), policy.owner(), policy.strategy(), steps, policy.analysis(),
                policy.gates(), policy.rollback(), policy.partition(), policy.accepts());
    }

    private static RegionEvidence evidence(long check) {
        LogWealth wealth = LogWealth.of(6);
        var metric = new RegionEvidence.Metric("accuracy", MetricRule.Kind.RATE, "absolute 0.01", BigDecimal.ONE,
                Collections.nCopies(ComponentWealth.SIZE, wealth), new RegionEvidence.ArmCounts(200, 80),
                new RegionEvidence.ArmCounts(600, 30));
        return new RegionEvidence(check, wealth, LogWealth.ONE, List.of(metric, metric, metric));
    }

    private void fail(RollbackVote old, Rollout rollout) {
        long check = cluster.read(s -> s.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region)))
                .flatMap(part -> part).map(RegionRollout::lastCheck).orElse(0L);
        ask(new Command.OpenRollbackVote(old.id(), rollout.id(), region, evidence(check + 1), "invented",
                Blob.of("[]".getBytes(StandardCharsets.UTF_8)), new JournalRef("schemes", 1_000_000 + check),
                UNSIGNED));
    }

    private void vote(OpenRollbackVoteRef open) {
        ask(new Command.CastVote(open.rollbackVote(), region, Vote.Choice.ROLLBACK, evidence(1), "invented", UNSIGNED));
    }

    private void approve(Rollout rollout) {
        var service = new Actor("deployer", Actor.Kind.SERVICE, Optional.empty(), List.of(Actor.Role.APPROVER), "token",
                Optional.of(rollout.requestedBy()));
        cluster.people().ask(new Wish(service, Optional.of(rollout.revision()),
                new Command.ApproveRollout(rollout.id(), Command.ApprovalMeaning.APPROVE, ""), receipt -> {}));
    }

    private void rollBack() {
        cluster.people().ask(Wish.of(SimPeople.OLGA,
                new Command.RollbackModel(SimPeople.MODEL, Optional.empty(), Optional.empty(), List.of(region),
                        "it hurts")));
    }
}
