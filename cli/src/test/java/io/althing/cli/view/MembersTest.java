package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Althing;
import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.client.Endpoints;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.MachinePort;
import io.althing.node.config.KeyFiles;
import io.althing.node.trust.TrustChange;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembersTest {
    private static final String NO_MEMBER = "{\"type\": \"problems/not-found\", \"detail\": \"there is no member\"}";
    private static final String CUT_OFF = "{\"type\": \"problems/unavailable\", \"title\": \"Unavailable\"}";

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
            Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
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
            second.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}").answer(cosigned, 421, "{}")
                    .answer("GET /v1/agents", 200, "{\"items\": []}");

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

    @Test
    void a_second_successor_is_refused_whenever_its_directory_was_written(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var late = new FakeRegion("us")) {
            ClusterHome home = founded(town, us);
            String key = KeyFiles.publicKey(home.key("us"));
            for (var member : List.of(member("us-2", late), member("us-3", us))) {
                machine(home, member).asReplacement(List.of(key), Optional.empty()).write();
            }
            us.answer("GET /v1/regions", 200, "{\"items\": [" + record(us).replace("us-1", "us-3") + "]}")
                    .answer("GET /v1/cluster", 200, "{\"node\": \"us-3\"}")
                    .answer("GET /v1/regions/us", 200, "{\"publicKeys\": [\"" + key + "\"]}");
            String replace = "cluster replace us-1 --with us-2@" + member("us-2", late).peer() + " --timeout 0";

            assertThat(ask(town, us, replace)).contains("us-3 replaces us-1 already");
            assertThat(ask(town, us, "cluster replace us-2 --with us-4@127.0.0.1:24950 --timeout 0"))
                    .contains("us-3 replaces us-1 already");

            // the other one joins while this command waits for its node
            late.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}");
            us.answerOnce("GET /v1/regions", 200, "{\"items\": [" + record(us) + "]}");
            assertThat(ask(town, us, replace)).contains("us-3 replaces us-1 already");
            assertThat(us.asked).noneMatch(asked -> asked.line().startsWith("POST"));
        }
    }

    @Test
    void a_repeated_command_names_the_options_that_come_too_late(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var sa = new FakeRegion("sa")) {
            machine(founded(town, us), member("sa-1", sa)).write();
            us.answer("GET /v1/regions/sa", 200, "{}").answer("GET /v1/policies/global", 200, "{\"file\": \"f\"}")
                    .answer("GET /v1/blobs/f", 200, "spec: {waves: [[us], [sa]]}")
                    .answer("GET /v1/regions/us", 200, record(us));
            sa.answer("GET /v1/cluster", 502, "<html>");
            String add = "region add sa --node sa-1@" + member("sa-1", sa).peer() + " --timeout 0";

            assertThat(ask(town, us, add + " --from copy --policy sa.yaml --wave 1")).contains(
                    "--from changes nothing", "--policy changes nothing", "sa stays in wave 2", "start the node");
            assertThat(ask(town, us, add + " --wave 2")).contains("start the node").doesNotContain("changes nothing");
        }
    }

    @Test
    void a_node_that_is_added_after_the_regions_last_one_is_asked_in_its_place(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var eu = new FakeRegion("eu")) {
            Cli.said("cluster init " + town
                    + " --cluster-id town --seed us-1.us@127.0.0.1:7700 --seed eu-1.eu@127.0.0.1:24930");
            var home = new ClusterHome(town.resolve("endpoints.json"));
            machine(home, member("eu-2", eu)).write();
            String region = record(eu).replace("eu-1", "eu-2");
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/eu", 200,
                    region);
            eu.answer("GET /v1/cluster", 200, "{\"node\": \"eu-2\"}").answer("GET /v1/cluster/lacking", 200, "{}");
            list(home, us.endpoint(), listed("eu", "127.0.0.1:24930"));

            assertThat(Cli
                    .said("cluster add eu-2.eu@" + member("eu-2", eu).peer() + " --timeout 0 --token secret --target "
                            + home.endpoints()))
                    .contains("althing cluster replace", "eu-2 is a member");
            assertThat(Endpoints.read(home.endpoints()).region("eu").api()).isEqualTo(eu.endpoint().api());
        }
    }

    @Test
    void a_repeated_command_asks_for_a_vote_that_the_audit_log_may_lack(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var eu = new FakeRegion("eu")) {
            machine(founded(town, us), member("eu-1", eu)).write();
            us.answer("GET /v1/regions", 200, "{\"items\": [" + record(eu) + "]}")
                    .answer("GET /v1/regions/eu", 200, record(eu)).answer("POST /v1/cluster/voters", 409,
                            "{\"type\": \"problems/not-now\", \"detail\": \"node 'eu-1' votes already\"}");
            eu.answer("GET /v1/cluster", 200, "{\"node\": \"eu-1\"}").answer("GET /v1/cluster/lacking", 200, "{}");
            String add = "cluster add eu-1.eu@" + member("eu-1", eu).peer() + " --timeout 0";

            assertThat(ask(town, us, add)).contains("eu-1 is a member");
            assertThat(us.asked).anyMatch(asked -> asked.line().equals("POST /v1/cluster/voters"));

            us.answer("GET /v1/regions/eu", 200, record(eu).replace("true", "false"));
            assertThat(ask(town, us, add)).contains("votes already").doesNotContain("eu-1 is a member");
        }
    }

    @Test
    void a_replacement_that_is_given_up_leaves_no_address_behind(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var fresh = new FakeRegion("us")) {
            String old = member("us-1", us).peer();
            Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@" + old);
            var home = new ClusterHome(town.resolve("endpoints.json"));
            us.answer("GET /v1/cluster", 200, "{\"node\": \"us-1\"}");
            String peer = member("us-2", fresh).peer();
            String region = record(us).replace("}]", "}, {\"node\": \"us-2\", \"peer\": \"" + peer + "\"}]");
            fresh.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}")
                    .answer("GET /v1/regions/us", 200, region).answer("DELETE /v1/cluster/members/us-2", 200, "{}");
            list(home, listed("us", peer));

            Cli.said("cluster remove us-2 --token secret --target " + home.endpoints());

            assertThat(Endpoints.read(home.endpoints()).regions()).containsExactly(listed("us", old));
        }
    }

    @Test
    void links_to_files_that_are_kept_elsewhere_stay_links(@TempDir Path town, @TempDir Path shared) throws Exception {
        try (var us = new FakeRegion("us"); var eu = new FakeRegion("eu")) {
            ClusterHome home = founded(town, us);
            KeyFiles.create(home.key("eu"));
            list(home, us.endpoint(), eu.endpoint());
            String policy = Files.readString(town.resolve("global.yaml")).replace("[us]", "[us, eu]");
            Files.writeString(town.resolve("global.yaml"), policy);
            for (String name : List.of("endpoints.json", "global.yaml")) {
                Files.createSymbolicLink(town.resolve(name), Files.move(town.resolve(name), shared.resolve(name)));
            }
            us.answer("GET /v1/policies/global", 200, "{\"file\": \"f\"}").answer("GET /v1/blobs/f", 200, policy)
                    .answer("PUT /v1/policies/global", 200, "{}");

            String said = Cli
                    .said("region remove eu --reason over --timeout 0 --token secret --target " + home.endpoints());

            assertThat(home.endpoints()).isSymbolicLink();
            assertThat(Endpoints.read(shared.resolve("endpoints.json")).regions()).containsExactly(us.endpoint());
            assertThat(town.resolve("global.yaml")).isSymbolicLink().hasContent(policy);
            assertThat(said).contains("proposed " + town.resolve("global.proposed.yaml"));
        }
    }

    @Test
    void a_removal_has_succeeded_even_if_endpoints_json_cannot_be_written(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var second = new FakeRegion("us")) {
            founded(town, us);
            String region = record(us).replace("}]",
                    "}, {\"node\": \"us-2\", \"peer\": \"" + member("us-2", second).peer() + "\"}]");
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                    .answer("DELETE /v1/cluster/members/us-1", 200, "{}");
            var home = new ClusterHome(town.resolve("endpoints.json"));
            list(home, us.endpoint());
            // permissions would not stop root
            Files.createDirectories(town.resolve("endpoints.json.new/in the way"));

            assertThat(Cli.said("cluster remove us-1 --token secret --target " + home.endpoints()))
                    .contains("endpoints.json still names us-1", "done").doesNotContain("should not happen");
        }
    }

    @Test
    void a_removal_whose_answer_was_lost_is_finished(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var second = new FakeRegion("us")) {
            ClusterHome home = founded(town, us);
            String region = both(us, second);
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                    .answer("GET /v1/agents", 200, "{\"items\": [{}]}")
                    .answerOnce("DELETE /v1/cluster/members/us-1", 504, "<html>");
            List.of(us, second).forEach(node -> node.answer("DELETE /v1/cluster/members/us-1", 404, NO_MEMBER)
                    .answer("DELETE /v1/cluster/members/typo", 404, NO_MEMBER));
            second.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}");

            assertThat(ask(town, us, "cluster remove typo")).contains("no member").doesNotContain("done");
            assertThat(ask(town, us, "cluster remove us-1")).contains("done", "agents at us-1 hear of no rollback");
            assertThat(Endpoints.read(home.endpoints()).region("us").api()).isEqualTo(second.endpoint().api());
        }
    }

    @Test
    void a_removal_is_done_even_if_no_node_tells_who_leads_afterwards(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var second = new FakeRegion("us")) {
            founded(town, us);
            String region = both(us, second);
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                    .answer("DELETE /v1/cluster/members/us-2", 404, NO_MEMBER);
            List.of(us, second).forEach(node -> node.answer("GET /v1/cluster", 502, "<html>"));

            assertThat(ask(town, us, "cluster remove us-2")).contains("done").doesNotContain("althing:");
        }
    }

    @Test
    void a_removal_that_was_broken_off_is_finished_at_a_node_that_runs(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var down = new FakeRegion("us"); var third = new FakeRegion("us")) {
            Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@" + member("us-1", us).peer());
            var home = new ClusterHome(town.resolve("endpoints.json"));
            String region = both(down, third).replace("us-2", "us-3").replace("us-1", "us-2");
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                    .answer("GET /v1/cluster", 200, "{\"node\": \"us-1\"}")
                    .answer("GET /v1/agents", 200, "{\"items\": [{}]}")
                    .answer("DELETE /v1/cluster/members/us-1", 404, NO_MEMBER);
            down.answer("GET /v1/cluster", 502, "<html>");
            third.answer("GET /v1/cluster", 200, "{\"node\": \"us-3\"}");

            assertThat(ask(town, us, "cluster remove us-1")).contains("done", "agents at us-1 hear of no rollback");
            assertThat(Endpoints.read(home.endpoints()).region("us").api()).isEqualTo(third.endpoint().api());

            String successor = both(third, us).replace("us-1", "us-3");
            us.answer("GET /v1/regions", 200, "{\"items\": [" + successor + "]}");
            assertThat(ask(town, us, "cluster remove us-1")).contains("no member");
            assertThat(Endpoints.read(home.endpoints()).region("us").api()).isEqualTo(us.endpoint().api());
        }
    }

    @Test
    void a_node_that_tells_nothing_of_its_agents_is_not_removed_as_one_without(@TempDir Path town) throws Exception {
        try (var us = new FakeRegion("us"); var second = new FakeRegion("us")) {
            founded(town, us);
            String region = both(us, second);
            us.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}").answer("GET /v1/regions/us", 200, region)
                    .answer("DELETE /v1/cluster/members/us-2", 200, "{}");
            second.answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}").answer("GET /v1/agents", 503, CUT_OFF);

            assertThat(ask(town, us, "cluster remove us-2")).contains("done", "agents at us-2 are not checked");
        }
    }

    @Test
    void a_machine_whose_traffic_is_not_known_is_not_called_idle(@TempDir Path town) throws Exception {
        try (var old = new FakeRegion("us"); var fresh = new FakeRegion("us")) {
            Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@" + member("us-1", old).peer());
            var home = new ClusterHome(town.resolve("endpoints.json"));
            machine(home, member("us-2", fresh))
                    .asReplacement(List.of(KeyFiles.publicKey(home.key("us"))), Optional.empty()).write();
            String region = both(old, fresh).replace("\"}]", "\", \"voter\": false}]");
            fresh.answer("GET /v1/regions", 200, "{\"items\": [" + region + "]}")
                    .answer("GET /v1/regions/us", 200, region).answer("GET /v1/cluster", 200, "{\"node\": \"us-2\"}")
                    .answer("GET /v1/cluster/lacking", 200, "{}").answer("GET /v1/agents", 200, "{\"items\": [{}]}");
            old.answer("GET /v1/cluster", 200, "{\"node\": \"us-1\"}").answer("GET /v1/agents", 503, CUT_OFF);
            String replace = "cluster replace us-1 --learner --timeout 0 --with us-2@" + member("us-2", fresh).peer();

            assertThat(ask(town, fresh, replace)).contains("stop the agent and the node of us-1", "is not known")
                    .doesNotContain("requests/s");
            old.answer("GET /v1/agents", 200, "{\"items\": [{\"serving\": [{\"requestsPerSecond\": 7}]}]}");
            assertThat(ask(town, fresh, replace)).contains("it had 7.0 requests/s");
        }
    }

    private static String both(FakeRegion first, FakeRegion second) {
        return record(first).replace("}]",
                "}, {\"node\": \"us-2\", \"peer\": \"" + member("us-2", second).peer() + "\"}]");
    }

    private static Genesis.Member member(String node, FakeRegion at) {
        return new Genesis.Member(new NodeId(node), new Region(at.name),
                "127.0.0.1:" + (at.endpoint().api().getPort() - 1));
    }

    private static Endpoints.RegionEndpoint listed(String region, String peer) {
        return new Endpoints.RegionEndpoint(region, MachinePort.API.at("http", peer),
                MachinePort.GATEWAY.at("http", peer), Optional.empty(), 0, 0);
    }

    private static void list(ClusterHome home, Endpoints.RegionEndpoint... regions) throws IOException {
        new Endpoints("town", List.of(regions), Optional.empty(), Optional.empty()).write(home.endpoints());
    }

    private static ClusterHome founded(Path town, FakeRegion us) {
        Cli.said("cluster init " + town + " --cluster-id town --seed us-1.us@127.0.0.1:7700");
        us.answer("GET /v1/regions", 200, "{\"items\": [" + record(us) + "]}").answer("GET /v1/cluster", 200,
                "{\"node\": \"us-1\"}");
        return new ClusterHome(town.resolve("endpoints.json"));
    }

    private static NewMachine machine(ClusterHome home, Genesis.Member member) throws Exception {
        return new NewMachine(home, member, home.machine(new NodeId("us-1")), home.genesis().seeds());
    }

    private static String ask(Path town, FakeRegion listed, String command) throws IOException {
        var home = new ClusterHome(town.resolve("endpoints.json"));
        list(home, listed.endpoint());
        return Cli.said(command + " --token secret --target " + home.endpoints());
    }
}
