package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.trust.TrustChange;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members change while a command waits for a learner. */
class DisturbedJoinTest {
    private static final String ADD = "POST /v1/cluster/learners";
    private static final String VOTE = "POST /v1/cluster/voters";

    private final FakeRegion leader = new FakeRegion("us");
    private final FakeRegion joiner = new FakeRegion("us");
    private final FakeRegion stopped = new FakeRegion("us").answer("GET /v1/cluster", 502, "<html>");
    private final String first = "127.0.0.1:" + (stopped.endpoint().api().getPort() - 1);
    private final String peer = "127.0.0.1:" + (joiner.endpoint().api().getPort() - 1);
    private final String recorded = "{\"node\": \"us-2\", \"peer\": \"" + peer + "\"}";
    private final String learner = recorded.replace("}", ", \"voter\": false}");
    private final StringWriter said = new StringWriter();
    private final Path endpoints;

    DisturbedJoinTest(@TempDir Path town) throws Exception {
        endpoints = town.resolve("endpoints.json");
        run("cluster init " + town + " --cluster-id town --seed us-1.us@" + first);
        var home = new ClusterHome(endpoints);
        new NewMachine(home, new Genesis.Member(new NodeId("us-2"), new Region("us"), peer),
                home.machine(new NodeId("us-1")), home.genesis().seeds()).write();
        new Endpoints("town", List.of(leader.endpoint()), Optional.empty(), Optional.empty()).write(endpoints);
        leader.answer(ADD, 200, "{}").answer(VOTE, 200, "{}");
        joiner.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}").answer("GET /v1/cluster/lacking", 200, "{}");
        list(learner);
    }

    @AfterEach
    void stop() {
        List.of(leader, joiner, stopped).forEach(FakeRegion::close);
    }

    private void list(String nodes) {
        String region = "{\"region\": \"us\", \"nodes\": [" + nodes + "]}";
        leader.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200,
                region);
    }

    private static boolean wasAsked(FakeRegion node, String line) {
        return node.asked.stream().anyMatch(asked -> asked.line().equals(line));
    }

    private int run(String command) {
        return Cli.run(said, command.split(" "));
    }

    private int add() {
        return run("cluster add us-2.us@" + peer + " --token secret --target " + endpoints);
    }

    @Test
    void a_node_that_somebody_removes_meanwhile_stays_out() {
        joiner.answer("GET /v1/cluster/lacking", 200, "{\"items\": [{\"verifiedIn\": [\"eu\"]}]}");
        // it leaves the group first, and then the registry
        joiner.beforeAnswer = () -> list(List.of(learner, recorded, "").get(
                (int) joiner.asked.stream().filter(asked -> asked.line().endsWith("/lacking")).limit(2).count()));

        assertThat(add()).as(said.toString()).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("us-2 was removed meanwhile");
        assertThat(wasAsked(leader, ADD)).isFalse();
    }

    @Test
    void a_wait_for_files_names_the_regions_that_hold_them_and_the_way_out() {
        joiner.answer("GET /v1/cluster/lacking", 200, """
                {"items": [{"model": "a", "version": "v0", "verifiedIn": []},
                           {"model": "a", "version": "v1", "verifiedIn": ["ap"]}]}""");

        run("cluster add us-2.us@" + peer + " --accept-loss --timeout 0 --token secret --target " + endpoints);

        assertThat(said.toString()).contains("versions left: 2, such as a v1 from ap", "replace or remove");
    }

    @Test
    void a_node_whose_directory_names_a_former_member_is_given_the_present_ones() throws Exception {
        replaceFirstNode("");
        joiner.answer("GET /v1/cluster", 502, "<html>");

        run("cluster add us-2.us@" + peer + " --timeout 0 --token secret --target " + endpoints);

        assertThat(said.toString()).contains("us-1 left the cluster", "copy that file");
        assertThat(NodeConfig.read(endpoints.resolveSibling("machines/us-2/node.json")).raft().join()).singleElement()
                .asString().startsWith("us-3.us@");
    }

    @Test
    void a_node_gets_the_trust_policy_that_the_others_took_after_its_directory_was_written() throws Exception {
        replaceFirstNode(", " + learner);
        new TrustChange(new ClusterHome(endpoints).path())
                .write(new TrustChange.Step.Add(new Region("sa"), Optional.empty()));
        String add = "cluster add us-2.us@" + peer + " --timeout 0 --token secret --target " + endpoints;
        assertThat(run(add)).as("no node has it yet").isZero();

        leader.answer("GET /audit/policy/2", 200, "{}");
        assertThat(run(add)).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("into trust/ on us-2", "such as a replaced key");
        assertThat(endpoints.resolveSibling("machines/us-2/trust/2.tlog-policy")).exists();

        joiner.answer("GET /audit/policy/2", 200, "{}");
        assertThat(run(add)).isZero();
    }

    @Test
    void who_replaces_a_machine_hears_that_the_policy_changed_after_its_directory_was_written() throws Exception {
        Path file = writeReplacement().resolve("policy.yaml");

        propose(Files.readString(file));
        replace();
        assertThat(said.toString()).contains("start the node").doesNotContain("warning");

        propose("a later one");
        replace();
        assertThat(said.toString()).contains("warning: " + file, "copy the old machine's", "althing policy show us");
    }

    @Test
    void a_policy_that_is_changed_in_both_files_while_the_command_waits_is_not_warned_of() throws Exception {
        Path file = writeReplacement().resolve("policy.yaml");
        propose("a later one");
        leader.beforeAnswer = () -> {
            if (wasAsked(leader, "GET /v1/policies/us")) {
                assertThatCode(() -> Files.writeString(file, "a later one")).doesNotThrowAnyException();
            }
        };

        replace();

        assertThat(said.toString()).contains("start the node").doesNotContain("warning");
    }

    @Test
    void an_agent_whose_key_was_replaced_after_its_directory_was_written_gets_no_users() throws Exception {
        writeReplacement();
        String region = "{\"region\": \"us\", \"publicKeys\": [\"newest\", \"new\"], \"nodes\": ["
                + learner.replace("us-2", "us-3") + "]}";
        leader.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200,
                region);
        joiner.answer("GET /v1/cluster", 200, "{\"node\": \"us-3\"}").answer("GET /v1/agents", 200,
                "{\"items\": [{\"publicKey\": \"former\"}]}");

        assertThat(replace()).isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("the present key of us", "us.key").doesNotContain("send the users");

        joiner.answer("GET /v1/agents", 200, "{\"items\": [{\"publicKey\": \"new\"}]}");
        assertThat(replace()).as(said.toString()).isZero();
    }

    private Path writeReplacement() throws Exception {
        var home = new ClusterHome(endpoints);
        var fresh = new Genesis.Member(new NodeId("us-3"), new Region("us"), peer);
        new NewMachine(home, fresh, home.machine(new NodeId("us-1")), home.genesis().seeds())
                .asReplacement(List.of(KeyFiles.publicKey(home.key("us"))), Optional.empty()).write();
        list("{\"node\": \"us-1\", \"peer\": \"" + first + "\"}");
        return home.machine(fresh.node());
    }

    private void propose(String policy) {
        leader.answer("GET /v1/policies/us", 200, "{\"file\": \"" + Sha256.of(policy) + "\"}");
    }

    private int replace() {
        return run("cluster replace us-1 --with us-3@" + peer + " --timeout 0 --token secret --target " + endpoints);
    }

    private void replaceFirstNode(String others) {
        list("{\"node\": \"us-3\", \"peer\": \"127.0.0.1:" + (leader.endpoint().api().getPort() - 1) + "\"}" + others);
        leader.answer("GET /v1/cluster", 200, "{\"node\": \"us-3\"}");
    }

    @Test
    void a_region_gets_no_second_first_node() throws Exception {
        var home = new ClusterHome(endpoints);
        new NewMachine(home, new Genesis.Member(new NodeId("us-3"), new Region("us"), "127.0.0.1:24950"),
                home.machine(new NodeId("us-1")), home.genesis().seeds()).asFirstOfRegion(new byte[0]).write();
        list("{\"node\": \"us-3\", \"peer\": \"127.0.0.1:24950\", \"voter\": true}");

        assertThat(run("region add us --node us-2@" + peer + " --timeout 0 --token secret --target " + endpoints))
                .isEqualTo(ExitCode.REFUSED);
        assertThat(said.toString()).contains("us-3 cosigns for us already");
        assertThat(wasAsked(leader, ADD)).isFalse();
    }

    @Test
    void a_node_that_the_leader_does_not_reach_at_once_is_waited_for() {
        leader.answerOnce(ADD, 409, "{\"type\": \"problems/not-now\", \"detail\": \"us-2.us@" + peer
                + " does not answer (no answer in 2000 ms); check that it runs\", \"rule\": \"member-unreached\"}");
        leader.beforeAnswer = () -> list(
                leader.asked.stream().filter(asked -> asked.line().equals(ADD)).count() < 2 ? "" : learner);

        assertThat(add()).as(said.toString()).isZero();
        assertThat(said.toString()).contains("waiting for the leader to reach us-2", "no answer in 2000 ms");
    }

    @Test
    void a_learner_that_a_former_leader_dropped_on_its_way_to_a_vote_is_added_again() {
        leader.answerOnce(VOTE, 409, "{\"type\": \"problems/not-now\", \"detail\": \"node 'us-2' is no member\"}");
        leader.beforeAnswer = () -> list(wasAsked(leader, VOTE) && !wasAsked(leader, ADD) ? recorded : learner);

        assertThat(add()).as(said.toString()).isZero();
        assertThat(leader.asked).map(FakeRegion.Asked::line).containsSubsequence(VOTE, ADD, VOTE);
    }
}
