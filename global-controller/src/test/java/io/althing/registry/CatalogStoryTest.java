package io.althing.registry;

import static io.althing.registry.CauseAssert.assertCause;
import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static io.althing.registry.Town.V3;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.FreezeId;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Models and versions are described, renamed and deleted without harm to what regions serve. */
public class CatalogStoryTest {
    private static final ModelName CHURN = new ModelName("churn");
    private static final Sha256 BYTES = Sha256.of("bytes");

    private Town town = Town.serving();

    /** A version of which the registry knows only the address; it gets the next number. */
    public static CatalogCommand.AddVersion elsewhere(ModelName model, TagText... tags) {
        return new CatalogCommand.AddVersion(model, Optional.empty(), "", List.of(), new IoSchema(List.of(), List.of()),
                new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of("run-1"),
                        Optional.empty(), new TreeMap<>()),
                new TreeMap<>(), new Origin(Optional.of("s3://models/1"), Optional.empty(), Optional.empty(),
                        Optional.empty(), Optional.empty()),
                List.of(tags));
    }

    private VersionId added(ModelName model, TagText... tags) {
        return ((Event.VersionRegistered) town.does(OPERATOR, elsewhere(model, tags)).getFirst()).version();
    }

    private void created(ModelName model) {
        town.does(OPERATOR, new CatalogCommand.AddModel(model, Optional.empty(), "", "olga",
                List.of(new TagText("team/name", "risk"))));
    }

    private List<String> staged(ModelName model, DeclaredStage stage) {
        return town.state().all(Table.VERSIONS_BY_STAGE, VersionDetails.ofStage(model, stage)).stream()
                .map(ref -> ref.version().value()).toList();
    }

    private Rejection undeletable(VersionId version) {
        return town.refused(ADMIN, new CatalogCommand.DeleteVersion(DIGITS, version, ""));
    }

    @Test
    void a_number_is_given_once_until_the_model_is_created_anew() {
        created(CHURN);
        added(CHURN);
        town.does(OPERATOR, new CatalogCommand.DeleteVersion(CHURN, added(CHURN), ""));
        assertThat(added(CHURN).value()).isEqualTo("3");

        town.does(OPERATOR, new CatalogCommand.DeleteModel(CHURN, ""));
        assertThat(town.state().all(Table.TAGS, "churn/")).isEmpty();
        assertThat(town.state().all(Table.VERSIONS_BY_RUN, "")).isEmpty();
        created(CHURN);
        assertThat(added(CHURN).value()).isEqualTo("1");
    }

    @Test
    void what_is_served_or_may_be_returned_to_stays() {
        assertCause(undeletable(V1)).has(CatalogRefusal.VERSION_SERVED);
        RolloutId id = town.requests(V2);
        assertCause(undeletable(V2)).has(CatalogRefusal.ROLLOUT_UNFINISHED, id);
        town.does(OPERATOR, new Command.AbortRollout(id, "later"));
        town.live(V2);
        assertCause(undeletable(V1)).has(CatalogRefusal.ROLLBACK_MAY_RETURN);
        assertCause(town.refused(ADMIN, new CatalogCommand.RenameVersion(DIGITS, V1, new VersionId("old"))))
                .has(CatalogRefusal.ROLLBACK_MAY_RETURN);
        assertCause(town.refused(ADMIN, new CatalogCommand.DeleteModel(DIGITS, ""))).has(CatalogRefusal.MODEL_SERVED,
                "digits");
    }

    @Test
    void a_deleted_version_takes_its_aliases_along_and_its_name_is_not_given_again() {
        town.doesAt(OPERATOR, 0, new Command.MoveAlias(DIGITS, new AliasName("next"), V3));
        town.does(OPERATOR, new CatalogCommand.DeleteVersion(DIGITS, V3, "wrong data"));
        assertThat(town.state().all(Table.ALIASES, "")).isEmpty();
        assertCause(town.refused(OPERATOR, Town.version(V3))).has(CatalogRefusal.VERSION_EXISTED);
    }

    @Test
    void only_an_admin_deletes_a_model_that_was_served_and_only_once_regions_have_stopped() {
        var delete = new CatalogCommand.DeleteModel(DIGITS, "retired");
        town.does(ADMIN, new Command.StopServing(DIGITS, List.of(), "retired"));
        assertCause(town.refused(ADMIN, delete)).has(CatalogRefusal.STOP_UNCONFIRMED);
        town.confirmAll();
        assertThat(town.refused(OPERATOR, delete)).isInstanceOf(Rejection.NotPermitted.class);
        town.does(ADMIN, delete);

        assertThat(RegionView.of(town.state(), AP, 0).targets()).singleElement()
                .satisfies(target -> assertThat(target.stable()).isEmpty());
        created(DIGITS);
        assertThat(added(DIGITS).value()).isEqualTo("4");
        assertThat(town.refused(OPERATOR, Town.version(V1))).isInstanceOf(Rejection.AlreadyExists.class);
    }

    @Test
    void a_renamed_model_keeps_versions_tags_and_aliases() {
        created(CHURN);
        VersionId version = added(CHURN, new TagText("template", "é".repeat(90_000)));
        town.doesAt(OPERATOR, 0, new Command.MoveAlias(CHURN, new AliasName("champion"), version));
        ModelName to = ModelName.of("Churn (EU)");
        town.does(OPERATOR, new CatalogCommand.RenameModel(CHURN, to, Optional.of("Churn (EU)")));

        assertThat(town.state().get(Table.MODEL_DETAILS, to.value())).map(ModelDetails::called).contains("Churn (EU)");
        assertThat(town.state().all(Table.TAGS, to + "/")).extracting(Tag::value).containsExactly("risk");
        assertThat(town.state().all(Table.ALIASES, "")).extracting(Alias::model).containsExactly(to);
        assertThat(town.state().all(Table.VERSIONS_BY_RUN, "run-1/")).containsExactly(new VersionRef(to, version));
        assertThat(town.state().get(Table.VERSION_DETAILS, to + "/1").orElseThrow().tags())
                .containsEntry("template", "é".repeat(90_000));
        assertThat(town.state().all(Table.VERSIONS, "churn/")).isEmpty();
    }

    @Test
    void a_declared_stage_archives_the_others_and_changes_nothing_that_is_served() {
        ServingTarget before = town.target(AP);
        town.does(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, V1, DeclaredStage.PRODUCTION, false));
        town.does(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, V2, DeclaredStage.PRODUCTION, true));
        assertThat(staged(DIGITS, DeclaredStage.PRODUCTION)).containsExactly("v2");
        assertThat(staged(DIGITS, DeclaredStage.ARCHIVED)).containsExactly("v1");
        assertThat(town.target(AP)).isEqualTo(before);
    }

    @Test
    void an_edit_between_two_presses_of_the_button_takes_no_second_version_back() {
        town.live(V2);
        town.live(V3);
        town.does(OPERATOR, town.rollback(Optional.empty()));
        town.confirmAll();
        town.does(OPERATOR, new CatalogCommand.EditVersion(DIGITS, V3, Optional.of("bad"), List.of(), List.of()));
        town.does(OPERATOR,
                new CatalogCommand.EditModel(DIGITS, Optional.of("see v3"), Optional.empty(), List.of(), List.of()));
        town.asks(OPERATOR, Optional.empty(), town.rollback(Optional.empty()));
        assertThat(town.target(AP).stable()).contains(V2);
    }

    @Test
    void an_edit_from_an_old_revision_is_refused() {
        long seen = town.stored(V2).revision();
        var edit = new CatalogCommand.EditVersion(DIGITS, V2, Optional.of("better"), List.of(), List.of());
        town.doesAt(OPERATOR, seen, edit);
        assertThat(town.asks(OPERATOR, Optional.of(seen), edit)).isInstanceOfSatisfying(Outcome.Rejected.class,
                refused -> assertThat(refused.rejection()).isInstanceOf(Rejection.StaleRevision.class));
    }

    @Test
    void a_version_without_files_is_not_rolled_out() {
        var request = new Command.RequestRollout(new RolloutId(town.ulid()), DIGITS, added(DIGITS), List.of(), "");
        assertCause(town.refused(OPERATOR, request)).has(RolloutRefusal.ONLY_AN_ADDRESS);
    }

    @Test
    void a_reference_and_a_prompt_are_rolled_out_without_files_or_tensors() {
        for (String tag : List.of(ModelVersion.REFERENCE, PromptTags.TEXT)) {
            town = Town.serving();
            created(CHURN);
            VersionId version = added(CHURN, new TagText(tag, "true"));

            assertThat(town.asks(OPERATOR, Optional.empty(),
                    new Command.RequestRollout(new RolloutId(town.ulid()), CHURN, version, List.of(), "")))
                    .isInstanceOf(Outcome.Accepted.class);
        }
    }

    @Test
    void a_logged_model_is_found_by_its_id_until_its_folder_is_deleted() {
        String id = "m-" + "0".repeat(32);
        town.does(OPERATOR, new CatalogCommand.PutFile("team/models/" + id + "/artifacts/MLmodel", BYTES, 5));
        town.does(OPERATOR, new CatalogCommand.PutFile("team-b/notes", BYTES, 5));
        assertThat(town.state().get(Table.LOGGED_MODELS, id)).map(StoredFile.LoggedModel::folder)
                .contains("team/models/" + id + "/artifacts");
        for (String path : List.of("team", "team-b/notes/more", "a/../b", "/a", "a//b")) {
            assertThat(town.refused(OPERATOR, new CatalogCommand.PutFile(path, BYTES, 5)))
                    .isInstanceOf(Rejection.InvalidField.class);
        }

        town.does(OPERATOR, new CatalogCommand.DeleteFiles("team"));
        assertThat(town.state().all(Table.FILES, "")).extracting(StoredFile::path).containsExactly("team-b/notes");
        assertThat(town.state().all(Table.LOGGED_MODELS, "")).isEmpty();
    }

    @Test
    void no_two_versions_of_a_model_share_a_number() {
        town.does(OPERATOR, Town.version(new VersionId("2")));
        town.does(OPERATOR, Town.version(new VersionId("9")));

        assertThat(Stream.of(2, 4, 9)
                .map(number -> VersionDetails.numbered(town.state(), DIGITS, number).orElseThrow().version().value()))
                .containsExactly("v2", "2", "9");
    }

    @Test
    void a_rename_does_not_take_a_model_out_of_a_freeze() {
        created(CHURN);
        town.does(OPERATOR, new FreezeRollouts(new FreezeId(town.ulid()), Town.NOON.plusSeconds(86_400), List.of(),
                List.of("churn"), "audit"));

        assertCause(
                town.refused(OPERATOR, new CatalogCommand.RenameModel(CHURN, new ModelName("free"), Optional.empty())))
                .has(CatalogRefusal.MODEL_FROZEN);
    }

    @Test
    void a_number_outlasts_a_rename_and_never_names_other_files() {
        town.does(OPERATOR, new CatalogCommand.RenameVersion(DIGITS, V3, new VersionId("4")));
        assertThat(VersionDetails.numbered(town.state(), DIGITS, 3).orElseThrow().version().value()).isEqualTo("4");
        town.does(OPERATOR, new CatalogCommand.DeleteVersion(DIGITS, new VersionId("4"), ""));

        assertCause(town.refused(OPERATOR, Town.version(new VersionId("3")))).has(CatalogRefusal.VERSION_EXISTED);
        assertThat(added(DIGITS).value()).isEqualTo("5");
    }
}
