package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The region keeps one version of three. The bytes of v2 are also a stored file. */
class StorageTest extends ArtifactSetUp {
    private static final String PRUNE = "/v1/storage/prune";

    @BeforeEach
    void fill() throws IOException {
        put("/api/2.0/mlflow-artifacts/artifacts/logged", bytes(2000));
        for (int i = 1; i <= 3; i++) {
            byte[] file = bytes(i * 1000);
            var version = new VersionId("v" + i);
            put("/v1/artifacts/" + Sha256.of(file), file);
            register(version, file);
            region.propose(Town.node(Town.EU), new Command.ConfirmArtifacts(Town.DIGITS, version, Town.EU));
            Files.setLastModifiedTime(region.artifacts().find(Sha256.of(file)).orElseThrow(),
                    FileTime.from(Instant.EPOCH));
        }
        put("/api/2.0/mlflow-artifacts/artifacts/notes", bytes(40));
        put(PATH, BYTES);
        keepOne(Town.EU);
    }

    private List<String> givenUp(String query) {
        return region.anyone().get(PRUNE + query).json().getJsonArray("versions").stream()
                .map(version -> ((JsonObject) version).getString("version")).toList();
    }

    @Test
    void a_dry_run_changes_nothing_and_says_what_the_real_one_does() throws IOException {
        JsonObject foreseen = region.anyone().get(PRUNE).json();

        assertThat(givenUp("")).containsExactly("v1", "v2");
        assertThat(foreseen.getLong("freedBytes")).isEqualTo(1000);
        assertThat(foreseen.getLong("laterBytes")).isEqualTo(BYTES.length);
        assertThat(region.as(Town.OPERATOR).post(PRUNE, "{}").status()).isEqualTo(403);
        assertThat(region.artifacts().held()).hasSize(5);
        assertThat(region.as(Town.ADMIN).post(PRUNE, "{}").json()).isEqualTo(foreseen);
        assertThat(region.artifacts().held()).hasSize(4).doesNotContain(Sha256.of(bytes(1000)));
    }

    @Test
    void an_admin_frees_the_room_of_a_deleted_file_at_once() throws IOException {
        region.as(Town.OPERATOR).delete("/api/2.0/mlflow-artifacts/artifacts/notes");

        JsonObject done = region.as(Town.ADMIN).post(PRUNE + "?now=true", "{}").json();

        assertThat(done.getLong("freedBytes")).isEqualTo(1000 + 40 + BYTES.length);
        assertThat(region.artifacts().held()).containsOnly(Sha256.of(bytes(2000)), Sha256.of(bytes(3000)));
    }

    @Test
    void another_rule_can_be_tried() {
        assertThat(givenUp("?keepVersions=2")).containsExactly("v1");
        assertThat(givenUp("?keepDays=1")).isEmpty();
        assertThat(region.anyone().get(PRUNE + "?keepVersions=0").status()).isEqualTo(422);
    }

    @Test
    void equal_files_count_once() {
        register(new VersionId("v4"), bytes(3000));

        assertThat(region.anyone().get("/v1/storage").json()).isEqualTo(new JsonObject(
                """
                        {"models": [{"model": "digits", "versions": 4, "size": {"bytes": 6000, "monthlyCost": "0.0057"}}],
                         "storedFiles": {"bytes": 40, "monthlyCost": "0.0000"}, "other": {"bytes": 300000, "monthlyCost": "0.2861"},
                         "total": {"bytes": 306040, "monthlyCost": "0.2919"}}"""));
    }
}
