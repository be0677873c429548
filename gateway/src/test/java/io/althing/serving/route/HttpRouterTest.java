package io.althing.serving.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The user's service here does what it is told, unless it is told to be slow in raising. */
class HttpRouterTest extends TrafficRouterContract {
    private final Vertx vertx = Vertx.vertx();
    private final Map<String, JsonObject> actual = new ConcurrentHashMap<>();
    private volatile int mostWeight = 10_000;
    private volatile boolean broken;
    private final Map<String, Integer> statusByMethod = new ConcurrentHashMap<>();
    private volatile boolean copies = true;
    private volatile boolean keepsCanary;
    private volatile boolean salts = true;
    private final CompletableFuture<HttpServerRequest> unanswered = new CompletableFuture<>();
    private Optional<HttpServer> service = Optional.empty();

    @Override
    protected TrafficRouter open() {
        actual.clear();
        if (service.isEmpty()) {
            service = Optional.of(vertx.createHttpServer().requestHandler(this::serve).listen(0, "127.0.0.1").await());
        }
        return new HttpRouter(URI.create("http://127.0.0.1:" + service.get().actualPort() + "/split"),
                Duration.ofSeconds(5), fences);
    }

    @Override
    protected void tearDown() {
        vertx.close().await();
    }

    private void serve(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            if ("hanging".equals(request.getParam("model"))) {
                unanswered.complete(request);
            } else if ("quoting".equals(request.getParam("model"))) {
                request.response().setStatusCode(404).end("no route " + request.uri());
            } else if ("escaping".equals(request.getParam("model"))) {
                request.response().setStatusCode(302).end("moved to " + request.uri().replace("&", "&amp;"));
            } else if ("wordy".equals(request.getParam("model"))) {
                request.response().setStatusCode(403).end(".".repeat(490) + request.getParam("key"));
            } else if (broken) {
                request.response().setStatusCode(500).end("{\"error\":\"out of order\"}");
            } else if (statusByMethod.containsKey(request.method().name())) {
                request.response().setStatusCode(statusByMethod.getOrDefault(request.method().name(), 0))
                        .end("{\"error\":\"no such deployment\"}");
            } else if (request.method().name().equals("POST")) {
                JsonObject target = body.toJsonObject();
                JsonObject canary = target.getJsonObject("canary");
                if (canary != null && !copies) {
                    canary.remove("mirroredBasisPoints");
                }
                if (canary != null && !salts) {
                    canary.remove("salt");
                }
                if (canary != null) {
                    canary.put("weightBasisPoints", Math.min(mostWeight, canary.getInteger("weightBasisPoints")));
                }
                // many libraries write absent fields as null
                target.put("stable", target.getString("stable"));
                JsonObject before = actual.getOrDefault(target.getString("model"), new JsonObject());
                if (canary == null && keepsCanary && before.containsKey("canary")) {
                    target.put("canary", before.getJsonObject("canary").copy().put("weightBasisPoints", 0));
                }
                actual.put(target.getString("model"), target);
                request.response().end(target.toBuffer());
            } else {
                request.response().end(actual.getOrDefault(request.getParam("model"), new JsonObject()).toBuffer());
            }
        });
    }

    @Test
    void what_the_service_applied_counts_not_what_it_was_asked_for() {
        mostWeight = 300;
        router().apply(stable(3, V1));

        ActualWeights answer = router().apply(canary(4, FIRST, 500));

        assertThat(answer.canaryWeight()).isEqualTo(300);
        assertThat(answer.refusal().orElseThrow()).contains("applied something else")
                .containsSubsequence("at 3 %", "in place of", "at 5 %");
        assertThat(router().actual(DIGITS).canaryWeight()).isEqualTo(300);
    }

    @Test
    void an_address_may_have_a_query_and_its_password_is_never_shown() {
        router().apply(stable(3, V1));
        URI address = URI
                .create("http://me:secret@127.0.0.1:" + service.orElseThrow().actualPort() + "/split?env=prod");
        try (var other = new HttpRouter(address, Duration.ofSeconds(5), new MemoryFences())) {
            assertThat(other.actual(DIGITS).stable()).contains(V1);
            broken = true;
            assertThatThrownBy(() -> other.actual(DIGITS)).hasMessageNotContaining("secret");
        }
    }

    @Test
    void a_key_in_the_query_is_sent_and_never_shown() {
        router().apply(stable(3, V1));
        URI address = URI.create("http://127.0.0.1:" + service.orElseThrow().actualPort() + "/split?code=secret");
        try (var other = new HttpRouter(address, Duration.ofSeconds(5), new MemoryFences())) {
            mostWeight = 300;
            assertThat(other.apply(canary(4, FIRST, 500)).refusal().orElseThrow()).doesNotContain("secret");
            statusByMethod.put("POST", 422);
            assertThat(other.apply(stable(5, V2)).refusal().orElseThrow()).contains("/split answers 422");
            assertThatThrownBy(() -> other.actual(new ModelName("quoting")))
                    .hasMessageContaining("no route /split?…&model=quoting").hasMessageNotContaining("secret");
            service.orElseThrow().close().await();
            assertThatThrownBy(() -> other.actual(DIGITS)).hasMessageNotContaining("secret");
        }
    }

    @Test
    void a_key_is_not_shown_where_the_router_quotes_it_escaped_or_by_itself() {
        router().apply(stable(3, V1));
        URI address = URI.create("http://127.0.0.1:" + service.orElseThrow().actualPort()
                + "/split?env=prod&key=topsecret0123456789%2Ftopsecret987%3D");
        try (var other = new HttpRouter(address, Duration.ofSeconds(5), new MemoryFences())) {
            assertThatThrownBy(() -> other.actual(new ModelName("escaping")))
                    .hasMessageContaining("moved to /split?env=prod&amp;key=").hasMessageNotContaining("topsecret");
            assertThatThrownBy(() -> other.actual(new ModelName("wordy"))).hasMessageContaining("answers 403")
                    .hasMessageNotContaining("topsecret");
        }
    }

    @Test
    void a_rollback_does_not_wait_for_the_reading_of_another_model() {
        router().apply(stable(3, V2));
        var reading = CompletableFuture.supplyAsync(() -> router().actual(new ModelName("hanging")));
        HttpServerRequest question = unanswered.join();

        assertThat(router().apply(stable(4, V1)).stable()).contains(V1);

        question.response().end("{\"stable\":\"v3\"}");
        assertThat(reading.join().stable()).contains(V3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"stable\":\"v1\"}"})
    void a_service_that_restarts_and_refuses_its_target_is_no_stop_or_rollback_to_remember(String served) {
        router().apply(stable(3, V2));
        actual.put(DIGITS.value(), new JsonObject(served));
        statusByMethod.put("POST", 409);

        assertThat(router().apply(stable(3, V2)).refusal()).isPresent();

        assertThat(fences.find(DIGITS)).contains(new FenceStore.Fence(DIGITS, 3, Optional.of(V2)));
    }

    @Test
    void a_service_that_serves_nothing_may_write_null() {
        router().apply(stable(3, V1));

        ActualWeights answer = router().apply(new RouteTarget(DIGITS, 4, Optional.empty(), Optional.empty()));

        assertThat(answer.stable()).isEmpty();
        assertThat(answer.refusal()).isEmpty();
    }

    @Test
    void a_service_may_keep_a_canary_that_nobody_gets() {
        keepsCanary = true;
        router().apply(stable(3, V1));
        router().apply(canary(4, FIRST, 500));

        ActualWeights answer = router().apply(stable(5, V1));

        assertThat(answer.canary()).isEmpty();
        assertThat(answer.refusal()).isEmpty();
        assertThat(router().actual(DIGITS).canary()).isEmpty();
    }

    @Test
    void a_step_that_gives_nobody_the_canary_is_applied() {
        router().apply(stable(3, V1));
        RouteTarget nobody = canary(4, FIRST, 0);

        assertThat(router().apply(nobody).canary()).isEqualTo(nobody.canary());
    }

    @Test
    void a_service_may_write_what_is_not_there_as_empty_fields() {
        for (String canary : new String[]{"{}", "{'rollout': null, 'version': null, 'weightBasisPoints': null}",
                "{'rollout': '', 'version': '', 'weightBasisPoints': 0, 'salt': ''}"}) {
            actual.put(DIGITS.value(), new JsonObject(
                    "{'model': 'digits', 'index': 0, 'stable': '', 'canary': CANARY}".replace("CANARY", canary)
                            .replace('\'', '"')));

            ActualWeights answer = router().actual(DIGITS);

            assertThat(answer.stable()).isEmpty();
            assertThat(answer.canary()).isEmpty();
        }
    }

    @Test
    void a_service_that_copies_requests_may_leave_the_weight_of_zero_out() {
        actual.put(DIGITS.value(), new JsonObject().put("stable", V1.value()).put("canary", new JsonObject()
                .put("rollout", FIRST.value()).put("version", V2.value()).put("salt", "salt")
                .put("mirroredBasisPoints", 500)));

        assertThat(router().actual(DIGITS).canary()).contains(new CanaryShare(FIRST, V2, 500, "salt", true));
    }

    @Test
    void a_service_that_copies_no_requests_gives_the_candidate_nobody_and_says_so() {
        RouteTarget mirrored = new RouteTarget(DIGITS, 4, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 500, "salt", true)));
        assertThat(router().apply(mirrored).canary()).isEqualTo(mirrored.canary());

        copies = false;
        ActualWeights answer = router().apply(new RouteTarget(DIGITS, 5, mirrored.stable(), mirrored.canary()));

        assertThat(answer.canaryWeight()).isZero();
        assertThat(answer.refusal().orElseThrow()).contains("applied something else");
    }

    private void unanswered(RouteTarget target) {
        statusByMethod.put("POST", 504);
        assertThatThrownBy(() -> router().apply(target)).isInstanceOf(RouterUnavailableException.class);
        statusByMethod.clear();
    }

    @Test
    void a_rollback_without_an_answer_is_applied_and_remembered_once_the_service_shows_it() {
        router().apply(stable(3, V2));
        unanswered(stable(4, V1));
        assertThat(router().actual(DIGITS).index()).isEqualTo(3);

        actual.put(DIGITS.value(), new JsonObject().put("stable", "v1"));

        assertThat(router().actual(DIGITS).index()).isEqualTo(4);
        assertThat(fences.find(DIGITS)).contains(new FenceStore.Fence(DIGITS, 4, Optional.of(V1)));
        assertThat(router().apply(stable(3, V2)).stable()).contains(V1);
    }

    @Test
    void a_canary_that_leaves_after_a_target_without_an_answer_does_not_lower_the_fence() {
        router().apply(canary(3, FIRST, 500));
        unanswered(canary(4, FIRST, 2_500));

        router().apply(stable(3, V1));

        assertThat(fences.find(DIGITS)).contains(new FenceStore.Fence(DIGITS, 4, Optional.of(V1)));
    }

    @Test
    void a_service_that_is_out_of_order_is_named_with_what_it_says() {
        broken = true;
        assertThatThrownBy(() -> router().apply(stable(3, V1))).isInstanceOf(RouterUnavailableException.class)
                .hasMessageContaining("/split").hasMessageContaining("500").hasMessageContaining("out of order");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 404, 409, 410, 422})
    void a_service_that_refuses_the_way_back_by_its_status_cannot_serve_that_version(int status) {
        router().apply(stable(3, V2));
        statusByMethod.put("POST", status);

        ActualWeights answer = router().apply(stable(4, V1));

        assertThat(answer.stable()).contains(V2);
        assertThat(answer.refusal().orElseThrow()).contains(status + ": no such deployment");

        statusByMethod.clear();
        assertThat(router().apply(stable(4, V1)).stable()).contains(V1);
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 408, 429, 500, 503})
    void other_statuses_say_nothing_of_the_version(int status) {
        router().apply(stable(3, V2));
        statusByMethod.put("POST", status);

        assertThatThrownBy(() -> router().apply(stable(4, V1))).isInstanceOf(RouterUnavailableException.class);
    }

    @Test
    void a_proxy_that_answers_404_to_everything_refuses_no_version() {
        router().apply(stable(3, V2));
        statusByMethod.putAll(Map.of("POST", 404, "GET", 404));

        assertThatThrownBy(() -> router().apply(stable(4, V1))).isInstanceOf(RouterUnavailableException.class);
    }

    @Test
    void a_service_that_answers_404_for_an_unknown_model_is_told_what_to_answer() {
        statusByMethod.put("GET", 404);

        assertThatThrownBy(() -> router().actual(DIGITS)).hasMessageContaining("200 with {}");
    }

    @Test
    void an_answer_about_another_model_is_not_believed() {
        router().apply(stable(3, V1));
        actual.put(DIGITS.value(), new JsonObject().put("model", "churn").put("stable", "v9"));

        assertThatThrownBy(() -> router().actual(DIGITS)).hasMessageContaining("answers for model 'churn'");
    }

    @Test
    void a_service_that_splits_by_weight_alone_may_leave_the_salt_out() {
        salts = false;
        router().apply(stable(3, V1));
        RouteTarget target = canary(4, FIRST, 500);

        assertThat(router().apply(target).refusal()).isEmpty();
        assertThat(router().actual(DIGITS).canary()).isEqualTo(target.canary());
    }
}
