package io.althing.router;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.SplitState.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class LogProofTest {
    private static final CanaryShare QUARTER = new CanaryShare(FIRST, V2, 2_500, "salt");

    private final List<RequestOutcome> counted = new ArrayList<>();
    private long now;
    private String method = "POST";
    private final LogProof proof = new LogProof(Bucketing.Hash.XXH64, (_, version) -> version.value(), _ -> {},
            (_, request) -> counted.add(request), () -> now);

    private void split(String tag, Optional<CanaryShare> canary) {
        proof.follows(new ActualWeights(DIGITS, 1, Optional.of(V1), canary, Optional.empty()), tag);
    }

    /** @param version of a user's place */
    private void users(String tag, int count, IntFunction<String> version) {
        for (int user = 0; user < count; user++) {
            int place = Bucketing.bucket(Bucketing.Hash.XXH64.salted(QUARTER).salt(), "user-" + user);
            proof.take(
                    new LoggedRequest(method, "digits", tag, version.apply(place),
                            version.apply(place).equals("none") ? 503 : 200, false, 3, Optional.of("user-" + user),
                            Optional.empty(), Optional.empty()));
        }
    }

    @Test
    void a_split_is_seen_once_both_versions_have_had_their_users() {
        split("a", Optional.of(QUARTER));
        assertThat(proof.progress(DIGITS).stage()).isEqualTo(Stage.ACCEPTED);

        users("a", 100, place -> place < 2_500 ? "v2" : "v1");

        assertThat(proof.progress(DIGITS).stage()).isEqualTo(Stage.SEEN);
        assertThat(counted).hasSize(100).allMatch(RequestOutcome::counts);
    }

    @Test
    void probes_are_no_users_and_prove_no_split() {
        split("a", Optional.of(QUARTER));
        method = "GET";

        users("a", 100, place -> place < 2_500 ? "v2" : "v1");

        assertThat(proof.progress(DIGITS).stage()).isEqualTo(Stage.ACCEPTED);
        assertThat(counted).isEmpty();
    }

    @Test
    void the_users_of_a_canary_whose_backend_is_gone_count_as_its_failures() {
        split("a", Optional.of(QUARTER));

        users("a", 100, place -> place < 2_500 ? "none" : "v1");

        assertThat(counted).allMatch(RequestOutcome::counts).anyMatch(RequestOutcome::failed)
                .allMatch(request -> request.failed() == request.servedBy().isEmpty());
    }

    @Test
    void the_right_share_of_the_wrong_users_proves_nothing_until_the_proxy_is_mended() {
        split("a", Optional.of(QUARTER));
        users("a", 400, place -> place % 4 == 0 ? "v2" : "v1");
        assertThat(proof.progress(DIGITS).awaited()).contains("did not follow it");
        assertThat(counted).anyMatch(request -> !request.counts());

        for (int span = 0; span < 2; span++) {
            now += Duration.ofSeconds(11).toNanos();
            users("a", 400, place -> place < 2_500 ? "v2" : "v1");
        }
        assertThat(proof.progress(DIGITS).stage()).isEqualTo(Stage.SEEN);
    }

    @Test
    void late_lines_of_a_rolled_back_canary_are_no_trouble_but_new_requests_to_it_are() {
        split("a", Optional.of(QUARTER));
        split("b", Optional.empty());
        users("a", 20, place -> place < 2_500 ? "v2" : "v1");
        assertThat(proof.troubles()).isEmpty();
        assertThat(proof.progress(DIGITS).stage()).isEqualTo(Stage.ACCEPTED);

        now += Duration.ofSeconds(6).toNanos();
        users("a", 1, _ -> "v2");
        assertThat(proof.troubles()).singleElement().asString().contains("digits", "v2");
    }
}
