package io.althing.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class LogLinesTest {
    private final Logger logger = new LoggerContext().getLogger("io.althing.agent.ActionExecutor");
    private final LogLines.Repeats repeats = new LogLines.Repeats();

    private LoggingEvent event(long seconds, String message, Object... arguments) {
        var event = new LoggingEvent("", logger, Level.WARN, message, null, arguments);
        event.setTimeStamp(seconds * 1000);
        return event;
    }

    @Test
    void a_thousand_lines_of_one_cause_are_one_line_a_minute_and_say_how_many_they_were() {
        long written = 0;
        for (int second = 0; second < 1000; second++) {
            if (repeats.decide(event(second, "eu-west did not answer within {} ms", second)) != FilterReply.DENY) {
                written++;
            }
        }
        assertThat(written).isEqualTo(5);
        LoggingEvent next = event(2000, "eu-west did not answer within {} ms", 7);
        assertThat(repeats.decide(next)).isEqualTo(FilterReply.NEUTRAL);
        assertThat(new LogLines.Words().convert(next))
                .matches("eu-west did not answer within 7 ms \\(and \\d+ times .*");
    }

    @Test
    void a_reason_of_several_lines_begins_no_entry_of_its_own() {
        assertThat(new LogLines.Indented().convert(event(0, "paused: {}", "tests fail\r\nError: timeout")))
                .isEqualTo("paused: tests fail\n  Error: timeout");
    }

    @Test
    void a_warning_is_written_again_after_a_clock_that_was_ahead_is_set() {
        assertThat(repeats.decide(event(86_400, "eu-west did not answer"))).isEqualTo(FilterReply.NEUTRAL);
        assertThat(repeats.decide(event(0, "eu-west did not answer"))).isEqualTo(FilterReply.NEUTRAL);
        assertThat(repeats.decide(event(1, "eu-west did not answer"))).isEqualTo(FilterReply.DENY);
    }

    @Test
    void other_causes_and_other_regions_are_written_at_once() {
        assertThat(repeats.decide(event(0, "{} did not answer", "eu-west"))).isEqualTo(FilterReply.NEUTRAL);
        assertThat(repeats.decide(event(0, "{} did not answer", "us-east"))).isEqualTo(FilterReply.NEUTRAL);
        assertThat(repeats.decide(event(1, "{} did not answer", "us-east"))).isEqualTo(FilterReply.DENY);
    }

    @Test
    void a_version_is_named_without_the_form_java_keeps_it_in() {
        String line = new LogLines.Words().convert(
                event(0, "model {} is served as stable {} and canary {}", "digits", Optional.of("v1"),
                        Optional.empty()));
        assertThat(line).isEqualTo("model digits is served as stable v1 and canary none");
    }

    @Test
    void programs_find_in_json_what_a_line_is_about() {
        var event = event(0, "the analysis of rollout {} in {} goes on", new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAV"),
                new Region("eu-west"));
        event.addKeyValuePair(new KeyValuePair("request", "abc"));
        event.setTimeStamp(0);
        assertThat(new JsonLines().doLayout(event)).startsWith("{\"time\":\"1970-01-01T00:00:00Z\",\"level\":\"WARN\"")
                .contains("\"rollout\":\"01ARZ3NDEKTSV4RRFFQ69G5FAV\",\"region\":\"eu-west\",\"request\":\"abc\"}\n");
    }
}
