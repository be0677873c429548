package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.serving.upstream.UpstreamRuntime;
import io.althing.web.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real MLServer behind a gateway, where one is installed. */
class RealServerTest {
    @TempDir
    Path directory = Path.of("");

    @Test
    void mlserver_which_tells_no_tensors_is_served_and_its_nan_is_its_own_failure() throws Exception {
        Optional<Path> command = command();
        assumeTrue(command.isPresent(), "no mlserver on the PATH; pip install mlserver to try it");
        int port = FreePorts.one();
        Process server = start(command.orElseThrow(), port);
        try {
            URI base = URI.create("http://127.0.0.1:" + port);
            long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
            while (!ready(base)) {
                assertThat(server.isAlive() && System.nanoTime() < deadline)
                        .as(() -> "mlserver starts: " + log()).isTrue();
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
            try (var gateway = new OutsideGateway(new UpstreamRuntime(base, Duration.ofSeconds(5)), directory)) {
                byte[] request = Files.readAllBytes(folder().resolve("clients/mlserver-parameters.http"));

                RawHttp.Answer answer = RawHttp.send(gateway.port(), request);
                RawHttp.Answer bad = RawHttp.send(gateway.port(), new String(request, StandardCharsets.ISO_8859_1)
                        .replace("\"tenant\":{\"a\":[1]}", "\"scores\":\"nan\"    ")
                        .getBytes(StandardCharsets.ISO_8859_1));

                assertThat(answer.status()).isEqualTo(200);
                assertThat(answer.body()).contains("\"id\":\"m\"", "\"shape\":[1,10]", "0.1111");
                assertThat(bad.status()).isEqualTo(502);
                assertThat(bad.body()).contains("holds null at position 0");
                assertThat(gateway.seen().getLast().failed()).isTrue();
            }
        } finally {
            server.destroy();
            server.waitFor();
        }
    }

    private static Optional<Path> command() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "mlserver")).filter(Files::isExecutable).findFirst();
    }

    private static Path folder() throws Exception {
        return Path.of(Objects.requireNonNull(RealServerTest.class.getResource("/outside/requests/index.csv")).toURI())
                .resolveSibling("");
    }

    private Process start(Path command, int port) throws Exception {
        Path models = folder().resolve("mlserver");
        ProcessBuilder server = new ProcessBuilder(command.toString(), "start", models.toString())
                .redirectErrorStream(true).redirectOutput(directory.resolve("mlserver.log").toFile());
        server.environment().putAll(Map.of("PYTHONPATH", models.toString(), "PYTHONDONTWRITEBYTECODE", "1",
                "MLSERVER_HOST", "127.0.0.1", "MLSERVER_HTTP_PORT", Integer.toString(port), "MLSERVER_GRPC_PORT",
                Integer.toString(FreePorts.one()), "MLSERVER_METRICS_PORT", Integer.toString(FreePorts.one()),
                "MLSERVER_PARALLEL_WORKERS", "0"));
        return server.start();
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("mlserver.log"));
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static boolean ready(URI base) throws InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(base.resolve("/v2/models/digits/versions/v1/ready")).build(),
                    HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }
}
