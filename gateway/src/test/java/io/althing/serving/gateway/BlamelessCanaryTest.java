package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.SECOND;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static io.althing.serving.route.TrafficRouterContract.canary;
import static io.althing.serving.route.TrafficRouterContract.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.RaftTestCluster;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.FakeModels.Mood;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is not the candidate's doing is not held against it. */
class BlamelessCanaryTest {
    private static final String TESTER = "x-tester";

    @TempDir
    Path directory = Path.of("");
    @AutoClose
    private final GatewayBed bed = GatewayBed.hasty();

    @BeforeEach
    void start() throws Exception {
        bed.start(directory);
        bed.gateway().apply(stable(1, V1));
        bed.gateway().apply(canary(2, FIRST, 10_000));
        bed.gateway().place(DIGITS,
                List.of(new ArmOverride(TESTER, "yes", Arm.CANARY), new ArmOverride(TESTER, "no", Arm.STABLE)));
        bed.models().asked.clear();
    }

    private String asked(String... headers) throws Exception {
        HttpResponse<String> answer = bed.infer(headers);
        return answer.statusCode() == 200
                ? GatewayBed.version(answer) + " " + GatewayBed.header(answer, "althing-fallback")
                : "" + answer.statusCode();
    }

    private static void await(BooleanSupplier condition) {
        RaftTestCluster.await("the gateway", condition);
    }

    @Test
    void a_fault_that_hits_both_versions_does_not_eject_the_candidate() throws Exception {
        bed.models().mood(V1, Mood.FAILS);
        bed.models().mood(V2, Mood.FAILS);
        for (int i = 0; i < 10; i++) {
            assertThat(asked()).isEqualTo("500");
        }
        bed.models().mood(V1, Mood.ANSWERS);
        bed.models().mood(V2, Mood.ANSWERS);
        assertThat(asked()).isEqualTo("v2 ");
    }

    @Test
    void a_new_weight_does_not_bring_an_ejected_candidate_back_but_a_new_rollout_does() throws Exception {
        bed.models().mood(V2, Mood.FAILS);
        for (int i = 0; i < 3; i++) {
            assertThat(asked()).isEqualTo("v1 failed");
        }
        bed.models().mood(V2, Mood.ANSWERS);

        bed.gateway().apply(canary(3, FIRST, 9_000));
        bed.gateway().apply(canary(4, FIRST, 10_000));
        assertThat(asked()).isEqualTo("v1 ejected");

        bed.gateway().apply(canary(5, SECOND, 10_000));
        assertThat(asked()).isEqualTo("v2 ");
    }

    @Test
    @Tag("long")
    void a_fault_that_hits_both_versions_makes_the_candidate_no_slower() throws Exception {
        bed.models().mood(V1, Mood.FAILS);
        bed.models().mood(V2, Mood.HANGS);

        assertThat(asked()).isEqualTo("500");
        await(() -> !bed.seen().isEmpty());
        assertThat(bed.seen().getFirst().request().nanos())
                .isLessThan(bed.settings().patience().candidate().toNanos());
    }

