package io.althing.console.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.Moves;
import io.althing.registry.CatalogStoryTest;
import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.Papers;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.region.JournalRef;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A version's page and the comparison of two, as docs/guides/console.md describes them. */
class VersionsPageTest {
    @AutoClose
    private TestRegion region;

    @BeforeEach
    void registerTwo(@TempDir Path data) {
        region = TestRegion.start(data);
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.agreeOnPoliciesThatAskForApproval(region);
        register(Town.OPERATOR, Town.V1, Map.of("accuracy", "0.91", "model", "7"));
        register(Town.ADMIN, Town.V2, Map.of("accuracy", "0.935", "model", "7"));
    }

    private void register(Actor who, VersionId version, Map<String, String> metrics) {
        Command.RegisterVersion plain = Town.version(version);
        region.propose(who, new Command.RegisterVersion(Town.DIGITS, version, "", plain.artifacts(), plain.ioSchema(),
                plain.lineage(), new TreeMap<>(metrics)));
        List.of(Town.AP, Town.EU).forEach(
                place -> region.propose(Town.node(place), new Command.ConfirmArtifacts(Town.DIGITS, version, place)));
    }

    private String page(String address) {
        return region.as(Town.OPERATOR).get(address).body();
    }

    @Test
    void a_rollout_leads_to_a_comparison_with_the_version_before() {
        String first = Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        String second = Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 0);

