package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.rollout.RolloutList;
import io.althing.http.Settings;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.Alarm;
import io.althing.registry.Lineage;
import io.althing.registry.Papers;
import io.althing.registry.RegionEvidence;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Blob;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import io.althing.search.AuditSearch;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages tell of a rollback, of what was served, and of a renamed model. eu-west serves v1. */
class AfterRollbackTest {
    private static final String MODEL = "/console/models/digits";
    private static final ModelName FIGURES = new ModelName("figures");

    @AutoClose
    private TestRegion region;
    private String first;

    @BeforeEach
    void serveTheFirstVersion(@TempDir Path data) {
        region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.agreeOnPoliciesThatAskForApproval(region);
        List.of(Town.V1, Town.V2).forEach(version -> Moves.register(region, version));
        first = Moves.rollOut(region, Town.V1, "[\"eu-west\"]", Town.EU, 4);
    }

    private String page(String path) {
        return region.as(Town.OPERATOR).get(path).body().replace("&#39;", "'").replace("&#34;", "\"");
    }

    private JsonObject api(String path) {
        return region.as(Town.OPERATOR).get(path).json();
    }

    private String rolloutOf(String version) {
        return "/console/rollouts/" + api("/v1/rollouts").getJsonArray("items").stream().map(JsonObject.class::cast)
                .filter(rollout -> rollout.getString("version").equals(version)).findFirst().orElseThrow()
                .getString("id");
    }

    /** 7 of the canary's 16 users have labels. */
    private static RegionEvidence evidence() {
        RegionEvidence harm = Papers.evidence(1, 4.7);
        RegionEvidence.Metric like = harm.metrics().getFirst();
        return new RegionEvidence(1, harm.rollback(), harm.promote(),
                Stream.of(Map.entry("accuracy", 7L), Map.entry("error_rate", 16L))
                        .map(metric -> new RegionEvidence.Metric(metric.getKey(), like.kind(), like.boundary(),
                                like.share(), like.components(), new RegionEvidence.ArmCounts(metric.getValue(), 7),
                                like.stable()))
                        .toList());
    }

    @Test
    void a_recovered_rollback_stays_on_the_overview_in_the_words_of_its_page_and_postmortem() {
        String rollout = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        var id = new RolloutId(rollout.replaceFirst(".*/", ""));
        assertThat(page("/")).doesNotContain("Recent rollbacks");
        region.propose(Town.agent(Town.EU), new Command.OpenRollbackVote(new RollbackVoteId(id.value()), id, Town.EU,
                evidence(), "accuracy fell", Blob.of("[]".getBytes(StandardCharsets.UTF_8)),
                new JournalRef("journal-1", 1), Town.signed(Town.EU)));
        assertThat(page("/")).contains("At least 16 users have had v2");
        Moves.confirm(region, Town.EU);
        region.propose(Town.agent(Town.EU), new Command.ReportRecovery(id, Town.EU, true, "", Town.signed(Town.EU)));

        JsonObject postmortem = api("/v1/rollouts/" + id + "/postmortem");
        String words = postmortem.getString("rollback");

        assertThat(postmortem.getJsonObject("rollout").getString("state")).isEqualTo("recovered");
        assertThat(words)
                .matches("digits v2 was rolled back by the regions' vote in eu-west\\. At least 16 users got v2"
                        + " for \\d+ s, at up to 10 % of a region's traffic\\. eu-west found: accuracy fell\\."
                        + " eu-west voted for the rollback");
        assertThat(List.of("/", rollout, rollout + "/postmortem"))
                .allSatisfy(path -> assertThat(page(path)).contains(words));
    }

