package io.althing.agent;

import static io.althing.agent.World.DIGITS;
import static io.althing.agent.World.V1;

import io.althing.agent.port.Observations;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.ProbationEvidence.Result;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/** Users who are split by {@link TrafficSplit} and reported to {@link Telemetry} as the gateway does it. Shares are between 0 and 1. */
final class Users {
    private static final int REMEMBERED = 100_000;

    int perTick = 40;
    /** As the gateway does: the stable version answers for a canary that fails. */
    boolean fallback;
    /** How many there are; 0 if none comes twice. */
    int regulars;
    /** Shares of the new version's requests. */
    double failing;
    double turnedAway;
    double unlabelled;
    /** The share of requests that each version fails, whatever the other does with them. */
    double outage;
    boolean labelsOfAnotherKind;
    String otherLabel = "cat";
    /** What the new version answers to everybody; the stable one answers 1. */
    String canaryAnswers = "1";
    /** The share of mirrored requests whose answers agree. */
    double agreeing = 1;
    /** The share who buy, by the version whose answer they got. */
    Map<VersionId, Double> buying = Map.of();
    /** Whether somebody else splits the traffic, and tells the telemetry nothing of it. */
    boolean foreignRouter;
    /** Whether that router sends observations. */
    boolean reported = true;
    boolean failuresReported = true;
    /** Who counts requests, from the agent's next start on. */
    Optional<ScrapedGateways> prometheus = Optional.empty();
    private final FakeRouter router;
    private final LongSupplier nanos;
    private final Map<VersionId, Double> accuracy;
    private final Random random = new Random(1);
    private Telemetry telemetry;
    private long requests;

    Users(FakeRouter router, LongSupplier nanos, Map<VersionId, Double> accuracy) {
        this.router = router;
        this.nanos = nanos;
        this.accuracy = accuracy;
        this.telemetry = telemetry(nanos);
    }

    private static Telemetry telemetry(LongSupplier nanos) {
        return new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), REMEMBERED), nanos);
    }

    /** What an agent sees that has just started. */
    Observations observed() {
        telemetry = telemetry(nanos);
        router.restart(actual -> {
            if (!foreignRouter) {
                telemetry.routed(actual);
            }
        });
        Observations own = Observations.of(telemetry, REMEMBERED);
        return prometheus.map(server -> server.beside(own, nanos)).orElse(own);
    }

    void come() {
        ActualWeights actual = router.actual(DIGITS);
        for (int i = 0; i < perTick && actual.stable().isPresent(); i++) {
            ask(new TrafficSplit(actual.stable().get(), actual.canary()), "r" + requests++);
        }
    }

    private void ask(TrafficSplit split, String id) {
        String user = regulars > 0 ? "u" + random.nextInt(regulars) : id;
        var choice = split.choose(user, Optional.empty());
        boolean copied = choice.cause() == TrafficSplit.Cause.MIRRORED;
        VersionId version = copied ? split.canary().orElseThrow().version() : choice.version();
        boolean away = hits(version, turnedAway);
        boolean down = meetsOutage();
        boolean failed = down || (!away && hits(version, failing));
        boolean lost = version.equals(V1) ? down : failed && meetsOutage();
        router.probation.filter(own -> own.version().equals(version) && !copied && !away)
                .map(own -> own.begins(user, nanos.getAsLong()))
                .ifPresent(request -> request.ends(
                        failed ? (lost ? Result.LOST : Result.RESCUED) : answered(request.drawn())));
        Arm arm = copied ? Arm.CANARY : choice.arm();
        prometheus.filter(server -> failed).ifPresent(server -> server.failed(arm));
        prometheus.filter(server -> !away).ifPresent(server -> server.answered(arm, nanos.getAsLong()));
        if (!reported) {
            return;
        }
        telemetry.arm(new ArmKey(DIGITS, version, split.canary().map(CanaryShare::rollout), Optional.of(arm)))
                .answered(new RequestOutcome(id, user, TrafficSplit.Cause.BUCKET, failed && failuresReported, 2_000_000,
                        Optional.of(fallback && (failed || away) ? V1 : version).filter(answers -> !lost),
                        failed || away ? Optional.empty() : Optional.of(arm == Arm.CANARY ? canaryAnswers : "1"),
                        Optional.empty(), seen(copied),
                        new RequestOutcome.Part(!away, 0, split.canary())));
        double bought = random.nextDouble() < buying.getOrDefault(choice.version(), 0.0) ? 1 : 0;
        telemetry.label(new FeedbackSink.Feedback(DIGITS, new FeedbackSink.Key.ByRequest(id), label(version),
                Map.of("bought", bought)));
    }

    private Result answered(boolean drawn) {
        return drawn && meetsOutage() ? Result.ANSWERED_ALONE : Result.ANSWERED;
    }

    private RequestMetrics seen(boolean copied) {
        boolean agrees = !copied || agreeing == 1 || random.nextDouble() < agreeing;
        return new RequestMetrics(copied ? Map.of("agreement", agrees ? 1.0 : 0.0) : Map.of(),
                Optional.of(RequestMetrics.Sight.UNSEEN));
    }

    private boolean meetsOutage() {
        return outage > 0 && random.nextDouble() < outage;
    }

    private Optional<String> label(VersionId version) {
        String digit = random.nextDouble() < accuracy.getOrDefault(version, 1.0) ? "1" : "2";
        return hits(version, unlabelled) ? Optional.empty() : Optional.of(labelsOfAnotherKind ? otherLabel : digit);
    }

    private boolean hits(VersionId version, double share) {
        return !version.equals(V1) && random.nextDouble() < share;
    }
}
