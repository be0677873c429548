package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines come and go while few nodes hold the recorded requests that a policy names, or the oldest audit entries. */
class LastRecordedRequestsTest {
    private static final String LACKING = "GET /v1/cluster/lacking";
    private static final String LACKS = "{\"items\": [], \"recordedRequests\": [\"" + "abcd".repeat(16) + "\"]}";
    private static final String HOLDS = "{\"items\": [], \"recordedRequests\": []}";
    private static final String REMOVAL = "DELETE /v1/cluster/members/us-1";

    private final StringWriter said = new StringWriter();
    private final FakeRegion first = new FakeRegion("us-1").answer(LACKING, 200, HOLDS);
    private final FakeRegion second = new FakeRegion("us-2").answer(LACKING, 200, LACKS);
    private final FakeRegion third = new FakeRegion("us-3").answer(LACKING, 200, LACKS);
    private final ClusterHome home;

    LastRecordedRequestsTest(@TempDir Path town) throws IOException {
        home = new ClusterHome(town.resolve("endpoints.json"));
        execute("cluster", "init", town.toString(), "--cluster-id=town", "--seed=us-1.us@" + peer(first));
        String region = "{\"region\": \"us\", \"nodes\": " + Stream.of(first, second, third)
                .map(node -> "{\"node\": \"%s\", \"peer\": \"%s\", \"voter\": true}".formatted(node.name, peer(node)))
                .toList() + "}";
        Stream.of(first, second, third)
                .forEach(node -> node.answer("GET /v1/cluster", 200, "{\"node\": \"" + node.name + "\"}"));
        second.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                .answer(REMOVAL, 200, "{}").answer(REMOVAL + "?acceptLoss=true", 200, "{}");
        var listed = new Endpoints.RegionEndpoint("us", second.endpoint().api(), second.endpoint().gateway(),
                Optional.empty(), 0, 0);
        new Endpoints("town", List.of(listed), Optional.empty(), Optional.empty()).write(home.endpoints());
    }

    @AfterEach
    void stop() {
        List.of(first, second, third).forEach(FakeRegion::close);
    }

    @Test
    void the_last_node_that_holds_them_is_removed_only_if_the_loss_is_accepted() {
        assertThat(run("cluster remove us-1")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("us-1 may be the last node", "sha256:abc", "--accept-loss");
        assertThat(second.asked).noneMatch(asked -> asked.line().startsWith("DELETE"));

        assertThat(run("cluster remove us-1 --accept-loss")).as(said.toString()).isZero();
    }

    @Test
    void a_node_that_is_down_may_be_the_last_that_holds_them() {
        first.close();
        assertThat(run("cluster remove us-1")).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("sha256:abc");
    }

    @Test
    void a_node_is_removed_if_one_other_holds_them() {
        third.answer(LACKING, 200, HOLDS);
        assertThat(run("cluster remove us-1")).as(said.toString()).isZero();
    }

    @Test
    void a_mistyped_digest_keeps_no_node_from_being_removed() {
        first.answer(LACKING, 200, LACKS);
        assertThat(run("cluster remove us-1")).as(said.toString()).isZero();
    }

    @Test
    void a_new_machine_is_not_finished_without_them() throws Exception {
        String add = addThird();

        assertThat(run(add)).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("us-3 to fetch the recorded requests sha256:abc", "--accept-loss");
        assertThat(run(add + " --accept-loss")).as(said.toString()).isZero();
        third.answer(LACKING, 200, HOLDS);
        assertThat(run(add)).as(said.toString()).isZero();
    }

    @Test
    void a_mistyped_digest_keeps_no_machine_from_being_finished() throws Exception {
        first.answer(LACKING, 200, LACKS);
        assertThat(run(addThird())).as(said.toString()).isZero();
    }

    @Test
    void a_new_machine_is_not_finished_while_its_cold_store_lacks_old_audit_entries() throws Exception {
        String add = addThird();
        third.answer(LACKING, 200, HOLDS).answer("GET /v1/audit/archive", 200, "{\"cold\": 768, \"place\": \"/cold\"}");

        assertThat(run(add)).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("us-3 the oldest 768 audit entries", "archive refill /cold");
        assertThat(run(add + " --accept-loss")).as(said.toString()).isZero();
        assertThat(said.toString()).contains("warning: us-3 lacks the oldest 768 audit entries");
        third.answer("GET /audit/tile/entries/000", 200, "{}");
        assertThat(run(add)).isEqualTo(ExitCode.REFUSED);
        third.answer("GET /audit/tile/entries/002", 200, "{}");
        assertThat(run(add)).as(said.toString()).isZero();
    }

    private String addThird() throws Exception {
        new NewMachine(home, new Genesis.Member(new NodeId("us-3"), new Region("us"), peer(third)),
                home.machine(new NodeId("us-1")), home.genesis().seeds()).write();
        return "cluster add us-3.us@" + peer(third) + " --timeout 0";
    }

    private static String peer(FakeRegion node) {
        return "127.0.0.1:" + (node.endpoint().api().getPort() - 1);
    }

    private int run(String command) {
        return execute(Stream
                .concat(Stream.of(command.split(" ")), Stream.of("--token=secret", "--target=" + home.endpoints()))
                .toArray(String[]::new));
    }

    private int execute(String... words) {
        said.getBuffer().setLength(0);
        return Cli.run(said, words);
    }
}
