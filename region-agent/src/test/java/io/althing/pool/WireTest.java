package io.althing.pool;

import static io.althing.pool.Gateways.CANARY;
import static io.althing.pool.Gateways.MODEL;
import static io.althing.pool.Gateways.ROLLOUT;
import static io.althing.pool.Gateways.STABLE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.Signer;
import io.althing.registry.CanaryShare;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.AnswerSample;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class WireTest {
    private static final ArmKey ARM = new ArmKey(MODEL, CANARY, Optional.of(ROLLOUT), Optional.of(Arm.CANARY));

    private static RequestOutcome outcome(int flag) {
        var sight = new RequestMetrics.Sight("x", "input", new double[]{1.5, -2}, OptionalDouble.of(0.25),
                Optional.of(new AnswerSample(AnswerSample.Kind.SCORES, Optional.of("7"), 3, new float[]{1, 2, 3},
                        new float[]{4})));
        return new RequestOutcome("id", "Åsa", TrafficSplit.Cause.BUCKET, flag == 0, 12, Optional.of(STABLE),
                Optional.of("7"), Optional.of("name"),
                new RequestMetrics(Map.of("revenue", 12.5), Optional.of(sight), flag == 1),
                new RequestOutcome.Part(flag == 2, 5, Optional.of(new CanaryShare(ROLLOUT, CANARY, 9, "s", flag == 3)),
                        flag == 4, flag == 5, flag == 6, OptionalLong.empty(), flag == 7));
    }

    private static void assertArrives(Observed sent) {
        assertThat(Wire.observed(Wire.entry(sent))).usingRecursiveComparison().isEqualTo(sent);
    }

    @Test
    void all_that_a_gateway_observes_arrives_unchanged() {
        for (int flag = 0; flag < 8; flag++) {
            assertArrives(new Observed.Answered(3, ARM, outcome(flag)));
        }
        List.of(new Observed.Began(3, ARM, "ann", 500), new Observed.Dropped(3),
                new Observed.Expected(3, ARM, new TrafficObserver.Expected("id", "ann", Optional.of("name"), true)),
                new Observed.Labelled(new FeedbackSink.Feedback(MODEL, new FeedbackSink.Key.ByUnit("ann"),
                        Optional.of("x".repeat(100_000)), Map.of("revenue", 1.0))))
                .forEach(WireTest::assertArrives);
    }

    @Test
    void only_the_regions_key_opens_a_message_and_only_in_its_context() {
        var seed = new byte[32];
        var other = new Seal(Signer.ofSeed(seed));
        byte[] message = "the name of a user".getBytes(ISO_8859_1);
        byte[] context = PoolPage.context("journal");
        byte[] sealed = new Seal(Signer.ofSeed(seed)).close(message, context);

        assertThat(other.open(sealed, context)).get().isEqualTo(message);
        assertThat(new String(sealed, ISO_8859_1)).doesNotContain("user");
        assertThat(other.open(sealed, PoolPage.context("another journal"))).isEmpty();
        assertThat(other.open(new byte[3], context)).isEmpty();
        seed[0]++;
        assertThat(new Seal(Signer.ofSeed(seed)).open(sealed, context)).isEmpty();
        sealed[sealed.length - 1]++;
        assertThat(other.open(sealed, context)).isEmpty();
    }
}
