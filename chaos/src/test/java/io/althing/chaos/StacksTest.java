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
import org.junit.jupiter.params.provider.ValueSource;

/** Real servers and real clients, by {@code chaos/stacks.sh}. The first run installs them. */
@Tag("long")
class StacksTest {
    private static final OptionalInt NOT_INSTALLED = OptionalInt.of(77);

    @Test
    void one_agent_serves_onnx_mlserver_and_llama_cpp_to_the_clients_of_openai_and_triton(@TempDir Path directory)
            throws Exception {
        try (var processes = new Processes()) {
            Processes.Running script = processes.start("stacks", directory.resolve("stacks.log"),
                    List.of("./stacks.sh", "models", "" + FreePorts.consecutive(4)));
            OptionalInt exit = script.exitCode(Duration.ofMinutes(20));

            assumeTrue(!exit.equals(NOT_INSTALLED), "the real programs are not tested: " + script.output());
            assertThat(exit).as(script.output()).hasValue(0);
            assertThat(script.output()).contains("requests, none failed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"envoy", "haproxy"})
    void a_good_version_is_rolled_out_and_a_bad_one_back_behind_the_proxy_of_a_guide(String proxy,
            @TempDir Path directory) throws Exception {
        try (var processes = new Processes()) {
            Processes.Running script = processes.start("stacks", directory.resolve("stacks.log"),
                    List.of("./stacks.sh", proxy, "" + FreePorts.consecutive(10)));
            OptionalInt exit = script.exitCode(Duration.ofMinutes(10));

            assumeTrue(!exit.equals(NOT_INSTALLED), proxy + " is not tested: " + script.output());
            assertThat(exit).as(script.output()).hasValue(0);
        }
    }

    /** Other tests share the machine, so the time of a repair is only bounded here. */
    @Test
    void harm_on_kubernetes_takes_the_version_out_of_three_regions_on_three_stacks(@TempDir Path directory)
            throws Exception {
        try (var processes = new Processes()) {
            Processes.Running script = processes.start("stacks", directory.resolve("stacks.log"),
                    List.of("env", "REPAIR_MILLIS=15000", "./stacks.sh", "kubernetes"));
            OptionalInt exit = script.exitCode(Duration.ofMinutes(20));

            assumeTrue(!exit.equals(NOT_INSTALLED), "Kubernetes is not tested: " + script.output());
            assertThat(exit).as(script.output()).hasValue(0);
        }
    }
}
