package io.althing.serving.gateway;

import static io.althing.raft.RaftTestCluster.await;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static io.althing.serving.route.TrafficRouterContract.canary;
import static io.althing.serving.route.TrafficRouterContract.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.serving.hosting.Admission;
import io.althing.serving.hosting.VersionBed;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.time.Poll;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A candidate on all traffic that misbehaves in every way must not cost one request. */
class GatewayFallbackTest {
    @TempDir
    Path directory = Path.of("");
    @AutoClose
    private final GatewayBed bed = GatewayBed.hasty();

    @BeforeEach
    void start() throws Exception {
        bed.start(directory);
        bed.gateway().apply(stable(1, V1));
        bed.gateway().apply(canary(2, FIRST, 10_000));
    }

    private void assertRepliedByStable(String why) throws Exception {
        HttpResponse<String> answer = bed.infer();
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(GatewayBed.version(answer)).isEqualTo("v1");
        assertThat(GatewayBed.header(answer, "althing-arm")).isEqualTo("canary");
        assertThat(GatewayBed.header(answer, "althing-fallback")).isEqualTo(why);
    }

    private void assertAnsweredByStable(String why) throws Exception {
        int before = bed.seen().size();
        assertRepliedByStable(why);
        await("the report of the request", () -> bed.seen().size() > before);
        GatewayBed.Seen seen = bed.seen().getLast();
        assertThat(seen.key().version()).isEqualTo(V2);
        assertThat(seen.request().failed()).isTrue();
        assertThat(seen.request().servedBy()).contains(V1);
    }

