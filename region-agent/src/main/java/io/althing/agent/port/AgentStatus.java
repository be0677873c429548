package io.althing.agent.port;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.Team;
import io.althing.canary.Distortion;
import io.althing.canary.Effect;
import io.althing.canary.MetricCounts;
import io.althing.earlywarning.CheckForest;
import io.althing.earlywarning.EarlyWarning;
import io.althing.earlywarning.RequestWatch;
import io.althing.policy.AnalysisSettings;
import io.althing.registry.Probation;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import io.althing.telemetry.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How an agent stands: what {@code GET /status} on the gateway's port shows.
 *
 * @param index the log index of the view it acts upon
 * @param traffic requests a second, by model
 * @param policyFaults what is wrong with the policy file as it lies on disk, or why the registry refused it; empty if it is good
 * @param troubles what fails now, a sentence each; the agent goes on with everything else
 * @param publicKey of the key with which it signs, in base64
 * @param failing the models most of whose recent requests have failed
 */
public record AgentStatus(Region region, Instant at, Link link, long index, JournalState journal,
        List<ActualWeights> serving, Map<ModelName, Double> traffic, List<Analysis> analyses, List<String> policyFaults,
        List<String> troubles, Optional<Member> member, Optional<String> publicKey, List<Probationer> probations,
        List<Loading> loading, List<Split> splits, List<ModelName> failing) {
    public AgentStatus {
        failing = List.copyOf(failing);
        splits = List.copyOf(splits);
        loading = List.copyOf(loading);
        probations = List.copyOf(probations);
        serving = List.copyOf(serving);
        traffic = Map.copyOf(traffic);
        analyses = List.copyOf(analyses);
        policyFaults = List.copyOf(policyFaults);
        troubles = List.copyOf(troubles);
    }

    /**
     * The line to the registry.
     *
     * @param up whether the last question was answered with a quorum
     * @param silentMillis since the newest linearizable view was asked for
     * @param trouble why it is not up
     */
    public record Link(boolean up, long silentMillis, Optional<String> trouble) {}

    /**
     * The journal.
     *
     * @param waiting acts the registry has not taken in; without a view, only those that it is not known to have heard of
     * @param oldestWaitingMillis age of the first of them, 0 without any
     * @param unwritten entries that are not on disk
     */
    public record JournalState(String id, long entries, int waiting, long oldestWaitingMillis, int unwritten) {}

    /**
     * One rollout's analysis.
     *
     * @param path the evidence check by check, in nats
     * @param metrics what each metric shows so far
     * @param differences the same with the counts that each difference is of: for a quantile, those of the step
     * @param outlook what else its checks and requests tell
     * @param counted how many of the users are counted
     */
    public record Analysis(AnalysisState state, boolean wentBack, List<Point> path, List<Metric> metrics,
            List<Metric> differences, Outlook outlook, Telemetry.Shares counted) {
        public Analysis {
            path = List.copyOf(path);
            metrics = List.copyOf(metrics);
            differences = List.copyOf(differences);
        }
    }

    /**
     * One metric so far.
     *
     * @param effect the difference between the arms; empty until both were seen
     * @param failed whether its harm is proven; that takes fewer users than a narrow interval
     * @param distortion why the effect is wrong, if it is
     * @param negligible the difference of a latency, in milliseconds, below which no margin counts
     */
    public record Metric(MetricRule rule, MetricCounts counts, Optional<Effect> effect, boolean failed,
            Optional<Distortion> distortion, double negligible) {
        public Metric(MetricRule rule, MetricCounts counts, Optional<Effect> effect, boolean failed) {
            this(rule, counts, effect, failed, Optional.empty(), AnalysisSettings.negligible(rule));
        }

        /** For a recording, whose latencies have an unknown unit. */
        public Metric inAnyUnit() {
            return new Metric(rule, counts, effect, failed, distortion, 0);
        }
    }

    /** One check: evidence of harm, the bound it is held against, and the evidence of safety, in nats. */
    public record Point(long check, double logRollback, double bound, double logPromote) {}

    /**
     * What is shown and moves nothing.
     *
     * @param warning what the early warning foretells; empty before the first check
     * @param anomaly how unusual the last check is among the rollout's earlier ones
     * @param requests what the requests look like; empty where they are not seen
     */
    public record Outlook(Optional<EarlyWarning.Warning> warning, CheckForest.Rank anomaly,
            Optional<Requests> requests) {}

    /** What requests look like: how many units were seen, and each comparison. */
    public record Requests(long units, List<RequestWatch.Drift> findings) {
        public Requests {
            findings = List.copyOf(findings);
        }
    }

    /**
     * A version on probation.
     *
     * @param rescued how many of its failed requests the previous version has answered since the agent started
     */
    public record Probationer(ModelName model, Probation probation, VersionId previous, long rescued,
            LogWealth evidence) {}

    /** A version that is being fetched, loaded or checked, and for how long already. */
    public record Loading(ModelName model, VersionId version, Duration elapsed) {}

    /** How a model's split stands at a router other than the gateway. */
    public record Split(ModelName model, RouterCapabilities router, SplitState state) {}

    /** One of a region's several agents. */
    public record Member(String name, Team.Role role) {}
}
