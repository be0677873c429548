package io.althing.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.local.Await;
import io.althing.local.ClusterHome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four voters of which eu-1 is down: the cluster can lose ap-1 or sa-1, but not both. */
class RemovalsAtOnceTest {
    private static final String REMOVE_AP = "DELETE /v1/cluster/members/ap-1";

    private final FakeRegion us = new FakeRegion("us");
    private final FakeRegion eu = new FakeRegion("eu");
    private final FakeRegion ap = new FakeRegion("ap");
    private final FakeRegion sa = new FakeRegion("sa");
    private final List<FakeRegion> all = List.of(us, eu, ap, sa);
    private final ClusterHome home;

    RemovalsAtOnceTest(@TempDir Path town) throws IOException {
        home = new ClusterHome(town.resolve("endpoints.json"));
        Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
        FakeRegion.endpoints(us).write(home.endpoints());
        voters(all);
        all.forEach(region -> region.answer("GET /v1/cluster", 200, "{\"node\": \"" + region.name + "-1\"}"));
        eu.answer("GET /v1/cluster", 502, "<html>");
        us.answer(REMOVE_AP, 200, "{}");
    }

    @AfterEach
    void stop() {
        all.forEach(FakeRegion::close);
    }

    @Test
    void a_removal_that_met_another_counts_the_voters_again() {
        us.answerOnce(REMOVE_AP, 409, "{\"type\": \"problems/not-now\", \"rule\": \"membership-busy\"}");
        saLeavesAt(REMOVE_AP);
        // a release ends the command once it has counted again
        eu.beforeAnswer = () -> {
            if (wasAsked(us, REMOVE_AP)) {
                us.answer("GET /v1/regions/ap", 200, "{}");
            }
        };

        assertThat(ask("region remove ap --reason over")).contains("start or replace eu-1");
        assertThat(us.asked).map(FakeRegion.Asked::line).containsOnlyOnce(REMOVE_AP);
    }

    @Test
    void a_region_stays_if_the_policy_needs_it_since_another_was_removed() {
        voters(List.of(us, eu, ap));
        eu.answer("GET /v1/cluster", 200, "{\"node\": \"eu-1\"}");
        us.answer("GET /v1/policies/global", 200, "{\"file\": \"f\"}").answer("GET /v1/blobs/f", 200, """
                apiVersion: althing.io/v1
                kind: GlobalPolicy
                metadata: {}
                spec: {waves: [[us, eu, ap, sa]], rollbackVote: {quorum: {votes: 3}}}
                """);

        String said = ask("region remove ap --reason over --timeout 0");

        assertThat(us.asked).map(FakeRegion.Asked::line).doesNotContain(REMOVE_AP);
        assertThat(said).contains("without ap the global policy would be at fault");
    }

    @Test
    void the_timeout_also_ends_the_wait_for_a_turn() throws Exception {
        try (var another = new RegionTurn(home.path())) {
            Await.fixed().until("the turn", Duration.ofMinutes(1), another::take);

            assertThat(ask("region remove ap --reason over --timeout 0")).contains("still waiting for another command");
            assertThat(us.asked).isEmpty();
        }
    }

    private void saLeavesAt(String line) {
        us.beforeAnswer = () -> {
            if (wasAsked(us, line)) {
                voters(List.of(us, eu, ap));
                us.beforeAnswer = () -> {};
            }
        };
    }

    private static boolean wasAsked(FakeRegion region, String line) {
        return region.asked.stream().anyMatch(asked -> asked.line().equals(line));
    }

    private void voters(List<FakeRegion> regions) {
        us.answer("GET /v1/regions", 200,
                "{\"items\": " + regions.stream().map(RemovalsAtOnceTest::record).toList() + "}");
        regions.forEach(region -> us.answer("GET /v1/regions/" + region.name, 200, record(region)));
    }

    private static String record(FakeRegion region) {
        return """
                {"region": "%s", "paused": true, "nodes": [{"node": "%s-1", "peer": "127.0.0.1:%d", "voter": true}]}"""
                .formatted(region.name, region.name, region.endpoint().api().getPort() - 1);
    }

    private String ask(String command) {
        return Cli.said(command + " --token secret --target " + home.endpoints());
    }
}
