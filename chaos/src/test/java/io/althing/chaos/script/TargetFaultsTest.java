package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.althing.client.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server stands in for the nodes a, b and c, each under a path of its name. */
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class TargetFaultsTest {
    private static final String STATUS = """
            {"node": "%s", "leads": %s, "members": [{"node": "a", "voter": true}, {"node": "b", "voter": true},
             {"node": "c", "voter": true}, {"node": "learner", "voter": false}]}""";

    @TempDir
    private Path directory;
    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpServer nodes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private volatile Set<String> cutOff = Set.of();

    TargetFaultsTest() throws IOException {}

    @BeforeEach
    void startTheNodes() throws IOException {
        Files.writeString(directory.resolve("admin.token"), "secret\n");
        nodes.createContext("/", exchange -> {
            String node = exchange.getRequestURI().getPath().substring(1, 2);
            String path = exchange.getRequestURI().getPath().substring(2);
            byte[] body = STATUS.formatted(node, node.equals("a")).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/problem+json");
            exchange.sendResponseHeaders(switch (path) {
                case "/v1/cluster" -> 200;
                case "/v1/regions" -> cutOff.contains(node) ? 503 : 200;
                default -> 404;
            }, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        nodes.start();
    }

    @AfterEach
    void stopThem() {
        http.shutdownNow();
        nodes.stop(0);
    }

    private String node(String name, String path) {
        return "  %s: {region: eu-west, api: 'http://127.0.0.1:%d/%s'}\n".formatted(name, nodes.getAddress().getPort(),
                path);
    }

    private TargetConfig config(String third, String commands) throws IOException {
        return TargetConfig.read(Files.writeString(directory.resolve("cluster.yaml"), "nodes:\n" + node("a", "a")
                + node("b", "b") + third + "tokenFile: admin.token\ncommands: {" + commands + "}\n"));
    }

    private static DrillScript drill(String fault) throws IOException {
        return DrillScript.parse("d", "d.yaml", """
                question: Is the cluster hurt no more than it can bear?
                duration: 10s
                workload: {rate: 1}
                timeline:
                  - {at: 0s, for: 1s, fault: %s}
                """.formatted(fault));
    }

    private List<String> missing(String third) throws IOException {
        TargetConfig config = config(third, "kill: 'true', start: 'true'");
        return TargetFit.missing(config, drill("kill-leader"), config.client(http), true);
    }

    @Test
    void a_file_that_names_every_voter_fits() throws IOException {
        assertThat(missing(node("c", "c"))).isEmpty();
    }

    @Test
    void a_voter_that_the_file_lacks_is_named_once() throws IOException {
        assertThat(missing("")).singleElement().asString().contains("under 'nodes': c:");
    }

    @Test
    void a_node_under_the_name_of_the_one_that_it_replaced_is_refused() throws IOException {
        assertThat(missing(node("former", "c"))).anyMatch(why -> why.contains("of former is c"));
    }

    @Test
    void a_learner_does_not_pass_for_a_voter_that_the_cluster_can_spare() throws IOException {
        assertThat(missing(node("c", "c") + node("learner", "l"))).anyMatch(why -> why.contains("take the learner"));
    }

    @Test
    void a_drill_that_hurts_no_node_takes_some_of_them_under_any_name() throws IOException {
        TargetConfig config = config(node("former", "c"), "");
        DrillScript harmless = DrillScript.parse("d", "d.yaml", """
                question: Are writes kept?
                duration: 10s
                workload: {rate: 1}
                timeline: []
                """);

        assertThat(TargetFit.missing(config, harmless, config.client(http), false)).isEmpty();
    }

    @Test
    void no_node_is_hurt_while_another_is_cut_off() throws IOException {
        cutOff = Set.of("c");

        assertThat(missing(node("c", "c"))).singleElement().asString().contains("node c", "quorum");
    }

    @Test
    void a_rolling_restart_whose_node_cannot_be_started_stops_no_other_and_fails() throws IOException {
        Path stopped = directory.resolve("stopped");
        TargetConfig config = config(node("c", "c"),
                "stop: 'echo {node} >> \"" + stopped + "\"', start: 'echo denied; false'");
        var arena = new TargetArena(config, config.client(http), 0);

        assertThatThrownBy(() -> DrillRun.on(arena, drill("rolling-restart"), DrillRun.Draw.of(1), line -> {}))
                .isInstanceOf(UserError.class).hasMessageContainingAll("rolling-restart failed", "denied");
        assertThat(Files.readAllLines(stopped)).hasSize(1);
    }
}
