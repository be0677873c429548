package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.config.KeyFiles;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent {@code first} runs beside us-1, which is replaced; {@code standby} runs on a machine of its own. */
class ReplaceBesideStandbyTest {
    private final FakeRegion old = new FakeRegion("us");
    private final FakeRegion fresh = new FakeRegion("us");
    private final FakeRegion other = new FakeRegion("us");
    private final ClusterHome home;

    ReplaceBesideStandbyTest(@TempDir Path town) throws IOException {
        Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@" + peer(old));
        home = new ClusterHome(town.resolve("endpoints.json"));
        Path agent = town.resolve("machines/us-1/agent.json");
        Files.writeString(agent, Files.readString(agent).replaceFirst("\\{", "{\"name\": \"first\","));
        runs(old, "us-1", "first", "standby");
        runs(other, "us-0");
    }

    @AfterEach
    void stop() {
        Stream.of(old, fresh, other).forEach(FakeRegion::close);
    }

    @Test
    void the_new_agent_does_not_get_the_name_of_another() throws Exception {
        registry(node("us-1", old));

        assertThat(replace("standby@127.0.0.1:24950")).contains("us has an agent named standby");
        assertThat(home.path().resolve("machines/standby")).doesNotExist();
    }

    @Test
    void the_only_voter_is_not_replaced_although_a_learner_runs() throws Exception {
        registry(node("us-1", old).replace("false", "true"));

        assertThat(replace("us-2@127.0.0.1:24950")).contains("us-1 is the only voter");
        assertThat(home.path().resolve("machines/us-2")).doesNotExist();
    }

    @Test
    void voters_that_cannot_be_asked_from_here_still_count() throws Exception {
        list(region(node("us-1", old)).replace("false", "true"));
        other.answer("GET /v1/cluster", 502, "");

        assertThat(replace("us-2@127.0.0.1:24950")).contains("addresses can be reached").doesNotContain("only voter");
    }

    @Test
    void who_adds_a_second_voter_is_warned_before_the_node_starts() throws Exception {
        registry(node("us-1", old).replace("false", "true"));
        String add = "cluster add us-2.us@127.0.0.1:24950";

        assertThat(said(add)).containsSubsequence("us-2 will be the second voter", "start the node");
        assertThat(said(add + " --learner")).contains("start the node").doesNotContain("second voter");
    }

    @Test
    void a_standby_that_reports_to_the_old_node_is_named_before_that_stops() throws Exception {
        written(fresh);
        runs(fresh, "us-2", "us-2");

        assertThat(replace("us-2@" + peer(fresh)))
                .containsSubsequence("warning: agent standby", "stop the agent and the node")
                .doesNotContain("agent first", "agent us-2");

        runs(other, "us-0", "standby");
        assertThat(replace("us-2@" + peer(fresh))).contains("stop the agent and the node").doesNotContain("warning");
    }

    @Test
    void a_cut_off_agent_hands_in_its_journal_before_it_is_stopped() throws Exception {
        written(fresh);
        runs(fresh, "us-2", "us-2", "standby");
        old.answer("GET /v1/agents", 200, "{\"items\": [{\"name\": \"first\", \"journal\": {\"waiting\": 1}}]}");
        assertThat(replace("us-2@" + peer(fresh))).contains("stop the agent and the node");

        old.answer("GET /v1/cluster", 200, "{\"node\": \"us-1\", \"leaderSilenceMillis\": 60000}");
        assertThat(replace("us-2@" + peer(fresh))).contains("the API of us-2", "journal").doesNotContain("you to stop");

        old.answer("GET /v1/agents", 200, "{\"items\": []}");
        assertThat(replace("us-2@" + peer(fresh))).contains("stop the agent and the node");
    }

    @Test
    void who_stops_a_removed_node_to_reuse_its_address_hears_of_its_agents_users_and_journal() throws Exception {
        written(old);
        String page = """
                {"items": [{"journal": {"waiting": %s}, "serving": [{"requestsPerSecond": 7}]}]}""";
        old.answer("GET /v1/agents", 200, page.formatted(0));
        assertThat(replace("us-2@" + peer(old))).contains("you to stop us-1", "7.0 requests/s")
                .doesNotContain("journal");

        old.answer("GET /v1/agents", 200, page.formatted(1));
        assertThat(replace("us-2@" + peer(old))).contains("you to stop us-1", "journal", "`data`");
    }

    @Test
    void who_reuses_the_address_of_a_lost_node_hears_of_its_agent() throws Exception {
        written(old);
        old.close();

        assertThat(replace("us-2@" + peer(old))).containsSubsequence("agent of us-1", "`data`", "start the node");
    }

