package io.althing.cli.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.RolloutStatus;
import io.althing.cli.WholeAnswers;
import io.althing.client.JsonNodes;
import io.althing.registry.Rollout.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LongWaitsTest {
    private final AtomicLong clock = new AtomicLong();
    private final LongWaits waits = new LongWaits(clock::get);
    private State shownState = State.RUNNING;
    private boolean loading;

    private List<String> told(int step, String rule, String detail, String... cautions) {
        ObjectNode whole = JsonNodes.object();
        whole.putObject("rollout").put("version", "v2");
        whole.putArray("parts").addObject().put("region", "eu").put("step", step);
        ObjectNode wait = whole.putObject("waits").putObject("eu").put("rule", rule).put("detail", detail);
        if (detail.endsWith(" s more")) {
            wait.put("brief", "waits");
        }
        Stream.of(cautions).forEach(wait.putArray("cautions")::add);
        return waits.begun(WholeAnswers.of(RolloutStatus.class, whole.toString()), Optional.of(shownState),
                _ -> loading);
    }

    @ParameterizedTest
    @CsvSource({"evidence, 1", "bake, 1", "unconfirmed, 1", "finished-here, 0"})
    void a_usual_wait_is_told_once_if_it_lasts(String rule, int lines) {
        assertThat(told(0, rule, "waits 7200 s more")).isEmpty();
        clock.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(told(0, rule, "waits 7190 s more")).isEmpty();
        clock.addAndGet(Duration.ofSeconds(10).toNanos());
        assertThat(told(0, rule, "waits 7180 s more")).hasSize(lines);
        assertThat(told(0, rule, "waits 7179 s more")).isEmpty();
        assertThat(told(2, rule, "waits 7179 s more")).as("at the next step").isEmpty();
    }

    @Test
    void a_region_that_loads_the_version_is_not_offered_for_leaving_until_it_stops_saying_so() {
        String detail = "eu has not confirmed yet; if its agent stays away, go on without eu";
        loading = true;
        assertThat(told(0, "unconfirmed", detail)).isEmpty();
        clock.addAndGet(Duration.ofSeconds(15).toNanos());
        assertThat(told(0, "unconfirmed", detail)).containsExactly("eu is loading v2");
        assertThat(told(0, "unconfirmed", detail)).isEmpty();
        loading = false;
        assertThat(told(0, "unconfirmed", detail)).containsExactly(detail);
    }

    @Test
    void of_a_pause_only_the_cautions_are_told_once_the_pause_is_shown() {
        assertThat(told(0, "not-running", "paused", "mind the abort")).isEmpty();
        shownState = State.PAUSED;
        assertThat(told(0, "not-running", "paused", "mind the abort")).containsExactly("mind the abort");
        assertThat(told(0, "not-running", "paused and frozen", "mind the abort")).isEmpty();
        assertThat(told(0, "not-running", "paused", "read agent b", "mind the abort")).containsExactly("read agent b");
    }

    @Test
    void a_second_wait_of_the_same_kind_is_told_and_a_countdown_is_not() {
        assertThat(told(0, "person", "waits")).hasSize(1);
        assertThat(told(2, "person", "waits")).hasSize(1);
        assertThat(told(2, "frozen", "until 2030-01-01")).hasSize(1);
        assertThat(told(2, "frozen", "until 2030-01-08")).hasSize(1);
        assertThat(told(2, "failing", "for 20 s more")).hasSize(1);
        assertThat(told(2, "failing", "for 10 s more")).isEmpty();
    }
}
