package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.http.TraceContext;
import io.althing.registry.Cause;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Town;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.Event;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebhookMessagesTest extends MessagesSetUp {
    @Test
    void people_read_one_line_for_each_thing_that_matters() {
        var chat = webhook(Format.SLACK);
        assertThat(told(chat, "a",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK, new Cause.Text("accuracy < 90 %")),
                new Event.TargetChanged(Town.DIGITS, Town.EU, Optional.of(Town.V1), Optional.empty(),
                        new Cause.Text("back")),
                new Event.VersionQuarantined(Town.DIGITS, Town.V3, new Cause.Text("accuracy < 90 %"))))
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
        assertThat(told(chat, "a",
                new Event.ModelRolledBack(Town.DIGITS, Town.V2, List.of(Town.EU), new Cause.Text("harm"),
                        Optional.of(List.of(Town.AP)))))
                .singleElement().asString()
                .contains("digits v2 rolled back by a person in eu-west, but still served in ap-south: harm");
        assertThat(told(chat, "b",
                new Event.ServingStopped(Town.DIGITS, List.of(Town.AP, Town.EU), new Cause.Text("no licence"))))
                .singleElement().asString().contains("digits is no longer served in ap-south, eu-west: no licence");
    }

    @Test
    void an_event_is_the_same_from_any_region_and_another_in_any_other_cluster() {
        var hook = webhook(Format.CLOUDEVENTS);
        told(hook, "a", new Event.TagSet(Town.DIGITS, "a", "b"));
        var created = new Event.RolloutMoved(ROLLOUT, Rollout.State.RUNNING, new Cause.Text(""));
        assertThat(new JsonObject(told(hook, "b", created).getFirst()).getString("source")).isEqualTo("staging");
        var production = new WebhookMessages(() -> "production", at -> Optional.empty(), codec,
                rollout -> Optional.empty(),
                new Present(rollout -> false, (model, index) -> false, (model, version) -> false,
                        model -> List.of(), rollout -> false));
        assertThat(messages.of(hook, 1, log.getLast()).getFirst().id()).isEqualTo("staging.1.0");
        assertThat(production.of(hook, 1, log.getLast()).getFirst().id()).isEqualTo("production.1.0");
    }

    @Test
    void a_regions_switch_stands_in_the_trace_of_the_caller_who_asked_for_it() {
        var collector = webhook(Format.OPENTELEMETRY);
        String caller = "0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331";
        told(collector, "before", new Event.TagSet(Town.DIGITS, "a", "b"));
        JsonObject asked = spans(told(collector, caller + "-01ARZ3NDEKTSV4RRFFQ69G5FAV", new Event.RolloutMoved(ROLLOUT,
                Rollout.State.RUNNING, new Cause.Text("")))).getJsonObject(0);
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
    void a_chat_that_asks_for_an_event_without_a_sentence_is_told_its_kind() {
        assertThat(told(webhook(Format.SLACK, "origin-recorded"), "a",
                new Event.OriginRecorded(Town.DIGITS, Town.V1, Origin.NONE, "olga")))
                .containsExactly("{\"text\":\"digits v1: origin recorded\"}");
    }

    @Test
    void a_line_names_its_version_although_the_reason_contains_the_name_of_the_model() {
        assertThat(told(webhook(Format.SLACK), "a",
                new Event.RolloutMoved(ROLLOUT, Rollout.State.ROLLING_BACK,
                        new Cause.Text("digits_accuracy is worse"))))
                .containsExactly("{\"text\":\"digits v3: rollout rolling back: digits_accuracy is worse\"}");
    }
}
