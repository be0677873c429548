package io.althing.mlflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.althing.keys.SealingKeys;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.access.Subscription;
import io.althing.registry.command.CatalogCommand;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HooksTest {
    private final BlockingQueue<JsonObject> heard = new LinkedBlockingQueue<>();
    private final HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0);
    private final TestRegion region;
    private final Client adam;
    private final String request;
    private final String path;

    HooksTest(@TempDir Path data) throws IOException {
        receiver.createContext("/", exchange -> {
            heard.add(new JsonObject(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        receiver.start();
        region = TestRegion.start(data);
        adam = new Client(region, Town.ADMIN);
        adam.model("before", "");
        request = "{'name': 'ci', 'secret': 'hidden-key', 'url': 'http://127.0.0.1:" + receiver.getAddress().getPort()
                + "/hidden-path', 'events': [{'entity': 'REGISTERED_MODEL', 'action': 'CREATED'}]}";
        path = "webhooks/" + adam.ok("POST", "webhooks", request).getJsonObject("webhook").getString("webhook_id");
    }

    @AfterEach
    void close() {
        region.close();
        receiver.stop(0);
    }

    private String next() throws InterruptedException {
        return Objects.requireNonNull(heard.poll(30, TimeUnit.SECONDS)).getJsonObject("data").getString("name");
    }

    @Test
    void a_webhook_hears_only_its_events_and_only_those_while_it_is_active() throws InterruptedException {
        adam.version("before", "s3://a", "");
        adam.model("first one", "");
        assertThat(next()).isEqualTo("first one");

        adam.ok("PATCH", path, "{'status': 'DISABLED'}");
        adam.model("unheard", "");
        adam.ok("PATCH", path, "{'status': 'ACTIVE'}");
        adam.model("second", "");
        assertThat(next()).isEqualTo("second");
    }

    @Test
    void the_secret_is_shown_to_nobody_and_the_address_only_to_admins() {
        assertThat(adam.get(path).encode()).contains("hidden-path").doesNotContain("hidden-key");
        assertThat(new Client(region, Town.OPERATOR).refused("GET", "webhooks", "")).startsWith("403");
        assertThat(
                region.store().audit().entries(0, 100).stream().map(entry -> new String(entry, StandardCharsets.UTF_8)))
                .anyMatch(entry -> entry.contains("webhook-changed")).noneMatch(entry -> entry.contains("hidden"));
    }

    private Subscription stored() {
        return region.store().read(new Consistency.Local(), state -> state.all(Table.SUBSCRIPTIONS, "")).join().value()
                .getFirst().subscription();
    }

    private void assertSealedWith(SealingKeys keys) throws InterruptedException {
        var applied = new Semaphore(0);
        try (var _ = region.store().onApplied(_ -> applied.release())) {
            while (stored().sealed().filter(sealed -> keys.isCurrent(sealed, stored().id())).isEmpty()) {
                assertThat(applied.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            }
        }
        assertThat(stored().url() + stored().secret()).doesNotContain("hidden");
    }

    @Test
    void address_and_secret_are_stored_encrypted_also_if_they_were_in_clear_or_under_a_former_key()
            throws InterruptedException {
        assertThat(stored().sealed()).isPresent();
        String url = adam.get(path).getJsonObject("webhook").getString("url");
        region.propose(Town.ADMIN, new CatalogCommand.PutWebhook(
                new Subscription(stored().id(), "ci", "", url, stored().events(), Optional.of("hidden-key"), true), "",
                0));
        assertSealedWith(Objects.requireNonNull(region.secrets.get()));

        JsonObject before = adam.get(path);
        var next = SealingKeys.of("another key".getBytes(StandardCharsets.UTF_8), List.of());
        region.secrets.updateAndGet(next::after);
        assertSealedWith(next);
        region.secrets.set(next);
        assertThat(adam.get(path)).isEqualTo(before);

        adam.model("heard", "");
        assertThat(next()).isEqualTo("heard");
        assertThat(next.open(stored().sealed().orElseThrow(), stored().id())).contains(url + "\nhidden-key");
    }

    @Test
    void a_webhook_of_a_cluster_with_other_keys_is_enabled_only_with_its_address_and_secret()
            throws InterruptedException {
        String url = adam.get(path).getJsonObject("webhook").getString("url");
        region.propose(Town.ADMIN, new CatalogCommand.PutWebhook(stored().withheld(false, Optional.empty()), "", 0));

        adam.ok("PATCH", path, "{'description': 'later'}");
        assertThat(
                List.of(adam.refused("POST", path + "/test", "{}"), adam.refused("PATCH", path, "{'status': 'ACTIVE'}"),
                        adam.refused("PATCH", path, "{'status': 'ACTIVE', 'url': '" + url + "'}")))
                .allMatch(refusal -> refusal.contains("url and secret"));

        adam.ok("PATCH", path, "{'status': 'ACTIVE', 'url': '" + url + "', 'secret': 'new'}");
        adam.model("heard", "");
        assertThat(next()).isEqualTo("heard");
    }

    @Test
    void the_longest_address_and_secret_fit_and_no_longer_ones() {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/";
        String longest = url + "€".repeat(Subscription.LONGEST_URL - url.length());
        String secret = "€".repeat(Subscription.LONGEST_SECRET);

        adam.ok("PATCH", path, "{'url': '" + longest + "', 'secret': '" + secret + "'}");

        assertThat(adam.get(path).getJsonObject("webhook").getString("url")).isEqualTo(longest);
        assertThat(adam.refused("PATCH", path, "{'secret': '" + secret + "x'}")).contains("at most 1000");
    }

    @Test
    void a_repeated_request_makes_no_second_webhook() {
        adam.ok("POST", "webhooks", request);

        assertThat(adam.get("webhooks").getJsonArray("webhooks")).hasSize(1);
    }
}
