package io.althing.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Blob;
import io.althing.web.Peers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class ArtifactSourcesTest {
    private static final Duration TIMEOUT = Duration.ofMillis(400);
    private static final Duration AMPLE = Duration.ofSeconds(20);
    private static final byte[] FILE = new byte[200_000];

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
            var sources = new ArtifactSources(peers.client(AMPLE), peers, TIMEOUT, () -> 600 * received(data));
            assertThat(sources.fetch(store, new Artifact("m", "onnx", Blob.of(file).digest(), file.length))).isTrue();
        } finally {
            slow.stop(0);
        }
    }

    /** A silent source ends no TLS handshake; without TLS it takes the connection and gives no answer. */
    @ParameterizedTest
    @CsvSource({"https, PT2S, PT1M", "http, PT1M, PT2S"})
    @Tag("long")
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

    @Test
    @Timeout(20)
    void a_source_that_hangs_on_an_open_connection_is_left_for_one_that_answers(@TempDir Path data) throws Exception {
        assertThat(fetches(data, Duration.ofDays(1), exchange -> {}, ArtifactSourcesTest::give)).isTrue();
    }

    @Test
    void a_source_that_was_late_is_asked_again_if_no_other_has_the_file(@TempDir Path data) throws Exception {
        var busy = new AtomicBoolean(true);
        assertThat(fetches(data, Duration.ofMinutes(1), exchange -> {
            if (!busy.get()) {
                give(exchange);
            }
        }, exchange -> {
            busy.set(false);
            exchange.sendResponseHeaders(404, -1);
        })).isTrue();
    }

    @Test
    @Timeout(20)
    void a_source_that_stops_in_the_middle_of_a_file_is_waited_for_once(@TempDir Path data) throws Exception {
        var now = new AtomicLong();
        LongSupplier clock = () -> now.accumulateAndGet(received(data) < FILE.length / 2 ? 0 : TIMEOUT.toNanos(),
                Math::max);
        assertThat(fetches(data, peers -> new ArtifactSources(peers.client(AMPLE), peers, TIMEOUT, clock), () -> {},
                exchange -> {
                    exchange.sendResponseHeaders(200, FILE.length);
                    exchange.getResponseBody().write(FILE, 0, FILE.length / 2);
                    exchange.getResponseBody().flush();
                }, ArtifactSourcesTest::give)).isTrue();
    }

    @Test
    @Timeout(20)
    void a_file_that_waits_for_a_hanging_source_lets_other_files_go_first(@TempDir Path data) throws Exception {
        var idle = new CompletableFuture<Boolean>();
        assertThat(fetches(data, waiting(Duration.ofDays(1)), () -> idle.complete(true), exchange -> {
            if (idle.completeOnTimeout(false, 10, TimeUnit.SECONDS).join()) {
                give(exchange);
            }
        })).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"401, 1", "403, 1", "429, 1", "502, 1", "404, 0"})
    void a_source_that_refuses_files_is_named_once_and_one_that_lacks_them_is_not(int status, int named,
            @TempDir Path data) throws Exception {
        HttpServer source = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
                exchange -> exchange.sendResponseHeaders(status, -1));
        source.start();
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(ArtifactSources.class);
        lines.start();
        log.addAppender(lines);
        try {
            var address = URI.create("http://127.0.0.1:" + source.getAddress().getPort());
            var peers = new Peers(List.of(address), Optional.empty(), Optional.empty());
            var sources = new ArtifactSources(peers.client(AMPLE), peers, AMPLE, () -> 0);
            var store = new ArtifactStore(data, ArtifactStore.Limits.leaving(0));
            for (byte[] file : List.of(FILE, new byte[1])) {
                assertThat(sources.fetch(store, new Artifact("m", "onnx", Blob.of(file).digest(), 1))).isFalse();
            }
            assertThat(lines.list).extracting(ILoggingEvent::getFormattedMessage)
                    .filteredOn(line -> line.contains(address + " answers " + status)).hasSize(named);
        } finally {
            log.detachAppender(lines);
            source.stop(0);
        }
    }

    private static Function<Peers, ArtifactSources> waiting(Duration timeout) {
        return peers -> new ArtifactSources(peers.client(Duration.ofSeconds(1)), peers, timeout);
    }

    /** A clock made of this stands still while the machine is busy. */
    private static long received(Path data) {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void give(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, FILE.length);
            exchange.getResponseBody().write(FILE);
        }
    }

    private static boolean fetches(Path data, Duration timeout, HttpHandler... inOrder) throws Exception {
        return fetches(data, waiting(timeout), () -> {}, inOrder);
    }

    private static boolean fetches(Path data, Function<Peers, ArtifactSources> sources, Runnable idle,
            HttpHandler... inOrder)
            throws Exception {
        List<HttpServer> servers = new ArrayList<>();
        try {
            for (HttpHandler handler : inOrder) {
                servers.add(
                        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler));
                servers.getLast().start();
            }
            var peers = new Peers(servers.stream()
                    .map(server -> URI.create("http://127.0.0.1:" + server.getAddress().getPort())).toList(),
                    Optional.empty(), Optional.empty());
            return sources.apply(peers).fetch(
                    new ArtifactStore(data, ArtifactStore.Limits.leaving(0)),
                    new Artifact("m", "onnx", Blob.of(FILE).digest(), FILE.length), idle);
        } finally {
            servers.forEach(server -> server.stop(0));
        }
    }

    private static int newConnections(ServerSocketChannel server) throws IOException {
        try (SocketChannel next = server.accept()) {
            return next == null ? 0 : 1 + newConnections(server);
        }
    }

    @Test
    @Timeout(20)
    void a_hanging_source_is_left_once_another_one_has_got_the_file(@TempDir Path data) throws Exception {
        var uploaded = new AtomicBoolean();
        assertThat(fetches(data, Duration.ofDays(1), exchange -> {
            if (uploaded.get() && exchange.getRequestMethod().equals("GET")) {
                give(exchange);
            } else {
                exchange.sendResponseHeaders(uploaded.get() ? 200 : 404, -1);
            }
        }, exchange -> uploaded.set(true))).isTrue();
    }
}