    @Test
    void who_waits_for_others_says_so_and_by_which_split_the_request_was_placed() throws Exception {
        CanaryShare nobody = bed.gateway().apply(canary(3, FIRST, 0)).canary().orElseThrow();
        bed.models().mood(V1, Mood.HANGS);
        var flood = new ArrayList<CompletableFuture<HttpResponse<String>>>();
        for (int i = 0; i < 100; i++) {
            flood.add(bed.inferAsync());
        }
        int queue = bed.settings().limits().queuePerVersion();
        int running = bed.settings().limits().threadsPerVersion();
        await(() -> flood.stream().filter(CompletableFuture::isDone).count() == flood.size() - queue - running);
        long full = System.nanoTime();
        await(() -> System.nanoTime() - full > Duration.ofMillis(200).toNanos());
        bed.models().free();

        for (CompletableFuture<HttpResponse<String>> each : flood) {
            each.get(20, TimeUnit.SECONDS);
        }
        assertThat(bed.seen()).allMatch(seen -> seen.request().part().share().equals(Optional.of(nobody)));
        assertThat(bed.seen().stream().map(GatewayBed.Seen::request).filter(RequestOutcome::counts)
                .filter(seen -> seen.part().waited() > Duration.ofMillis(200).toNanos()))
                .as("all that were queued").hasSizeGreaterThanOrEqualTo(queue)
                .allMatch(seen -> seen.worked() < seen.nanos());
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERS", "FAILS"})
    void a_caller_who_gives_up_in_the_queue_of_stable_hides_neither_its_failure_nor_its_time(Mood afterwards)
            throws Exception {
        bed.gateway().apply(canary(3, FIRST, 0));

        RequestOutcome request = givenUp(V1, "somebody", afterwards);

        assertThat(request.counts()).isTrue();
        assertThat(request.failed()).isEqualTo(afterwards == Mood.FAILS);
        assertThat(request.part().left()).isTrue();
        assertThat(bed.turnedAway()).isEmpty();
    }

    @Test
    void a_caller_who_gives_up_in_the_queue_of_the_candidate_is_reported_like_one_of_stable() throws Exception {
        assertThat(givenUp(V2, "somebody", Mood.ANSWERS).part().left()).isTrue();
    }

    @Test
    void a_caller_who_gives_up_during_a_shadow_is_missing_for_the_copy_too() throws Exception {
        bed.gateway().apply(new RouteTarget(DIGITS, 3, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 10_000, "salt", true))));

        String id = givenUp(V1, "somebody", Mood.ANSWERS).requestId();

