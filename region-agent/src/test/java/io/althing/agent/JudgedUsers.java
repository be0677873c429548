package io.althing.agent;

import io.althing.agent.analysis.RolloutAnalysis;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.Observations;
import io.althing.policy.PolicyFile;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Users of one rollout before the real telemetry and analysis, on a clock of their own. */
public final class JudgedUsers {
    private static final ModelName MODEL = new ModelName("shop");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final VersionId STABLE = new VersionId("v1");
    private static final VersionId CANARY = new VersionId("v2");

    private Telemetry telemetry;
    private RolloutAnalysis analysis;
    private CanaryShare share = new CanaryShare(ROLLOUT, CANARY, 0, "salt");
    private long now;
    private long requests;

    public JudgedUsers(String strategy, String metric) {
        var subject = subject(strategy, metric, "30s");
        analysis = new RolloutAnalysis(subject, 0);
        telemetry = telemetry(subject);
    }

    private Telemetry telemetry(RolloutAnalysis.Subject subject) {
        return new Telemetry(new FeedbackJoin.Settings(subject.labelWindow().orElse(Duration.ofMinutes(1)), 100_000),
                () -> now);
    }

    /** The telemetry starts again under a live split, with what it had stored. */
    public void restart(int weight) {
        byte[] counted = telemetry.counted(MODEL, ROLLOUT).bytes();
        telemetry = telemetry(analysis.subject());
        route(new CanaryShare(ROLLOUT, CANARY, weight, share.salt()));
        telemetry.resume(MODEL, ROLLOUT, counted);
    }

    /** The analysis starts again in its step, too. */
    public void goesOn() {
        AnalysisState before = analysis.state();
        analysis = RolloutAnalysis.resume(analysis.subject(), analysis.memory());
        analysis.enter(before.step(), before.weightBasisPoints(), time());
    }

    public static RolloutAnalysis.Subject subject(String strategy, String metric, String interval) {
        String file = """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu}
                spec: {strategy: %s, analysis: {interval: %s, maxDuration: 24h, minSampleSize: 20, metrics: [%s]}}
                """.formatted(strategy, interval, metric);
        var read = (PolicyFile.Result.ForRegion) PolicyFile.read("eu.yaml", file.getBytes(StandardCharsets.UTF_8));
        return new RolloutAnalysis.Subject(MODEL, ROLLOUT, new Region("eu"), read.policy());
    }

    public void step(int index, int weight) {
        step(index, weight, false);
    }

    public void step(int index, int weight, boolean mirrored) {
        route(new CanaryShare(ROLLOUT, CANARY, weight, share.salt(), mirrored));
        telemetry.newStep(MODEL, ROLLOUT);
        analysis.enter(index, weight, time());
    }

    public void route(int weight) {
        route(share.at(weight));
    }

    private void route(CanaryShare next) {
        share = next;
        telemetry.routed(new ActualWeights(MODEL, 1, Optional.of(STABLE), Optional.of(share), Optional.empty()));
    }

    public boolean onCanary(String user) {
        return Bucketing.bucket(share.salt(), user) < share.weightBasisPoints();
    }

    /** The request's id. */
    public String ask(String user) {
        return ask(user, 10, true);
    }

    /** @param room whether the user's version had room for the request */
    public String ask(String user, double millis, boolean room) {
        return ask(user, millis, room, false, Optional.of(onCanary(user) && room ? CANARY : STABLE));
    }

    /** A request to which the user gets no answer: it fails, or finds no room. */
    public void askInVain(String user, boolean room) {
        ask(user, 10, room, room, Optional.empty());
    }

    /** Stable fails a request of a mirrored step, and the canary answers the copy if it gets one. */
    public void originalFails(String user) {
        ask(user, 10, true, !onCanary(user), Optional.empty());
    }

    /** The canary is too slow for this request. */
    public void getsStablesAnswer(String user) {
        ask(user, 10, true, false, Optional.of(STABLE));
    }

    public void fail(String user, double millis) {
        ask(user, millis, true, true, Optional.empty());
    }

    private String ask(String user, double millis, boolean room, boolean failed, Optional<VersionId> servedBy) {
        return ask(user, millis, failed, servedBy, new RequestOutcome.Part(room, 0, Optional.of(share)));
    }

