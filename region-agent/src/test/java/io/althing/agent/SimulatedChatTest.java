package io.althing.agent;

import static io.althing.agent.ChatTrial.CHAT;
import static io.althing.agent.ChatTrial.POLICY;
import static io.althing.agent.ChatTrial.ROLLOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.registry.CanaryShare;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whole rollouts under the profile {@code language-model}. Answers have about 15 or about 600 tokens. The canary finds a request's beginning in its cache less
 * often than the stable version, and the less often the smaller its share is; a miss makes the first token about 2.5 times as slow.
 */
class SimulatedChatTest {
    private static final VersionId STABLE = new VersionId("v1");
    private static final int REQUESTS_PER_CHECK = 500;
    private static final int USERS = 50_000;
    private static final int MOST_TOKENS = 1_500;

    /** How the canary differs besides its cache: one metric's values are so many times as large, or its events as likely. */
    private record Canary(String metric, double times) {
        static final Canary HARMLESS = new Canary("", 1);
    }

    private static final class Rollout {
        private final ChatTrial trial = new ChatTrial();
        private final SplittableRandom random;
        private final Canary canary;
        private final boolean bare;
        private CanaryShare share;
        private long requests;

        /** @param bare whether the model has no prices, no JSON and no ratings */
        Rollout(long seed, Canary canary, boolean bare) {
            this.random = new SplittableRandom(seed);
            this.canary = canary;
            this.bare = bare;
            this.share = new CanaryShare(ROLLOUT, new VersionId("v2"), 0, "salt-" + seed);
        }

        /** The check that ends it. */
        AnalysisState run() {
            int last = POLICY.steps().size() - 3;
            for (int step = 0;; step += 2) {
                share = share.at(POLICY.steps().get(step).basisPoints());
                trial.telemetry.routed(
                        new ActualWeights(CHAT, 1, Optional.of(STABLE), Optional.of(share), Optional.empty()));
                trial.enter(step, share.weightBasisPoints());
                long pause = ((RegionPolicy.Step.Pause) POLICY.steps().get(step + 1)).durationMillis().orElseThrow();
                AnalysisState state = step(pause / ChatTrial.INTERVAL.toMillis(), step == last);
                if (step == last || !state.result().sound()) {
                    return state;
                }
            }
        }

        private AnalysisState step(long checks, boolean last) {
            for (int check = 1;; check++) {
                IntStream.range(0, REQUESTS_PER_CHECK).forEach(_ -> ask());
                AnalysisState state = trial.check();
                boolean passed = check >= checks && state.stepCanary() >= POLICY.analysis().minSampleSize()
                        && (state.result() == AnalysisResult.PROMOTE || (!last && state.result().sound()));
                if (passed || state.result() == AnalysisResult.ROLLBACK || state.result() == AnalysisResult.INVALID
                        || state.lasted().toMillis() >= POLICY.analysis().maxDurationMillis()) {
                    return state;
                }
            }
        }

        private void ask() {
            String user = "user-" + random.nextInt(USERS);
            String id = "answer-" + requests++;
            TrafficSplit.Choice choice = new TrafficSplit(STABLE, Optional.of(share)).choose(user, Optional.empty());
            Function<String, Double> harm = metric -> choice.arm() == Arm.CANARY && metric.equals(canary.metric())
                    ? canary.times()
                    : 1;
            double cached = choice.arm() == Arm.STABLE ? 0.9 : 0.4 + share.weightBasisPoints() / 10_000.0;
            double millis = about(120, 0.4) * (happens(cached) ? 1 : about(2.5, 0.3))
                    * harm.apply("latency_first_token");
            boolean failed = happens(0.005 * harm.apply("error_rate"));
            trial.telemetry.arm(new ArmKey(CHAT, choice.version(), Optional.of(ROLLOUT), Optional.of(choice.arm())))
                    .answered(new RequestOutcome("request-" + requests, user, choice.cause(), failed,
                            (long) (millis * 1e6), Optional.of(choice.version()), Optional.empty(), Optional.of(id),
                            failed ? RequestMetrics.NONE : RequestMetrics.NONE.with(measured(harm)),
                            new RequestOutcome.Part(true, 0, Optional.of(share))));
            if (!bare && !failed) {
                rate(id, "thumbs_up", 0.3, happens(0.8 * harm.apply("thumbs_up")) ? 1 : 0);
                rate(id, "judge_score", 0.5, random.nextDouble(0.6, 1) * harm.apply("judge_score"));
            }
        }

