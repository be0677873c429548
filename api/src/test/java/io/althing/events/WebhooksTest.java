package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.althing.audit.Tile;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.ModelName;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.althing.store.Receipt;
import io.althing.store.StoreStatus;
import io.althing.time.Poll;
import io.althing.web.SharedSecret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WebhooksTest {
    private static final Poll SOON = Poll.every(Duration.ofMillis(5));

    private static final byte[] KEY = "a key of 24 bytes or so.".getBytes(StandardCharsets.UTF_8);
    private static final String SECRET = "whsec_" + Base64.getEncoder().encodeToString(KEY);

    private final BlockingQueue<JsonObject> told = new LinkedBlockingQueue<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private final AtomicInteger poisoned = new AtomicInteger();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final HttpClient http = HttpClient.newHttpClient();
    private HttpServer receiver;
    private TestRegion region;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        region = TestRegion.start(data);
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", this::take);
        receiver.start();
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
        http.shutdownNow();
        region.close();
    }

    private void take(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        boolean refused = refusals.getAndUpdate(left -> Math.max(0, left - 1)) > 0;
        boolean poison = new String(body, StandardCharsets.UTF_8).contains("poison");
        if (poison) {
            poisoned.incrementAndGet();
        } else if (!refused) {
            var headers = exchange.getRequestHeaders();
            String id = headers.getFirst("webhook-id");
            told.add(new JsonObject(new String(body, StandardCharsets.UTF_8)).put("signed",
                    headers.getFirst("webhook-signature")
                            .equals("v1," + sign(id + "." + headers.getFirst("webhook-timestamp") + ".", body))));
        }
        exchange.sendResponseHeaders(poison ? 400 : refused ? 503 : 204, -1);
        exchange.close();
    }

    private static String sign(String head, byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(KEY, "HmacSHA256"));
            mac.update(head.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/hook");
    }

    private static Webhook hook(String name, URI address, List<String> kinds, String secret, boolean anywhere) {
        return new Webhook(name, address, Format.CLOUDEVENTS, kinds, Optional.of(SharedSecret.of(secret)), anywhere);
    }

    private Webhooks open(List<String> kinds, boolean anywhere) {
        return new Webhooks(List.of(hook("chat", address(), kinds, SECRET, anywhere)),
                region.store(), TestRegion.NODE, http, Clock.systemUTC(), meters);
    }

    private List<JsonObject> told(int count) throws InterruptedException {
        List<JsonObject> all = new ArrayList<>();
        while (all.size() < count) {
            JsonObject next = told.poll(20, TimeUnit.SECONDS);
            assertThat(next).as("event %d", all.size()).isNotNull();
            all.add(next);
        }
        return all;
    }

    private void register(int from, int to) {
        for (int i = from; i < to; i++) {
            region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("m" + i), "", "olga"));
        }
    }

    private void awaitBeginning() throws InterruptedException {
        SOON.until(() -> next().isPresent());
    }

    private Optional<Long> next() {
        return region.store().read(new Consistency.Local(), state -> state.get(Table.DELIVERIES, "chat")).join().value()
                .map(delivery -> delivery.next());
    }

    @Test
    void the_next_leader_needs_no_full_bundle_of_unwanted_entries_which_may_lie_in_a_cold_store() throws Exception {
        try (var hooks = open(List.of("rollout-moved"), true)) {
            awaitBeginning();
            register(0, Tile.FULL);
            assertThat(SOON.atMost(Duration.ofSeconds(25)).until(() -> next().orElseThrow() >= Tile.FULL)).isTrue();
        }
    }

    @Test
    void a_receiver_that_was_down_is_told_of_each_event_once_in_order_and_signed() throws Exception {
        refusals.set(2);
        try (var first = open(List.of(), true)) {
            awaitBeginning();
            register(0, 5);
            region.propose(Town.OPERATOR, new Command.SetTag(new ModelName("m0"), "a", "b"));
            assertThat(told(5)).allMatch(event -> event.getBoolean("signed"))
                    .extracting(event -> event.getJsonObject("data").getString("model"))
                    .containsExactly("m0", "m1", "m2", "m3", "m4");
        }
        register(5, 8);
        try (var next = open(List.of(), true)) {
            List<JsonObject> later = told(3);
            while (later.getLast().getJsonObject("data").getString("model").compareTo("m7") < 0) {
                later.addAll(told(1));
            }
            assertThat(later).extracting(event -> event.getJsonObject("data").getString("model")).endsWith("m5", "m6",
                    "m7");
        }
        assertThat(told).isEmpty();
    }

    @Test
    void an_event_that_the_receiver_refuses_for_good_holds_up_no_other() throws Exception {
        try (var first = open(List.of(), true)) {
            awaitBeginning();
            register(0, 1);
            region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("poison"), "", "olga"));
            register(1, 2);
            assertThat(told(2)).extracting(event -> event.getJsonObject("data").getString("model"))
                    .containsExactly("m0", "m1");
        }
        assertThat(poisoned).hasValue(1);
        assertThat(meters.get("althing.webhook.refused").tag("webhook", "chat").counter().count()).isEqualTo(1);
    }

    @Test
    void how_long_a_receiver_has_been_behind_is_measured() throws Exception {
        refusals.set(Integer.MAX_VALUE);
        try (var hooks = open(List.of(), true)) {
            awaitBeginning();
            register(0, 1);
            var behind = meters.get("althing.webhook.behind.seconds").tag("webhook", "chat").gauge();
            SOON.until(() -> behind.value() > 0);
            refusals.set(0);
            told(1);
            SOON.until(() -> behind.value() == 0);
        }
    }

    @Test
    void what_the_receiver_does_not_want_costs_no_write() throws Exception {
        try (var hooks = open(List.of("tag-set"), true)) {
            awaitBeginning();
            long before = region.store().status().appliedIndex();
            register(0, 20);
            region.propose(Town.OPERATOR, new Command.SetTag(new ModelName("m0"), "a", "b"));
            told(1);
            assertThat(region.store().status().appliedIndex() - before).isBetween(21L, 22L);
        }
    }

    @Test
    void only_the_kinds_that_were_asked_for_are_sent() throws Exception {
        try (var hooks = open(List.of("tag-set"), true)) {
            awaitBeginning();
            register(0, 2);
            region.propose(Town.OPERATOR, new Command.SetTag(new ModelName("m0"), "a", "b"));
            assertThat(told(1).getFirst().getString("type")).isEqualTo("io.althing.tag-set.v1");
        }
    }

    @Test
    void an_address_inside_the_network_is_left_alone_unless_allowed() throws Exception {
        assertThat(hook("chat", address(), List.of(), SECRET, false).allowed()).isFalse();
        assertThat(hook("chat", URI.create("http://10.1.2.3/"), List.of(), SECRET, false)
                .allowed())
                .isFalse();
        assertThat(hook("chat", URI.create("http://192.0.2.1/"), List.of(), SECRET, false)
                .allowed())
                .isTrue();
    }

    @Test
    void a_webhook_with_an_odd_name_address_event_or_secret_is_refused() {
        assertThatThrownBy(() -> hook("Chat!", address(), List.of(), SECRET, true))
                .hasMessageContaining("Chat!");
        assertThatThrownBy(() -> hook("chat", URI.create("ftp://x/"), List.of(), SECRET, true))
                .hasMessageContaining("ftp://x/");
        assertThatThrownBy(() -> hook("chat", address(), List.of(), "whsec_%", true))
                .hasMessageContaining("no base64 after whsec_");
        assertThatThrownBy(() -> hook("chat", address(), List.of(), "whsec_", true))
                .hasMessageContaining("nothing after whsec_");
        assertThatThrownBy(() -> hook("chat", address(), List.of("rollout-move"), SECRET, true))
                .hasMessageContaining("[rollout-move], which do not exist").hasMessageContaining("rollout-moved");
    }

    @Test
    void an_address_that_is_refused_is_named_without_its_password_and_path() {
        assertThatThrownBy(() -> hook("chat", URI.create("https://ada:hush@my_host/T0/hush"), List.of(), SECRET, true))
                .hasMessageContaining("https://my_host/").hasMessageNotContaining("hush");
    }

    @Test
    void a_leader_that_returns_goes_on_from_where_the_leader_in_between_stopped() throws Exception {
        var term = new AtomicLong(1);
        var store = new ForwardingStore(region.store()) {
            @Override
            public StoreStatus status() {
                StoreStatus s = super.status();
                return new StoreStatus(s.node(), s.leader(), true, term.get(), s.lastIndex(), s.appliedIndex(),
                        s.leaderSilence(), s.age(), s.auditSize(), s.chainDigest(), s.members(), s.levels(),
                        s.fenced());
            }

            @Override
            public CompletableFuture<Receipt> proposeInTerm(Proposal proposal, long asked) {
                return super.proposeInTerm(proposal, 1);
            }
        };
        noteAllAsTold();
        register(0, 2);
        receiver.createContext("/hook", exchange -> {
            if (term.get() > 1) {
                take(exchange);
                return;
            }
            noteAllAsTold();
            term.set(3);
            register(2, 3);
            exchange.getResponseHeaders().set("Retry-After", "3600");
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
        });
        try (var hooks = new Webhooks(List.of(hook("chat", address(), List.of(), SECRET, true)), store, TestRegion.NODE,
                http, Clock.systemUTC(), meters)) {
            assertThat(told(1).getFirst().getJsonObject("data").getString("model")).isEqualTo("m2");
        }
    }

    @Test
    void a_leader_that_wakes_after_another_took_over_does_not_send_the_event_that_waited() throws Exception {
        var term = new AtomicLong(1);
        var believed = new AtomicLong(1);
        var store = new ForwardingStore(region.store()) {
            @Override
            public StoreStatus status() {
                StoreStatus s = super.status();
                return new StoreStatus(s.node(), s.leader(), true, believed.get(), s.lastIndex(), s.appliedIndex(),
                        s.leaderSilence(), s.age(), s.auditSize(), s.chainDigest(), s.members(), s.levels(),
                        s.fenced());
            }

            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                if (consistency instanceof Consistency.Linearizable) {
                    believed.set(term.get());
                }
                return super.read(consistency, query);
            }
        };
        noteAllAsTold();
        register(0, 1);
        receiver.createContext("/hook", exchange -> {
            if (term.getAndSet(3) == 1) {
                noteAllAsTold();
                register(1, 2);
                refusals.set(1);
            }
            take(exchange);
        });
        try (var hooks = new Webhooks(List.of(hook("chat", address(), List.of(), SECRET, true)), store, TestRegion.NODE,
                http, Clock.systemUTC(), meters)) {
            assertThat(told(1).getFirst().getJsonObject("data").getString("model")).isEqualTo("m1");
        }
    }

    private void noteAllAsTold() {
        region.propose(Town.node(Town.US), new Command.NoteDelivery("chat", region.store().audit().size()));
    }

    @Test
    void a_receiver_that_was_down_has_ten_minutes_from_its_first_404() {
        var retries = new Retries();
        var unknown = new Courier.Answer.HardlyEver("404", Duration.ZERO);
        assertThat(retries.after(unknown, Town.NOON)).contains(Duration.ofSeconds(1));
        assertThat(retries.after(new Courier.Answer.NotNow("503", Duration.ofDays(1)))).hasHours(1);
        Instant back = Town.NOON.plusSeconds(3_600);
        assertThat(retries.after(unknown, back)).contains(Duration.ofSeconds(4));
        assertThat(retries.after(unknown, back.plusSeconds(599))).isPresent();
        assertThat(retries.after(unknown, back.plusSeconds(600))).isEmpty();
    }

    @Test
    void a_receiver_that_takes_every_event_but_late_is_behind() throws Exception {
        noteAllAsTold();
        register(0, 2);
        BlockingQueue<Double> measured = new LinkedBlockingQueue<>();
        receiver.createContext("/hook", exchange -> {
            measured.add(meters.get("althing.webhook.behind.seconds").gauge().value());
            take(exchange);
        });
        try (var hooks = new Webhooks(List.of(hook("chat", address(), List.of(), SECRET, true)), region.store(),
                TestRegion.NODE, http, Clock.offset(Clock.systemUTC(), Duration.ofHours(1)), meters)) {
            told(2);
        }
        assertThat(measured).hasSize(2).allMatch(seconds -> seconds > 3_500);
    }
}