    /** The user leaves the queue, and the version answers all the same. */
    public void givesUp(String user) {
        ask(user, 10, false, Optional.of(onCanary(user) ? CANARY : STABLE),
                new RequestOutcome.Part(true, 0, Optional.of(share), false, true));
    }

    /** The user leaves a request that ends after so long, most of it in the queue or none. */
    void givesUp(String user, Duration after, boolean queued) {
        ask(user, (double) after.toMillis(), false, Optional.of(onCanary(user) ? CANARY : STABLE),
                new RequestOutcome.Part(true, 0, Optional.of(share), false, queued, true, OptionalLong.empty()));
    }

    private String ask(String user, double millis, boolean failed, Optional<VersionId> servedBy,
            RequestOutcome.Part part) {
        boolean canary = onCanary(user);
        String id = "request-" + requests++;
        var key = new ArmKey(MODEL, canary ? CANARY : STABLE, Optional.of(ROLLOUT),
                Optional.of(canary ? Arm.CANARY : Arm.STABLE));
        telemetry.arm(key)
                .answered(new RequestOutcome(id, user, TrafficSplit.Cause.BUCKET, failed, (long) (millis * 1e6),
                        servedBy, Optional.of("1"), Optional.empty(), RequestMetrics.NONE, part));
        return id;
    }

    /** The first step behind a router of the user's own. */
    void stepOfOwnRouter(int weight, boolean mirrored) {
        share = new CanaryShare(ROLLOUT, CANARY, weight, share.salt(), mirrored);
        servedByOwnRouter();
        telemetry.newStep(MODEL, ROLLOUT);
        analysis.counts(Observations.Counting.REQUESTS);
        analysis.enter(0, weight, time());
    }

    private void servedByOwnRouter() {
        telemetry.serves(new ActualWeights(MODEL, 1, Optional.of(STABLE), Optional.of(share), Optional.empty()));
    }

    void restartBehindOwnRouter() {
        restartBehindOwnRouter(share.weightBasisPoints());
    }

    void restartBehindOwnRouter(int weight) {
        byte[] counted = telemetry.counted(MODEL, ROLLOUT).bytes();
        share = share.at(weight);
        telemetry = telemetry(analysis.subject());
        servedByOwnRouter();
        telemetry.resume(MODEL, ROLLOUT, counted);
    }

    /** What that router reports; the request's id. */
    String observed(String user, boolean canary) {
        return observed("request-" + requests++, user, canary);
    }

    String observed(String id, String user, boolean canary) {
        VersionId version = canary ? CANARY : STABLE;
        telemetry.arm(new ArmKey(MODEL, version, Optional.of(ROLLOUT), Optional.of(canary ? Arm.CANARY : Arm.STABLE)))
                .answered(
                        new RequestOutcome(id, user, TrafficSplit.Cause.BUCKET, false, 10_000_000, Optional.of(version),
                                Optional.of("1"), Optional.empty(), RequestMetrics.NONE));
        return id;
    }

    public FeedbackSink.Fate value(String request, double value) {
        return telemetry.label(new FeedbackSink.Feedback(MODEL, new FeedbackSink.Key.ByRequest(request),
                Optional.empty(), Map.of("value", value)));
    }

    public FeedbackSink.Fate label(String request, boolean right) {
        return label(request, right ? "1" : "0");
    }

    public FeedbackSink.Fate label(String request, String label) {
        return telemetry.label(new FeedbackSink.Feedback(MODEL, new FeedbackSink.Key.ByRequest(request), label));
    }

    public void passes(Duration time) {
        now += time.toNanos();
    }

    /** What is counted two minutes later. */
    public ArmWindows counted() {
        now += Duration.ofMinutes(2).toNanos();
        return telemetry.drain(MODEL, ROLLOUT);
    }

    /** A check, two minutes later. */
    public AnalysisState check() {
        passes(Duration.ofMinutes(2));
        return checkAtOnce();
    }

    AnalysisState checkAtOnce() {
        ArmWindows seen = telemetry.drain(MODEL, ROLLOUT);
        analysis.routed(share.weightBasisPoints());
        analysis.check(seen, telemetry.visits(MODEL, ROLLOUT), Optional.empty(), time());
        return analysis.state();
    }

    private AgentTime time() {
        return new AgentTime(now, Instant.EPOCH.plusNanos(now));
    }
}
