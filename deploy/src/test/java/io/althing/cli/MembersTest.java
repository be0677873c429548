package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.Endpoints;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.KeyFiles;
import io.althing.node.TrustChange;
import io.althing.registry.Genesis;
import io.althing.registry.NodeId;
import io.althing.registry.Region;
import io.althing.registry.Sha256;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class MembersTest {
    private static String record(FakeRegion region) {
        return """
                {"region": "%s", "nodes": [{"node": "%s-1", "peer": "127.0.0.1:%d", "voter": true}]}"""
                .formatted(region.name, region.name, region.endpoint().api().getPort() - 1);
    }

    @Test
    void a_dead_voter_whose_proxy_answers_does_not_count_for_the_quorum(@TempDir Path town) throws IOException {
        try (var us = new FakeRegion("us"); var eu = new FakeRegion("eu"); var ap = new FakeRegion("ap")) {
            List<FakeRegion> all = List.of(us, eu, ap);
            us.answer("GET /v1/regions", 200, "{\"items\": " + all.stream().map(MembersTest::record).toList() + "}");
            for (FakeRegion region : all) {
                us.answer("GET /v1/regions/" + region.name, 200, record(region));
                region.answer("GET /v1/cluster", 200, "{\"node\": \"" + region.name + "-1\"}");
            }
            ap.answer("GET /v1/cluster", 502, "<html>");
            Files.createDirectory(town.resolve("machines"));
            new Endpoints("town", List.of(us.endpoint()), Optional.empty(), Optional.empty())
                    .write(town.resolve("endpoints.json"));
            var said = new StringWriter();

            Althing.commandLine(List.of(), "cluster").setErr(new PrintWriter(said)).execute("cluster", "remove", "eu-1",
                    "--token", "secret", "--target", town.resolve("endpoints.json").toString());

            assertThat(said.toString()).contains("start or replace ap-1");
            assertThat(us.asked).noneMatch(asked -> asked.line().startsWith("DELETE"));
        }
    }

    @Test
    void who_gives_up_a_region_before_its_trust_policy_was_copied_is_asked_for_that_version_too(@TempDir Path town)
            throws Exception {
        try (var us = new FakeRegion("us")) {
            run("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
            new TrustChange(town).write(new TrustChange.Step.Add(new Region("typo"), Optional.empty()));
            KeyFiles.create(town.resolve("keys/typo.key"));
            us.answer("GET /v1/regions", 200, "{\"items\": [" + record(us) + "]}");

            assertThat(ask(town, us, "region remove typo --reason mistyped --timeout 0"))
                    .contains("copy all files of " + town.resolve("trust") + " into trust/ on us-1");
        }
    }

    @Test
    void who_removes_a_node_is_told_of_the_agent_and_the_cosigner_that_the_region_loses(@TempDir Path town)
            throws IOException {
        try (var us = new FakeRegion("us"); var second = new FakeRegion("us")) {
            founded(town, us);
            String cosigned = "GET /audit/" + Sha256.of("althing.io/town") + "/checkpoint";
            String region = """
                    {"region": "us", "nodes": [{"node": "us-1", "peer": "127.0.0.1:%d"}, {"node": "us-2", "peer": "127.0.0.1:%d"}]}"""
                    .formatted(us.endpoint().api().getPort() - 1, second.endpoint().api().getPort() - 1);
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                    .answer("GET /v1/agents", 200, "{\"items\": [{}]}").answer(cosigned, 200, "a checkpoint")
                    .answer("DELETE /v1/cluster/members/us-1", 200, "{}")
                    .answer("DELETE /v1/cluster/members/us-2", 200, "{}");
            second.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}").answer(cosigned, 421, "{}");

            assertThat(ask(town, us, "cluster remove us-2")).contains("done").doesNotContain("warning");
            assertThat(ask(town, us, "cluster remove us-1")).contains("done", "agents at us-1 hear of no rollback",
                    "cosigns the audit log for us");
        }
    }

    @Test
    void a_node_is_not_replaced_while_the_one_that_it_replaces_is_a_member(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us")) {
            ClusterHome home = founded(town, us);
            machine(home, new Genesis.Member(new NodeId("us-2"), new Region("us"), "127.0.0.1:24940"))
                    .asReplacement(List.of(KeyFiles.publicKey(home.key("us"))), Optional.empty())
                    .write();
            us.answer("GET /v1/regions/us", 200, "{\"publicKeys\": [\"" + KeyFiles.publicKey(home.key("us")) + "\"]}");

            assertThat(ask(town, us, "cluster replace us-2 --with us-3@127.0.0.1:24950 --timeout 0"))
                    .contains("us-2 has not finished replacing us-1");
            assertThat(town.resolve("machines/us-3")).doesNotExist();
        }
    }

    @Test
    void adding_a_region_again_does_not_end_a_later_hold(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var sa = new FakeRegion("sa")) {
            ClusterHome home = founded(town, us);
            String peer = "127.0.0.1:" + (sa.endpoint().api().getPort() - 1);
            machine(home, new Genesis.Member(new NodeId("sa-1"), new Region("sa"), peer)).write();
            String region = record(sa).replaceFirst("\\{", "{\"paused\": true, \"serving\": %s, ");
            us.answer("GET /v1/regions", 200, "{\"items\": [" + record(sa) + "]}")
                    .answer("GET /v1/policies/sa", 200, "{}").answer("GET /v1/regions/sa/view", 200, "{}")
                    .answer("POST /v1/regions/sa/release", 200, "{}");
            sa.answer("GET /v1/cluster", 200, "{\"node\": \"sa-1\"}").answer("GET /v1/cluster/lacking", 200, "{}")
                    .answer("GET /audit/policy/1", 200, "{}").answer("GET /v1/agents", 200, "{\"items\": [{}]}");
            String add = "region add sa --node sa-1@" + peer + " --timeout 0";

            us.answer("GET /v1/regions/sa", 200, region.formatted("[{\"model\": \"digits\"}]"));
            assertThat(ask(town, us, add)).contains("sa is added");
            assertThat(us.asked).noneMatch(asked -> asked.line().endsWith("/release"));

            us.answer("GET /v1/regions/sa", 200, region.formatted("[]"));
            assertThat(ask(town, us, add)).contains("sa is added");
            assertThat(us.asked).anyMatch(asked -> asked.line().endsWith("/release"));
        }
    }

    private static ClusterHome founded(Path town, FakeRegion us) {
        run("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
        us.answer("GET /v1/regions", 200, "{\"items\": [" + record(us) + "]}").answer("GET /v1/cluster", 200,
                "{\"node\": \"us-1\"}");
        return new ClusterHome(town.resolve("endpoints.json"));
    }

    private static NewMachine machine(ClusterHome home, Genesis.Member member) throws Exception {
        return new NewMachine(home, member, home.machine(new NodeId("us-1")), home.genesis().seeds());
    }

    private static String run(String command) {
        var said = new StringWriter();
        var out = new PrintWriter(said, true);
        Althing.commandLine(List.of(), command.split(" ")).setOut(out).setErr(out).execute(command.split(" "));
        return said.toString();
    }

    private static String ask(Path town, FakeRegion listed, String command) throws IOException {
        Path file = town.resolve("endpoints.json");
        new Endpoints("town", List.of(listed.endpoint()), Optional.empty(), Optional.empty()).write(file);
        return run(command + " --token secret --target " + file);
    }
}
