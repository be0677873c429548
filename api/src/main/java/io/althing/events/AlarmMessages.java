package io.althing.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Alarm;
import io.althing.registry.command.Event;
import io.althing.registry.values.Texts;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** An alarm about a stable version as an incident of PagerDuty and as an alert of Alertmanager: one for each region and metric. */
final class AlarmMessages {
    private AlarmMessages() {}

    static Stream<JsonNode> incidents(String cluster, AuditEntryCodec.Entry entry) {
        return alarms(entry).map(alarm -> {
            Optional<String> summary = summary(alarm);
            ObjectNode event = WebhookMessages.event(summary.isPresent() ? "trigger" : "resolve", String.join("/",
                    cluster, alarm.model().value(), alarm.version().value(), alarm.region().value(),
                    alarm.metric().word()));
            summary.ifPresent(words -> event.putObject("payload").put("summary", words)
                    .put("source", "Althing " + cluster).put("severity", "warning")
                    .put("component", alarm.model() + " " + alarm.version())
                    .put("timestamp", entry.at().time().toString()));
            return event;
        });
    }

    static Stream<JsonNode> alerts(String cluster, AuditEntryCodec.Entry entry) {
        Instant at = entry.at().time();
        return alarms(entry).map(alarm -> {
            ArrayNode alerts = JsonNodeFactory.instance.arrayNode();
            ObjectNode alert = alerts.addObject();
            alert.putObject("labels").put("alertname", "AlthingStableDegraded").put("severity", "warning")
                    .put("althing_cluster", cluster).put("althing_region", alarm.region().value())
                    .put("model", alarm.model().value()).put("version", alarm.version().value())
                    .put("metric", alarm.metric().word());
            summary(alarm).ifPresentOrElse(words -> {
                alert.putObject("annotations").put("summary", words);
                alert.put("startsAt", at.toString()).put("endsAt", at.plus(WebhookMessages.LONGEST).toString());
            }, () -> alert.put("endsAt", at.minus(WebhookMessages.CLOCKS_APART).toString()));
            return alerts;
        });
    }

    private static Stream<Event.OfAlarm> alarms(AuditEntryCodec.Entry entry) {
        return entry.events().stream().filter(Event.OfAlarm.class::isInstance).map(Event.OfAlarm.class::cast);
    }

    /** Empty for an alarm that ends. */
    private static Optional<String> summary(Event.OfAlarm alarm) {
        return switch (alarm) {
            case Event.AlarmRaised e -> Optional.of(Texts.beginning(
                    Alarm.words(e.model(), e.version(), e.region(), e.basis()), WebhookMessages.LONGEST_SUMMARY));
            case Event.AlarmEnded _ -> Optional.empty();
        };
    }
}
