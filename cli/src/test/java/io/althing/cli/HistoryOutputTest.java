package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the commands that show and list say of rollbacks, waits and renames. */
class HistoryOutputTest extends AlthingSetUp {
    private static final String ID = "01JAAAAAAAAAAAAAAAAAAAAA01";
    private static final String NOTHING = "{\"items\": []}";

    private String said(String command) {
        out.getBuffer().setLength(0);
        assertThat(run(command.split(" "))).as(err.toString()).isZero();
        return out.toString();
    }

    private void renamed(String kind, String from, String to) {
        us.answer("GET /v1/models/m/names", 200, """
                {"model": "m", "createdAt": "2026-01-01T00:00:00Z", "renames": [
                  {"auditIndex": 9, "time": "2026-02-01T00:00:00Z", "kind": "%s", "from": "%s", "to": "%s"}]}"""
                .formatted(kind, from, to));
    }

    @Test
    void a_rollout_begins_with_what_its_rollback_cost() {
        us.answer("GET /v1/rollouts/" + ID, 200,
                """
                        {"rollout": {"id": "%s", "state": "recovered"}, "parts": [{"region": "us-east", "phase": "rolled-back"}]}"""
                        .formatted(ID))
                .answer("GET /v1/rollouts/" + ID + "/postmortem", 200, "{\"rollback\": \"At least 16 users got v2\"}");

        assertThat(said("rollout show " + ID)).startsWith("At least 16 users got v2.");
    }

    @Test
    void a_region_that_loads_the_version_is_said_to_in_place_of_advice() {
        us.answer("GET /v1/rollouts/" + ID, 200,
                """
                        {"rollout": {"id": "%s", "model": "m", "version": "v1", "state": "running"}, "parts": [{"region": "us-east"}],
                         "waits": {"us-east": {"rule": "unconfirmed", "detail": "stop the model"}}}"""
                        .formatted(ID))
                .answer("GET /v1/agents", 200,
                        "{\"items\": [{\"loading\": [{\"model\": \"m\", \"version\": \"v1\"}]}]}");

        assertThat(said("rollout show " + ID)).contains("us-east is loading v1").doesNotContain("stop the model");
    }

    @Test
    void a_rollout_is_listed_as_rolled_back_if_its_version_was_after_it_had_succeeded() {
        us.answer("GET /v1/rollouts?consistency=linearizable", 200, """
                {"items": [{"model": "m", "version": "v2", "state": "succeeded"},
                           {"model": "m", "version": "v1", "state": "succeeded"}]}""")
                .answer("GET /v1/search/versions?stage=rolled-back", 200,
                        "{\"items\": [{\"model\": \"m\", \"version\": \"v2\", \"quarantine\": \"wrong prices\"}]}");

        assertThat(said("rollout list")).containsPattern("v2 +\\w+ +rolled-back")
                .containsPattern("v1 +\\w+ +succeeded");
        assertThat(said("rollout list -o json")).doesNotContain("rolled-back");
    }

    @Test
    void the_rollouts_of_a_model_include_those_of_its_former_name_but_not_of_a_later_namesake() {
        renamed("model", "old", "m");
        us.answer("GET /v1/rollouts?consistency=linearizable&model=m", 200, NOTHING)
                .answer("GET /v1/rollouts?consistency=linearizable&model=old", 200, """
                        {"items": [{"model": "old", "version": "own", "requestedAt": "2026-01-15T00:00:00Z"},
                                   {"model": "old", "version": "other", "requestedAt": "2026-03-01T00:00:00Z"}]}""");

        assertThat(said("rollout list --model m")).contains("own").doesNotContain("other");
    }

    @Test
    void a_model_begins_with_what_needs_a_person_and_has_its_former_name() {
        renamed("model", "old", "m");
        us.answer("GET /v1/models/m", 200, "{\"name\": \"m\"}").answer("GET /v1/models/m/serving", 200,
                """
                        {"items": [{"region": "eu-west", "stable": "v1", "index": 9, "actual": {"index": 7, "stable": "v2"}}]}""")
                .answer("GET /v1/models/m/versions", 200, NOTHING).answer("GET /v1/needs?consistency=local&model=m",
                        200,
                        "{\"items\": [{\"words\": \"no agent of eu-west has reported\", \"link\": \"/\"}]}");

        assertThat(said("model show m")).startsWith("Needs a person:").contains("no agent of eu-west has reported",
                "m was named old until 2026-02-01T00:00:00Z", "not yet; users may still get v2");
    }

    @Test
    void a_renamed_version_keeps_its_stage_and_its_child_names_it() {
        renamed("version", "v1", "base");
        String base = "{\"model\": \"m\", \"version\": \"base\", \"createdAt\": \"2026-01-02T00:00:00Z\", \"stage\": \"%s\"}";
        us.answer("GET /v1/models/m/versions/base", 200, base.formatted("training"))
                .answer("GET /v1/search/versions?model=m&name=base", 200,
                        "{\"items\": [" + base.formatted("deprecated") + "]}")
                .answer("GET /v1/models/m/versions/base/children?pageSize=1000", 200,
                        "{\"items\": [{\"model\": \"m\", \"version\": \"v2\"}]}")
                .answer("GET /v1/models/m/versions/v2", 200,
                        """
                                {"model": "m", "version": "v2", "createdAt": "2026-01-03T00:00:00Z", "lineage": {"parent": "v1"}}""")
                .answer("GET /v1/models/m/versions/v2/children?pageSize=1000", 200, NOTHING);

        assertThat(said("version show m base")).contains("deprecated", "made from this: v2").doesNotContain("training");
        assertThat(said("version show m v2")).contains("parent: base (named v1 then)");
    }
}
