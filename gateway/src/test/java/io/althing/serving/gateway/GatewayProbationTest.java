package io.althing.serving.gateway;

import static io.althing.raft.RaftTestCluster.await;
import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static io.althing.serving.route.TrafficRouterContract.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.policy.Boundary;
import io.althing.serving.evidence.ProbationEvidence;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.Role;
import java.math.BigDecimal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** v2 is the stable version and on probation. */
class GatewayProbationTest {
    @TempDir
    Path directory = Path.of("");
    @AutoClose
    private final GatewayBed bed = GatewayBed.hasty();
    private final OnProbation probation = new OnProbation(V2, V1,
            new ProbationEvidence(new Boundary.Absolute(new BigDecimal("0.01"))));

    @BeforeEach
    void start() throws Exception {
        bed.start(directory);
        bed.gateway().apply(stable(1, V2));
        bed.gateway().probation(DIGITS, Optional.of(probation));
    }

    private String pairs() {
        return probation.read(ProbationEvidence::pairs).pairs();
    }

    @ParameterizedTest
    @CsvSource({"FAILS, failed", "REFUSES, failed", "HANGS, timeout"})
    void the_previous_version_answers_what_it_fails(FakeModels.Mood mood, String why) throws Exception {
        assertThat(GatewayBed.version(bed.infer())).isEqualTo("v2");
        bed.models().mood(V2, mood);

        HttpResponse<String> answer = bed.infer();

        assertThat(GatewayBed.version(answer)).isEqualTo("v1");
        assertThat(GatewayBed.header(answer, "althing-arm")).isEqualTo("stable");
        assertThat(GatewayBed.header(answer, "althing-fallback")).isEqualTo(why);
    }

    @Test
    void such_a_failure_is_still_its_own_and_is_evidence() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.FAILS);
        bed.infer();
        bed.infer();

        assertThat(pairs()).isEqualTo("+");
        assertThat(bed.seen()).hasSize(2).allMatch(seen -> seen.key().version().equals(V2) && seen.request().failed());
    }

    @Test
    void versions_learn_what_they_do_for_the_traffic() {
        assertThat(bed.models().roles).isEqualTo(Map.of(V1, Role.RESERVE, V2, Role.PROBATION));
        bed.gateway().probation(DIGITS, Optional.empty());
        assertThat(bed.models().roles).isEqualTo(Map.of(V1, Role.RESERVE, V2, Role.STABLE));
        bed.gateway().apply(TrafficRouterContract.canary(2, TrafficRouterContract.FIRST, 100));
        assertThat(bed.models().roles).isEqualTo(Map.of(V1, Role.COMPARED, V2, Role.COMPARED));
    }

    @Test
    void a_request_that_finds_its_version_loading_counts_against_none() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.LOADS);
        assertThat(GatewayBed.header(bed.infer(), "althing-fallback")).isEqualTo("restarting");
        bed.models().mood(V1, FakeModels.Mood.LOADS);
        assertThat(bed.infer().statusCode()).isEqualTo(503);
        bed.gateway().probation(DIGITS, Optional.empty());
        assertThat(bed.infer().body()).contains("is not loaded yet");

        assertThat(pairs()).isEmpty();
        assertThat(bed.seen()).singleElement().matches(seen -> !seen.request().counts() && !seen.request().failed());
        assertThat(bed.turnedAway()).hasSize(2);
    }

    /** The next request is drawn. */
    private void failsOnce() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.FAILS);
        bed.infer();
        bed.models().mood(V2, FakeModels.Mood.ANSWERS);
    }

    @Test
    void a_failure_of_both_is_no_evidence_against_it() throws Exception {
        failsOnce();
        bed.models().mood(V1, FakeModels.Mood.FAILS);
        bed.models().mood(V2, FakeModels.Mood.FAILS);

        assertThat(bed.infer().statusCode()).isEqualTo(500);
        assertThat(pairs()).isEqualTo("=");
    }

    @ParameterizedTest
    @CsvSource({"ANSWERS, 0", "FAILS, -", "REFUSES, -", "HANGS, -", "BUSY, ''", "AWAY, ''", "RESTARTS, ''"})
    void after_a_failure_the_previous_version_gets_a_copy_that_counts_for_nothing_else(FakeModels.Mood previous,
            String pair) throws Exception {
        failsOnce();
        bed.models().mood(V1, previous);

        HttpResponse<String> answer = bed.infer();

        assertThat(GatewayBed.version(answer)).isEqualTo("v2");
        assertThat(GatewayBed.header(answer, "althing-fallback")).isEmpty();
        await("the end of the copy", () -> !probation.read(ProbationEvidence::waits));
        assertThat(pairs()).isEqualTo(pair);
        assertThat(bed.seen()).hasSize(2).allMatch(seen -> seen.key().version().equals(V2));
    }

    @Test
    void having_no_room_is_its_failure_once_it_answers_nothing() throws Exception {
        failsOnce();
        bed.models().mood(V2, FakeModels.Mood.BUSY);
        assertThat(GatewayBed.header(bed.infer(), "althing-fallback")).isEqualTo("overloaded");
        assertThat(pairs()).isEmpty();

        bed.models().mood(V2, FakeModels.Mood.HANGS);
        assertThat(GatewayBed.header(bed.infer("x-althing-unit", "first"), "althing-fallback")).isEqualTo("timeout");
        bed.models().mood(V2, FakeModels.Mood.BUSY);
        bed.skip(bed.settings().patience().deadline());

        assertThat(GatewayBed.header(bed.infer(), "althing-fallback")).isEqualTo("overloaded");
        await("both draws", () -> pairs().equals("++"));
    }

    @Test
    void a_version_that_answers_causes_no_copies() throws Exception {
        int before = bed.models().asked.getOrDefault(V1, new AtomicInteger()).get();
        bed.infer();
        bed.infer();

        assertThat(probation.read(ProbationEvidence::draws)).isFalse();
        assertThat(bed.models().asked.getOrDefault(V1, new AtomicInteger())).hasValue(before);
    }

    @ParameterizedTest
    @CsvSource({"REFUSES", "FAILS"})
    void a_request_that_it_refuses_and_the_previous_one_does_not_answer_is_the_callers_mistake(FakeModels.Mood previous)
            throws Exception {
        failsOnce();
        bed.seen().clear();
        bed.models().mood(V1, previous);
        bed.models().mood(V2, FakeModels.Mood.REFUSES);

        assertThat(bed.infer().statusCode()).isEqualTo(400);
        assertThat(pairs()).isEmpty();
        assertThat(bed.seen()).noneMatch(seen -> seen.request().counts());
    }

    @Test
    void nobody_answers_for_it_afterwards_or_while_the_previous_version_is_not_loaded() throws Exception {
        bed.models().mood(V2, FakeModels.Mood.FAILS);
        bed.gateway().probation(DIGITS, Optional.empty());
        assertThat(bed.infer().statusCode()).isEqualTo(500);

        bed.gateway().probation(DIGITS, Optional.of(probation));
        bed.gateway().uninstall(DIGITS, V1);
        assertThat(bed.infer().statusCode()).isEqualTo(500);
        assertThat(pairs()).isEmpty();
    }
}
