package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManyModelsTest {
    private static final int CAPACITY = 100;
    private static final VersionId V1 = new VersionId("v1");
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");
    private static final List<ModelName> MODELS = IntStream.range(0, 10).mapToObj(i -> new ModelName("m" + i)).toList();
    private static final ModelName FIRST = MODELS.getFirst();

    private long now;
    private int requests;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofMinutes(1), CAPACITY),
            () -> now);

    /** The last request's id. */
    private String ask(ModelName model, Optional<RolloutId> rollout, int times) {
        for (int i = 0; i < times; i++) {
            String id = "r" + ++requests;
            telemetry.arm(new ArmKey(model, V1, rollout, Optional.of(Arm.STABLE))).answered(new RequestOutcome(id, id,
                    TrafficSplit.Cause.BUCKET, false, 1, Optional.of(V1), Optional.of("cat"), Optional.empty()));
        }
        return "r" + requests;
    }

    private Fate label(String request, String label) {
        return telemetry.label(new FeedbackSink.Feedback(FIRST, new FeedbackSink.Key.ByRequest(request), label));
    }

    private int remembered() {
        return MODELS.stream().mapToInt(model -> telemetry.join(model).size()).sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 120})
    void ten_models_without_a_rollout_remember_no_more_requests_than_one(int secondsApart) {
        for (ModelName model : MODELS) {
            for (int i = 0; i < CAPACITY; i++) {
                ask(model, Optional.empty(), 1);
                now += Duration.ofSeconds(secondsApart).toNanos();
            }
        }
        assertThat(remembered()).isEqualTo(CAPACITY);
    }

    @Test
    void a_rollout_has_all_its_room_beside_other_models_and_gives_it_back() {
        ask(FIRST, Optional.of(ROLLOUT), CAPACITY / 2);
        MODELS.stream().skip(1).forEach(model -> ask(model, Optional.empty(), CAPACITY));
        String last = ask(FIRST, Optional.of(ROLLOUT), CAPACITY / 2);

        assertThat(List.of(label("r1", "cat"), label(last, "cat"))).containsOnly(Fate.JOINED);
        assertThat(telemetry.shares(FIRST, ROLLOUT)).isEqualTo(Telemetry.Shares.ALL);

        telemetry.forget(FIRST, ROLLOUT);
        assertThat(remembered()).isEqualTo(CAPACITY);
    }
}
