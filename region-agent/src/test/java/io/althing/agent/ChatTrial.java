package io.althing.agent;

import io.althing.agent.analysis.RolloutAnalysis;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** One region's telemetry and analysis under the unchanged profile {@code language-model}, on a clock of their own. */
final class ChatTrial {
    static final ModelName CHAT = new ModelName("chat");
    static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    static final RegionPolicy POLICY = ((PolicyFile.Result.ForRegion) PolicyFile.read("eu.yaml", """
            apiVersion: althing.io/v1
            kind: RegionPolicy
            metadata: {region: eu}
            spec: {profile: language-model}
            """.getBytes(StandardCharsets.UTF_8))).policy();
    /** Five times the profile's interval: checks take most of a simulation's time. */
    static final Duration INTERVAL = Duration.ofSeconds(150);

    private final AtomicLong now = new AtomicLong();
    private final RolloutAnalysis analysis = new RolloutAnalysis(
            new RolloutAnalysis.Subject(CHAT, ROLLOUT, new Region("eu"), POLICY), 0);
    final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(analysis.subject().labelWindow().orElseThrow(),
            FeedbackJoin.Settings.USUAL_CAPACITY), now::get);
    private int weight;

    ChatTrial() {
        telemetry.judge(CHAT, POLICY.analysis().metrics().stream().map(MetricRule::name).collect(Collectors.toSet()));
    }

    /** The traffic is split by this weight already. */
    void enter(int step, int basisPoints) {
        weight = basisPoints;
        telemetry.newStep(CHAT, ROLLOUT);
        analysis.enter(step, weight, time());
    }

    /** One interval later. */
    AnalysisState check() {
        now.addAndGet(INTERVAL.toNanos());
        analysis.routed(weight);
        analysis.check(telemetry.drain(CHAT, ROLLOUT), telemetry.visits(CHAT, ROLLOUT), Optional.empty(), time());
        return analysis.state();
    }

    private AgentTime time() {
        return new AgentTime(now.get(), Instant.EPOCH.plusNanos(now.get()));
    }
}
