package io.althing.serving.gateway;

import static io.althing.raft.RaftTestCluster.await;
import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static io.althing.serving.route.TrafficRouterContract.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.serving.evidence.Arm;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.TrafficSplit;
import io.althing.serving.runtime.FakeModels;
import io.althing.time.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirroredRequestTest {
    private static final int REQUESTS = 60;

    @TempDir
    Path directory = Path.of("");
    @AutoClose
    private final GatewayBed bed = GatewayBed.hasty();

    @BeforeEach
    void start() throws Exception {
        bed.start(directory);
        bed.gateway().apply(stable(1, V1));
        bed.gateway().apply(new RouteTarget(DIGITS, 2, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 5_000, "salt", true))));
    }

    /** Everybody asks once; then the copies are waited for. */
    private List<GatewayBed.Seen> copies() throws Exception {
        int copied = 0;
        for (int i = 0; i < REQUESTS; i++) {
            var answer = bed.infer("x-althing-unit", "user-" + i);
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(GatewayBed.version(answer)).as("nobody gets the copy's answer").isEqualTo("v1");
            assertThat(GatewayBed.header(answer, "althing-arm")).contains("stable");
            copied += Bucketing.bucket("salt", "user-" + i) < 5_000 ? 1 : 0;
        }
        awaitCopies(copied);
        assertThat(seen(Arm.CANARY)).hasSize(copied);
        return seen(Arm.CANARY);
    }

    private void awaitCopies(long copied) {
        await("the copies", () -> seen(Arm.CANARY).size() >= copied);
    }

    private List<GatewayBed.Seen> seen(Arm arm) {
        return bed.seen().stream().filter(s -> s.key().arm().equals(Optional.of(arm))).toList();
    }

    @Test
    void the_candidate_answers_copies_that_count_in_place_of_the_originals() throws Exception {
        assertThat(copies()).isNotEmpty().noneMatch(copy -> copy.request().failed())
                .allMatch(copy -> copy.request().cause() == TrafficSplit.Cause.BUCKET);
        assertThat(seen(Arm.STABLE)).hasSize(REQUESTS)
                .filteredOn(s -> s.request().cause() == TrafficSplit.Cause.MIRRORED)
                .hasSameSizeAs(seen(Arm.CANARY));
    }

    @Test
    @Tag("long")
    void copies_that_a_busy_candidate_cannot_take_still_count_so_that_the_split_stays_as_declared() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        List<CompletableFuture<HttpResponse<String>>> flood = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            flood.add(bed.inferAsync());
        }
        for (CompletableFuture<HttpResponse<String>> each : flood) {
            each.get(20, TimeUnit.SECONDS);
        }
        long copied = seen(Arm.STABLE).stream().filter(s -> s.request().cause() == TrafficSplit.Cause.MIRRORED).count();
        awaitCopies(copied);
        assertThat(seen(Arm.CANARY)).hasSize((int) copied).anyMatch(copy -> !copy.request().failed());
    }

    @Test
    void a_busy_candidate_spends_no_time_on_a_copy_that_has_counted_as_an_arrival() throws Exception {
        bed.gateway().apply(new RouteTarget(DIGITS, 3, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 10_000, "salt", true))));
        var begun = new AtomicInteger();
        bed.models().asked.put(V2, begun);
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        bed.infer();
        bed.infer();
        assertThat(Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1))
                .until(() -> begun.get() >= 2)).isTrue();
        // its two threads stay on requests that have only just begun, as those of a quick model with a queue do
        bed.skip(Duration.ofMinutes(-1));

        bed.infer();
        assertThat(Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1))
                .until(() -> !seen(Arm.CANARY).isEmpty())).isTrue();
        bed.models().free();
        bed.gateway().apply(stable(4, V1));
        assertThat(bed.gateway().uninstall(DIGITS, V2)).isTrue();

        assertThat(seen(Arm.CANARY).getFirst().request().counts()).isFalse();
        assertThat(begun).hasValue(2);
    }

    @Test
    void a_tester_gets_the_version_asked_for_while_others_requests_are_copied() throws Exception {
        bed.gateway().place(DIGITS, List.of(new ArmOverride("x-tester", "new", Arm.CANARY),
                new ArmOverride("x-tester", "old", Arm.STABLE)));
        for (int i = 0; i < 10; i++) {
            assertThat(GatewayBed.version(bed.infer("x-tester", "new"))).isEqualTo("v2");
            assertThat(GatewayBed.version(bed.infer("x-tester", "old"))).isEqualTo("v1");
        }
        assertThat(bed.seen()).hasSize(20).allMatch(s -> s.request().cause() == TrafficSplit.Cause.OVERRIDE);
    }

    @Test
    void a_copy_may_take_as_long_again_as_a_slow_stable_version() {
        var patience = new GatewaySettings.Patience(Duration.ofSeconds(10), Duration.ofSeconds(1));
        assertThat(Stream.of(10, 950, 1_100, 9_000).map(Duration::ofMillis)
                .map(stable -> Duration.ofNanos(MirroredRequest.allowed(patience, stable.toNanos())).toMillis()))
                .containsExactly(1_000L, 1_900L, 2_200L, 10_000L);
    }

    @Test
    void a_candidate_that_fails_harms_nobody_and_is_counted() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.FAILS);
        assertThat(copies()).isNotEmpty().allMatch(copy -> copy.request().failed());
    }
}
