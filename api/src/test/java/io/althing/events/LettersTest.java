package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.RecordJson;
import io.althing.http.TraceContext;
import io.althing.registry.AliasName;
import io.althing.registry.Applied;
import io.althing.registry.Command;
import io.althing.registry.Event;
import io.althing.registry.NodeId;
import io.althing.registry.Outcome;
import io.althing.registry.Papers;
import io.althing.registry.Proposal;
import io.althing.registry.Region;
import io.althing.registry.RollbackVoteId;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import io.althing.registry.ServingTarget;
import io.althing.registry.Sha256;
import io.althing.registry.Town;
import io.althing.registry.rules.EntryLinks;
import io.althing.web.SharedSecret;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class LettersTest {
    private static final RolloutId ROLLOUT = new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAV");
    private static final RolloutId NEXT = new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAW");
    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");
    private static final Sha256 ANY = new Sha256("ab".repeat(32));

    private final AuditEntryCodec codec = new AuditEntryCodec(new RecordJson());
    private final List<byte[]> log = new ArrayList<>();
    private boolean watched = true;
    private boolean served = true;
    private boolean lingers;
    private Duration elapsed = Duration.ZERO;
    private Letters letters = newLeader();

    private Letters newLeader() {
        return leaderOf("staging");
    }

    private Letters leaderOf(String cluster) {
        return new Letters(() -> cluster, at -> at < log.size() ? Optional.of(log.get((int) at)) : Optional.empty(),
                codec,
                rollout -> Optional
                        .of(new RolloutSubjects.Subject("digits", rollout.equals(NEXT.value()) ? "v4" : "v3")),
                new Present(rollout -> !watched, (model, index) -> !served, (model, version) -> served,
                        model -> List.of(), rollout -> lingers));
    }

    private static Webhook webhook(Format format, String... events) {
        return new Webhook("ops", URI.create("https://ops.example.com/x"), format, List.of(events),
                Optional.of(SharedSecret.of("key")), false);
    }

    private List<String> told(Webhook webhook, String requestId, Event... events) {
        var proposal = new Proposal(requestId, Town.OPERATOR, new NodeId("eu-west-1"), Optional.empty(),
                new Command.CreateModel(Town.DIGITS, "", "olga"));
        Instant at = NOON.plus(elapsed).plusMillis(log.size() * 40L);
        log.add(codec.entry(proposal, new Applied(10 + 3 * log.size(), at, at), new Outcome.Accepted(List.of(events)),
                () -> new AuditEntryCodec.Change(ANY, ANY, new EntryLinks(List.of(), List.of()))).orElseThrow());
        return letters.of(webhook, log.size() - 1, log.getLast()).stream()
                .map(letter -> new String(letter.body(), StandardCharsets.UTF_8)).toList();
    }

    private List<String> moved(Webhook webhook, Rollout.State state) {
        return told(webhook, "r" + log.size(), new Event.RolloutMoved(ROLLOUT, state, "2 of 3 votes"));
    }

    @Test
    void people_read_one_line_for_each_thing_that_matters() {
        var chat = webhook(Format.SLACK);
        assertThat(told(chat, "a", new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK, "accuracy < 90 %"),
                new Event.TargetChanged(Town.DIGITS, Town.EU, Optional.of(Town.V1), Optional.empty(), "back"),
                new Event.VersionQuarantined(Town.DIGITS, Town.V3, "accuracy < 90 %")))
                .as("the version on trial is named, and each reason once")
                .containsExactly("{\"text\":\"digits v3: rollout rolling back: accuracy &lt; 90 %\\n"
                        + "digits v3 quarantined\"}");
        assertThat(told(chat, "b", new Event.ArtifactsVerified(Town.DIGITS, Town.V3, Town.EU))).isEmpty();
        assertThat(told(webhook(Format.SLACK, "artifacts-verified"), "c",
                new Event.ArtifactsVerified(Town.DIGITS, Town.V3, Town.EU))).hasSize(1);
    }

    @Test
    void people_read_in_which_regions_a_version_was_rolled_back_or_a_model_was_stopped() {
        var chat = webhook(Format.SLACK);
        assertThat(told(chat, "a", new Event.ModelRolledBack(Town.DIGITS, Town.V2, List.of(Town.EU), "harm",
                Optional.of(List.of(Town.AP))))).singleElement().asString()
                .contains("digits v2 rolled back by a person in eu-west, but still served in ap-south: harm");
        assertThat(told(chat, "b", new Event.ServingStopped(Town.DIGITS, List.of(Town.AP, Town.EU), "no licence")))
                .singleElement().asString().contains("digits is no longer served in ap-south, eu-west: no licence");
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
        assertThat(told(pager, "well", new Event.RegionRecovery(ROLLOUT, Town.EU, true, "", signed))).isEmpty();
        assertThat(told(pager, "unwatched", new Event.RegionRecovery(ROLLOUT, Town.EU, false, "", Optional.empty())))
                .isEmpty();
        var ill = new Event.RegionRecovery(ROLLOUT, Town.EU, false, "errors stay high", signed);
        assertThat(told(pager, "ill", ill).getFirst()).contains("trigger", ROLLOUT + "/escalated", "critical",
                "digits v3 needs a person: users did not recover in eu-west; errors stay high");
        assertThat(told(pager, "last", ill, new Event.RolloutMoved(ROLLOUT, Rollout.State.ESCALATED, "in both")))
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
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK, "2 of 3 votes"),
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLED_BACK, "confirmed by every region"));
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
                Stream.concat(Stream.of(new Event.ModelRolledBack(Town.DIGITS, Town.V2, List.of(regions), "harm")),
                        Stream.of(regions).map(LettersTest::backToV1)).toArray(Event[]::new));
        return index;
    }

    private static Event backToV1(Region region) {
        return new Event.TargetChanged(Town.DIGITS, region, Optional.of(Town.V1), Optional.empty(), "back");
    }

    @Test
    void an_incident_ends_when_the_slow_region_reports_a_later_target_also_under_another_leader() {
        var pager = webhook(Format.PAGERDUTY);
        long index = rolledBack(pager, Town.EU, Town.US);
        assertThat(reported(pager, Town.US, index)).isEmpty();
        assertThat(reported(pager, Town.EU, index - 1)).as("an older target").isEmpty();
        letters = newLeader();
        long stop = 10 + 3L * log.size();
        told(pager, "stop", new Event.TargetChanged(Town.DIGITS, Town.EU, Optional.empty(), Optional.empty(), "stop"));
        assertThat(reported(pager, Town.EU, stop)).singleElement().asString().contains("resolve", "staging/digits/v2");
        assertThat(reported(pager, Town.EU, stop)).isEmpty();
    }

    @Test
    void an_incident_of_two_rollbacks_waits_for_both_and_ends_when_the_slow_region_is_removed() {
        var pager = webhook(Format.PAGERDUTY);
        rolledBack(pager, Town.EU);
        assertThat(reported(pager, Town.US, rolledBack(pager, Town.US))).isEmpty();
        assertThat(told(pager, "gone", new Event.RegionRemoved(Town.EU, "closed"))).singleElement().asString()
                .contains("resolve");
    }

    @Test
    void an_incident_about_harm_outlasts_a_rollback_that_leaves_the_version_in_some_region() {
        var pager = webhook(Format.PAGERDUTY);
        long found = 10;
        told(pager, "harm", new Event.VersionQuarantined(Town.DIGITS, Town.V2, "failed"), backToV1(Town.AP));
        assertThat(reported(pager, Town.AP, found)).isEmpty();
        assertThat(reported(pager, Town.EU, rolledBack(pager, Town.EU))).isEmpty();
        served = false;
        assertThat(reported(pager, Town.US, rolledBack(pager, Town.US))).singleElement().asString().contains("resolve");
    }

    @Test
    void an_incident_about_harm_ends_when_the_version_has_left_the_last_region_without_a_rollback() {
        var pager = webhook(Format.PAGERDUTY);
        told(pager, "harm", new Event.VersionQuarantined(Town.DIGITS, Town.V2, "failed"), backToV1(Town.AP));
        assertThat(reported(pager, Town.AP, 10)).isEmpty();
        letters = newLeader();
        assertThat(reported(pager, Town.EU, 20)).isEmpty();
        served = false;
        assertThat(reported(pager, Town.US, 30)).singleElement().asString().contains("resolve", "staging/digits/v2");
    }

    @Test
    void an_incident_ends_when_a_region_confirms_the_rollback_after_a_month_and_a_change_of_leaders() {
        var pager = webhook(Format.PAGERDUTY);
        long index = rolledBack(pager, Town.EU);
        elapsed = Duration.ofDays(30);
        letters = newLeader();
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
        Event[] approved = {new Event.RolloutMoved(ROLLOUT, Rollout.State.ESCALATED, "nobody watches any more"),
                new Event.RolloutMoved(NEXT, Rollout.State.RUNNING, "approved by anna")};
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
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ABORTED, "stopped"),
                new Event.RolloutMoved(NEXT, Rollout.State.ABORTED, "stopped")).stream().map(JsonObject::new).toList();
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
            letters = elected ? newLeader() : letters;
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
            letters = leaderOf(cluster);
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
    void an_event_is_the_same_from_any_region_and_another_in_any_other_cluster() {
        var hook = webhook(Format.CLOUDEVENTS);
        told(hook, "a", new Event.TagSet(Town.DIGITS, "a", "b"));
        var created = new Event.RolloutMoved(ROLLOUT, Rollout.State.RUNNING, "");
        assertThat(new JsonObject(told(hook, "b", created).getFirst()).getString("source")).isEqualTo("staging");
        var production = new Letters(() -> "production", at -> Optional.empty(), codec, rollout -> Optional.empty(),
                new Present(rollout -> false, (model, index) -> false, (model, version) -> false,
                        model -> List.of(), rollout -> false));
        assertThat(letters.of(hook, 1, log.getLast()).getFirst().id()).isEqualTo("staging.1.0");
        assertThat(production.of(hook, 1, log.getLast()).getFirst().id()).isEqualTo("production.1.0");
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
    void a_regions_switch_stands_in_the_trace_of_the_caller_who_asked_for_it() {
        var collector = webhook(Format.OPENTELEMETRY);
        String caller = "0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331";
        told(collector, "before", new Event.TagSet(Town.DIGITS, "a", "b"));
        JsonObject asked = spans(told(collector, caller + "-01ARZ3NDEKTSV4RRFFQ69G5FAV", new Event.RolloutMoved(ROLLOUT,
                Rollout.State.RUNNING, ""))).getJsonObject(0);
        assertThat(asked.getString("traceId")).isEqualTo("0af7651916cd43dd8448eb211c80319c");
        assertThat(asked.getString("parentSpanId")).isEqualTo("b7ad6b7169203331");
        told(collector, "between", new Event.TagSet(Town.DIGITS, "a", "c"));
        JsonObject followed = spans(told(collector, "report", new Event.ActualReported(Town.DIGITS, Town.EU,
                new ServingTarget.Actual(13, Optional.of(Town.V3), Optional.empty(), 0, NOON),
                Town.signed(Town.EU)))).getJsonObject(1);
        assertThat(followed.getString("traceId")).isEqualTo(asked.getString("traceId"));
        assertThat(followed.getString("parentSpanId")).isEqualTo(asked.getString("spanId"));
        assertThat(followed.getString("endTimeUnixNano")).isEqualTo("1797768000120000000");
        assertThat(followed.getString("startTimeUnixNano")).isEqualTo(asked.getString("endTimeUnixNano"));
    }

    private static JsonArray spans(List<String> letters) {
        return new JsonObject(letters.getFirst()).getJsonArray("resourceSpans").getJsonObject(0)
                .getJsonArray("scopeSpans").getJsonObject(0).getJsonArray("spans");
    }

    @Test
    void every_request_id_names_a_trace() {
        assertThat(TraceContext.of("any key").trace()).matches("[0-9a-f]{32}")
                .isEqualTo(TraceContext.of("any key").trace());
        assertThat(TraceContext.of("any key").parent()).isEmpty();
        String zeros = "0".repeat(32) + "-" + "0".repeat(16) + "-01ARZ3NDEKTSV4RRFFQ69G5FAV";
        assertThat(TraceContext.of(zeros).trace()).as("a key that would stop a collector").isNotEqualTo("0".repeat(32));
    }

    @Test
    void what_a_format_cannot_do_is_refused() {
        assertThatThrownBy(() -> webhook(Format.PAGERDUTY, "rollout-moved")).hasMessageContaining("leave 'events' out");
        assertThatThrownBy(() -> new Webhook("ops", URI.create("https://x/"), Format.PAGERDUTY, List.of(),
                Optional.empty(), false)).hasMessageContaining("integration key");
    }

    @Test
    void an_address_that_cannot_be_read_is_refused_with_the_cause_and_without_its_password() {
        assertThatThrownBy(() -> slackAt("https://ada:hunter2/x@hooks.example.com/x")).hasMessageContaining("%2F")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> slackAt("http://alert_manager:9093/x")).hasMessageContaining("no _");
    }

    private static Webhook slackAt(String address) {
        return new Webhook("ops", URI.create(address), Format.SLACK, List.of(), Optional.empty(), false);
    }

    @Test
    void people_who_are_called_about_a_silent_region_are_not_told_of_a_rollback_that_never_was() {
        List<String> told = told(webhook(Format.PAGERDUTY), "silent",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ESCALATED, "not confirmed by eu-west"));

        assertThat(new JsonObject(told.getFirst()).getJsonObject("payload").getString("summary"))
                .isEqualTo("digits v3 needs a person: not confirmed by eu-west");
    }

    @Test
    void a_chat_that_asks_for_an_event_without_a_sentence_is_told_its_kind() {
        assertThat(told(webhook(Format.SLACK, "alias-deleted"), "a",
                new Event.AliasDeleted(Town.DIGITS, new AliasName("champion"))))
                .containsExactly("{\"text\":\"digits: alias deleted\"}");
    }

    @Test
    void a_line_names_its_version_although_the_reason_contains_the_name_of_the_model() {
        assertThat(told(webhook(Format.SLACK), "a",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK, "digits_accuracy is worse")))
                .containsExactly("{\"text\":\"digits v3: rollout rolling back: digits_accuracy is worse\"}");
    }
}