    @Test
    void a_persons_rollback_in_the_first_step_has_the_users_of_the_recovery_report() {
        var id = new RolloutId(Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0).replaceFirst(".*/", ""));
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\": \"harm\"}");
        Moves.confirm(region, Town.EU);
        assertThat(page("/")).contains("no region has reported how many");

        region.propose(Town.agent(Town.EU),
                new Command.ReportRecovery(id, Town.EU, true, "", Town.signed(Town.EU), Optional.of(23L)));

        assertThat(page("/")).contains("rolled back by olga in eu-west. At least 23 users got v2");
    }

    @Test
    void a_refusal_names_a_button_to_the_console_and_a_command_to_others() {
        String again = "{\"model\": \"digits\", \"version\": \"v2\"}";
        Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);

        assertThat(region.as(Town.OPERATOR).post("/v1/rollouts", again).body()).contains("althing rollout abort");
        assertThat(region.as(Town.OPERATOR).with("X-Requested-With", "console").post("/v1/rollouts", again).json()
                .getString("detail")).contains("press \"Abort\"").doesNotContain("althing");
    }

    @Test
    void the_search_by_parent_and_the_children_follow_a_rename() {
        Command.RegisterVersion like = Town.version(Town.V3);
        region.propose(Town.OPERATOR,
                new Command.RegisterVersion(Town.DIGITS, Town.V3, "", like.artifacts(), like.ioSchema(),
                        new Lineage(Optional.empty(), Optional.empty(), Optional.of(Town.V2), Optional.empty(),
                                Optional.empty(), new TreeMap<>()),
                        like.metrics()));
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V2, new VersionId("base")));

        assertThat(versions("/v1/search/versions?model=digits&parent=base")).containsExactly("v3");
        assertThat(versions("/v1/models/digits/versions/base/children")).containsExactly("v3");
        assertThat(versions("/v1/search/versions?model=digits&parent=v1")).isEmpty();
        assertThat(page("/console/versions?model=digits&parent=base")).contains(">digits v3<", ">1 version<");
    }

    private List<String> versions(String path) {
        return api(path).getJsonArray("items").stream().map(item -> ((JsonObject) item).getString("version")).toList();
    }

    @Test
    void a_list_of_several_pages_has_its_total() {
        IntStream.range(0, 60).forEach(i -> region.propose(Town.OPERATOR,
                new Command.CreateModel(new ModelName("m" + i), "", i < 55 ? "ada" : "bob")));

        assertThat(page("/console/models")).contains(">50 models on this page",
                "/console/models?count=true\">Count all");
        assertThat(page("/console/models?count=true")).contains(">50 of 61 models<");
        assertThat(page("/console/models?count=true&owner=ada")).contains(">50 of 55 models<");
        assertThat(page("/console/audit")).containsPattern(">50 of \\d+ entries<");
    }

    @Test
    void a_rollout_under_way_is_listed_however_far_back_its_request_lies() {
        Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        Search search = Search.of("/", RolloutList.FIELDS, field -> field.equals("state") ? "under way" : "");
        var layout = new PageLayout("", "", Town.EU, Town.OPERATOR, Optional.empty(), true, List.of());

        assertThat(RolloutList.of(Town.serving().state(), search, layout)
                .filled(_ -> new AuditSearch.Page(List.of(), Optional.of(1L)), region.store()).rollouts())
                .extracting(line -> line.rollout().version()).containsExactly(Town.V2);
        assertThat(page("/console/rollouts?state=under+way&model=other")).doesNotContain(rolloutOf("v2"));
    }

    @Test
    void an_abort_is_no_rollback() {
        String id = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0).replaceFirst(".*/", "");
        region.propose(Town.OPERATOR, new Command.AbortRollout(new RolloutId(id), "not now"));

        assertThat(page("/")).doesNotContain("Recent rollbacks");
    }

    @Test
    void a_rollout_that_succeeded_says_first_who_rolled_its_version_back() {
        Moves.replace(region, Town.V2, Town.EU);
        String rollout = rolloutOf("v2");
        assertThat(page(rollout)).contains(">succeeded<", "class=\"done\"");

        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\": \"wrong prices\"}");
        Moves.confirm(region, Town.EU);

        assertThat(page(rollout))
                .containsSubsequence("<h1>", ">rolled back<", "digits v2 was rolled back by olga in eu-west",
                        "Reason: wrong prices", "Requested by")
                .doesNotContain(">succeeded<", "class=\"done\"");
        assertThat(page("/")).contains("digits v2 was rolled back by olga");
        assertThat(page("/console/rollouts?version=v2")).contains("class=\"state\">rolled back<");
        assertThat(page(first)).contains(">succeeded<").doesNotContain("was rolled back by");
    }

    @Test
    void a_time_leads_to_the_version_its_share_its_approver_and_a_proof() {
        Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        Instant canary = Instant.now();
        RaftTestCluster.await("a later time", () -> Instant.now().isAfter(canary.plusMillis(1)));
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\": \"harm\"}");
        Moves.confirm(region, Town.EU);

        String served = page("/console/served?region=eu-west&at=" + canary.toString().replaceFirst(".*T", ""));

        assertThat(served).containsSubsequence(">digits v1<", "90 %", "anna", ">digits v2<", "10 %", "anna",
                "approval by anna", ".tlog-proof", "report of eu-west");
        String report = served.replaceFirst("(?s).*href=\"([^\"]+)\">report of eu-west.*", "$1");
        assertThat(page(report + "/entry")).contains("\"weightBasisPoints\":1000");
        assertThat(page("/console/served?region=us-east&at=" + canary)).contains("nothing was served there");
        assertThat(page("/console/served?at=yesterday")).contains("write one like 14:27:40");
    }

    @Test
    void the_audit_log_of_a_region_has_the_approvals_of_its_rollouts_and_ends_at_a_time() {
        assertThat(page("/console/audit?region=eu-west")).contains("approved by anna", "eu-west serves v1");
        assertThat(page("/console/audit?region=us-east")).doesNotContain("approved by anna");
        assertThat(page("/console/audit?until=2020-01-01+00:00:00")).contains("No entry matches");
    }

    @Test
    void history_rollouts_and_audit_entries_follow_a_renamed_model_and_version() {
        Moves.replace(region, Town.V2, Town.EU);
        region.propose(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "moves"));
        Moves.confirm(region, Town.EU);
        region.propose(Town.ADMIN, new CatalogCommand.RenameModel(Town.DIGITS, FIGURES, Optional.empty()));
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(FIGURES, Town.V1, new VersionId("old")));
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "a namesake", "olga"));

        assertThat(page("/console/models/figures")).contains("It was named", "What most users got", "eu-west: old",
                "eu-west: v2", "eu-west: deprecated", "2 of 2");
        assertThat(page("/console/models/figures/versions/old")).contains(first, "deprecated");
        assertThat(page("/console/rollouts?model=figures")).contains(first, rolloutOf("v2"));
        assertThat(page("/console/rollouts?model=figures&version=old")).contains(first).doesNotContain(rolloutOf("v2"));
        assertThat(page("/console/audit?model=figures")).contains("eu-west serves v1")
                .containsOnlyOnce("model digits created");
        assertThat(page("/console/audit?model=figures&version=old")).contains("digits v1 registered")
                .doesNotContain("digits v2 registered");
        assertThat(page(first)).contains("was renamed to figures");
        assertThat(api("/v1/models/figures/history").getJsonArray("items"))
                .extracting(period -> ((JsonObject) period).getString("version"))
                .containsExactlyInAnyOrder("v2", "old");
        assertThat(page(MODEL)).doesNotContain("What most users got");
        assertThat(versions("/v1/search/versions?model=figures&stage=deprecated")).containsExactly("v2", "old");
        assertThat(versions("/v1/search/versions?model=figures&stage=training")).isEmpty();
        assertThat(api("/v1/models/figures/versions").encode()).contains("deprecated").doesNotContain("training");
        assertThat(page("/console/versions?model=figures&stage=deprecated")).contains(">2 versions<");
        assertThat(api("/v1/audit/entries?model=figures&event=model-created").getJsonArray("items")).hasSize(1);
    }

    @Test
    void a_card_has_the_buttons_that_its_sentences_name_and_no_command() {
        String id = region.as(Town.OPERATOR).post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v2\"}").json()
                .getString("id");

        assertThat(region.as(Town.APPROVER).get("/").body()).contains(">Approve<", "/v1/rollouts/" + id + "/approve",
                "in place of v1 (eu-west). Requested by olga")
                .doesNotContainPattern("althing [a-z]+");
        assertThat(page("/")).contains("press \"Approve\"", ">Abort<").doesNotContain(">Approve<");
        assertThat(region.as(Town.OPERATOR).get("/v1/rollouts/" + id).body()).contains("althing rollout approve " + id);
    }

    @Test
    void a_viewer_has_no_button_that_could_only_refuse() {
        String running = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        freeze();

        assertThat(List.of("/", "/console/models", MODEL, MODEL + "/versions/v2", "/console/rollouts", running))
                .allSatisfy(path -> assertThat(region.as(TestRegion.VIEWER).get(path).body()).doesNotContain(
                        "data-post", "/edit\"", "/rename\"", "/delete\"", "/register\"", "new-model", "/freeze\""));
    }

    private void freeze() {
        region.propose(Town.OPERATOR, new FreezeRollouts(new FreezeId("01JAAAAAAAAAAAAAAAAAAAAA01"),
                Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(86_400), List.of(), List.of(), "sale"));
    }

    @Test
    void a_frozen_rollout_is_listed_as_frozen() {
        String running = Moves.rollOut(region, Town.V2, "[\"eu-west\"]", Town.EU, 0);
        freeze();

        assertThat(List.of("/", "/console/models", "/console/rollouts", running))
                .allSatisfy(path -> assertThat(page(path)).contains(">frozen<").doesNotContain(">running<"));
    }

    @Test
    void an_alarm_has_a_button_and_the_api_names_its_command() {
        region.propose(Town.agent(Town.EU),
                new ReportAlarm(Town.DIGITS, Town.EU, Town.V1, Alarm.Metric.ACCURACY, true, 0,
                        "12 of 12 labels are wrong", Town.signed(Town.EU)));

        assertThat(List.of("/", MODEL)).allSatisfy(path -> assertThat(page(path)).contains("v1 has degraded in eu-west",
                ">Accept as normal<", "{\"regions\":[\"eu-west\"],\"metric\":\"accuracy\"}"));
        assertThat(page(MODEL)).contains("v1 is compared with its own past: alarm about accuracy");
        assertThat(List.of("/v1/needs", "/v1/needs?model=digits")).allSatisfy(
                path -> assertThat(api(path).encode()).contains("althing alarm accept digits"));
    }

    @Test
    void the_history_says_what_an_edit_changed() {
        region.propose(Town.OPERATOR, new CatalogCommand.EditModel(Town.DIGITS, Optional.of("reads cheques"),
                Optional.empty(), List.of(), List.of()));
        region.propose(Town.OPERATOR, new CatalogCommand.EditVersion(Town.DIGITS, Town.V1, Optional.of("the first"),
                List.of(new TagText("checked", "yes")), List.of()));

        assertThat(page("/")).contains("its description is \"reads cheques\"", "its description is \"the first\"",
                "checked=yes");
    }

    @Test
    void lists_have_a_count_and_two_ticked_versions_are_compared() {
        assertThat(page("/console/models")).contains(">1 model<");
        assertThat(page("/console/rollouts")).contains(">1 rollout<");
        assertThat(page("/console/versions")).contains(">2 versions<", "name=\"v\" value=\"digits/v1\"");
        assertThat(page("/console/compare?v=digits/v2&v=digits/v1")).contains("</a> v1 and v2");
    }

    @Test
    void a_version_offers_its_files_is_found_by_a_short_digest_and_is_no_failure_while_it_is_copied() {
        Command.RegisterVersion like = Town.version(Town.V3);
        Sha256 data = Sha256.of("training data");
        region.propose(Town.OPERATOR,
                new Command.RegisterVersion(Town.DIGITS, Town.V3, "", like.artifacts(), like.ioSchema(),
                        new Lineage(Optional.of(data), Optional.empty(), Optional.empty(), Optional.empty(),
                                Optional.empty(), new TreeMap<>()),
                        like.metrics()));
        Artifact file = like.artifacts().getFirst();

        assertThat(page(MODEL + "/versions/v3"))
                .contains("href=\"/v1/artifacts/" + file.digest() + "\" download=\"" + file.name(), "being copied")
                .doesNotContain("not in enough regions");
        String shown = data.value().substring(0, 12);
        assertThat(page("/console/versions?dataset=" + shown)).contains(">digits v3<", ">1 version<");
        assertThat(api("/v1/search/versions?dataset=" + shown).getJsonArray("items")).hasSize(1);
    }
}