        await(() -> reported(id).count() == 2);
        assertThat(reported(id)).allMatch(request -> request.counts() && request.part().left());
    }

    private Stream<RequestOutcome> reported(String id) {
        return bed.seen().stream().map(GatewayBed.Seen::request).filter(request -> request.requestId().equals(id));
    }

    /** What is reported of a request whose caller leaves while others hold the version up. */
    private RequestOutcome givenUp(VersionId version, String user, Mood afterwards) throws Exception {
        bed.models().mood(version, Mood.HANGS);
        int running = bed.settings().limits().threadsPerVersion();
        List<CompletableFuture<HttpResponse<String>>> patient = Stream
                .generate(() -> bed.inferAsync("x-althing-unit", user)).limit(running).toList();
        await(() -> bed.models().asked.getOrDefault(version, new AtomicInteger()).get() == running);
        String id = bed.inferAndLeave(user);
        long left = System.nanoTime();
        await(() -> System.nanoTime() - left > Duration.ofMillis(200).toNanos());
        bed.skip(Duration.ofSeconds(1));
        bed.models().mood(version, afterwards);
        bed.models().free(version);
        await(() -> reported(id).count() > 0 && patient.stream().allMatch(CompletableFuture::isDone));
        return reported(id).findAny().orElseThrow();
    }

    @Test
    void a_tester_neither_ejects_the_candidate_nor_brings_it_back() throws Exception {
        bed.models().mood(V2, Mood.FAILS);
        for (int i = 0; i < 10; i++) {
            assertThat(asked(TESTER, "yes")).isEqualTo("v1 failed");
        }
        bed.models().mood(V2, Mood.ANSWERS);
        assertThat(asked()).isEqualTo("v2 ");

        bed.models().mood(V2, Mood.FAILS);
        for (int i = 0; i < 3; i++) {
            assertThat(asked()).isEqualTo("v1 failed");
        }
        bed.models().mood(V2, Mood.ANSWERS);
        assertThat(asked(TESTER, "yes")).as("a tester gets the version asked for").isEqualTo("v2 ");
        assertThat(asked()).isEqualTo("v1 ejected");
        assertThat(bed.post("/v2/models/digits/infer", "{}").statusCode()).isEqualTo(400);
        assertThat(asked()).as("nor does a request that nobody can read").isEqualTo("v1 ejected");
    }

    @Test
    void a_pause_that_hits_both_versions_makes_the_candidate_no_worse() throws Exception {
        bed.models().mood(V1, Mood.HANGS);
        bed.models().mood(V2, Mood.HANGS);
        CompletableFuture<HttpResponse<String>> answer = bed.inferAsync();
        await(() -> bed.models().asked.getOrDefault(V1, new AtomicInteger()).get() == 1);
        long asked = System.nanoTime();
        await(() -> System.nanoTime() - asked > Duration.ofMillis(300).toNanos());
        bed.models().free();

        assertThat(answer.get(20, TimeUnit.SECONDS).statusCode()).isEqualTo(200);
        await(() -> !bed.seen().isEmpty());
        RequestOutcome seen = bed.seen().getFirst().request();
        assertThat(seen.failed()).isFalse();
        assertThat(seen.servedBy()).isPresent();
    }

    @Test
    void a_late_candidate_still_answers_if_stable_cannot() throws Exception {
        bed.models().mood(V1, Mood.FAILS);
        bed.models().mood(V2, Mood.HANGS);
        CompletableFuture<HttpResponse<String>> answer = bed.inferAsync();
        await(() -> bed.models().asked.getOrDefault(V1, new AtomicInteger()).get() == 1);
        bed.models().free();

        assertThat(GatewayBed.version(answer.get(20, TimeUnit.SECONDS))).isEqualTo("v2");
        assertThat(bed.seen()).singleElement().matches(seen -> !seen.request().failed());
    }

    @Test
    void a_candidate_whose_process_starts_again_is_not_blamed_meanwhile() throws Exception {
        for (Mood mood : List.of(Mood.RESTARTS, Mood.AWAY)) {
            bed.models().mood(V2, mood);
            for (int i = 0; i < 10; i++) {
                assertThat(asked()).isEqualTo("v1 restarting");
            }
        }
        assertThat(bed.seen()).hasSize(20).noneMatch(seen -> seen.request().failed() || seen.request().counts());
        bed.models().mood(V2, Mood.ANSWERS);
        assertThat(asked()).isEqualTo("v2 ");
    }

    @Test
    void while_both_versions_are_away_neither_is_blamed() throws Exception {
        bed.gateway().apply(canary(3, FIRST, 5_000));
        for (Mood mood : List.of(Mood.RESTARTS, Mood.AWAY)) {
            bed.models().mood(V1, mood);
            bed.models().mood(V2, mood);
            for (int i = 0; i < 20; i++) {
                assertThat(asked("althing-unit", "user-" + i)).isEqualTo(mood == Mood.AWAY ? "502" : "503");
            }
        }
        assertThat(bed.seen()).hasSize(40).noneMatch(seen -> seen.request().failed() || seen.request().counts())
                .extracting(seen -> seen.key().arm().orElseThrow()).contains(Arm.STABLE, Arm.CANARY);
        assertThat(bed.turnedAway()).hasSize(40);
    }

    @Test
    void a_candidate_that_fails_while_stable_is_away_is_blamed() throws Exception {
        bed.models().mood(V1, Mood.AWAY);
        bed.models().mood(V2, Mood.FAILS);
        assertThat(asked()).isEqualTo("502");
        bed.models().mood(V2, Mood.REFUSES);
        assertThat(asked()).as("perhaps the caller's mistake").isEqualTo("502");

        assertThat(bed.seen()).extracting(seen -> seen.request().failed()).containsExactly(true, false);
        assertThat(bed.turnedAway()).as("the failure is not counted twice").hasSize(1);
    }

    @Test
    void a_version_whose_server_is_busy_is_not_blamed_for_it() throws Exception {
        bed.models().mood(V2, Mood.BUSY);
        for (int i = 0; i < 10; i++) {
            assertThat(asked()).isEqualTo("v1 overloaded");
        }
        bed.models().mood(V1, Mood.BUSY);
        HttpResponse<String> answer = bed.infer();
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(GatewayBed.header(answer, "retry-after")).isEqualTo("1");
        assertThat(bed.seen()).hasSize(11).noneMatch(seen -> seen.request().failed() || seen.request().counts());
        assertThat(bed.turnedAway()).as("only the last caller has no answer").containsExactly(DIGITS);
    }

    @Test
    void a_slow_candidate_whose_server_turns_a_request_away_late_is_not_blamed_for_it() throws Exception {
        bed.models().mood(V1, Mood.HANGS);
        bed.models().mood(V2, Mood.BUSY_LATE);
        CompletableFuture<HttpResponse<String>> answer = bed.inferAsync();
        await(() -> bed.models().asked.getOrDefault(V1, new AtomicInteger()).get() == 1);
        long asked = System.nanoTime();
        await(() -> System.nanoTime() - asked > Duration.ofMillis(300).toNanos());
        bed.models().free();

        assertThat(GatewayBed.version(answer.get(20, TimeUnit.SECONDS))).isEqualTo("v1");
        await(() -> !bed.seen().isEmpty());
        assertThat(bed.seen()).noneMatch(seen -> seen.request().failed() || seen.request().counts());
    }

    @Test
    void who_is_turned_away_by_stable_still_arrived() throws Exception {
        bed.gateway().apply(canary(3, FIRST, 1));

        assertTurnedAwayForNobody();
    }

    @Test
    void who_is_refused_by_stable_and_would_be_answered_by_the_candidate_still_arrived() throws Exception {
        bed.gateway().apply(canary(3, FIRST, 5_000));
        bed.models().mood(V1, Mood.REFUSES);
        for (int i = 0; i < 20; i++) {
            asked("althing-unit", "user-" + i);
        }
        assertThat(bed.seen()).hasSize(20).noneMatch(seen -> seen.request().failed())
                .allMatch(seen -> seen.request().counts() == seen.key().arm().equals(Optional.of(Arm.CANARY)))
                .extracting(seen -> seen.key().arm().orElseThrow()).contains(Arm.STABLE, Arm.CANARY);
    }

    @Test
    void who_is_turned_away_by_a_hanging_stable_after_the_candidate_failed_counts_for_neither() throws Exception {
        bed.models().mood(V2, Mood.FAILS);
        bed.models().mood(V1, Mood.HANGS);
        var flood = new CompletableFuture<?>[120];
        Arrays.setAll(flood, each -> bed.inferAsync());
        await(() -> !bed.seen().isEmpty());

        assertThat(bed.seen()).noneMatch(seen -> seen.request().counts());
        bed.models().free();
        CompletableFuture.allOf(flood).get(20, TimeUnit.SECONDS);
    }

    /** All threads of the version have a tester's request that is long overdue. */
    private void letHang(VersionId version) throws Exception {
        bed.models().mood(version, Mood.HANGS);
        int threads = bed.settings().limits().threadsPerVersion();
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            answers.add(bed.inferAsync(TESTER, version.equals(V2) ? "yes" : "no"));
        }
        await(() -> bed.models().asked.getOrDefault(version, new AtomicInteger()).get() >= threads);
        if (version.equals(V2)) {
            // if the clock jumped during its fallbacks, the stable version would hang too
            await(() -> answers.stream().allMatch(CompletableFuture::isDone));
        }
        bed.skip(bed.settings().patience().deadline().multipliedBy(2));
    }

    @Test
    @Tag("long")
    void users_whom_a_hanging_stable_turns_away_do_not_make_the_candidate_look_good() throws Exception {
        bed.gateway().apply(canary(3, FIRST, 0));
        letHang(V1);

        assertThat(asked()).isEqualTo("503");

        assertThat(bed.seen().getLast().request().counts()).isFalse();
    }

    @Test
    @Tag("long")
    void a_candidate_that_hangs_a_little_longer_than_stable_is_not_blamed_for_those_who_find_no_place()
            throws Exception {
        letHang(V2);
        assertThat(asked()).as("it hangs alone").isEqualTo("v1 timeout");
        bed.models().asked.clear();
        letHang(V1);
        assertThat(asked()).isEqualTo("503");

        bed.models().free(V1);
        String answer;
        do {
            answer = asked();
        } while (answer.equals("503"));

        assertThat(answer).isEqualTo("v1 overloaded");
    }

    private void assertTurnedAwayForNobody() throws Exception {
        bed.models().mood(V1, Mood.HANGS);
        List<CompletableFuture<HttpResponse<String>>> flood = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            flood.add(bed.inferAsync());
        }
        await(() -> bed.seen().stream().anyMatch(seen -> !seen.request().counts()));
        bed.models().free();
        int turnedAway = 0;
        for (CompletableFuture<HttpResponse<String>> each : flood) {
            turnedAway += each.get(20, TimeUnit.SECONDS).statusCode() == 503 ? 1 : 0;
        }
        assertThat(bed.seen()).hasSize(120).filteredOn(seen -> !seen.request().counts()).hasSize(turnedAway)
                .isNotEmpty().noneMatch(seen -> seen.request().failed());
    }
}
