package io.althing.pool;

import io.althing.agent.JudgedUsers;
import io.althing.agent.analysis.RolloutAnalysis;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.port.SharedAlpha;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.telemetry.count.ArmWindows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;

/**
 * One seeded rollout behind a round-robin balancer, with the real analysis at each agent. Users return, some far more often than others, and the models
 * are always right or always wrong about a user. Each label is sent once, to any gateway. Agents change the weight and check at different times.
 */
final class PooledRollout {
    static final int USERS = 20_000;
    static final RolloutAnalysis.Subject SUBJECT = JudgedUsers.subject(
            "{canary: {steps: [{setWeight: 20}, {pause: {duration: 1m}}, {setWeight: 50}, {pause: {duration: 1m}},"
                    + " {setWeight: 100}]}}",
            "{name: accuracy, kind: rate, bad: decrease, rollbackBeyond: {absolute: 0}, labelWindow: 2s}", "2s");
    private static final Duration TICK = Duration.ofMillis(100);
    private static final int TICKS = 800;
    private static final int TICKS_OF_CHECK = 20;
    private static final int REQUESTS_OF_TICK = 40;
    private static final double ACCURACY = 0.9;

    private final SplittableRandom random;
    private final Gateways region;
    private final List<RolloutAnalysis> analyses = new ArrayList<>();
    private final int[] weights;
    private final double[] difficulty;
    private final BitSet seen = new BitSet();
    private final double harm;
    private List<FeedbackSink.Feedback> labels = new ArrayList<>();
    private int dies = TICKS;
    private int turn;

    /** @param harm how much less accurate the canary is */
    PooledRollout(long seed, int gateways, double harm) {
        this.random = new SplittableRandom(seed);
        this.region = new Gateways(gateways, "salt-" + seed);
        this.harm = harm;
        this.weights = new int[gateways];
        this.difficulty = random.doubles(USERS).toArray();
        var subject = new RolloutAnalysis.Subject(SUBJECT.model(), SUBJECT.rollout(), SUBJECT.region(),
                SUBJECT.policy(),
                new SharedAlpha(gateways));
        region.all.forEach(_ -> analyses.add(new RolloutAnalysis(subject, 0)));
    }

    /** The first gateway dies then, with all that the others have not read. */
    PooledRollout losesGatewayAfter(Duration time) {
        dies = (int) time.dividedBy(TICK);
        return this;
    }

    /** How many users had come when the first agent rolled back; empty if none did. */
    OptionalInt run() {
        for (int agent = 0; agent < weights.length; agent++) {
            enter(agent, 0, 2_000);
        }
        region.round();
        for (int tick = 1; tick <= TICKS; tick++) {
            region.passes(TICK);
            serve();
            region.all.getFirst().reachable = tick < dies || weights.length == 1;
            region.round();
            for (int agent = 0; agent < weights.length; agent++) {
                if (region.all.get(agent).reachable && rollsBack(agent, tick - 3 * agent)) {
                    return OptionalInt.of(seen.cardinality());
                }
            }
        }
        return OptionalInt.empty();
    }

    private void serve() {
        List<Gateways.One> living = region.all.stream().filter(gateway -> gateway.reachable).toList();
        List<FeedbackSink.Feedback> due = labels;
        labels = new ArrayList<>();
        for (int each = 0; each < REQUESTS_OF_TICK; each++) {
            int user = (int) (USERS * Math.pow(random.nextDouble(), 1.5));
            seen.set(user);
            Gateways.Request request = living.get(turn++ % living.size()).ask("user-" + user);
            labels.add(request.label(difficulty[user] < ACCURACY - (request.canary() ? harm : 0) ? "1" : "0"));
        }
        due.forEach(label -> living.get(Math.floorMod(label.key().hashCode() / 7, living.size())).pool.label(label));
    }

    private boolean rollsBack(int agent, int ownTick) {
        if (ownTick <= 0 || ownTick % TICKS_OF_CHECK != 0) {
            return false;
        }
        Gateways.One gateway = region.all.get(agent);
        RolloutAnalysis analysis = analyses.get(agent);
        ArmWindows counted = gateway.counted();
        analysis.routed(weights[agent]);
        analysis.check(counted, gateway.telemetry.visits(Gateways.MODEL, Gateways.ROLLOUT), Optional.empty(), time());
        boolean fails = EnumSet.of(AnalysisResult.ROLLBACK, AnalysisResult.INVALID).contains(analysis.state().result());
        if (ownTick == TICKS / 2) {
            enter(agent, 2, 5_000);
        }
        return fails;
    }

    private void enter(int agent, int step, int weight) {
        weights[agent] = weight;
        region.all.get(agent).step(weight);
        analyses.get(agent).enter(step, weight, time());
    }

    private AgentTime time() {
        return new AgentTime(region.now(), Instant.EPOCH.plusNanos(region.now()));
    }
}
