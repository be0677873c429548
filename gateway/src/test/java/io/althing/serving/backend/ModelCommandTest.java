package io.althing.serving.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.onnx.ModelProcessesTest;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelCommandTest {
    private static final ModelName PRICES = new ModelName("prices");
    private static final VersionId V1 = new VersionId("v1");
    private static final InferRequest QUESTION = InferRequest.of(new Tensor.Floats("x", new long[]{1}, new float[]{1}));

    @TempDir
    Path directory = Path.of("");

    /** Somebody's model server: it has a name of its own for its model, and answers with what its file says. */
    static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws IOException {
            String price = Files.readString(Path.of(arguments[0]));
            HttpServer server = HttpServer
                    .create(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1])), 0);
            server.createContext("/v2/models/mine", exchange -> {
                exchange.getRequestBody().readAllBytes();
                byte[] answer = ("{\"inputs\":[{\"name\":\"x\",\"datatype\":\"FP32\",\"shape\":[-1]}],\"outputs\":[{\"name\":\"y\","
                        + "\"datatype\":\"FP32\",\"shape\":[1],\"data\":[" + price + "]}]}")
                        .getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
                exchange.close();
            });
            server.start();
        }
    }

    private Runners runners() throws IOException {
        return new Runners(directory.resolve("servers"));
    }

    private LoadedModel load(Runners runners, String mainClass) throws IOException, ModelLoadException {
        Path file = Files.writeString(directory.resolve("price.txt"), "7.5");
        return runners.of(ServerRunnerTest.server("http://127.0.0.1:$port/v2/models/mine", Duration.ofMinutes(1),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), mainClass, "$file", "$port"))
                .load(new WantedVersion(PRICES, V1, file, ModelSchema.UNKNOWN));
    }

    @Test
    void a_server_started_by_a_command_is_asked_started_again_when_it_ends_and_ended_with_its_model() throws Exception {
        try (Runners runners = runners()) {
            ProcessHandle second;
            try (LoadedModel model = load(runners, Server.class.getName())) {
                assertThat(answer(model)).containsExactly(7.5f);
                ProcessHandle first = servers().getFirst();
                first.destroyForcibly();
                first.onExit().get(20, TimeUnit.SECONDS);
                ModelProcessesTest.awaitAnswer(model, QUESTION);
                second = servers().getFirst();
            }
            second.onExit().get(20, TimeUnit.SECONDS);
        }
    }

    private List<ProcessHandle> servers() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("servers"))) {
            return files.flatMap(file -> ProcessHandle.of(Long.parseLong(file.getFileName().toString())).stream())
                    .toList();
        }
    }

    @Test
    void servers_that_outlived_a_killed_agent_are_ended_at_its_next_start() throws Exception {
        Path remembered = directory.resolve("servers");
        try (Runners killed = runners(); LoadedModel model = load(killed, Server.class.getName())) {
            assertThat(answer(model)).containsExactly(7.5f);
            ProcessHandle server = servers().getFirst();
            assertThat(StartedServers.open(remembered)).isNotNull();

            server.onExit().get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    void a_process_is_asked_to_end_as_the_worker_of_a_dead_server_but_not_for_having_the_id_of_an_earlier_one()
            throws Exception {
        Path remembered = Files.createDirectory(directory.resolve("servers"));
        Process others = new ProcessBuilder("sleep", "60").start();
        try {
            Files.writeString(remembered.resolve("" + others.pid()), others.pid() + " 2026-01-01T00:00:00Z\ntorn");

            StartedServers started = StartedServers.open(remembered);

            assertThat(others.isAlive()).isTrue();
            assertThat(remembered).isEmptyDirectory();

            // the note of a server of which only a worker is left
            ProcessHandle server = ProcessHandle.current();
            started.note(others.toHandle());
            Files.move(remembered.resolve("" + others.pid()), remembered.resolve("" + server.pid()));

            started.end(server).get(20, TimeUnit.SECONDS);

            assertThat(others.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(others.exitValue()).as("ended by SIGTERM, which a wrapper can pass on").isEqualTo(128 + 15);
            assertThat(remembered).isEmptyDirectory();
        } finally {
            others.destroyForcibly();
        }
    }

    @Test
    void servers_end_with_the_agent_even_if_their_models_were_not_closed() throws Exception {
        Runners runtime = runners();
        assertThat(answer(load(runtime, Server.class.getName()))).containsExactly(7.5f);
        ProcessHandle server = servers().getFirst();

        runtime.close();

        server.onExit().get(20, TimeUnit.SECONDS);
    }

    private static float[] answer(LoadedModel model) throws InferenceException {
        return ((Tensor.Floats) model.infer(QUESTION).getFirst()).values();
    }

    @Test
    void a_command_that_ends_before_it_answers_is_named_with_its_exit_code() throws Exception {
        try (Runners runners = runners()) {
            assertThatThrownBy(() -> load(runners, "nowhere.ToBeFound"))
                    .isInstanceOf(ModelLoadException.class).hasMessageContaining("it ended with exit code 1");
        }
    }

    @Test
    void servers_that_start_together_get_different_ports() throws Exception {
        try (var runtime = new ModelCommand(directory.resolve("servers"))) {
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < 1000; i++) {
                ports.add(runtime.freePort());
            }

            assertThat(ports).doesNotHaveDuplicates();
        }
    }

    @Test
    void a_command_that_is_not_told_its_port_is_refused() {
        assertThatThrownBy(
                () -> Backend.Server.require(URI.create("http://127.0.0.1:8080"), List.of("mlserver", "start")))
                .hasMessageContaining("both must name $port");
    }
}
