package io.althing.pool;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A region's gateways with the real pool, bytes and telemetry, on a clock of their own and without a network. */
final class Gateways {
    static final ModelName MODEL = new ModelName("shop");
    static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    static final VersionId STABLE = new VersionId("v1");
    static final VersionId CANARY = new VersionId("v2");
    static final Duration LABEL_WINDOW = Duration.ofSeconds(2);

    final List<One> all = new ArrayList<>();
    private final String salt;
    private long now;
    private long runs;
    private long requests;

    Gateways(int count, String salt) {
        this.salt = salt;
        IntStream.range(0, count).forEach(_ -> all.add(new One()));
    }

    long now() {
        return now;
    }

    void passes(Duration time) {
        now += time.toNanos();
    }

    /** Each reads the others once. */
    void round() {
        all.forEach(One::round);
    }

    /** A request that has begun. */
    record Request(String id, String user, boolean canary, CanaryShare share, TrafficObserver.ArmObserver observer) {
        Request ends(boolean failed, String prediction) {
            observer.answered(new RequestOutcome(id, user, TrafficSplit.Cause.BUCKET, failed, 10_000_000,
                    failed ? Optional.empty() : Optional.of(canary ? CANARY : STABLE),
                    failed ? Optional.empty() : Optional.of(prediction), Optional.empty(), RequestMetrics.NONE,
                    new RequestOutcome.Part(true, 0, Optional.of(share))));
            return this;
        }

        FeedbackSink.Feedback label(String label) {
            return new FeedbackSink.Feedback(MODEL, new FeedbackSink.Key.ByRequest(id), label);
        }
    }

    /** A gateway and its agent's counts. */
    final class One {
        private final Map<One, Replay> others = new LinkedHashMap<>();
        Telemetry telemetry;
        Pool pool;
        boolean reachable = true;
        private CanaryShare share = new CanaryShare(ROLLOUT, CANARY, 0, salt);

        One() {
            starts();
        }

        /** With nothing of its former run. */
        void starts() {
            telemetry = new Telemetry(new FeedbackJoin.Settings(LABEL_WINDOW, 100_000), () -> now);
            pool = new Pool(telemetry, TrafficObserver.none(), ++runs, () -> now);
            others.clear();
        }

        void step(int weight) {
            step(ROLLOUT, weight);
        }

        void step(RolloutId rollout, int weight) {
            share = new CanaryShare(rollout, CANARY, weight, salt);
            pool.routed(new ActualWeights(MODEL, 1, Optional.of(STABLE), Optional.of(share), Optional.empty()));
            telemetry.newStep(MODEL, rollout);
        }

        Request begins(String user) {
            return request(user, arm -> arm.begins(user));
        }

        /** A line of a proxy's log, which tells of a request only when it is over. */
        Request logs(String user) {
            return request(user, arm -> arm).ends(false, "1");
        }

        private Request request(String user, UnaryOperator<TrafficObserver.ArmObserver> begin) {
            boolean canary = Bucketing.bucket(salt, user) < share.weightBasisPoints();
            var key = new ArmKey(MODEL, canary ? CANARY : STABLE, Optional.of(share.rollout()),
                    Optional.of(canary ? Arm.CANARY : Arm.STABLE));
            return new Request("request-" + requests++, user, canary, share, begin.apply(pool.arm(key)));
        }

        Request ask(String user) {
            return begins(user).ends(false, "1");
        }

        void round() {
            all.stream().filter(other -> !other.equals(this)).forEach(this::read);
            pool.roundEnds(others.values());
        }

        private Replay replay(One other) {
            return others.computeIfAbsent(other, _ -> new Replay(pool));
        }

        void read(One other) {
            Replay replay = replay(other);
            if (!reachable || !other.reachable) {
                replay.lost();
                return;
            }
            Page page;
            do {
                page = Wire.page(Wire.answer(other.pool.page(Wire.place(Wire.question(replay.next())))));
                replay.take(page);
            } while (page.entries().more());
        }

        /** The answer to its next question, which it never gets. */
        void readsInVain(One other) {
            other.pool.page(replay(other).next());
        }

        void roundEnds() {
            pool.roundEnds(others.values());
        }

        /** As a gateway takes it. */
        FeedbackSink.Fate label(FeedbackSink.Feedback label) {
            round();
            return pool.label(label);
        }

        ArmWindows counted() {
            return telemetry.drain(MODEL, ROLLOUT);
        }
    }
}
