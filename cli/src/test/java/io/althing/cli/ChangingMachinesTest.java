package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.Endpoints;
import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.local.Await;
import io.althing.local.GlobalPolicyProposal;
import io.althing.node.EmbeddedNodes;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.web.FreePorts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guided commands against nodes without agents; {@code chaos/machines.sh} has agents and users. */
class ChangingMachinesTest {
    private static final byte[] FILE = {1, 2, 3};
    private final Path town;
    private final EmbeddedNodes nodes;
    private final int base = FreePorts.consecutive(50);

    ChangingMachinesTest(@TempDir Path town) {
        this.town = town;
        this.nodes = new EmbeddedNodes(town.resolve("machines"));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    @Tag("long")
    void files_outlive_all_seeds_and_a_region_comes_and_goes() throws Exception {
        install();
        assertThat(guided("cluster replace us-1 --with us-2@127.0.0.1:" + (base + 7) + " --timeout 0", Map.of()))
                .contains("too close", "of eu-1");
        String replace = "cluster replace us-1 --with us-2@" + address(2);
        assertThat(guided(replace + " --timeout 0", Map.of())).contains("goes on from here");
        assertThat(guided(replace + " --timeout 90",
                Map.of("start the node", () -> nodes.start("us-2"), "stop the agent", () -> nodes.stop("us-1"))))
                .contains("us-2 has replaced us-1");

        String add = "region add sa --node sa-1@" + address(3) + " --timeout 90";
        assertThat(guided(add, Map.of("start the node", () -> nodes.start("sa-1"), "start the agent", () -> {
            throw UserError.usage("broken off");
        }))).contains("trust policy 2 is active", "broken off");

        assertThat(guided("cluster replace us-1 --with us-4@" + address(0) + " --timeout 0", Map.of()))
                .contains("us-2 replaces us-1 already");

        nodes.stop("eu-1");
        a_voter_that_the_quorum_needs_is_neither_stopped_nor_removed();
        assertThat(guided("cluster replace eu-1 --with eu-2@" + address(1) + " --timeout 90",
                Map.of("start the node", () -> nodes.start("eu-2")))).contains("eu-2 has replaced eu-1");
        assertThat(town.resolve("machines/eu-2/data/node/artifacts/" + Sha256.of(FILE))).hasBinaryContent(FILE);

        assertThat(guided("region remove eu --reason closed", Map.of())).contains("eu is in service");
        assertThat(guided("region drain eu --reason closed --timeout 90", Map.of())).contains("eu is drained");
        assertThat(guided("region remove eu --reason closed --timeout 90", Map.of()))
                .contains("trust policy 3 is active", "eu is removed");
        assertThat(town.resolve("global.yaml")).content().doesNotContain("[eu]");
        assertThat(Endpoints.read(town.resolve("endpoints.json")).names()).extracting(Region::value)
                .containsExactly("us", "sa");
    }

    @Test
    @Tag("long")
    void the_request_to_stop_the_old_node_is_withdrawn_when_the_quorum_needs_it() throws Exception {
        install();

        String said = guided("cluster replace us-1 --with us-2@" + address(2) + " --timeout 90",
                Map.of("start the node", () -> nodes.start("us-2"), "stop the agent", () -> nodes.stop("eu-1"),
                        "keep us-1 running", () -> {
                            throw UserError.usage("broken off");
                        }));

        assertThat(said).contains("keep us-1 running, and start or replace eu-1", "broken off");
    }

    private void a_voter_that_the_quorum_needs_is_neither_stopped_nor_removed() {
        assertThat(guided("cluster remove us-2", Map.of())).contains("start or replace eu-1", "no quorum");
        assertThat(guided("cluster replace us-2 --with us-3@" + address(2) + " --timeout 0", Map.of()))
                .contains("start or replace eu-1", "no quorum");
    }

    private void install() throws Exception {
        Althing.commandLine(List.of(), "cluster").setOut(new PrintWriter(new StringWriter())).execute("cluster", "init",
                town.toString(), "--cluster-id", "town", "--seed", "us-1.us@" + address(0), "--seed",
                "eu-1.eu@" + address(1));
        for (String node : List.of("us-1", "eu-1")) {
            Path config = town.resolve("machines/" + node + "/node.json");
            Files.writeString(config, Files.readString(config).replace("0.0.0.0", "127.0.0.1"));
            Files.delete(config.resolveSibling("agent.json"));
            nodes.start(node);
        }
        Await.fixed().until("both nodes", Duration.ofMinutes(2), () -> Stream.of("us", "eu")
                .allMatch(region -> guided("region list -o json --via " + region, Map.of()).contains("publicKeys")));
        ApiClient admin = ApiClient.of(Endpoints.read(town.resolve("endpoints.json")),
                Tokens.read(town.resolve("tokens.json")).of("admin"));
        GlobalPolicyProposal.propose(admin, town.resolve("global.yaml"));
        admin.need(ApiRequest.putBytes("/v1/artifacts/" + Sha256.of(FILE), FILE));
        admin.need(ApiRequest.post("/v1/models", JsonNodes.object().put("model", "m")).withKey("model"));
        admin.need(ApiRequest.post("/v1/models/m/versions",
                JsonNodes.mapper().readTree(
                        """
                                {"version": "v1", "artifacts": [{"name": "m", "format": "onnx", "digest": "%s", "size": 3}],
                                 "ioSchema": {"inputs": [{"name": "x", "datatype": "FP32"}], "outputs": [{"name": "y", "datatype": "FP32"}]}}"""
                                .formatted(Sha256.of(FILE))))
                .withKey("version"));
        Await.fixed().until("both seeds to hold the file", Duration.ofMinutes(1),
                () -> guided("version show m v1", Map.of()).contains("verified in eu, us"));
    }

    private String address(int machine) {
        return "127.0.0.1:" + (base + 4 * machine);
    }

    /** Runs a command, does what it asks for, and gives all that it printed. */
    private String guided(String command, Map<String, Runnable> person) {
        var said = new StringWriter();
        Set<String> done = new HashSet<>();
        var out = new PrintWriter(said) {
            @Override
            public void println(String line) {
                super.println(line);
                person.entrySet().stream().filter(step -> line.startsWith("waiting for you to " + step.getKey()))
                        .filter(step -> done.add(step.getKey())).forEach(step -> step.getValue().run());
            }
        };
        String[] words = Stream.concat(Arrays.stream(command.split(" ")),
                Stream.of("--target", town.resolve("endpoints.json").toString())).toArray(String[]::new);
        Althing.commandLine(List.of(), words).setOut(out).setErr(out).execute(words);
        return said.toString();
    }
}
