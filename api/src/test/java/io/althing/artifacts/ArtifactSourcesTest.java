package io.althing.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.Artifact;
import io.althing.registry.Blob;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ArtifactSourcesTest {
    private static final Duration TIMEOUT = Duration.ofMillis(400);

    @Test
    void an_artifact_arrives_over_a_slow_line_though_it_takes_longer_than_any_pause_may(@TempDir Path data)
            throws Exception {
        byte[] file = new byte[2 << 20];
        HttpServer slow = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        slow.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, file.length);
            long begin = System.nanoTime();
            int sent = 0;
            while (sent < file.length) {
                int due = (int) Math.min(file.length, (System.nanoTime() - begin) / 600);
                exchange.getResponseBody().write(file, sent, due - sent);
                exchange.getResponseBody().flush();
                sent = due;
                LockSupport.parkNanos(5_000_000);
            }
            exchange.close();
        });
        slow.start();
        try {
            var peers = new Peers(List.of(URI.create("http://127.0.0.1:" + slow.getAddress().getPort())),
                    Optional.empty(), Optional.empty());
            var store = new ArtifactStore(data, ArtifactStore.Limits.leaving(0));
            var sources = new ArtifactSources(peers.client(TIMEOUT), peers, TIMEOUT);
            long begin = System.nanoTime();
            assertThat(sources.fetch(store, new Artifact("m", "onnx", Blob.of(file).digest(), file.length))).isTrue();
            assertThat(System.nanoTime() - begin).isGreaterThan(TIMEOUT.multipliedBy(2).toNanos());
        } finally {
            slow.stop(0);
        }
    }

    /** A silent source ends no TLS handshake; without TLS it takes the connection and gives no answer. */
    @ParameterizedTest
    @CsvSource({"https, PT0.5S, PT1M", "http, PT1M, PT0.5S"})
    void a_silent_source_is_waited_for_once_and_then_only_for_files_that_the_others_lack(String scheme,
            Duration connecting, Duration timeout, @TempDir Path data) throws Exception {
        Map<String, byte[]> files = Stream.of(new byte[]{1}, new byte[]{2}, new byte[]{3})
                .collect(Collectors.toMap(file -> "/v1/artifacts/" + Blob.of(file).digest(), file -> file));
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        files.forEach((path, file) -> other.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, file.length);
                exchange.getResponseBody().write(file);
            }
        }));
        other.start();
        try (var silent = ServerSocketChannel.open()) {
            silent.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
            var peers = new Peers(List.of(URI.create(scheme + "://127.0.0.1:" + silent.socket().getLocalPort()),
                    URI.create("http://127.0.0.1:" + other.getAddress().getPort())), Optional.empty(),
                    Optional.empty());
            var store = new ArtifactStore(data, ArtifactStore.Limits.leaving(0));
            var sources = new ArtifactSources(peers.client(connecting), peers, timeout);

            for (byte[] file : files.values()) {
                assertThat(sources.fetch(store, new Artifact("m", "onnx", Blob.of(file).digest(), 1))).isTrue();
            }
            assertThat(newConnections(silent)).isOne();

            assertThat(sources.fetch(store, new Artifact("m", "onnx", Blob.of(new byte[]{4}).digest(), 1))).isFalse();
            assertThat(newConnections(silent)).isOne();
        } finally {
            other.stop(0);
        }
    }

    private static int newConnections(ServerSocketChannel server) throws IOException {
        try (SocketChannel next = server.accept()) {
            return next == null ? 0 : 1 + newConnections(server);
        }
    }
}
