package io.althing.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.local.Processes;
import io.althing.web.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real servers and real clients, by {@code chaos/stacks.sh} and {@code chaos/first-guides.sh}. The first run installs them. */
@Tag("long")
class StacksTest {
    private static final OptionalInt NOT_INSTALLED = OptionalInt.of(77);

    private final Path log;

    StacksTest(@TempDir Path directory) {
        log = directory.resolve("stacks.log");
    }

    @ParameterizedTest
    @ValueSource(strings = {"models", "envoy", "haproxy", "argo-flagger", "kubernetes"})
    void the_guide_of_a_stack_holds(String stack) throws Exception {
        holds(stack, "");
    }

    @Test
    @Tag("soak")
    void the_first_guides_and_the_everyday_ones_hold() throws Exception {
        passes("the manual", List.of("env", "-u", "LLM_URL", "./first-guides.sh", "" + FreePorts.consecutive(31)));
    }

    @ParameterizedTest
    @CsvSource({"envoy, weights", "haproxy, weights", "envoy, probation", "haproxy, probation"})
    @Tag("soak")
    void a_longer_run_behind_a_proxy_holds(String stack, String run) throws Exception {
        holds(stack, run);
    }

    /** Other tests share the machine, so the time of a repair is not judged here. */
    private void holds(String stack, String run) throws Exception {
        passes(stack,
                List.of("env", "REPAIR_MILLIS=120000", "./stacks.sh", stack, "" + FreePorts.consecutive(10), run));
    }

    private void passes(String subject, List<String> command) throws Exception {
        try (var processes = new Processes()) {
            Processes.Running script = processes.start("stacks", log, command);
            OptionalInt exit = script.exitCode(Duration.ofMinutes(20));

            assumeTrue(!exit.equals(NOT_INSTALLED), subject + " is not tested: " + script.output());
            assertThat(exit).as(script.output()).hasValue(0);
        }
    }
}
