package io.althing.agent.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.web.EventSource;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventReaderTest {
    private static String event(String id, String kind) {
        return "id: " + id + "\ndata: {\"type\":\"io.althing." + kind + ".v1\"}\n\n";
    }

    /** How often the agent is woken, without the call for the opening of the stream. */
    private static int wakes(String... events) throws Exception {
        var woken = new AtomicInteger(-1);
        var atEnd = new CompletableFuture<Integer>();
        var stream = new ByteArrayInputStream(String.join("", events).getBytes(StandardCharsets.UTF_8)) {
            @Override
            public void close() {
                atEnd.complete(woken.get());
            }
        };
        EventReader reader = EventReader.start(() -> new EventSource(stream), woken::incrementAndGet, "test");
        try (reader) {
            return atEnd.get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void a_rollback_of_three_regions_in_one_entry_costs_one_view() throws Exception {
        assertThat(wakes(event("5.0", "target-changed"), event("5.1", "target-changed"),
                event("5.2", "target-changed"))).isEqualTo(1);
    }

    @Test
    void each_entry_that_concerns_the_agent_wakes_it_also_after_an_event_that_does_not() throws Exception {
        assertThat(wakes(event("5.0", "target-changed"), event("6.0", "actual-reported"), event("6.1", "rollout-moved"),
                event("7.0", "actual-reported"), event("55.0", "target-changed"))).isEqualTo(3);
    }
}
