package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.FeedbackSink.Key.ByRequest;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A label counts for its user's first request, whichever request it names. */
class FirstRequestTest {
    private static final ModelName SHOP = new ModelName("shop");
    private static final VersionId V2 = new VersionId("v2");
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final ArmKey CANARY = new ArmKey(SHOP, V2, Optional.of(ROLLOUT), Optional.of(Arm.CANARY));
    private static final Optional<String> SEVEN = Optional.of("7");

    private long now;
    private final Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(1), 100), () -> now);

    private void ask(String header, String bodyId, boolean failed, Optional<String> prediction) {
        telemetry.arm(CANARY).answered(new RequestOutcome(header, "ann", Cause.BUCKET, failed, 1, Optional.of(V2),
                prediction, Optional.of(bodyId)));
    }

    private Fate label(String request) {
        return telemetry.label(new Feedback(SHOP, new ByRequest(request), "3"));
    }

    private ArmWindow judged() {
        now += Duration.ofSeconds(2).toNanos();
        return telemetry.drain(SHOP, ROLLOUT).canary();
    }

    @Test
    void a_label_counts_if_its_user_asked_for_several_rows_first() {
        ask("r1", "list", false, Optional.empty());
        ask("r2", "item", false, SEVEN);

        assertThat(label("item")).isEqualTo(Fate.JOINED);
        assertThat(judged().labels()).isEqualTo(new LabelCounts(1, 1, 0));
    }

    @Test
    void who_labels_nothing_but_several_rows_counts_as_one_who_sends_labels() {
        ask("r1", "list", false, Optional.empty());

        assertThat(label("list")).isEqualTo(Fate.UNKNOWN);
        ArmWindow canary = judged();
        assertThat(canary.labels()).isEqualTo(new LabelCounts(1, 0, 0));
        assertThat(canary.refusedLabels()).isEqualTo(1);
    }

    @Test
    void the_label_of_a_retry_after_a_failure_is_no_evidence() {
        ask("r1", "item", true, Optional.empty());
        ask("r2", "retry", false, SEVEN);
        label("retry");

        assertThat(judged().labels()).isEqualTo(LabelCounts.NONE);
    }

    @Test
    void a_user_counts_although_a_request_that_was_no_evidence_had_the_same_session_id_and_prediction() {
        var share = new CanaryShare(ROLLOUT, V2, 5_000, "salt");
        telemetry.routed(new ActualWeights(SHOP, 1, Optional.of(new VersionId("v1")), Optional.of(share),
                Optional.empty()));
        for (CanaryShare placedBy : List.of(share.at(4_000), share)) {
            telemetry.arm(CANARY).answered(new RequestOutcome("session", "ann", Cause.BUCKET, false, 1, Optional.of(V2),
                    SEVEN, Optional.empty(), RequestMetrics.NONE,
                    new RequestOutcome.Part(true, 0, Optional.of(placedBy))));
        }

        assertThat(label("session")).isEqualTo(Fate.JOINED);
        assertThat(judged().labels()).isEqualTo(new LabelCounts(1, 1, 0));
    }

    @Test
    void requests_of_one_trace_with_the_same_prediction_are_found_by_their_own_ids() {
        ask("trace", "first", false, SEVEN);
        ask("trace", "second", false, SEVEN);

        assertThat(label("second")).isEqualTo(Fate.JOINED);
    }
}