    @Test
    void a_candidate_that_fails_is_answered_for_by_stable_and_counted_as_failed() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.FAILS);
        assertAnsweredByStable("failed");
        bed.models().mood(V2, FakeModels.Mood.THROWS);
        assertAnsweredByStable("failed");
    }

    @Test
    void a_score_that_is_no_number_is_a_failure_of_the_version_that_gave_it() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.GIVES_NAN);
        assertAnsweredByStable("failed");

        bed.models().mood(V1, FakeModels.Mood.GIVES_NAN);
        HttpResponse<String> answer = bed.infer();

        assertThat(answer.statusCode()).isEqualTo(500);
        assertThat(answer.body()).contains("output 'output' is no number (NaN or Infinity) at position");
        assertThat(bed.seen().getLast().request().failed()).isTrue();
        assertThat(bed.seen().getLast().request().servedBy()).isEmpty();
    }

    @Test
    void a_model_that_does_not_read_missing_values_is_not_blamed_for_those_that_callers_send() throws Exception {
        bed.models().mood(V1, FakeModels.Mood.GIVES_NAN);
        bed.models().mood(V2, FakeModels.Mood.GIVES_NAN);
        String row = "null" + ", 0.5".repeat(63);

        HttpResponse<String> answer = bed.post("/v2/models/digits/infer",
                "{\"inputs\": [{\"name\": \"input\", \"shape\": [1, 64], \"datatype\": \"FP32\", \"data\": [" + row
                        + "]}]}");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("input 'input' has no number at position 0", "does not read missing values");
        assertThat(bed.seen()).hasSize(1).noneMatch(seen -> seen.request().counts());
    }

    @Test
    void a_candidate_that_hangs_is_answered_for_by_stable_within_the_deadline() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        assertRepliedByStable("timeout");
    }

    @Test
    void a_candidate_that_refuses_what_stable_takes_has_failed() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.REFUSES);
        assertAnsweredByStable("failed");
    }

    @Test
    void a_request_that_both_refuse_is_the_callers_fault() throws Exception {
        bed.models().mood(V1, FakeModels.Mood.REFUSES);
        bed.models().mood(V2, FakeModels.Mood.REFUSES);

        assertThat(bed.infer().statusCode()).isEqualTo(400);
        assertThat(bed.seen()).hasSize(1).noneMatch(seen -> seen.request().counts());
    }

    @Test
    void a_candidate_that_fails_again_and_again_is_left_alone_but_still_counted() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.FAILS);
        for (int i = 0; i < 3; i++) {
            assertAnsweredByStable("failed");
        }
        int asked = bed.models().asked.getOrDefault(V2, new AtomicInteger()).get();
        bed.models().mood(V2, FakeModels.Mood.ANSWERS);
        for (int i = 0; i < 5; i++) {
            assertAnsweredByStable("ejected");
        }
        assertThat(bed.models().asked.getOrDefault(V2, new AtomicInteger())).hasValue(asked);
        assertThat(bed.seen()).hasSize(8);
    }

    @Test
    void many_requests_to_a_hanging_candidate_are_all_answered() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            answers.add(bed.inferAsync());
        }
        for (CompletableFuture<HttpResponse<String>> answer : answers) {
            assertThat(answer.get().statusCode()).isEqualTo(200);
            assertThat(GatewayBed.version(answer.get())).isEqualTo("v1");
        }
    }

    @Test
    void a_flood_that_fills_the_candidates_queue_is_not_its_failure() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        var flood = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        for (int i = 0; i < 100; i++) {
            flood.add(bed.inferAsync());
        }
        long turnedAway = 0;
        for (CompletableFuture<HttpResponse<String>> each : flood) {
            HttpResponse<String> answer = each.get(20, TimeUnit.SECONDS);
            if (GatewayBed.header(answer, "althing-fallback").equals("overloaded")) {
                assertThat(GatewayBed.version(answer)).isEqualTo("v1");
                turnedAway++;
            }
        }
        assertThat(turnedAway).isPositive();
        assertThat(bed.seen().stream().map(GatewayBed.Seen::request).filter(seen -> !seen.failed()))
                .hasSize((int) turnedAway)
                .allMatch(seen -> !seen.counts() && seen.prediction().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"false, 0, 3", "false, 3, 2", "true, 0, 3", "true, 3, 2"})
    void a_candidate_begins_no_request_that_stable_has_answered_and_whose_failure_could_not_count_any_more(
            boolean mirrored, int waitedSeconds, int begun) throws Exception {
        bed.gateway().apply(new RouteTarget(TrafficRouterContract.DIGITS, 3, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 10_000, "salt", mirrored))));
        bed.models().asked.clear();
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        for (int i = 0; i <= bed.settings().limits().threadsPerVersion(); i++) {
            assertThat(GatewayBed.version(bed.infer())).isEqualTo("v1");
        }
        assertThat(Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1))
                .until(() -> bed.models().asked.getOrDefault(V2, new AtomicInteger()).get() >= 2)).isTrue();

        bed.skip(Duration.ofSeconds(waitedSeconds));
        bed.models().free();
        bed.gateway().apply(stable(4, V1));
        assertThat(bed.gateway().uninstall(TrafficRouterContract.DIGITS, V2)).isTrue();

        assertThat(bed.models().asked.get(V2)).hasValue(begun);
    }

    @Test
    void a_version_whose_requests_do_not_end_is_given_no_more_until_they_do() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        assertRepliedByStable("timeout");
        AtomicInteger asked = bed.models().asked.getOrDefault(V2, new AtomicInteger());
        int before = asked.get();
        var own = new VersionBed(
                bed.models().load(TrafficRouterContract.DIGITS, V2, ModelRuntimeContract.fixture(directory)));
        OipMessage body = OipMessage.json(GatewayBed.BODY.getBytes(StandardCharsets.UTF_8));
        Poll patiently = Poll.every(Duration.ofMillis(20)).atMost(Duration.ofMinutes(1));

        assertThat(patiently.result(() -> own.ask(body, Duration.ofMillis(10), _ -> {}), Admission.STUCK::equals))
                .isEqualTo(Admission.STUCK);
        assertThat(asked).as("one a thread; the others' time was over before their turn").hasValue(before + 2);
        assertThat(own.hosted().close(Duration.ofMillis(10))).as("a running model is not freed").isFalse();
        int open = bed.models().open.get();
        bed.models().free();
        patiently.until(() -> bed.models().open.get() != open);
        assertThat(bed.models().open).as("it is, once its last request has ended").hasValue(open - 1);
        own.close();
    }

    @Test
    void no_request_fails_while_traffic_is_switched_and_versions_come_and_go() throws Exception {
        AtomicInteger switches = new AtomicInteger();
        CompletableFuture<List<String>> load = CompletableFuture.supplyAsync(() -> {
            List<String> failures = new ArrayList<>();
            for (int i = 0; i < 400 || switches.get() < 20; i++) {
                HttpResponse<String> answer = bed.inferAsync().join();
                if (answer.statusCode() != 200) {
                    failures.add(answer.statusCode() + " " + answer.body());
                }
            }
            return failures;
        });
        for (long index = 3; !load.isDone(); index += 2) {
            bed.gateway().apply(new RouteTarget(TrafficRouterContract.DIGITS, index, Optional.of(V2),
                    Optional.empty()));
            bed.gateway().uninstall(TrafficRouterContract.DIGITS, V1);
            bed.gateway().install(TrafficRouterContract.DIGITS, V1, ModelRuntimeContract.fixture(directory));
            bed.gateway().apply(stable(index + 1, V1));
            bed.gateway().uninstall(TrafficRouterContract.DIGITS, V2);
            bed.gateway().install(TrafficRouterContract.DIGITS, V2, ModelRuntimeContract.fixture(directory));
            switches.incrementAndGet();
        }
        assertThat(load.get()).isEmpty();
        assertThat(switches.get()).isGreaterThanOrEqualTo(20);
    }
}