        private Map<String, Double> measured(Function<String, Double> harm) {
            double tokens = Math.ceil(about(happens(0.5) ? 15 : 600, 0.6) * harm.apply("output_tokens"));
            Map<String, Double> values = new HashMap<>(Map.of("token_ms", about(20, 0.3) * harm.apply("token_ms"),
                    "output_tokens", Math.min(tokens, MOST_TOKENS), "truncated", tokens > MOST_TOKENS ? 1.0 : 0.0));
            if (!bare) {
                values.put("cost_per_1k",
                        (about(800, 0.5) + 4 * Math.min(tokens, MOST_TOKENS)) / 1_000 * harm.apply("cost_per_1k"));
                values.put("invalid_json", happens(0.01 * harm.apply("invalid_json")) ? 1.0 : 0.0);
            }
            return values;
        }

        private void rate(String id, String metric, double often, double value) {
            if (happens(often)) {
                trial.telemetry.label(new FeedbackSink.Feedback(CHAT, new FeedbackSink.Key.ByRequest(id),
                        Optional.empty(), Map.of(metric, value)));
            }
        }

        private boolean happens(double probability) {
            return random.nextDouble() < probability;
        }

        private double about(double median, double sigma) {
            return median * Math.exp(sigma * random.nextGaussian());
        }
    }

    @Test
    @Tag("long")
    void of_60_harmless_rollouts_no_more_than_alpha_are_rolled_back_and_nearly_all_are_promoted() {
        nearlyAllArePromoted(60);
    }

    @Test
    @Tag("soak")
    void of_300_harmless_rollouts_no_more_than_alpha_are_rolled_back_and_nearly_all_are_promoted() {
        nearlyAllArePromoted(300);
    }

    private static void nearlyAllArePromoted(int rollouts) {
        Map<AnalysisResult, Long> ends = IntStream.range(0, rollouts)
                .mapToObj(seed -> new Rollout(seed, Canary.HARMLESS, false).run().result())
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        System.out.println(rollouts + " harmless rollouts: " + ends);

        assertThat(ends.getOrDefault(AnalysisResult.ROLLBACK, 0L) + ends.getOrDefault(AnalysisResult.INVALID, 0L))
                .isLessThanOrEqualTo(Math.round(rollouts * POLICY.analysis().alphaRollback().doubleValue()));
        assertThat(ends.get(AnalysisResult.PROMOTE)).isGreaterThanOrEqualTo(rollouts * 95 / 100);
    }

    @Test
    void a_model_without_prices_json_or_ratings_is_promoted() {
        assertThat(new Rollout(1, Canary.HARMLESS, true).run().result()).isEqualTo(AnalysisResult.PROMOTE);
    }

    @ParameterizedTest
    @CsvSource({"latency_first_token, 3", "error_rate, 20", "thumbs_up, 0.5", "judge_score, 0.6", "token_ms, 2",
            "cost_per_1k, 4", "invalid_json, 10"})
    void a_harmful_version_is_rolled_back_by_its_metric(String metric, double times) {
        AnalysisState end = new Rollout(1, new Canary(metric, times), false).run();
        System.out.println(metric + " after " + end.lasted() + ": " + end.words());

        assertThat(end.result()).isEqualTo(AnalysisResult.ROLLBACK);
        assertThat(end.words()).startsWith(metric + " is worse than allowed");
    }
}
