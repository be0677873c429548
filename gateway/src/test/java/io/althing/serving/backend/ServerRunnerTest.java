package io.althing.serving.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.openai.OpenAiSettings;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.Remote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class ServerRunnerTest {
    @TempDir
    Path directory = Path.of("");

    /** A server of the Open Inference Protocol that may take so long to start. */
    public static Backend.Server server(String upstream, Duration loading, String... command) {
        return new Backend.Server(Protocol.OIP, URI.create(upstream), List.of(command), Optional.empty(),
                Optional.empty(), Duration.ofSeconds(5), OptionalInt.empty(), loading, OpenAiSettings.USUAL);
    }

    private static WantedVersion reference(Optional<String> reference) {
        return new WantedVersion(new ModelName("prices"), new VersionId("v1"), Optional.empty(), ModelSchema.UNKNOWN,
                new Registration(reference, Map.of(), Map.of()));
    }

    /** The path and the credentials of each request that a server gets while the version is loaded. */
    private List<String> asked(String path, Optional<String> servedAs, Optional<String> reference) throws Exception {
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI().getRawPath() + " " + exchange.getRequestHeaders().get("Authorization"));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[]{'{', '}'});
            exchange.close();
        });
        server.start();
        var backend = new Backend.Server(Protocol.OIP,
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path), List.of(), servedAs,
                Optional.of(Files.writeString(directory.resolve("token"), "open-sesame\n")), Duration.ofSeconds(5),
                OptionalInt.empty(), Duration.ofMinutes(1), OpenAiSettings.USUAL);
        try (var runners = new Runners(directory.resolve("servers"));
                LoadedModel _ = runners.of(backend).load(reference(reference))) {
            return asked;
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', , , /v2/models/prices/versions/v1", "/$version/, , , /v1/v2/models/prices",
            "'', $model-$version, , /v2/models/prices-v1", "'', other, team/big one, /v2/models/team%2Fbig%20one",
            "/$reference, mine, a/$model?, /a%2F%24model%3F/v2/models/mine"})
    void a_version_is_asked_under_its_servers_name_with_the_credentials_of_the_file(String path, String servedAs,
            String reference, String wanted) throws Exception {
        assertThat(asked(path, Optional.ofNullable(servedAs), Optional.ofNullable(reference)))
                .contains(wanted + "/ready [Bearer open-sesame]").allMatch(line -> line.endsWith("open-sesame]"));
    }

    private void load(Backend backend, Optional<String> reference) throws IOException, ModelLoadException {
        try (var runners = new Runners(directory.resolve("servers"))) {
            runners.of(backend).load(reference(reference)).close();
        }
    }

    @Test
    void a_reference_reaches_a_command_as_one_word_and_never_as_an_option() {
        Path told = directory.resolve("told");
        Backend backend = server("http://127.0.0.1:$port", Duration.ofMinutes(1), "sh", "-c",
                "printf %s \"$1\" > \"$2\"", "$port", "$reference", told.toString());

        assertThatThrownBy(() -> load(backend, Optional.of("team/llm:7 $port"))).hasMessageContaining("exit code 0");
        assertThat(told).hasContent("team/llm:7 $port");
        assertThatThrownBy(() -> load(backend, Optional.of("--help"))).hasMessageContaining("begins with a dash");
        assertThatThrownBy(() -> load(backend, Optional.empty())).hasMessageContaining("it is no reference");
    }

    @Test
    void a_started_server_of_language_models_has_the_versions_weights_under_whatever_name() throws Exception {
        var backend = new Backend.Server(Protocol.OPENAI, URI.create("http://127.0.0.1:$port/v1"),
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                        "-cp", System.getProperty("java.class.path"), ChatServer.class.getName(), "$port"),
                Optional.empty(), Optional.empty(), Duration.ofSeconds(30), OptionalInt.empty(), Duration.ofMinutes(1),
                OpenAiSettings.USUAL);
        var wanted = new WantedVersion(new ModelName("chat"), new VersionId("v1"),
                Files.writeString(directory.resolve("small.gguf"), "GGUF"), ModelSchema.UNKNOWN);

        try (var runners = new Runners(directory.resolve("servers"));
                LoadedModel model = runners.of(backend).load(wanted)) {
            assertThat(((Remote) model).missing()).isEmpty();
        }
    }

    /** Lists one model, and answers everything. */
    static final class ChatServer {
        private ChatServer() {}

        public static void main(String[] arguments) throws IOException {
            byte[] answer = """
                    {"data": [{"id": "mine"}], "choices": [{"message": {"content": "Hi"}, "finish_reason": "stop"}]}"""
                    .getBytes(StandardCharsets.UTF_8);
            HttpServer server = HttpServer
                    .create(new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])), 0);
            server.createContext("/v1", exchange -> {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, answer.length);
                exchange.getResponseBody().write(answer);
                exchange.close();
            });
            server.start();
        }
    }

    @Test
    void a_reference_is_refused_where_files_are_needed() {
        assertThatThrownBy(
                () -> load(server("http://127.0.0.1:$port", Duration.ofMinutes(1), "serve", "$file", "$port"),
                        Optional.of("x")))
                .hasMessageContaining("it has no files");
        assertThatThrownBy(() -> load(new Backend.Onnx(1 << 30, Duration.ofSeconds(1)), Optional.of("x")))
                .hasMessageContaining("name its server in `backends`");
    }

    @Test
    void a_server_that_is_not_ready_in_its_time_is_ended_and_given_up() {
        Backend slow = server("http://127.0.0.1:$port", Duration.ZERO, "sh", "-c", "exec sleep 60", "$port");

        assertThatThrownBy(() -> load(slow, Optional.empty())).hasMessageContaining("raise loadSeconds")
                .isInstanceOfSatisfying(ModelLoadException.class, e -> assertThat(e.lasting()).isTrue());
        assertThat(directory.resolve("servers")).isEmptyDirectory();
    }
}