    @Test
    void who_waits_for_a_model_to_be_loaded_hears_the_agents_troubles() throws Exception {
        written(fresh);
        runs(fresh, "us-2");
        fresh.answer("GET /v1/agents", 200, "{\"items\": [{\"troubles\": [\"its server does not answer\"]}]}");
        list(region(node("us-2", fresh), node("us-1", old)).replaceFirst("\\{",
                "{\"serving\": [{\"model\": \"price\", \"stable\": \"v1\"}],"));

        assertThat(replace("us-2@" + peer(fresh))).contains("to load price v1", "its server does not answer");
    }

    @Test
    void a_standby_whose_node_is_lost_is_named() throws Exception {
        written(fresh);
        runs(fresh, "us-2", "us-2");
        old.close();

        assertThat(replace("us-2@" + peer(fresh))).contains("warning: agent standby", "us-2 has replaced us-1");
    }

    @Test
    void at_the_old_address_a_standby_does_not_pass_for_the_new_agent() throws Exception {
        written(old);
        runs(old, "us-2", "standby");

        assertThat(replace("us-2@" + peer(old))).contains("start the agent").doesNotContain("send the users");

        runs(old, "us-2", "standby", "us-2");
        assertThat(replace("us-2@" + peer(old))).contains("us-2 has replaced us-1").doesNotContain("warning");
    }

    @Test
    void a_cancelled_replacement_asks_nobody_to_move_users_or_to_stop_the_old_node() throws Exception {
        written(fresh);
        runs(fresh, "us-2", "us-2");
        String cancelled = region(node("us-1", old));
        fresh.beforeAnswer = () -> {
            if (fresh.asked.stream().anyMatch(asked -> asked.line().equals("GET /v1/agents"))) {
                list(cancelled);
            }
        };

        assertThat(replace("us-2@" + peer(fresh))).contains("us-2 was removed meanwhile")
                .doesNotContain("send the users", "stop the agent");
    }

    @Test
    void a_former_node_gets_no_successor_beside_the_cosigner_of_its_region() throws Exception {
        new NewMachine(home, new Genesis.Member(new NodeId("us-2"), new Region("us"), peer(fresh)),
                home.machine(new NodeId("us-1")), home.genesis().seeds()).asFirstOfRegion(new byte[0]).write();
        registry(node("us-2", fresh));

        assertThat(replace("us-3@127.0.0.1:24950")).contains("us-2 cosigns for us already");
        assertThat(home.path().resolve("machines/us-3")).doesNotExist();
    }

    /** The directory of us-2 is written, and that node has joined. */
    private void written(FakeRegion at) throws Exception {
        new NewMachine(home, new Genesis.Member(new NodeId("us-2"), new Region("us"), peer(at)),
                home.machine(new NodeId("us-1")), home.genesis().seeds())
                .asReplacement(List.of(KeyFiles.publicKey(home.key("us"))), Optional.empty()).write();
        registry(node("us-2", at), at == old ? node("us-3", fresh) : node("us-1", old));
    }

    private void registry(String... nodes) throws Exception {
        list(region(nodes));
    }

    private String region(String... nodes) throws Exception {
        return """
                {"region": "us", "publicKeys": ["%s"], "nodes": [%s, %s],
                 "agents": {"members": [{"report": {"name": "first"}}, {"report": {"name": "standby"}}]}}"""
                .formatted(KeyFiles.publicKey(home.key("us")), node("us-0", other), String.join(", ", nodes));
    }

    private void list(String region) {
        other.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                .answer("DELETE /v1/cluster/members/us-1", 200, "{}");
    }

    private static String node(String name, FakeRegion at) {
        return "{\"node\": \"" + name + "\", \"peer\": \"" + peer(at) + "\", \"voter\": false}";
    }

    private static void runs(FakeRegion at, String node, String... agents) {
        at.answer("GET /v1/cluster", 200, "{\"node\": \"" + node + "\"}").answer("GET /v1/cluster/lacking", 200, "{}")
                .answer("GET /v1/agents", 200,
                        "{\"items\": " + Stream.of(agents).map("{\"name\": \"%s\"}"::formatted).toList() + "}");
    }

    private static String peer(FakeRegion at) {
        return "127.0.0.1:" + (at.endpoint().api().getPort() - 1);
    }

    private String replace(String with) throws IOException {
        return said("cluster replace us-1 --with " + with + " --learner");
    }

    private String said(String command) throws IOException {
        new Endpoints("town", List.of(other.endpoint()), Optional.empty(), Optional.empty()).write(home.endpoints());
        return Cli.said(command + " --timeout 0 --token secret --target " + home.endpoints());
    }
}
