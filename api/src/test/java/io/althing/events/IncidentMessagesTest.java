package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Cause;
import io.althing.registry.Papers;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Town;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IncidentMessagesTest extends MessagesSetUp {
    private List<String> moved(Webhook webhook, Rollout.State state) {
        return told(webhook, "r" + log.size(), new Event.RolloutMoved(ROLLOUT, state, new Cause.Text("2 of 3 votes")));
    }

    @Test
    void an_emergency_rollback_is_named_once_in_the_summary() {
        assertThat(told(webhook(Format.PAGERDUTY), "back",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK,
                        new Cause.RolledBack("olga", new Cause.Text("harm")))))
                .singleElement()
                .asString().contains("digits v3 is rolled back: harm");
    }

    @Test
    void an_incident_lasts_from_the_rollback_to_the_recovery() {
        var pager = webhook(Format.PAGERDUTY);
        assertThat(moved(pager, Rollout.State.RUNNING)).isEmpty();
        var begun = new JsonObject(moved(pager, Rollout.State.ROLLING_BACK).getFirst());
        assertThat(begun.getString("event_action")).isEqualTo("trigger");
        assertThat(begun.getJsonObject("payload").getString("summary"))
                .isEqualTo("digits v3 is rolled back: 2 of 3 votes");
        var ended = new JsonObject(moved(pager, Rollout.State.RECOVERED).getFirst());
        assertThat(ended.getString("event_action")).isEqualTo("resolve");
        assertThat(ended.getString("dedup_key")).isEqualTo(begun.getString("dedup_key"));
    }

    @Test
    void users_who_do_not_recover_are_an_incident_of_their_own_since_nobody_is_called_about_an_acknowledged_one() {
        var pager = webhook(Format.PAGERDUTY);
        var begun = new JsonObject(moved(pager, Rollout.State.ROLLING_BACK).getFirst());
        List<JsonObject> escalated = moved(pager, Rollout.State.ESCALATED).stream().map(JsonObject::new).toList();
        assertThat(escalated).extracting(event -> event.getString("event_action")).containsExactly("trigger",
                "resolve");
        assertThat(escalated.getFirst().getString("dedup_key")).isNotEqualTo(begun.getString("dedup_key"));
        assertThat(escalated.getFirst().getJsonObject("payload").getString("severity")).isEqualTo("critical");
        assertThat(escalated.getLast().getString("dedup_key")).isEqualTo(begun.getString("dedup_key"));
    }

    @Test
    void people_are_called_about_users_who_did_not_recover_in_a_region_that_rolled_back_without_the_others() {
        var pager = webhook(Format.PAGERDUTY);
        var signed = Optional.of(Town.signed(Town.EU));
        assertThat(told(pager, "well", new Event.RegionRecovery(ROLLOUT, Town.EU, true, new Cause.Text(""), signed)))
                .isEmpty();
        assertThat(told(pager, "unwatched",
                new Event.RegionRecovery(ROLLOUT, Town.EU, false, new Cause.Text(""), Optional.empty())))
                .isEmpty();
        var ill = new Event.RegionRecovery(ROLLOUT, Town.EU, false, new Cause.Text("errors stay high"), signed);
        assertThat(told(pager, "ill", ill).getFirst()).contains("trigger", ROLLOUT + "/escalated", "critical",
                "digits v3 needs a person: users did not recover in eu-west; errors stay high");
        assertThat(told(pager, "last", ill,
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ESCALATED, new Cause.Text("in both"))))
                .filteredOn(letter -> letter.contains("trigger")).singleElement().asString().contains("in both");
    }

    @Test
    void an_incident_ends_with_the_rollback_if_no_region_has_users_to_watch() {
        var pager = webhook(Format.PAGERDUTY);
        var begun = new JsonObject(moved(pager, Rollout.State.ROLLING_BACK).getFirst());
        assertThat(moved(pager, Rollout.State.ROLLED_BACK)).as("users are watched").isEmpty();
        watched = false;
        var ended = new JsonObject(moved(pager, Rollout.State.ROLLED_BACK).getFirst());
        assertThat(ended.getString("event_action")).isEqualTo("resolve");
        assertThat(ended.getString("dedup_key")).isEqualTo(begun.getString("dedup_key"));
    }

    @Test
    void a_rollback_that_is_confirmed_as_soon_as_it_is_decided_is_an_incident_while_users_are_watched() {
        List<String> told = told(webhook(Format.PAGERDUTY), "vote",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK, new Cause.Text("2 of 3 votes")),
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLED_BACK,
                        new Cause.Text("confirmed by every region")));
        assertThat(told).singleElement().satisfies(
                event -> assertThat(new JsonObject(event).getString("event_action")).isEqualTo("trigger"));
    }

    @Test
    void a_version_that_everybody_has_is_taken_back_and_people_are_called_until_every_region_has_confirmed_it() {
        var town = Town.serving();
        town.live(Town.V2);
        Event[] back = town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2))).toArray(Event[]::new);
        for (Format format : List.of(Format.PAGERDUTY, Format.ALERTMANAGER)) {
            var hook = webhook(format);
            long index = 10 + 3L * log.size();
            assertThat(told(hook, "back", back)).singleElement().asString().contains("digits v2 is rolled back: harm",
                    "staging/digits/v2", "warning");
            assertThat(reported(hook, Town.EU, index)).as("others may still serve it").isEmpty();
            assertThat(reported(hook, Town.US, index)).isEmpty();
            assertThat(reported(hook, Town.AP, index)).singleElement().asString().contains("staging/digits/v2")
                    .doesNotContain("trigger", "startsAt");
        }
    }

    private List<String> reported(Webhook hook, Region region, long index) {
        return told(hook, "report", new Event.ActualReported(Town.DIGITS, region,
                new ServingTarget.Actual(index, Optional.of(Town.V1), Optional.empty(), 0, NOON), Town.signed(region)));
    }

    /** Gives the rollback's index in the log. */
    private long rolledBack(Webhook hook, Region... regions) {
        long index = 10 + 3L * log.size();
        told(hook, "back",
                Stream.concat(
                        Stream.of(new Event.ModelRolledBack(Town.DIGITS, Town.V2, List.of(regions),
                                new Cause.Text("harm"))),
                        Stream.of(regions).map(IncidentMessagesTest::backToV1)).toArray(Event[]::new));
        return index;
    }

    private static Event backToV1(Region region) {
        return new Event.TargetChanged(Town.DIGITS, region, Optional.of(Town.V1), Optional.empty(),
                new Cause.Text("back"));
    }

    @Test
    void an_incident_ends_when_the_slow_region_reports_a_later_target_also_under_another_leader() {
        var pager = webhook(Format.PAGERDUTY);
        long index = rolledBack(pager, Town.EU, Town.US);
        assertThat(reported(pager, Town.US, index)).isEmpty();
        assertThat(reported(pager, Town.EU, index - 1)).as("an older target").isEmpty();
        messages = newLeader();
        long stop = 10 + 3L * log.size();
        told(pager, "stop", new Event.TargetChanged(Town.DIGITS, Town.EU, Optional.empty(), Optional.empty(),
                new Cause.Text("stop")));
        assertThat(reported(pager, Town.EU, stop)).singleElement().asString().contains("resolve", "staging/digits/v2");
        assertThat(reported(pager, Town.EU, stop)).isEmpty();
    }

    @Test
    void an_incident_of_two_rollbacks_waits_for_both_and_ends_when_the_slow_region_is_removed() {
        var pager = webhook(Format.PAGERDUTY);
        rolledBack(pager, Town.EU);
        assertThat(reported(pager, Town.US, rolledBack(pager, Town.US))).isEmpty();
        assertThat(told(pager, "gone", new Event.RegionRemoved(Town.EU, new Cause.Text("closed")))).singleElement()
                .asString()
                .contains("resolve");
    }

    @Test
    void an_incident_about_harm_outlasts_a_rollback_that_leaves_the_version_in_some_region() {
        var pager = webhook(Format.PAGERDUTY);
        long found = 10;
        told(pager, "harm", new Event.VersionQuarantined(Town.DIGITS, Town.V2, new Cause.Text("failed")),
                backToV1(Town.AP));
        assertThat(reported(pager, Town.AP, found)).isEmpty();
        assertThat(reported(pager, Town.EU, rolledBack(pager, Town.EU))).isEmpty();
        served = false;
        assertThat(reported(pager, Town.US, rolledBack(pager, Town.US))).singleElement().asString().contains("resolve");
    }

    @Test
    void an_incident_about_harm_ends_when_the_version_has_left_the_last_region_without_a_rollback() {
        var pager = webhook(Format.PAGERDUTY);
        told(pager, "harm", new Event.VersionQuarantined(Town.DIGITS, Town.V2, new Cause.Text("failed")),
                backToV1(Town.AP));
        assertThat(reported(pager, Town.AP, 10)).isEmpty();
        messages = newLeader();
        assertThat(reported(pager, Town.EU, 20)).isEmpty();
        served = false;
        assertThat(reported(pager, Town.US, 30)).singleElement().asString().contains("resolve", "staging/digits/v2");
    }

    @Test
    void an_incident_ends_when_a_region_confirms_the_rollback_after_a_month_and_a_change_of_leaders() {
        var pager = webhook(Format.PAGERDUTY);
        long index = rolledBack(pager, Town.EU);
        elapsed = Duration.ofDays(30);
        messages = newLeader();
        served = false;
        assertThat(reported(pager, Town.EU, index)).singleElement().asString().contains("resolve");
    }

    @Test
    void a_region_finds_harm_after_the_rollout_and_people_are_called_since_the_others_serve_the_version_on() {
        var town = Town.serving();
        RolloutId ended = town.live(Town.V2);
        Event[] late = town.does(Town.agent(Town.AP),
                Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), ended, Town.AP)).toArray(Event[]::new);
        assertThat(told(webhook(Format.PAGERDUTY), "late", late)).singleElement().asString().contains("trigger",
                "digits v2 is rolled back: analysis failed in ap-south", "staging/digits/v2");
    }

    @Test
    void people_are_called_about_users_who_did_not_recover_also_if_the_next_rollout_begins_with_that() {
        Event[] approved = {
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ESCALATED, new Cause.Text("nobody watches any more")),
                new Event.RolloutMoved(NEXT, Rollout.State.RUNNING, new Cause.Text("approved by anna"))};
        var called = new JsonObject(told(webhook(Format.PAGERDUTY), "a", approved).getFirst());
        assertThat(called.getString("event_action")).isEqualTo("trigger");
        assertThat(called.getJsonObject("payload").getString("component")).isEqualTo("digits v3");
        assertThat(told(webhook(Format.ALERTMANAGER), "b", approved)).singleElement().asString()
                .contains("critical", "\"v3\"").doesNotContain("v4");
        assertThat(told(webhook(Format.SLACK), "c", approved))
                .containsExactly("{\"text\":\"digits v3: rollout escalated:"
                        + " nobody watches any more\\ndigits v4: rollout running: approved by anna\"}");
    }

    @Test
    void a_stop_that_ends_two_rollouts_of_a_model_ends_the_incidents_of_both() {
        List<JsonObject> ended = told(webhook(Format.PAGERDUTY), "stop",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ABORTED, new Cause.Text("stopped")),
                new Event.RolloutMoved(NEXT, Rollout.State.ABORTED, new Cause.Text("stopped"))).stream()
                .map(JsonObject::new).toList();
        assertThat(ended).extracting(event -> event.getString("dedup_key")).containsExactly("staging/" + ROLLOUT,
                "staging/" + NEXT);
    }

    @Test
    void an_abort_ends_no_incident_until_the_last_region_has_confirmed_the_rollback_also_under_another_leader() {
        var pager = webhook(Format.PAGERDUTY);
        for (boolean elected : List.of(true, false)) {
            lingers = true;
            assertThat(moved(pager, Rollout.State.ROLLING_BACK)).singleElement().asString().contains("trigger");
            assertThat(moved(pager, Rollout.State.ABORTED)).isEmpty();
            assertThat(reported(pager, Town.US, 10)).isEmpty();
            messages = elected ? newLeader() : messages;
            lingers = false;
            assertThat(reported(pager, Town.EU, 10)).singleElement().asString().contains("resolve", ROLLOUT.value());
            assertThat(reported(pager, Town.EU, 10)).isEmpty();
        }
    }

    @Test
    void two_clusters_that_start_a_rollout_from_the_same_file_do_not_end_each_others_incidents() {
        List<String> keys = new ArrayList<>();
        List<JsonObject> labels = new ArrayList<>();
        for (String cluster : List.of("staging", "production")) {
            messages = leaderOf(cluster);
            keys.add(new JsonObject(moved(webhook(Format.PAGERDUTY), Rollout.State.ROLLING_BACK).getFirst())
                    .getString("dedup_key"));
            labels.add(new JsonArray(moved(webhook(Format.ALERTMANAGER), Rollout.State.ROLLING_BACK).getFirst())
                    .getJsonObject(0).getJsonObject("labels"));
        }
        assertThat(keys).doesNotHaveDuplicates();
        assertThat(labels).extracting(each -> each.getString("althing_cluster")).containsExactly("staging",
                "production");
    }

    @Test
    void alerts_end_with_the_labels_they_began_with() {
        var alerts = webhook(Format.ALERTMANAGER);
        var begun = new JsonArray(moved(alerts, Rollout.State.ROLLING_BACK).getFirst()).getJsonObject(0);
        var ended = new JsonArray(moved(alerts, Rollout.State.ABORTED).getFirst());
        assertThat(ended.stream().map(alert -> ((JsonObject) alert).getJsonObject("labels")))
                .as("a critical one is for people to close").containsExactly(begun.getJsonObject("labels"));
        assertThat(ended.getJsonObject(0).getInstant("endsAt")).as("also by a clock that is behind")
                .isBefore(NOON.minusSeconds(50));
        assertThat(begun.getInstant("endsAt")).isAfter(NOON.plusSeconds(86_400));
    }

    @Test
    void people_who_are_called_about_a_silent_region_are_not_told_of_a_rollback_that_never_was() {
        List<String> told = told(webhook(Format.PAGERDUTY), "silent",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ESCALATED, new Cause.Text("not confirmed by eu-west")));

        assertThat(new JsonObject(told.getFirst()).getJsonObject("payload").getString("summary"))
                .isEqualTo("digits v3 needs a person: not confirmed by eu-west");
    }
}
