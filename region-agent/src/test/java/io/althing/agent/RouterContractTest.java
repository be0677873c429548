package io.althing.agent;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.SplitProofs;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.Region;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the agent makes of a router that draws whole percents for each request, and reads no log. */
class RouterContractTest {
    private static final Region AP = new Region("ap-south");
    private static final RouterCapabilities MESH = new RouterCapabilities("mesh", 100,
            RouterCapabilities.Stickiness.PER_REQUEST, RouterCapabilities.Observation.EXTERNAL, Set.of());
    private static final ActualWeights TENTH = new ActualWeights(DIGITS, 1, Optional.of(V1),
            Optional.of(new CanaryShare(FIRST, V2, 1_000, "salt")), Optional.empty());

    private final FakeRouter router = new FakeRouter();
    private final SplitProofs proofs = new SplitProofs(router);

    RouterContractTest() {
        router.capabilities = MESH;
        router.split = SplitState.ACCEPTED;
    }

    private static ArmWindows requests(long stable, long canary) {
        return new ArmWindows(window(stable), window(canary));
    }

    private static ArmWindow window(long requests) {
        ArmWindow none = ArmWindow.EMPTY;
        return new ArmWindow(requests, requests, 0, List.of(), none.labels(), none.values(), none.outcomes(),
                none.returned(), 0);
    }

    @ParameterizedTest
    @CsvSource({"900, 100, true", "1000, 0, false", "500, 500, false", "0, 0, false"})
    void a_split_is_seen_only_if_the_requests_follow_its_weight(long stable, long canary, boolean seen) {
        proofs.evidence(TENTH, requests(stable, canary));

        assertThat(proofs.unproven(TENTH).isEmpty()).isEqualTo(seen);
    }

    @Test
    void a_repair_costs_the_evidence_of_one_check_and_the_proof() {
        proofs.evidence(TENTH, requests(900, 100));
        proofs.repaired(DIGITS, new SplitState.Repair(Instant.EPOCH, "half"));

        assertThat(proofs.evidence(TENTH, requests(900, 100))).isEqualTo(requests(0, 0));
        assertThat(proofs.unproven(TENTH)).isPresent();
        assertThat(proofs.evidence(TENTH, requests(900, 100))).isEqualTo(requests(900, 100));
        assertThat(proofs.unproven(TENTH)).isEmpty();
    }

    @Test
    void a_pause_runs_only_while_the_split_is_seen(@TempDir Path directory) {
        var story = new UsersStory(directory) {
        };
        story.policy(UsersStory.QUARTER, "interval: 1s, minSampleSize: 100", UsersStory.ERRORS);
        try (World world = story.world) {
            FakeRouter proxy = world.station(AP).router;
            proxy.split = new SplitState(SplitState.Stage.WRITTEN, "the proxy is away", List.of());
            story.rollsOutFor(20);

            proxy.split = SplitState.SEEN;
            world.passes(9_000);
            assertThat(world.weight(AP)).isEqualTo(2_500);
            world.passes(4_000);
            assertThat(world.serves(AP, V2)).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"'{setWeight: 0.5}', cannot set a weight", "'{mirror: 10}, {setWeight: 20}', cannot copy requests"})
    void a_policy_that_needs_more_is_refused_with_the_reason(String steps, String reason, @TempDir Path directory) {
        try (var world = new World(directory)) {
            world.under("strategy: {canary: {steps: [" + steps + ", {pause: {}}, {setWeight: 100}]}}").serving();
            world.station(AP).router.capabilities = MESH;

            world.rollout(V2, AP);

            world.until("the reason is told",
                    () -> world.station(AP).status().troubles().stream().anyMatch(why -> why.contains(reason)));
            assertThat(world.station(AP).router.history()).allMatch(served -> served.canary().isEmpty());
        }
    }
}
