package io.althing.console.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.console.AgentPages;
import io.althing.console.Overview;
import io.althing.console.OverviewSetUp;
import io.althing.console.layout.AgentReports;
import io.althing.http.Anonymous;
import io.althing.http.Settings;
import io.althing.page.Page;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.resource.TestRegion;
import io.althing.store.ForwardingStore;
import io.althing.store.StoreStatus;
import io.althing.web.Peers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Cluster page of a node whose neighbour answers, and then is gone. */
class ClusterPageTest extends OverviewSetUp {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(NOON);

    private ClusterPage page(StoreStatus status, NodeWatch.Round round, JsonNode... agents) {
        return ClusterPage.of(town.state(), status, round, new AgentReports(List.of(agents), Map.of(), true), layout);
    }

    @Test
    void a_node_shows_its_lag_while_it_answers_and_then_since_when_it_does_not(@TempDir Path data) {
        List<NodeId> members = town.state().all(Table.MEMBERS, "").stream().map(Genesis.Member::node).toList();
        TestRegion other = TestRegion.closed(data, store -> new ForwardingStore(store) {
            @Override
            public StoreStatus status() {
                StoreStatus s = super.status();
                return new StoreStatus(members.get(1), s.leader(), false, 1, 40, 40, Duration.ZERO, Duration.ZERO,
                        s.auditSize(),
                        s.chainDigest(), s.members(), s.levels(), false);
            }
        }, Settings.on("127.0.0.1", 0).with(Anonymous.EVERYTHING));
        StoreStatus status = other.store().status();
        var self = new NodeWatch.Report(members.getFirst().value(), 47, 0, false, true, 300L << 20, 20L << 30,
                NOON.plusSeconds(60).getEpochSecond(), false, 0);
        try (var agents = new AgentPages(new Peers(List.of(other.base()), Optional.empty(), Optional.empty()),
                now::get);
                NodeWatch watch = agents.nodes(() -> self)) {
            try (other) {
                // on a busy machine the node may be late
                NodeWatch.Round round = Stream.generate(() -> watch.ask().join()).limit(10)
                        .filter(each -> each.faults().isEmpty()).findFirst().orElseThrow();
                assertThat(page(status, round).nodes())
                        .extracting(node -> node.state() + "/" + node.lag() + "/" + node.disk())
                        .containsExactly("up/none/nearly full: 300 MiB free of 20.0 GiB", "up/7 log entries/",
                                "unknown//");
                assertThat(Page.of("console/cluster.jte", page(status, round))).doesNotContain("expired");
            }
            now.set(NOON.plusSeconds(300));

            ClusterPage page = page(status, watch.ask().join());
            assertThat(page.nodes()).extracting(ClusterPage.Node::state).containsExactly("up", "does not answer",
                    "unknown");
            assertThat(Page.of("console/cluster.jte", page))
                    .contains("does not answer</span> since <time datetime=\"2026-01-01T12:00:00Z\"")
                    .contains("expired</span> <time datetime=\"2026-01-01T12:01:00Z\"");

            Genesis.Member old = page.nodes().get(1).member();
            assertThat(overview().with(page).lanes()).extracting(Overview.Lane::health)
                    .containsOnlyOnce("node " + old.node() + ": does not answer");
            town.does(Town.ADMIN, new Command.RecordMembership(old.node(), old.region(), old.peer(),
                    Command.MembershipChange.REMOVED, ""));
            town.does(Town.ADMIN, new Command.RecordMembership(new NodeId("eu-2"), old.region(), old.peer(),
                    Command.MembershipChange.LEARNER_ADDED, ""));
            assertThat(page(status, watch.ask().join()).nodes().getFirst().state())
                    .as("its successor at the same address").isEqualTo("does not answer");
        }
    }

    @Test
    void a_silent_agent_keeps_the_time_of_its_last_report(@TempDir Path data) throws IOException {
        try (TestRegion region = TestRegion.start(data); var agents = new AgentPages(Peers.none(), now::get)) {
            agents.tell(Town.EU, "{}".getBytes(StandardCharsets.UTF_8));
            now.set(NOON.plusSeconds(3_600));

            ClusterPage page = ClusterPage.of(town.state(), region.store().status(),
                    new NodeWatch.Round(Optional.empty(), Map.of(), Map.of(), NOON),
                    agents.reports(), layout);

            assertThat(Page.of("console/cluster.jte", page)).containsSubsequence("<h3>eu-west", "not heard",
                    "last report <time datetime=\"2026-01-01T12:00:00Z\"", "<h3>us-east");
        }
    }

    @Test
    void the_overview_names_an_agent_that_is_silent_beside_one_that_reports(@TempDir Path data) {
        var place = new ClusterPage.Place("eu-west", "", List.of(),
                List.of(new ClusterPage.Agent("eu-1 (leader)", true, Optional.empty(), "", List.of()),
                        new ClusterPage.Agent("eu-2 (standby)", false, Optional.of(NOON), "", List.of())));
        try (TestRegion region = TestRegion.start(data)) {
            var cluster = new ClusterPage(layout, "", region.store().status(), 1, List.of(), List.of(place));
            assertThat(overview().with(cluster).lanes()).extracting(Overview.Lane::health).containsExactly("",
                    "agent eu-1 (leader) was not heard of late", "");
        }
    }

    @Test
    void a_region_whose_agent_is_silent_differs_from_one_whose_agent_reports(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.as(Town.agent(Town.EU)).put("/v1/regions/eu-west/agent", "{\"link\":{\"up\":true}}");

            assertThat(region.as(Town.OPERATOR).get("/console/cluster").body()).containsSubsequence("<h3>ap-south",
                    "not heard", "<h3>eu-west", ">up<", "last report", "<h3>us-east", "not heard");
        }
    }

    @Test
    void the_first_view_at_a_node_that_has_lost_its_quorum_says_since_when(@TempDir Path data) {
        String self = town.state().all(Table.MEMBERS, "").getFirst().node().value();
        try (TestRegion region = TestRegion.start(data);
                var agents = new AgentPages(Peers.none(), now::get);
                NodeWatch watch = agents.nodes(() -> new NodeWatch.Report(self, 1,
                        Duration.between(NOON, now.get()).toMillis(), false, false, 0, 0, 0, false, 0))) {
            watch.ask().join();
            now.set(NOON.plusSeconds(8));

            ClusterPage.Node own = page(region.store().status(), watch.seen()).nodes().getFirst();
            assertThat(own.state()).isEqualTo("no quorum");
            assertThat(own.since()).contains(NOON);
        }
    }

    @Test
    void a_node_whose_data_differs_is_named_on_the_overview(@TempDir Path data) {
        String self = town.state().all(Table.MEMBERS, "").getFirst().node().value();
        try (TestRegion region = TestRegion.start(data);
                var agents = new AgentPages(Peers.none(), now::get);
                NodeWatch watch = agents
                        .nodes(() -> new NodeWatch.Report(self, 1, 0, false, false, 0, 0, 0, true, 0))) {
            assertThat(overview().with(page(region.store().status(), watch.ask().join())).lanes())
                    .extracting(Overview.Lane::health).containsOnlyOnce("node " + self + ": data differs");
        }
    }
}
