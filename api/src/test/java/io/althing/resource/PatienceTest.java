package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.althing.http.Anonymous;
import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.store.ForwardingStore;
import io.althing.store.Receipt;
import io.althing.time.Poll;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** How long a node waits for callers, and how many of one caller's requests. */
@Timeout(60)
class PatienceTest {
    private static final String FILE = "x".repeat(200_000);
    private static final String DIGEST = Blob.of(FILE.getBytes(StandardCharsets.US_ASCII)).digest().value();

    /** @param heartbeat of which an upload is given 4 to get on, and an idle connection 8 */
    private static TestRegion region(Path data, Duration heartbeat) {
        var usual = Settings.on("127.0.0.1", 0);
        return TestRegion.closed(data, store -> store, new Settings(usual.host(), 0, 1, usual.maxBodyBytes(),
                usual.deadline(), usual.readySilence(), usual.readyLag(), heartbeat, Anonymous.NOTHING,
                usual.certificate(), Optional.empty()));
    }

    private static Socket connect(TestRegion region) throws IOException {
        URI base = region.base();
        var socket = new Socket(base.getHost(), base.getPort());
        socket.setSoTimeout(20_000);
        return socket;
    }

    private static Socket send(TestRegion region, String text) throws IOException {
        Socket socket = connect(region);
        write(socket, text);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String upload(Actor by, String part) {
        return "PUT /v1/artifacts/" + DIGEST + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + by.id()
                + "\r\nContent-Length: " + FILE.length() + "\r\n\r\n" + part;
    }

    /** The first line of the answer; empty if the connection ends without one. */
    private static String answer(Socket socket) throws IOException {
        var line = new StringBuilder();
        for (int next = socket.getInputStream().read(); next > 0
                && next != '\r'; next = socket.getInputStream().read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    @Test
    void an_upload_whose_sender_falls_silent_is_ended_and_leaves_nothing(@TempDir Path data) throws Exception {
        try (TestRegion region = region(data, Duration.ofMillis(100));
                Socket silent = send(region, upload(Town.OPERATOR, FILE.substring(0, 90_000)))) {
            assertThat(answer(silent)).startsWith("HTTP/1.1 408");
            try (Stream<Path> parts = Files.list(data.resolve("artifacts/incoming"))) {
                assertThat(parts).isEmpty();
            }
        }
    }

    private interface Act {
        void run() throws IOException;
    }

    /** The first thing that the log says of a failed request. */
    private static ILoggingEvent logged(Act act) throws Exception {
        var log = (Logger) LoggerFactory.getLogger("io.althing.http.Failures");
        var said = new LinkedBlockingQueue<ILoggingEvent>();
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                said.add(event);
            }
        };
        appender.start();
        log.addAppender(appender);
        log.setLevel(Level.DEBUG);
        try {
            act.run();
            return Objects.requireNonNull(said.poll(20, TimeUnit.SECONDS));
        } finally {
            log.setLevel(null);
            log.detachAppender(appender);
        }
    }

    @Test
    void an_upload_that_its_sender_breaks_off_is_no_bug_in_the_log(@TempDir Path data) throws Exception {
        try (TestRegion region = region(data, Duration.ofSeconds(15))) {
            ILoggingEvent first = logged(() -> send(region, upload(Town.OPERATOR, "x")).close());
            assertThat(first.getLevel()).as(first.getFormattedMessage()).isEqualTo(Level.DEBUG);
        }
    }

    @Test
    void downloads_that_their_reader_breaks_off_are_no_bug_and_no_longer_count(@TempDir Path data) throws Exception {
        try (TestRegion region = region(data, Duration.ofSeconds(15))) {
            try (var file = new RandomAccessFile(data.resolve("artifacts").resolve(DIGEST).toFile(), "rw")) {
                file.setLength(16 << 20);
            }
            String download = "GET /v1/artifacts/" + DIGEST + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer "
                    + Town.OPERATOR.id() + "\r\n\r\n";
            for (int i = 0; i < 257; i++) {
                ILoggingEvent early = logged(() -> send(region, download).close());
                assertThat(early.getLevel()).as(early.getFormattedMessage()).isEqualTo(Level.DEBUG);
                ILoggingEvent first = logged(() -> {
                    try (Socket reader = send(region, download)) {
                        assertThat(answer(reader)).startsWith("HTTP/1.1 200");
                    }
                });
                assertThat(first.getLevel()).as(first.getFormattedMessage()).isEqualTo(Level.DEBUG);
            }
        }
    }

    @Test
    @Tag("long")
    void a_slow_upload_gets_through_though_it_takes_longer_than_any_pause_may(@TempDir Path data) throws Exception {
        var heartbeat = Duration.ofMillis(750);
        try (TestRegion region = region(data, heartbeat);
                Socket slow = send(region, upload(Town.OPERATOR, ""))) {
            long begin = System.nanoTime();
            var sent = new AtomicInteger();
            Poll.every(Duration.ofMillis(20)).until(() -> {
                int due = (int) Math.min(FILE.length(), (System.nanoTime() - begin) / 32_000);
                write(slow, FILE.substring(sent.getAndSet(due), due));
                return due == FILE.length();
            });
            assertThat(System.nanoTime() - begin).isGreaterThan(heartbeat.multipliedBy(8).toNanos());
            assertThat(answer(slow)).startsWith("HTTP/1.1 201");
        }
    }

    @Test
    void a_connection_on_which_nothing_is_asked_is_closed_even_if_a_request_dribbles_in(@TempDir Path data)
            throws Exception {
        try (TestRegion region = region(data, Duration.ofMillis(50));
                Socket silent = connect(region);
                Socket dribbling = send(region, "GET /healthz HTTP/1.1\r\nHost: ")) {
            assertThat(answer(silent)).isEmpty();
            assertThat(answer(dribbling)).isEmpty();
        }
    }

    @Test
    void uploads_and_strangers_bodies_count_as_requests_but_keep_no_rollback_out(@TempDir Path data) throws Exception {
        String checkpoint = "POST /audit/add-checkpoint HTTP/1.1\r\nHost: x\r\nContent-Length: 60000\r\n\r\nx";
        try (TestRegion region = region(data, Duration.ofSeconds(15))) {
            for (String request : List.of(upload(Town.OPERATOR, "x"), checkpoint)) {
                List<Socket> open = new ArrayList<>();
                try {
                    for (int i = 0; i < 256; i++) {
                        open.add(send(region, request));
                    }
                    try (Socket last = send(region, request)) {
                        assertThat(answer(last)).startsWith("HTTP/1.1 429");
                    }
                    assertThat(region.as(Town.OPERATOR).post("/v1/models/absent/rollback", "{\"reason\": \"harm\"}")
                            .status())
                            .as("the same caller's rollback reaches the registry").isEqualTo(404);
                } finally {
                    for (Socket socket : open) {
                        socket.close();
                    }
                }
            }
        }
    }

    @Test
    void a_fault_that_nobody_expected_is_answered(@TempDir Path data) {
        try (TestRegion region = TestRegion.closed(data, store -> new ForwardingStore(store) {
            @Override
            public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
                throw new IllegalStateException("a bug");
            }
        }, Settings.on("127.0.0.1", 0))) {
            Reply reply = region.as(Town.OPERATOR).post("/v1/models", "{\"model\": \"digits\"}");
            assertThat(reply.status()).isEqualTo(500);
            assertThat(reply.problem()).isEqualTo("internal-error");
        }
    }

    @Test
    void a_token_that_names_two_hundred_groups_fits_into_a_request(@TempDir Path data) throws Exception {
        try (TestRegion region = region(data, Duration.ofSeconds(10))) {
            assertThat(answer(send(region, "GET /v1/models HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer "
                    + "x".repeat(20_000) + "\r\n\r\n"))).contains(" 401 ");
        }
    }
}