        assertThat(page(second)).contains("/console/models/digits/compare?a=v1&amp;b=v2");
        assertThat(page("/console/models/digits/compare?a=v1&b=v2"))
                .containsSubsequence("by olga", "by adam", first + "\">succeeded", second + "\">running",
                        "accuracy <small>differs", "0.91", "0.935 <small>(+0.025)", "input input</th>",
                        "FP32 [-1, 64]", "model.onnx <small>differs")
                .containsOnlyOnce(second).doesNotContain("model <small>differs", "cannot be rolled out");
    }

    @Test
    void a_version_that_takes_a_parents_name_does_not_become_the_parent() {
        Command.RegisterVersion plain = Town.version(new VersionId("child"));
        region.propose(Town.OPERATOR,
                new Command.RegisterVersion(Town.DIGITS, plain.version(), "", plain.artifacts(), plain.ioSchema(),
                        new Lineage(Optional.empty(), Optional.empty(), Optional.of(Town.V2), Optional.empty(),
                                Optional.empty(), new TreeMap<>()),
                        new TreeMap<>()));
        assertThat(page("/console/models/digits/versions/v2")).contains(">children<");

        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V2, new VersionId("old")));
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V1, Town.V2));

        assertThat(page("/console/models/digits/versions/child")).contains("/versions/old\">old (named v2 then)");
        assertThat(page("/console/models/digits")).contains("parent old (named v2 then)");
        assertThat(page("/console/models/digits/versions/old")).contains("/versions/child");
        assertThat(page("/console/models/digits/versions/v2")).doesNotContain(">children<");
    }

    @Test
    void the_rollouts_of_a_version_are_found_by_its_whole_name() {
        String first = Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        String second = Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 0);

        assertThat(page("/console/rollouts?model=digits&version=v1")).contains(first).doesNotContain(second);
        assertThat(page("/console/rollouts?version=v")).doesNotContain(first, second);
    }

    @Test
    void a_difference_keeps_all_its_whole_digits() {
        assertThat(new VersionsPage.Fact("rows", List.of("1234567", "2469135"), true).change()).isEqualTo("+1234568");
        assertThat(new VersionsPage.Fact("auc", List.of("0.5", "0.376543211"), true).change()).isEqualTo("-0.123457");
        assertThat(new VersionsPage.Fact("p", List.of("1e-120", "3e-120"), true).change()).isEqualTo("+2E-120");
    }

    @Test
    void a_name_that_is_no_version_is_said_beside_the_form() {
        assertThat(page("/console/models/digits/compare?a=v1&b=v%2F9")).contains("digits has no version v/9.",
                ">Compare<").doesNotContain("/versions/v1/delete");
        assertThat(page("/console/models/digits/versions/v1")).contains("/versions/v1/delete");
    }

    @Test
    void a_version_and_its_audit_entry_lead_to_each_other_whatever_its_metrics_are_called() {
        String entry = "/console/audit/" + (region.store().audit().size() - 3);

        assertThat(page("/console/models/digits/versions/v2")).contains(entry + "\"");
        assertThat(page(entry)).contains("/console/models/digits/versions/v2").doesNotContain("/console/models/7");
    }

    @Test
    void a_vote_and_its_audit_entry_lead_to_each_other() {
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        String rollout = Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 0);
        String id = rollout.replaceFirst(".*/", "");
        long entry = region.propose(Town.agent(Town.AP),
                new Command.OpenRollbackVote(new RollbackVoteId(id), new RolloutId(id), Town.AP,
                        Papers.evidence(1, 4.7),
                        "accuracy fell", Blob.of("[]".getBytes(StandardCharsets.UTF_8)), new JournalRef("journal-1", 1),
                        Town.signed(Town.AP)))
                .auditIndex().orElseThrow();

        assertThat(page("/console/audit/" + entry)).contains(rollout + "#vote-" + id);
        assertThat(page(rollout)).containsSubsequence("id=\"vote-" + id, ">entry " + entry + "<", "What happened");
    }

    @Test
    void whoever_may_not_register_is_told_who_can() {
        for (String form : List.of("/console/new-model", "/console/models/digits/register")) {
            assertThat(region.as(Town.APPROVER).get(form).body()).contains("needs the role operator")
                    .doesNotContain("class=\"form\"");
            assertThat(page(form)).contains("class=\"form\"");
        }
    }

    @Test
    void a_version_has_its_buttons_on_its_own_page() {
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        Moves.rollOut(region, Town.V2, "[\"ap-south\"]", Town.AP, 0);
        region.as(Town.OPERATOR).post("/v1/models/digits/rollback", "{\"reason\": \"harm\"}");

        assertThat(page("/console/models/digits/versions/v1")).contains(">Roll out<", ">Roll back<");
        assertThat(page("/console/models/digits/versions/v2")).contains("/versions/v2/lift-quarantine");
    }

    @Test
    void a_renamed_version_keeps_who_registered_it_and_its_names_lead_to_each_other() throws Exception {
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V1, Town.V3));
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V2, Town.V1));
        assertThat(page("/console/models/digits/versions/v1")).contains("by adam");

        region.propose(Town.OPERATOR,
                new CatalogCommand.RenameModel(Town.DIGITS, new ModelName("figures"), Optional.empty()));
        assertThat(page("/console/models/figures/versions/v1")).contains("by adam", "as digits v2");
        assertThat(page("/console/audit?model=figures&version=v1")).contains("digits v2 registered")
                .doesNotContain("digits v1 registered");
        assertThat(missing("/console/models/digits")).contains("/console/models/figures\"");
        assertThat(missing("/console/models/digits/versions/v2"))
                .contains("was renamed to v1");

        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        assertThat(missing("/console/models/digits/versions/mistyped")).doesNotContain("was renamed");
        region.propose(Town.OPERATOR, new CatalogCommand.DeleteModel(Town.DIGITS, ""));
        assertThat(missing("/console/models/digits/versions/v3")).contains("/console/models/figures/versions/v3");
    }

    @Test
    void a_version_that_takes_a_former_name_links_to_the_one_that_had_it() {
        String first = "/console/models/digits/versions/v1";
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V1, Town.V3));
        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V3, Town.V1));
        assertThat(page(first)).as("it came back itself").doesNotContain("Another version");

        region.propose(Town.OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V1, Town.V3));
        register(Town.OPERATOR, Town.V1, Map.of());
        assertThat(page(first)).contains("Another version had the name v1", "digits v1 was renamed to v3");

        region.propose(Town.OPERATOR, new CatalogCommand.DeleteVersion(Town.DIGITS, Town.V1, "tried"));
        register(Town.OPERATOR, Town.V1, Map.of());
        assertThat(page(first)).contains("digits v1 was deleted by olga");
    }

    @Test
    void a_version_without_files_or_signature_says_so_and_offers_no_rollout() {
        CatalogCommand.AddVersion bare = CatalogStoryTest.elsewhere(Town.DIGITS);
        region.propose(Town.ADMIN, bare);
        region.propose(Town.ADMIN,
                new CatalogCommand.AddVersion(Town.DIGITS, Optional.empty(), "", Town.version(Town.V3).artifacts(),
                        IoSchema.EMPTY, bare.lineage(), bare.metrics(), bare.origin(), List.of()));

        assertThat(page("/console/models/digits/compare?a=3&b=4"))
                .contains("by adam", "without files", "without signature")
                .doesNotContain(">Roll out<", "not in enough regions");
    }

    @Test
    void a_comparison_marks_fills_the_order_of_outputs_descriptions_and_tags() {
        var outputs = Stream.of("label", "score").map(name -> new IoSchema.Tensor(name, "FP32", List.of(-1L))).toList();
        Map.of("0", outputs, "NaN", outputs.reversed()).forEach((fill, order) -> region.propose(Town.OPERATOR,
                new CatalogCommand.AddVersion(Town.DIGITS, Optional.of(new VersionId("f" + fill)), fill,
                        Town.version(Town.V3).artifacts(),
                        new IoSchema(List.of(new IoSchema.Tensor("x", "FP32", List.of(-1L)),
                                new IoSchema.Tensor("age", "FP32", List.of(-1L), Optional.of(true), Optional.of(fill))),
                                order),
                        Lineage.unknown(), new TreeMap<>(), Origin.NONE, List.of(new TagText("flag" + fill, "")))));

        assertThat(page("/console/models/digits/compare?a=f0&b=fNaN")).contains("Description <small>differs",
                "flag0 <small>differs",
                "input age <small>differs", "optional, fill", "outputs in order <small>differs",
                "inputs in order</th>");
    }

    private void derive(ModelName model, String name, Optional<VersionId> from, List<Dependency> components) {
        var plain = Town.version(Town.V3);
        region.propose(Town.OPERATOR,
                new Command.RegisterVersion(model, new VersionId(name), "", plain.artifacts(), plain.ioSchema(),
                        new Lineage(Optional.empty(), Optional.empty(), from, Optional.of("run #7"),
                                Optional.of("4f2a"), new TreeMap<>(),
                                Optional.of(List.of(Sha256.of("data"))),
                                Optional.of(List.of(new Dependency("clicks:12"))), Optional.of(components), from),
                        plain.metrics()));
    }

    @Test
    void lineage_is_linked_in_both_directions() {
        var ranker = new ModelName("ranker");
        region.propose(Town.OPERATOR, new Command.CreateModel(ranker, "", "olga"));
        derive(Town.DIGITS, "v1.1", Optional.of(Town.V1), List.of());
        derive(ranker, "r1", Optional.empty(), List.of(Dependency.on(Town.DIGITS, Town.V1)));

        assertThat(page("/console/models/digits/versions/v1")).containsSubsequence(">children<", "/versions/v1.1\"",
                ">micro-versions<", "/versions/v1.1\"", ">component of<", "/ranker/versions/r1\"");
        assertThat(page("/console/models/digits/compare?a=v2&b=v1.1")).containsSubsequence("parent <small>differs",
                "/versions/v1\"",
                "base <small>differs", "/versions/v1\"", "feature sets <small>differs", "datasets <small>differs");
        String page = page("/console/models/ranker/versions/r1");
        assertThat(page).containsSubsequence(">components<", "/digits/versions/v1\"");
        assertThat(searches(page)).hasSize(4).allSatisfy(
                found -> assertThat(found).contains(">ranker r1<", ">digits v1.1<").doesNotContain(">digits v2<"));
    }

    @Test
    void a_version_with_many_descendants_links_to_all() {
        IntStream.range(0, 11).forEach(i -> derive(Town.DIGITS, "v1." + i, Optional.of(Town.V1), List.of()));
        IntStream.range(0, 50).forEach(i -> derive(Town.DIGITS, "other" + i, Optional.empty(), List.of()));

        assertThat(searches(page("/console/models/digits/versions/v1")))
                .filteredOn(found -> found.contains(">digits v1.9<")).hasSize(2);
    }

    private List<String> searches(String page) {
        return Pattern.compile("/console/versions\\?[^\"]+").matcher(page).results()
                .map(link -> page(link.group().replace("&amp;", "&"))).toList();
    }

    @Test
    void whoever_stages_an_archived_version_is_told_that_it_is_archived() {
        region.propose(Town.OPERATOR,
                new CatalogCommand.DeclareStage(Town.DIGITS, Town.V1, DeclaredStage.ARCHIVED, false));

        assertThat(page("/console/models/digits/versions/v1")).contains("takes v1 out of the archive");
        assertThat(page("/console/models/digits/versions/v2")).contains("Mark as staged").doesNotContain("archive");
    }

    @Test
    void a_refusal_is_said_before_anything_is_typed() {
        Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
        String model = "/console/models/digits";

        assertThat(page(model + "/versions/v1")).contains("ap-south: production").doesNotContain("Mark as");
        for (String act : List.of("/rename", "/delete", "/versions/v1/rename", "/versions/v1/delete")) {
            assertThat(page(model + act)).contains("it is served in ap-south").doesNotContain("class=\"form\"");
        }
        for (String act : List.of("/edit", "/versions/v1/edit", "/versions/v2/rename", "/versions/v2/delete")) {
            assertThat(page(model + act)).contains("class=\"form\"");
            assertThat(region.as(Town.APPROVER).get(model + act).body()).contains("needs the role operator")
                    .doesNotContain("class=\"form\"");
        }
    }

    private String missing(String path) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(region.base().resolve(path))
                            .header("Authorization", "Bearer " + Town.OPERATOR.id()).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(answer.statusCode()).isEqualTo(404);
            return answer.body();
        }
    }

    @Test
    void a_segments_copy_shows_the_quarantine_of_its_files() {
        var pro = new ModelName("digits.pro");
        region.propose(Town.ADMIN, new Command.CreateModel(pro, "", "olga"));
        region.propose(Town.ADMIN, new CatalogCommand.CreateSegment(Town.DIGITS, "pro", "plan", List.of("pro")));
        Command.RegisterVersion original = Town.version(Town.V3);
        region.propose(Town.ADMIN, new CatalogCommand.AddVersion(pro, Optional.of(Town.V3), "", original.artifacts(),
                original.ioSchema(), Lineage.unknown(), new TreeMap<>(), Origin.NONE, List.of()));
        Moves.register(region, Town.V3);
        region.as(Town.ADMIN).post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v3\"}");
        region.as(Town.ADMIN).post("/v1/models/digits/rollback", "{\"version\": \"v3\", \"reason\": \"leaks\"}");

        assertThat(region.as(Town.OPERATOR).get("/v1/models/digits.pro/versions/v3").json().getString("quarantine"))
                .contains("digits v3", "leaks");
        assertThat(page("/console/models/digits.pro/versions/v3"))
                .contains(" is quarantined (with digits v3", "does not serve the main model")
                .doesNotContain("Lift quarantine");
    }

    @Test
    void the_stage_by_which_mlflows_clients_load_is_named_before_a_deletion() {
        region.propose(Town.OPERATOR,
                new CatalogCommand.DeclareStage(Town.DIGITS, Town.V2, DeclaredStage.PRODUCTION, false));
        assertThat(page("/console/models/digits")).containsOnlyOnce("MLflow: Production");
        assertThat(page("/console/models/digits/versions/v2/delete")).contains("by the stage Production");
        assertThat(page("/console/models/digits/delete")).contains("by the stage Production");
    }

    @Test
    void a_version_is_found_by_its_models_title_and_its_page_has_its_source_and_its_whole_description() {
        ModelName model = ModelName.of("Churn 2");
        String card = "A model card. ".repeat(100) + "The end.";
        region.propose(Town.OPERATOR,
                new CatalogCommand.AddModel(model, Optional.of("Churn 2"), "", "olga", List.of()));
        region.propose(Town.OPERATOR,
                new CatalogCommand.AddVersion(model, Optional.empty(), card, List.of(), IoSchema.EMPTY,
                        Town.version(Town.V1).lineage(), new TreeMap<>(),
                        new Origin(Optional.of("s3://models/xgb"), Optional.empty(), Optional.empty(), Optional.empty(),
                                Optional.empty()),
                        List.of()));

        assertThat(page("/console/versions?model=Churn+2")).contains("A model card.").doesNotContain("The end.");
        assertThat(page("/console/models/" + model + "/versions/1")).contains("Churn 2", card, "s3://models/xgb");
        assertThat(page("/console/audit?model=Churn+2")).contains("/console/models/" + model);
    }
}
