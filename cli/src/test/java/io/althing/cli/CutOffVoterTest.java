package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.local.ClusterHome;
import io.althing.node.config.NodeConfig;
import io.althing.registry.values.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API of ap-1 answers, but the leader us-1 does not reach it. */
class CutOffVoterTest {
    private final FakeRegion ap = new FakeRegion("ap");
    private final FakeRegion eu = new FakeRegion("eu");
    private final FakeRegion sa = new FakeRegion("sa");
    private final FakeRegion us = new FakeRegion("us");
    private final ClusterHome home;

    CutOffVoterTest(@TempDir Path town) throws IOException {
        home = new ClusterHome(town.resolve("endpoints.json"));
        Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
        FakeRegion.endpoints(us).write(home.endpoints());
        voters(ap, eu, sa, us);
        ap.answer("GET /v1/cluster", 200, "{\"node\": \"ap-1\", \"leaderSilenceMillis\": 60000}");
        us.answer("POST /v1/cluster/transfer", 200, "{}");
    }

    @AfterEach
    void stop() {
        List.of(ap, eu, sa, us).forEach(FakeRegion::close);
    }

    @Test
    void it_does_not_count_for_the_quorum() {
        voters(ap, eu, us);
        ap.answer("GET /v1/cluster", 200, "{\"node\": \"ap-1\", \"leaderSilenceMillis\": 60000}");
        assertThat(ask("cluster remove eu-1")).contains("reconnect or replace ap-1", "no quorum");

        ap.answer("GET /v1/cluster", 503, "{\"type\": \"problems/unavailable\", \"title\": \"Unavailable\"}");
        assertThat(ask("cluster remove eu-1")).contains("reconnect or replace ap-1", "no quorum");
        assertThat(us.asked).noneMatch(asked -> asked.line().startsWith("DELETE"));
    }

    @Test
    void it_may_itself_be_removed() {
        sa.answer("GET /v1/cluster", 502, "<html>");
        us.answer("DELETE /v1/cluster/members/ap-1", 200, "{}");

        assertThat(ask("cluster remove ap-1")).contains("done");
    }

    @Test
    void it_is_not_asked_to_lead() {
        ask("region remove us --reason over --timeout 0");

        assertThat(us.asked).filteredOn(asked -> asked.line().endsWith("/transfer")).singleElement()
                .satisfies(asked -> assertThat(asked.body()).contains("eu-1"));
    }

    @Test
    void a_new_node_does_not_wait_for_it() throws Exception {
        try (var fresh = new FakeRegion("us")) {
            fresh.answer("GET /v1/cluster", 502, "<html>");
            // by another name, the port cannot be too close to a member's
            ask("cluster add us-2.us@localhost:" + (fresh.endpoint().api().getPort() - 1) + " --timeout 0");
        }

        assertThat(NodeConfig.read(home.machine(new NodeId("us-2")).resolve("node.json")).raft().join()).hasSize(3)
                .noneMatch(member -> member.startsWith("ap-1"));
    }

    private void voters(FakeRegion... regions) {
        us.answer("GET /v1/regions", 200,
                "{\"items\": " + List.of(regions).stream().map(this::record).toList() + "}");
        for (FakeRegion region : regions) {
            us.answer("GET /v1/regions/" + region.name, 200, record(region));
            region.answer("GET /v1/cluster", 200, "{\"node\": \"" + region.name + "-1\"}");
        }
    }

    private String record(FakeRegion region) {
        return """
                {"region": "%s", "paused": true, "nodes": [{"node": "%s-1", "peer": "127.0.0.1:%d", "voter": true, "leads": %b}]}"""
                .formatted(region.name, region.name, region.endpoint().api().getPort() - 1, region.equals(us));
    }

    private String ask(String command) {
        return Cli.said(command + " --token secret --target " + home.endpoints());
    }
}
