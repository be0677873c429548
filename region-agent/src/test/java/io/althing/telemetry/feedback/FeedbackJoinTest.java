package io.althing.telemetry.feedback;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Key.ByRequest;
import io.althing.serving.gateway.FeedbackSink.Key.ByUnit;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The window is 100 nanoseconds. */
class FeedbackJoinTest {
    private static final Optional<RolloutId> ROLLOUT = Optional.of(new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA"));

    private final FeedbackJoin join = new FeedbackJoin(new FeedbackJoin.Settings(Duration.ofNanos(100), 4));

    private final Map<Arm, LabelCounts> judged = new EnumMap<>(Arm.class);

    private void predict(String request, Arm arm, String value, long now) {
        join.predicted(new FeedbackJoin.Prediction(request, "unit-of-" + request, ROLLOUT, arm, value), now);
    }

    private LabelCounts drain(FeedbackJoin from, Arm arm, long now) {
        from.take(ROLLOUT, now).forEach((of, amount) -> judged.merge(of, amount.labels(), LabelCounts::plus));
        return Optional.ofNullable(judged.remove(arm)).orElse(LabelCounts.NONE);
    }

    private Fate label(String request, String label, long now) {
        return join.label(new ByRequest(request), label, now);
    }

    @Test
    void a_request_counts_when_its_window_has_ended_and_only_then() {
        predict("a", Arm.CANARY, "7", 0);
        predict("b", Arm.STABLE, "3", 0);
        assertThat(label("a", "7", 50)).isEqualTo(Fate.JOINED);
        assertThat(label("b", "4", 60)).isEqualTo(Fate.JOINED);

        assertThat(drain(join, Arm.CANARY, 100)).isEqualTo(LabelCounts.NONE);
        assertThat(drain(join, Arm.CANARY, 101)).isEqualTo(new LabelCounts(1, 1, 1));
        assertThat(drain(join, Arm.CANARY, 102)).isEqualTo(LabelCounts.NONE);
        assertThat(drain(join, Arm.STABLE, 500)).isEqualTo(new LabelCounts(1, 1, 0));
    }

    @Test
    void a_request_without_a_label_in_time_counts_as_unlabelled() {
        predict("a", Arm.CANARY, "7", 0);
        assertThat(drain(join, Arm.CANARY, 101)).isEqualTo(new LabelCounts(1, 0, 0));
    }

    @Test
    void a_late_label_is_counted_once_and_changes_nothing() {
        predict("a", Arm.CANARY, "7", 0);
        assertThat(label("a", "7", 101)).isEqualTo(Fate.LATE);
        assertThat(label("a", "7", 102)).isEqualTo(Fate.DUPLICATE);
        assertThat(drain(join, Arm.CANARY, 103)).isEqualTo(new LabelCounts(1, 0, 0));
    }

    @Test
    void of_two_labels_the_first_holds() {
        predict("a", Arm.CANARY, "7", 0);
        assertThat(label("a", "7", 1)).isEqualTo(Fate.JOINED);
        assertThat(label("a", "1", 2)).isEqualTo(Fate.DUPLICATE);
        assertThat(drain(join, Arm.CANARY, 200)).isEqualTo(new LabelCounts(1, 1, 1));
    }

    @Test
    void a_label_may_name_the_units_latest_request() {
        join.predicted(new FeedbackJoin.Prediction("a", "user", ROLLOUT, Arm.CANARY, "1"), 0);
        join.predicted(new FeedbackJoin.Prediction("b", "user", ROLLOUT, Arm.CANARY, "2"), 1);

        assertThat(join.label(new ByUnit("user"), "2", 2)).isEqualTo(Fate.JOINED);
        assertThat(join.label(new ByUnit("nobody"), "2", 2)).isEqualTo(Fate.UNKNOWN);
        assertThat(drain(join, Arm.CANARY, 200)).isEqualTo(new LabelCounts(2, 2, 2));
    }

    @Test
    void users_whose_requests_share_one_id_have_labels_of_their_own() {
        for (String user : List.of("ann", "bob")) {
            join.predicted(new FeedbackJoin.Prediction("batch-7", user, ROLLOUT, Arm.CANARY, "1"), 0);
            assertThat(join.label(new ByUnit(user), "1", 1)).isEqualTo(Fate.JOINED);
        }
        assertThat(label("batch-7", "1", 2)).as("the latest has its label already").isEqualTo(Fate.DUPLICATE);
        assertThat(drain(join, Arm.CANARY, 200)).isEqualTo(new LabelCounts(2, 2, 2));
    }

    @Test
    void of_a_users_requests_with_one_id_the_latest_gets_the_label() {
        for (String answer : List.of("3", "7", "3", "3")) {
            join.predicted(new FeedbackJoin.Prediction("job", "ada", Optional.empty(), Arm.STABLE, answer), 0);
        }
        label("job", "3", 1);

        assertThat(requireNonNull(join.take(Optional.empty(), 200).get(Arm.STABLE)).labels())
                .as("the last came twice, as from a sender who got no answer").isEqualTo(new LabelCounts(3, 1, 1));
    }

    @Test
    void a_user_whose_requests_have_one_id_is_judged_in_each_step() {
        for (int step = 0; step < 2; step++) {
            join.newSplit();
            request("session-7", FeedbackJoin.Part.EVIDENCE, 200L * step);
            assertThat(label("session-7", "7", 200 * step + 1)).isEqualTo(Fate.JOINED);
            assertThat(drain(join, Arm.CANARY, 200 * step + 101)).isEqualTo(new LabelCounts(1, 1, 1));
        }
    }

    @Test
    void a_business_metric_that_is_judged_counts_however_many_others_there_are() {
        join.judge(Set.of("revenue"));
        request("first", FeedbackJoin.Part.EVIDENCE, 0);
        Map<String, Double> values = new TreeMap<>(Map.of("revenue", 100.0));
        for (int page = 0; page < 200; page++) {
            values.put("page_" + page, 1.0);
        }
        join.outcome(new ByRequest("first"), values, false, 1);

        assertThat(requireNonNull(join.take(ROLLOUT, 101).get(Arm.CANARY)).outcomes().values())
                .extracting(Measured::name).containsExactly("revenue");
    }

    private void request(String id, FeedbackJoin.Part part, long now) {
        join.predicted(new FeedbackJoin.Prediction(id, "user", ROLLOUT, Arm.CANARY, "7"), part, now);
    }

    @Test
    void what_comes_of_a_later_request_counts_for_the_user() {
        request("first", FeedbackJoin.Part.EVIDENCE, 0);
        request("second", FeedbackJoin.Part.FURTHER, 50);

        assertThat(join.outcome(new ByRequest("second"), Map.of("revenue", 100.0), false, 60)).isEqualTo(Fate.JOINED);
        assertThat(join.outcome(new ByUnit("user"), Map.of("revenue", 100.0), false, 61)).isEqualTo(Fate.DUPLICATE);
        assertThat(label("second", "7", 62)).isEqualTo(Fate.JOINED);

        JudgedRequests.Amount user = requireNonNull(join.take(ROLLOUT, 101).get(Arm.CANARY));
        assertThat(user.labels()).isEqualTo(new LabelCounts(1, 1, 1));
        assertThat(user.outcomes().entered()).isEqualTo(1);
        assertThat(user.outcomes().values()).extracting(Measured::name).containsExactly("revenue");
    }

    @Test
    void of_a_users_labels_that_of_the_earliest_request_holds_whichever_comes_first() {
        request("first", FeedbackJoin.Part.EVIDENCE, 0);
        request("second", FeedbackJoin.Part.FURTHER, 50);
        label("second", "7", 60);
        label("first", "3", 70);

        assertThat(drain(join, Arm.CANARY, 101)).isEqualTo(new LabelCounts(1, 1, 0));
    }

    @Test
    void what_comes_after_the_users_window_is_late_even_if_the_last_request_is_new() {
        request("first", FeedbackJoin.Part.EVIDENCE, 0);
        request("second", FeedbackJoin.Part.FURTHER, 90);

        assertThat(join.outcome(new ByRequest("second"), Map.of("revenue", 100.0), false, 150)).isEqualTo(Fate.LATE);
        assertThat(label("second", "7", 150)).isEqualTo(Fate.LATE);
    }

    @Test
    void requests_of_two_traffic_splits_are_never_in_one_check() {
        predict("a", Arm.STABLE, "7", 0);
        join.newSplit();
        predict("b", Arm.CANARY, "7", 1);

        assertThat(join.take(ROLLOUT, 200)).containsOnlyKeys(Arm.STABLE);
        assertThat(join.take(ROLLOUT, 200)).containsOnlyKeys(Arm.CANARY);
        assertThat(join.take(ROLLOUT, 200)).isEmpty();
    }

    @Test
    void an_arm_whose_mistakes_are_labelled_sooner_does_not_look_worse() {
        FeedbackJoin large = new FeedbackJoin(new FeedbackJoin.Settings(Duration.ofNanos(100), 1000));
        for (int i = 0; i < 100; i++) {
            for (Arm arm : Arm.values()) {
                String id = arm + "-" + i;
                large.predicted(new FeedbackJoin.Prediction(id, id, ROLLOUT, arm, "1"), i);
                boolean wrong = i % 10 == 0;
                if (arm == Arm.CANARY && wrong) {
                    large.label(new ByRequest(id), "2", i);
                }
            }
        }
        assertThat(drain(large, Arm.CANARY, 100)).isEqualTo(LabelCounts.NONE);
        for (int i = 0; i < 100; i++) {
            for (Arm arm : Arm.values()) {
                large.label(new ByRequest(arm + "-" + i), i % 10 == 0 ? "2" : "1", 100);
            }
        }
        assertThat(drain(large, Arm.CANARY, 300)).isEqualTo(drain(large, Arm.STABLE, 300))
                .isEqualTo(new LabelCounts(100, 100, 90));
    }

    @Test
    void decided_requests_make_room_for_new_ones() {
        for (int i = 0; i < 4; i++) {
            predict("early-" + i, Arm.CANARY, "1", i);
        }
        predict("later", Arm.CANARY, "1", 102);

        assertThat(join.size()).isEqualTo(4);
        assertThat(join.leftOut()).isZero();
        assertThat(label("early-0", "1", 103)).isEqualTo(Fate.UNKNOWN);
        assertThat(label("early-1", "1", 103)).isEqualTo(Fate.LATE);
    }

    @Test
    void of_more_users_than_fit_the_same_share_of_both_arms_is_counted_through_the_whole_window_and_all_once_there_is_room() {
        var small = new FeedbackJoin(new FeedbackJoin.Settings(Duration.ofNanos(10_000), 1_000));
        int lastHalf = 0;
        for (int i = 0; i < 10_000; i++) {
            small.predicted(new FeedbackJoin.Prediction("r" + i, "u" + i, ROLLOUT, i % 4 == 0 ? Arm.CANARY : Arm.STABLE,
                    "1"), i);
            boolean joined = small.label(new ByRequest("r" + i), "1", i) == Fate.JOINED;
            lastHalf += joined && i >= 5_000 ? 1 : 0;
        }
        assertThat(small.size()).isBetween(400, 1_000);
        assertThat(small.share()).isEqualTo(1.0 / 16);
        assertThat(small.leftOut()).isEqualTo(10_000 - small.size());
        assertThat(lastHalf).isGreaterThan(200);
        Map<Arm, JudgedRequests.Amount> amounts = small.take(ROLLOUT, 30_000);
        long canary = requireNonNull(amounts.get(Arm.CANARY)).labels().entered();
        assertThat(requireNonNull(amounts.get(Arm.STABLE)).labels().entered()).isBetween(2 * canary,
                4 * canary);

        for (int i = 0; i < 50; i++) {
            small.predicted(new FeedbackJoin.Prediction("late" + i, "u" + i, ROLLOUT, Arm.STABLE, "1"),
                    40_000 + i * 11_000L);
        }
        assertThat(small.share()).isEqualTo(1);
    }

    @Test
    void a_rollout_needs_no_room_that_requests_from_before_it_take() {
        for (int i = 0; i < 5; i++) {
            join.predicted(new FeedbackJoin.Prediction("before-" + i, "u" + i, Optional.empty(), Arm.STABLE, "1"), i);
        }
        assertThat(join.leftOut()).isEqualTo(1);
        for (int i = 0; i < 4; i++) {
            predict("during-" + i, Arm.CANARY, "1", 10);
        }
        assertThat(join.share()).isEqualTo(1);
        assertThat(drain(join, Arm.CANARY, 200).entered()).isEqualTo(4);
    }

    @Test
    void a_rollout_that_ended_is_judged_no_more_but_its_labels_still_join() {
        predict("old", Arm.CANARY, "1", 0);
        predict("new", Arm.CANARY, "1", 90);
        assertThat(join.size()).isEqualTo(2);

        join.forget(ROLLOUT.orElseThrow());

        assertThat(label("new", "1", 91)).isEqualTo(Fate.JOINED);
        assertThat(drain(join, Arm.CANARY, 1000)).isEqualTo(LabelCounts.NONE);
    }

    @Test
    void a_window_or_capacity_of_nothing_is_refused() {
        assertThatThrownBy(() -> new FeedbackJoin.Settings(Duration.ZERO, 1)).hasMessageContaining("above 0");
        assertThatThrownBy(() -> new FeedbackJoin.Settings(Duration.ofSeconds(1), 0)).hasMessageContaining("above 0");
    }

    @Test
    void a_window_of_a_thousand_years_counts_nobody_and_fails_nobody() {
        var patient = new FeedbackJoin(new FeedbackJoin.Settings(Duration.ofHours(9_999_999), 4));
        patient.predicted(new FeedbackJoin.Prediction("a", "u", ROLLOUT, Arm.CANARY, "7"), 0);

        assertThat(patient.label(new ByRequest("a"), "7", 1)).isEqualTo(Fate.JOINED);
        assertThat(drain(patient, Arm.CANARY, Long.MAX_VALUE)).isEqualTo(LabelCounts.NONE);
    }

    @Test
    void a_label_of_another_kind_is_told_at_once_and_a_right_one_may_follow() {
        predict("a", Arm.CANARY, "7", 0);
        predict("b", Arm.CANARY, "7", 0);
        assertThat(label("a", "seven", 1)).isEqualTo(Fate.INCOMPARABLE);
        assertThat(label("a", "7.0", 2)).isEqualTo(Fate.JOINED);
        assertThat(label("b", "seven", 2)).isEqualTo(Fate.INCOMPARABLE);

        assertThat(drain(join, Arm.CANARY, 101)).isEqualTo(new LabelCounts(2, 1, 1, 1));
        assertThat(join.unequal()).contains("label 'seven' for prediction '7'");
    }
}
