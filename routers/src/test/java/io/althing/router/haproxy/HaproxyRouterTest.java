package io.althing.router.haproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.althing.router.RouterConfig;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.Registration;
import io.althing.time.Poll;
import io.althing.web.FreePorts;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a real HAProxy that has the map and no traffic; {@code chaos/stacks.sh haproxy} sends some. */
class HaproxyRouterTest extends TrafficRouterContract {
    private static final Path HAPROXY = Path.of("/usr/sbin/haproxy");
    private static final Poll SOON = Poll.every(Duration.ofMillis(10)).atMost(Duration.ofSeconds(30));

    private final Vertx vertx = Vertx.vertx();
    private final Path data;
    private final RuntimeApi api;
    private Optional<Process> proxy = Optional.empty();

    HaproxyRouterTest(@TempDir Path data) {
        this.data = data;
        this.api = new RuntimeApi(data.resolve("api").toString(), data.resolve("splits.map"));
    }

    @BeforeAll
    static void installed() {
        assumeTrue(Files.isExecutable(HAPROXY), "haproxy is not installed");
    }

    @Override
    protected TrafficRouter open() throws Exception {
        Files.writeString(api.map(), "");
        startProxy();
        return steer();
    }

    private TrafficRouter steer() throws IOException {
        return new HaproxyConfig(List.of(api.socket()), api.map(), "127.0.0.1:" + FreePorts.consecutive(1))
                .open(new RouterConfig.Parts(fences, data, vertx, (_, _) -> Registration.NONE, _ -> {}, (_, _) -> {}))
                .router();
    }

    private void startProxy() throws Exception {
        stopProxy();
        Path config = Files.writeString(data.resolve("haproxy.cfg"), """
                global
                  stats socket %s level admin
                  maxconn 16
                frontend models
                  mode http
                  bind %s
                  http-request set-var(txn.split) path,map(%s)
                """.formatted(api.socket(), data.resolve("users"), api.map()));
        proxy = Optional.of(new ProcessBuilder(HAPROXY.toString(), "-f", config.toString()).redirectErrorStream(true)
                .redirectOutput(data.resolve("log").toFile()).start());
        assertThat(SOON.until(this::answers)).isTrue();
    }

    private boolean answers() {
        try {
            return api.entries().size() <= 1;
        } catch (IOException e) {
            return false;
        }
    }

    private void stopProxy() {
        proxy.ifPresent(process -> process.destroyForcibly().onExit().join());
    }

    @Override
    protected void tearDown() {
        stopProxy();
        vertx.close().await();
    }

    private Optional<ActualWeights> inMap() throws IOException {
        return Optional.ofNullable(api.entries().get("digits")).flatMap(entry -> Lines.split(DIGITS, entry));
    }

    @Test
    void an_edit_by_hand_is_repaired_and_named() throws Exception {
        ActualWeights placed = router().apply(canary(3, FIRST, 500));

        api.put("digits", Lines.entry(placed).replace("/500/", "/5000/"));

        assertThat(SOON.until(() -> !router().split(DIGITS).repairs().isEmpty())).isTrue();
        assertThat(inMap()).contains(placed);
        assertThat(router().split(DIGITS).repairs().getFirst().found()).contains("v1/v2/5000");
    }

    @Test
    void a_rolled_back_canary_stays_out_when_haproxy_starts_from_an_old_file() throws Exception {
        ActualWeights harmful = router().apply(canary(3, FIRST, 500));
        ActualWeights back = router().apply(stable(3, V1));
        assertThat(SOON.until(() -> Files.readString(api.map()).contains(Lines.entry(back)))).isTrue();

        Files.writeString(api.map(), "digits " + Lines.entry(harmful) + "\n");
        startProxy();

        assertThat(SOON.until(() -> inMap().equals(Optional.of(back)))).isTrue();
    }

    @Test
    void the_rollback_of_another_agent_is_followed_and_not_repaired() throws Exception {
        router().apply(canary(3, FIRST, 500));

        try (TrafficRouter other = steer()) {
            assertThat(other.actual(DIGITS).canaryWeight()).isEqualTo(500);
            other.apply(stable(3, V1));
        }

        assertThat(SOON.until(() -> router().actual(DIGITS).canary().isEmpty())).isTrue();
        assertThat(router().split(DIGITS).repairs()).isEmpty();
    }
}
