package io.althing.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.client.ApiClient;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proxy of us-east shows a maintenance page; eu-west has only the file "held", and limits the first request for it. */
class BackupRunTest {
    private final HttpServer proxies = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger askedInVain = new AtomicInteger();
    private final List<String> said = new ArrayList<>();
    private final Path dir;

    BackupRunTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        proxies.createContext("/us-east/", exchange -> {
            try (exchange) {
                askedInVain.incrementAndGet();
                exchange.getResponseHeaders().set("Retry-After", "0");
                exchange.sendResponseHeaders(503, -1);
            }
        });
        var requests = new AtomicInteger();
        proxies.createContext("/eu-west/v1/artifacts/" + Sha256.of("held"), exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Retry-After", "0");
                exchange.sendResponseHeaders(requests.getAndIncrement() == 0 ? 429 : 200, 0);
                exchange.getResponseBody().write("held".getBytes(StandardCharsets.UTF_8));
            }
        });
        proxies.start();
    }

    @AfterEach
    void stop() {
        proxies.stop(0);
    }

    private Map<String, Long> copy(String... files) throws IOException {
        return copy(dir.resolve("part"), files);
    }

    private Map<String, Long> copy(Path part, String... files) throws IOException {
        List<ApiClient.Place> places = Stream.of("us-east", "eu-west").map(region -> new ApiClient.Place(region,
                URI.create("http://127.0.0.1:" + proxies.getAddress().getPort() + "/" + region))).toList();
        var run = new BackupRun(new Backups(new DirectoryStorage(dir.resolve("place")), said::add),
                new ApiClient(places, Optional.empty()), InstantSource.system());
        Map<String, Long> stored = new HashMap<>();
        run.copy(Stream.of(files).map(file -> new NamedFile(Sha256.of(file), file, Optional.empty(), true)).toList(),
                stored, part);
        return stored;
    }

    @Test
    void a_file_that_only_a_region_in_maintenance_has_does_not_end_the_wait_for_another_regions_rate_limit()
            throws IOException {
        assertThat(copy("only in us-east", "held")).containsOnlyKeys(Sha256.of("held").value());
    }

    @Test
    void a_file_that_cannot_be_written_here_is_left_out_and_blamed_on_no_region() throws IOException {
        Path part = dir.resolve("gone").resolve("part");

        assertThat(copy(part, "held")).isEmpty();
        assertThat(said).hasSize(2).last().asString().startsWith("  " + part);
    }

    @Test
    void a_region_in_maintenance_delays_only_one_file() throws IOException {
        assertThat(copy("first", "second", "third")).isEmpty();
        assertThat(askedInVain).hasValue(6 + 1 + 1);
    }
}
