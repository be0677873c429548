package io.althing.cli.mlflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.althing.client.JsonNodes;
import io.althing.node.EmbeddedNodes;
import io.althing.registry.values.ModelName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters of one node; one stands for MLflow's server. */
class MirrorTest {
    private static final String NAME = "Bob's churn";

    private final Path home;
    private final EmbeddedNodes nodes;
    private final Server stock;
    private final Server ours;

    MirrorTest(@TempDir Path home) throws Exception {
        this.home = home;
        this.nodes = new EmbeddedNodes(home);
        this.stock = OneNode.started(nodes, home, "stock", JsonNodes.object());
        this.ours = OneNode.started(nodes, home, "ours", JsonNodes.object());
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private static void write(Server server, String method, String path, String... fields) {
        ObjectNode body = JsonNodes.object().put("name", NAME);
        for (int i = 0; i < fields.length; i += 2) {
            body.put(fields[i], fields[i + 1]);
        }
        server.write(method, path, body);
    }

    private Mirror importing(boolean dryRun) {
        return new Mirror(new VersionCopy(stock, ours, true, line -> {}), "stock", "ours", dryRun);
    }

    private Mirror.Result export() {
        return new Mirror(new VersionCopy(ours, stock, false, line -> {}), "ours", "stock", false).pass();
    }

    private static Registered at(Server server) {
        return Registered.read(server, NAME).orElseThrow();
    }

    @Test
    void a_registry_is_imported_once_followed_and_exported_back_with_its_gaps() throws IOException {
        Path file = Files.writeString(home.resolve("weights"), "weights");
        stock.upload("run/a b/weights", file);
        write(stock, "POST", "registered-models/create");
        Stream.of(stock.address("run"), "s3://2", "s3://3")
                .forEach(source -> write(stock, "POST", "model-versions/create", "source", source));
        write(stock, "DELETE", "model-versions/delete", "version", "2");
        write(stock, "POST", "model-versions/transition-stage", "version", "1", "stage", "Production");
        write(stock, "POST", "registered-models/alias", "version", "3", "alias", "next");

        assertThat(importing(true).pass().versions()).isEqualTo(2);
        assertThat(Registered.names(ours)).isEmpty();
        Mirror following = importing(false);
        assertThat(following.pass()).isEqualTo(new Mirror.Result(1, 2, 1, 2, List.of()));
        assertThat(at(ours).versions()).isEqualTo(at(stock).versions());
        assertThat(
                ours.download("althing-versions/" + ModelName.of(NAME) + "/1/a b/weights", Files.writeString(file, "")))
                .isTrue();
        assertThat(file).hasContent("weights");
        assertThat(importing(false).pass().nothing()).isTrue();

        Stream.of("s3://4", "s3://5").forEach(source -> write(ours, "POST", "model-versions/create", "source", source));
        write(ours, "DELETE", "model-versions/delete", "version", "4");
        write(stock, "DELETE", "model-versions/delete", "version", "3");
        assertThat(following.pass().problems()).isEmpty();
        assertThat(at(ours).versions()).containsOnlyKeys(1L, 5L);

        assertThat(export().problems()).isEmpty();
        assertThat(at(stock).versions()).containsOnlyKeys(1L, 5L);
        assertThat(export().nothing()).isTrue();

        write(ours, "POST", "model-versions/create", "source", "s3://ours");
        write(stock, "POST", "model-versions/create", "source", "s3://theirs");
        write(stock, "POST", "registered-models/alias", "version", "6", "alias", "next");
        assertThat(following.pass().problems())
                .anyMatch(problem -> problem.contains("another version under this number"));
        assertThat(at(ours).aliases()).isEmpty();

        write(stock, "POST", "model-versions/create", "source", "s3://gone");
        write(stock, "DELETE", "model-versions/delete", "version", "7");
        Stream.of("s3://7", "s3://8", "s3://9")
                .forEach(source -> write(ours, "POST", "model-versions/create", "source", source));
        assertThat(export().problems()).filteredOn(problem -> problem.contains("has passed this number")).hasSize(2);
        assertThat(at(stock).versions()).containsOnlyKeys(1L, 5L, 6L, 9L);

        write(stock, "DELETE", "registered-models/delete");
        write(stock, "POST", "registered-models/create");
        assertThat(following.pass().problems()).anyMatch(problem -> problem.contains("another model of this name now"));
        assertThat(importing(false).pass().problems())
                .anyMatch(problem -> problem.contains("another model of this name now"));
        assertThat(at(ours).versions()).containsKeys(1L, 5L);
    }

    @Test
    @Tag("long")
    void a_version_stays_in_production_while_its_successor_is_copied() throws IOException {
        write(stock, "POST", "registered-models/create");
        write(stock, "POST", "model-versions/create", "source", "s3://1");
        write(stock, "POST", "model-versions/transition-stage", "version", "1", "stage", "Production");
        importing(false).pass();
        stock.upload("run/weights", Files.write(home.resolve("weights"), new byte[16 << 20]));
        write(stock, "POST", "model-versions/create", "source", stock.address("run"));
        write(stock, "POST", "model-versions/transition-stage", "version", "2", "stage", "Production");
        write(stock, "POST", "model-versions/transition-stage", "version", "1", "stage", "Archived");

        Supplier<List<String>> stages = () -> at(ours).versions().values().stream()
                .map(version -> version.path("current_stage").asText()).toList();
        Map<String, List<String>> meanwhile = new HashMap<>();
        new Mirror(new VersionCopy(stock, ours, true, line -> meanwhile.put(line.split(" ", 2)[0], stages.get())),
                "stock", "ours", false).pass();

        assertThat(meanwhile).containsEntry("copying", List.of("Production"));
        assertThat(stages.get()).containsExactly("Archived", "Production");
    }

    @Test
    void a_model_that_takes_anothers_name_is_never_merged_into_it() {
        write(stock, "POST", "registered-models/create", "name", "older");
        write(stock, "POST", "model-versions/create", "name", "older", "source", "s3://older");
        write(stock, "POST", "registered-models/create");
        importing(false).pass();

        write(stock, "POST", "registered-models/rename", "new_name", "retired");
        write(stock, "POST", "registered-models/rename", "name", "older", "new_name", NAME);
        write(ours, "PATCH", "registered-models/update", "description", "the other one");
        assertThat(importing(false).pass().problems()).singleElement().asString().contains("another model");
        assertThat(export().problems()).singleElement().asString().contains("another model");
        assertThat(at(ours).versions()).isEmpty();
        assertThat(at(stock).model().path("description").asText()).isEmpty();
    }

    @Test
    @Tag("long")
    void a_refused_deletion_is_tried_again() {
        write(stock, "POST", "registered-models/create");
        write(stock, "POST", "model-versions/create", "source", "s3://1");
        Mirror following = importing(false);
        following.pass();
        ObjectNode update = JsonNodes.object().put("name", NAME).put("source", "s3://2");
        update.withArray("tags").addObject().put("key", "althing.base").put("value", "1");
        ours.write("POST", "model-versions/create", update);

        write(stock, "DELETE", "model-versions/delete", "version", "1");
        assertThat(following.pass().problems()).hasSize(1);
        write(ours, "DELETE", "model-versions/delete", "version", "2");
        write(stock, "PATCH", "registered-models/update", "description", "changed");
        assertThat(following.pass().problems()).isEmpty();
        assertThat(at(ours).versions()).isEmpty();
    }

    @Test
    void a_long_description_is_cut_and_an_unfit_tag_costs_only_itself() throws IOException {
        ObjectNode item = JsonNodes.object().put("name", NAME).put("description", "🙂".repeat(7000))
                .put("creation_timestamp", 1000).put("last_updated_timestamp", 1000);
        item.withArray("tags").addObject().put("key", "team").put("value", "a");
        item.withArray("tags").addObject().put("key", "../unfit").put("value", "b");
        ObjectNode answer = JsonNodes.object().put("artifact_uri", "s3://1").set("registered_model", item);
        answer.putArray("registered_models").add(item);
        answer.putArray("model_versions")
                .add(item.deepCopy().put("version", "1").put("source", "s3://1").put("current_stage", "None"));
        HttpServer source = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        JsonNodes.mapper().writeValue(exchange.getResponseBody(), answer);
                    }
                });
        source.start();
        try {
            List<String> said = new ArrayList<>();
            var copy = new VersionCopy(
                    new Server("http://127.0.0.1:" + source.getAddress().getPort(), stock.http(), Optional::empty),
                    ours, true, said::add);

            assertThat(new Mirror(copy, "cards", "ours", false).pass().problems()).hasSize(2)
                    .allMatch(problem -> problem.contains("../unfit"));
            assertThat(said).filteredOn(line -> line.contains("is cut")).hasSize(2);
            assertThat(List.of(at(ours).model(), at(ours).versions().get(1L))).allSatisfy(copied -> {
                assertThat(copied.path("description").asText()).isEqualTo("🙂".repeat(5000));
                assertThat(Registered.tags(copied)).containsEntry("team", "a");
            });
            assertThat(new Mirror(copy, "cards", "ours", false).pass().nothing()).isTrue();
        } finally {
            source.stop(0);
        }
    }

    @Test
    void a_stage_keeps_its_version_while_the_successor_is_refused_and_what_the_source_has_lost_is_named() {
        write(stock, "POST", "registered-models/create");
        write(stock, "POST", "registered-models/create", "name", "gone");
        write(stock, "POST", "model-versions/create", "source", "s3://1");
        write(stock, "POST", "model-versions/transition-stage", "version", "1", "stage", "Production");
        write(stock, "POST", "model-versions/set-tag", "version", "1", "key", "approved", "value", "yes");
        importing(false).pass();
        write(ours, "POST", "model-versions/create", "source", "s3://ours");
        write(stock, "POST", "model-versions/create", "source", "s3://2");
        write(stock, "POST", "model-versions/transition-stage", "version", "2", "stage", "Production");
        write(stock, "POST", "model-versions/transition-stage", "version", "1", "stage", "Archived");
        write(stock, "DELETE", "model-versions/delete-tag", "version", "1", "key", "approved");
        write(stock, "DELETE", "registered-models/delete", "name", "gone");
        List<String> said = new ArrayList<>();

        said.addAll(
                new Mirror(new VersionCopy(stock, ours, true, said::add), "stock", "ours", false).pass().problems());

        assertThat(String.join("\n", said)).contains("these models: gone", "tag approved of version 1",
                "stays in Production");
        assertThat(at(ours).versions().firstEntry().getValue().path("current_stage").asText()).isEqualTo("Production");
    }
}
