package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.artifacts.ArtifactReplicator;
import io.althing.artifacts.ArtifactSweep;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.Town;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.web.Peers;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredFilesTest extends ArtifactSetUp {
    private static final String PROXY = "/api/2.0/mlflow-artifacts/artifacts";

    private List<String> listed(String folder) {
        return region.anyone().get(PROXY + "?path=" + folder).json().getJsonArray("files").stream()
                .map(JsonObject.class::cast)
                .map(file -> file.getString("path")
                        + (file.getBoolean("is_dir") ? "/" : " " + file.getLong("file_size")))
                .toList();
    }

    /** It never looks through everything again by itself. */
    private void replicate(TestRegion place) {
        replicators.add(new ArtifactReplicator(region.store(), place.artifacts(), reporter(Town.US),
                new ArtifactReplicator.Plan(
                        Peers.none().at(() -> List.of(region.base())), Duration.ofMillis(10), Duration.ofDays(1),
                        Duration.ofSeconds(5))));
    }

    @Test
    void a_folder_is_stored_listed_read_and_deleted() {
        for (String path : List.of("a/x/1", "a/x/2", "a/x0", "a/x.txt", "a/%C3%A4%20+%25", "ab")) {
            assertThat(put(PROXY + "/" + path, bytes(3)).body()).isEqualTo("{}");
        }
        put(PROXY + "/a/x0", new byte[0]);

        assertThat(listed("a/")).containsExactly("x.txt 3", "x/", "x0 0", "ä +% 3");
        assertThat(listed("ab")).isEmpty();
        assertThat(region.anyone().get(PROXY + "/a/x/1").bytes()).isEqualTo(bytes(3));
        assertThat(region.as(TestRegion.VIEWER).delete(PROXY + "/a").status()).isEqualTo(403);
        assertThat(region.as(TestRegion.VIEWER).put(PROXY + "/b", "{}").status()).isEqualTo(403);
        assertThat(region.as(Town.OPERATOR).delete(PROXY + "/a/").status()).isEqualTo(200);
        assertThat(region.as(Town.OPERATOR).delete(PROXY + "/a").status()).isEqualTo(200);
        assertThat(listed("")).containsExactly("ab 3");
        assertThat(region.anyone().get(PROXY + "/a/x/1").json().getString("error_code"))
                .isEqualTo("RESOURCE_DOES_NOT_EXIST");
    }

    @Test
    void a_folder_too_large_for_one_command_is_deleted_whole() {
        for (int i = 0; i <= StoredFile.AT_ONCE; i++) {
            region.propose(Town.OPERATOR, new CatalogCommand.PutFile("many/" + i, DIGEST, 1));
        }
        region.as(Town.OPERATOR).delete(PROXY + "/many");
        assertThat(listed("")).isEmpty();
    }

    @Test
    void the_folder_of_a_version_is_read_only_and_its_late_bytes_are_no_404() {
        register(Town.V1, BYTES);
        String file = PROXY + "/althing-versions/digits/v1/data/model.pkl";

        assertThat(listed("althing-versions/digits/v1")).containsExactly("data/");
        assertThat(region.anyone().with("Althing-Deadline-Ms", "100").get(file).status()).isEqualTo(503);
        put(PATH, BYTES);
        assertThat(put(file, bytes(1)).body()).contains("never change");
        assertThat(region.as(Town.OPERATOR).delete(file).status()).isEqualTo(400);
        assertThat(region.anyone().get(file).bytes()).isEqualTo(BYTES);
    }

    @Test
    void an_upload_is_answered_once_another_node_holds_it() {
        try (var other = TestRegion.start(data.resolve("other"))) {
            region.needsCopiesIn(other);
            var first = CompletableFuture.supplyAsync(() -> put(PROXY + "/first", BYTES));
            RaftTestCluster.await("the change", () -> !listed("").isEmpty());
            assertThat(first).isNotDone();
            replicate(other);
            assertThat(first.join().status()).isEqualTo(200);
            assertThat(put(PROXY + "/second", bytes(5)).status()).isEqualTo(200);
            assertThat(other.artifacts().find(Sha256.of(bytes(5)))).isPresent();
        }
    }

    @Test
    void the_sweep_spares_a_stored_file_until_it_is_deleted() {
        var sweep = new ArtifactSweep(region.store(), region.artifacts(), reporter(Town.EU),
                () -> Instant.now().plus(Duration.ofDays(2)));
        put(PROXY + "/kept", BYTES);
        sweep.run();
        assertThat(region.artifacts().find(DIGEST)).isPresent();
        region.as(Town.OPERATOR).delete(PROXY + "/kept");
        sweep.run();
        assertThat(region.artifacts().find(DIGEST)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"digits, v2", "numerals, v1"})
    void a_version_that_is_renamed_before_its_bytes_come_is_confirmed(String model, String version) {
        replicate(region);
        register(Town.V1, BYTES);
        region.propose(Town.OPERATOR, model.equals("digits")
                ? new CatalogCommand.RenameVersion(Town.DIGITS, Town.V1, new VersionId(version))
                : new CatalogCommand.RenameModel(Town.DIGITS, new ModelName(model), Optional.empty()));
        put(PATH, BYTES);
        RaftTestCluster.await("the change",
                () -> region.anyone().get("/v1/models/" + model + "/versions/" + version).json()
                        .getJsonArray("verifiedIn").contains(Town.US.value()));
    }

    @Test
    void a_node_tells_of_a_stored_file_that_it_lacks_and_names_no_bytes_that_it_lacks() {
        region.propose(Town.OPERATOR, new CatalogCommand.PutFile("elsewhere", DIGEST, BYTES.length));
        assertThat(region.anyone().get("/v1/cluster/lacking").json().getJsonArray("files"))
                .containsExactly("elsewhere");
        assertThat(
                region.as(Town.OPERATOR).post("/v1/files", "{\"path\": \"a\", \"digest\": \"" + DIGEST + "\"}").body())
                .contains("upload them first");
    }
}
