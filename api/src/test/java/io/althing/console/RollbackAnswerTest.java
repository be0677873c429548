package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What dialogs and commands learn from the answer to an emergency rollback. v3 has begun in ap-south, which serves v2, and waits in eu-west. */
class RollbackAnswerTest {
    private static JsonObject rollBack(Path data, VersionId version, String regions) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.agreeOnPoliciesThatAskForApproval(region);
            List.of(Town.V1, Town.V2, Town.V3).forEach(each -> Moves.register(region, each));
            Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
            Moves.replace(region, Town.V2, Town.AP);
            Moves.rollOut(region, Town.V3, "[\"ap-south\", \"eu-west\"]", Town.AP, 0);
            return region.as(Town.OPERATOR).post("/v1/models/digits/rollback",
                    "{\"reason\": \"harm\", \"version\": \"" + version + "\", \"regions\": " + regions + "}").json();
        }
    }

    @Test
    void it_names_the_rollout_of_another_version_that_ends(@TempDir Path data) {
        JsonObject other = rollBack(data, Town.V2, "[]").getJsonArray("displaced").getJsonObject(0);
        assertThat(other.getString("version")).isEqualTo("v3");
        assertThat(other.getJsonArray("regions")).contains("ap-south");
    }

    @Test
    void it_names_a_region_that_only_leaves_the_rollout(@TempDir Path data) {
        JsonObject answer = rollBack(data, Town.V3, "[\"ap-south\", \"eu-west\"]");
        assertThat(answer.getJsonArray("unchanged")).containsExactly("eu-west");
        assertThat(answer.getJsonArray("displaced")).isEmpty();
    }
}
