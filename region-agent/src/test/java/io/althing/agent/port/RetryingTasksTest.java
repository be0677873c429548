package io.althing.agent.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AgentTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryingTasksTest {
    private final RetryingTasks retries = new RetryingTasks();

    private static AgentTime at(long millis) {
        return new AgentTime(Duration.ofMillis(millis).toNanos(), Instant.EPOCH.plusMillis(millis));
    }

    @Test
    void what_fails_is_told_and_tried_again_after_pauses_that_grow() {
        var tries = new AtomicInteger();
        for (long t = 0; t < 60_000; t += 50) {
            retries.attempt("judging", at(t), () -> {
                tries.incrementAndGet();
                throw new ArithmeticException("long overflow");
            });
        }
        assertThat(tries.get()).isBetween(8, 14);
        assertThat(retries.all()).containsExactly("judging fails since 1970-01-01T00:00:00Z: long overflow");

        retries.attempt("judging", at(80_000), () -> {});
        assertThat(retries.all()).isEmpty();
    }

    @Test
    void no_error_of_any_kind_ends_the_agents_pass() {
        for (Error error : List.of(new OutOfMemoryError("Java heap space"), new StackOverflowError(),
                new NoClassDefFoundError("x"), new AssertionError("a bug"))) {
            retries.always("judging", at(0), () -> {
                throw error;
            });
            assertThat(retries.all()).hasSize(1);
        }
    }

    @Test
    void a_fault_in_a_plan_is_over_when_the_next_plan_has_none() {
        retries.planned(Map.of("rollout 1", new IllegalStateException("no such step")), at(0));
        assertThat(retries.all()).singleElement().asString().startsWith("plan for rollout 1 fails")
                .endsWith("no such step");
        retries.planned(Map.of(), at(50));
        assertThat(retries.all()).isEmpty();
    }
}
