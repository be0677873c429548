package io.althing.telemetry;

import com.sun.net.httpserver.HttpServer;
import io.althing.registry.values.ModelName;
import io.althing.telemetry.prometheus.PrometheusSource;
import io.althing.web.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A real Prometheus server, which scrapes a page of meters that a test writes every second. The target has a label {@code version}, as many pods do. */
public final class RealPrometheus implements AutoCloseable {
    private static final Path BINARY = Path.of("/usr/bin/prometheus");

    private final HttpServer meters;
    private final Process server;
    private final URI address;
    private volatile byte[] page = {};

    /** Starts it; it answers a little later. */
    public RealPrometheus(Path directory) throws IOException {
        this(directory, false);
    }

    /** @param protobuf whether the page is in that format, which alone has native histograms */
    public RealPrometheus(Path directory, boolean protobuf) throws IOException {
        meters = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        meters.createContext("/metrics", exchange -> {
            byte[] body = page;
            exchange.getResponseHeaders().add("Content-Type", protobuf
                    ? "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited"
                    : "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(body.length == 0 ? 503 : 200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        meters.start();
        Path config = directory.resolve("prometheus.yml");
        Files.writeString(config, """
                global: {scrape_interval: 1s, scrape_timeout: 1s}
                scrape_configs:
                  - job_name: gateway
                    static_configs: [{targets: ["127.0.0.1:%d"], labels: {version: blue}}]
                """.formatted(meters.getAddress().getPort()));
        int port = FreePorts.one();
        address = URI.create("http://127.0.0.1:" + port);
        server = new ProcessBuilder(BINARY.toString(), "--config.file=" + config, "--enable-feature=native-histograms",
                "--storage.tsdb.path=" + directory.resolve("data"), "--web.listen-address=127.0.0.1:" + port)
                .redirectErrorStream(true).redirectOutput(directory.resolve("server.log").toFile()).start();
    }

    /** Whether there is one on this machine; installs the Debian package where that is possible. */
    public static boolean present() {
        try {
            if (!Files.isExecutable(BINARY) && "root".equals(System.getProperty("user.name"))
                    && Files.isExecutable(Path.of("/usr/bin/apt-get"))) {
                new ProcessBuilder("apt-get", "install", "-y", "--no-install-recommends", "prometheus")
                        .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start()
                        .waitFor(120, TimeUnit.SECONDS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Files.isExecutable(BINARY);
    }

    /** Where it listens. */
    public URI address() {
        return address;
    }

    /** From now on the gateway's counters stand so; four of five requests took up to 50 ms, the others up to 100. Empty: the gateway is down. */
    public void shows(Counters... arms) {
        StringBuilder text = new StringBuilder();
        for (Counters arm : arms) {
            text.append(arm.page());
        }
        shows(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    public void shows(byte[] whole) {
        page = whole.clone();
    }

    /** Waits until the server has so many of stable's requests. */
    public void await(long stable) {
        await(new PrometheusSource(PrometheusSource.Settings.ofGateway(address), HttpClient.newHttpClient(),
                InstantSource.system()), stable);
    }

    public static void await(PrometheusSource source, long stable) {
        long deadline = System.nanoTime() + Duration.ofMinutes(2).toNanos();
        while (System.nanoTime() < deadline) {
            try {
                if (source.standing(new ModelName("digits"), "stable") == stable) {
                    return;
                }
            } catch (UncheckedIOException e) {
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        throw new AssertionError("Prometheus did not scrape " + stable + " requests in time");
    }

    /** An arm's counters. */
    public record Counters(String arm, int requests, int errors, String region, String cluster) {
        /** Of an agent that names no region and no cluster. */
        public Counters(String arm, int requests, int errors) {
            this(arm, requests, errors, "", "");
        }

        String page() {
            String agent = "althing_region=\"" + region + "\",pod=\"" + cluster + "\"";
            String labels = "{model=\"digits\",version=\"1\",arm=\"" + arm + "\"," + agent;
            String named = cluster.isEmpty()
                    ? ""
                    : "althing_agent_cluster{althing_cluster=\"" + cluster + "\"," + agent + "} 1\n";
            String bucket = "althing_gateway_latency_seconds_bucket" + labels;
            return named + "althing_gateway_requests_total" + labels + "} " + requests
                    + "\nalthing_gateway_errors_total"
                    + labels + "} " + errors + "\n" + bucket + ",le=\"0.05\"} " + requests * 4 / 5 + "\n" + bucket
                    + ",le=\"0.1\"} " + requests + "\n" + bucket + ",le=\"+Inf\"} " + requests + "\n";
        }
    }

    @Override
    public void close() {
        server.destroy();
        server.onExit().orTimeout(10, TimeUnit.SECONDS).join();
        meters.stop(0);
    }
}
