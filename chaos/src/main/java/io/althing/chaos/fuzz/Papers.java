package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Lineage;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegistryState;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The longer things that commands carry, as callers of good will write them. */
final class Papers {
    static final Signature UNSIGNED = new Signature("");
    static final MetricRule LATENCY = new MetricRule("latency_p95", MetricRule.Kind.QUANTILE,
            Optional.of(new BigDecimal("0.95")), MetricRule.Bad.INCREASE,
            Optional.of(new Boundary.Ratio(new BigDecimal("1.2"))), Optional.empty(), Optional.empty(), BigDecimal.ONE,
            Optional.empty(), MetricRule.Mode.MINOR);

    private Papers() {}

    static Command genesis() {
        var keys = new TreeMap<Region, String>();
        Callers.REGIONS.forEach(region -> keys.put(region, Seals.key(region)));
        return new Command.FormCluster(new Genesis(Seals.CLUSTER, "fuzzed.example/audit",
                Callers.REGIONS.stream().map(r -> new Genesis.Member(new NodeId("node-" + r), r, "fuzzed:1")).toList(),
                keys, "log key"));
    }

    static Command.RegisterVersion version(ModelName model, VersionId version) {
        var artifact = new Artifact("model.onnx", "onnx", text(model + "/" + version).digest(), 2);
        return new Command.RegisterVersion(model, version, "", List.of(artifact),
                new IoSchema(List.of(new IoSchema.Tensor("input", "FP32", List.of(-1L, 64L))),
                        List.of(new IoSchema.Tensor("output", "FP32", List.of(-1L, 10L)))),
                Lineage.unknown(), new TreeMap<>());
    }

    static Blob text(Object content) {
        return Blob.of(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** A region's file. */
    static Command policy(RegionPolicy policy, long replaces) {
        return new Command.ProposeRegionPolicy(policy, text(policy), replaces, UNSIGNED);
    }

    /** The administrators' file. */
    static Command global(GlobalPolicy policy) {
        return new Command.ProposeGlobalPolicy(policy, text(policy));
    }

    /** The request as somebody makes it who knows of quarantines, mostly, and who is now and then in a hurry. */
    static Command.RequestRollout minded(Command.RequestRollout request, RegistryState state, Dice haste) {
        Command.RequestRollout meant = haste.chance(0.85) ? request.evenIfQuarantined() : request;
        return haste.chance(0.1) ? meant.urgently() : meant;
    }

    /** Like {@link #evidence}, on {@link #LATENCY} alone. */
    static RegionEvidence slowness(long check, double nats) {
        RegionEvidence.Metric like = evidence(check, nats, 1).metrics().getFirst();
        return new RegionEvidence(check, LogWealth.of(nats), LogWealth.ONE, List.of(new RegionEvidence.Metric(
                LATENCY.name(), LATENCY.kind(), "ratio 1.2", like.share(), like.components(), like.canary(),
                like.stable())));
    }

    /**
     * Evidence of that log-wealth, in nats, on accuracy alone.
     *
     * @param times how often the metric is listed; honest regions do so once
     */
    static RegionEvidence evidence(long check, double nats, int times) {
        LogWealth wealth = LogWealth.of(nats);
        var metric = new RegionEvidence.Metric("accuracy", MetricRule.Kind.RATE, "absolute 0.01", BigDecimal.ONE,
                Collections.nCopies(ComponentWealth.SIZE, wealth), new RegionEvidence.ArmCounts(200, 80),
                new RegionEvidence.ArmCounts(600, 30));
        return new RegionEvidence(check, wealth, LogWealth.ONE, Collections.nCopies(times, metric));
    }
}
