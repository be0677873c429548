package io.althing.telemetry.feedback;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.telemetry.StepUnits;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A restart loses no awaited label. */
class AwaitedRequestsTest {
    private static final RolloutId ROLLOUT = new RolloutId("01JDEMXAMP0000000000000000");
    private static final Duration WINDOW = Duration.ofHours(1);
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private static FeedbackJoin join() {
        var join = new FeedbackJoin(new FeedbackJoin.Settings(WINDOW, FeedbackJoin.Settings.USUAL_CAPACITY));
        join.judge(Set.of("bought"));
        return join;
    }

    private static void ask(FeedbackJoin join, String id, String unit, FeedbackJoin.Part part) {
        join.predicted(new FeedbackJoin.Prediction(id, unit, Optional.of(ROLLOUT), Arm.CANARY, "1"), part, 0);
    }

    private static byte[] stored(FeedbackJoin join, long now) {
        return new StepUnits().snapshot(join.awaited(ROLLOUT, now)).bytes();
    }

    @Test
    void labels_and_values_of_before_and_after_count_once_and_at_their_age() {
        FeedbackJoin before = join();
        ask(before, "a1", "ann", FeedbackJoin.Part.EVIDENCE);
        ask(before, "b1", "bob", FeedbackJoin.Part.EVIDENCE);
        ask(before, "b2", "bob", FeedbackJoin.Part.FURTHER);
        before.label(new FeedbackSink.Key.ByRequest("a1"), "1", MINUTE);
        before.outcome(new FeedbackSink.Key.ByUnit("ann"), Map.of("bought", 1.0), false, MINUTE);

        FeedbackJoin after = join();
        long start = -5_000 * MINUTE;
        after.resume(ROLLOUT, AwaitedRequests.of(ROLLOUT, stored(before, 50 * MINUTE)).awaited(), start);

        assertThat(after.label(new FeedbackSink.Key.ByRequest("a1"), "2", start)).isEqualTo(Fate.DUPLICATE);
        assertThat(after.label(new FeedbackSink.Key.ByRequest("b2"), "2", start + 9 * MINUTE)).isEqualTo(Fate.JOINED);
        assertThat(after.take(Optional.of(ROLLOUT), start + 9 * MINUTE)).isEmpty();
        assertThat(after.take(Optional.of(ROLLOUT), start + 11 * MINUTE)).hasEntrySatisfying(Arm.CANARY, judged -> {
            assertThat(judged.labels()).isEqualTo(new LabelCounts(2, 2, 1, 0));
            assertThat(judged.outcomes().values()).singleElement().extracting(Measured::yes).isEqualTo(1L);
            assertThat(judged.later()).as("counted before the restart").isEmpty();
        });
    }

    @Test
    void a_full_memory_takes_a_few_megabytes() {
        FeedbackJoin full = join();
        for (int i = 0; i < FeedbackJoin.Settings.USUAL_CAPACITY; i++) {
            ask(full, UUID.randomUUID().toString(), UUID.randomUUID().toString(), FeedbackJoin.Part.EVIDENCE);
        }

        byte[] bytes = stored(full, MINUTE);

        assertThat(bytes).hasSizeLessThan(6 << 20);
        assertThat(AwaitedRequests.of(ROLLOUT, bytes).awaited().requests())
                .hasSize(FeedbackJoin.Settings.USUAL_CAPACITY);
    }
}
