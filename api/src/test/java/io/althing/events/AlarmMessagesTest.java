package io.althing.events;

import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Alarm;
import io.althing.registry.Town;
import io.althing.registry.command.Event;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlarmMessagesTest extends MessagesSetUp {
    @Test
    void an_incident_lasts_as_long_as_its_alarm() {
        var pager = webhook(Format.PAGERDUTY);
        var begun = new JsonObject(told(pager, "raised",
                new Event.AlarmRaised(DIGITS, EU, V1, Alarm.Metric.ERRORS, "errors rose", 0, Town.signed(EU),
                        Optional.empty()))
                .getFirst());
        var ended = new JsonObject(told(pager, "ended", new Event.AlarmEnded(DIGITS, EU, V1, Alarm.Metric.ERRORS,
                Alarm.End.ACCEPTED, "new users", 1, Optional.empty())).getFirst());

        assertThat(begun.getJsonObject("payload").getString("summary"))
                .isEqualTo("digits v1 has degraded in eu-west: errors rose");
        assertThat(ended.getString("event_action")).isEqualTo("resolve");
        assertThat(ended.getString("dedup_key")).isEqualTo(begun.getString("dedup_key"));
    }
}
