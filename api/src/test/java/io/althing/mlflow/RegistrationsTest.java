package io.althing.mlflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Receipt;
import io.althing.store.StoreFailure;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegistrationsTest {
    private static final String LOGGED = "m-" + "0a".repeat(16);
    private static final String FOLDER = "team/models/" + LOGGED + "/artifacts/";

    private final AtomicBoolean leaderFails = new AtomicBoolean();
    private final TestRegion region;
    private final Client olga;

    RegistrationsTest(@TempDir Path data) {
        region = TestRegion.closed(data, store -> new ForwardingStore(store) {
            @Override
            public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
                return super.propose(proposal, deadline).thenApply(receipt -> {
                    if (leaderFails.getAndSet(false)) {
                        throw new StoreFailure(StoreFailure.Reason.OUTCOME_UNKNOWN, "the leader is gone");
                    }
                    return receipt;
                });
            }
        }, Settings.on("127.0.0.1", 0));
        olga = new Client(region, Town.OPERATOR);
        olga.model("digits", "");
    }

    @AfterEach
    void close() {
        region.close();
    }

    private void upload(Actor actor, String name, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try (var upload = region.artifacts().begin(Sha256.of(text), bytes.length)) {
            upload.write(ByteBuffer.wrap(bytes));
            upload.commit();
        }
        region.propose(actor, new CatalogCommand.PutFile(FOLDER + name, Sha256.of(text), bytes.length));
    }

    private <T> List<T> rows(Table<T> table) {
        return region.store().read(new Consistency.Local(), state -> state.all(table, "")).join().value();
    }

    private String location(String version) {
        return olga.get("model-versions/get-download-uri?name=digits&version=" + version).getString("artifact_uri");
    }

    @Test
    void a_request_repeated_on_a_new_connection_makes_no_second_version_but_one_after_its_answer_does() {
        assertThat(olga.version("digits", "s3://a", "")).isEqualTo("1");
        assertThat(olga.version("digits", "s3://b", "")).isEqualTo("2");

        assertThat(new Client(region, Town.OPERATOR).version("digits", "s3://a", "")).isEqualTo("1");
        assertThat(olga.version("digits", "s3://a", "")).isEqualTo("3");
        assertThat(new Client(region, Town.ADMIN).version("digits", "s3://a", "")).isEqualTo("4");
    }

    @Test
    void a_write_whose_leader_fails_succeeds_once() {
        leaderFails.set(true);

        assertThat(olga.version("digits", "s3://a", "")).isEqualTo("1");
        assertThat(rows(Table.VERSIONS)).hasSize(1);
    }

    @Test
    void a_copy_keeps_the_location_that_its_alias_had() {
        olga.version("digits", "s3://a", "");
        olga.ok("POST", "registered-models/alias", "{'name': 'digits', 'alias': '2026-q1', 'version': 1}");
        String copy = olga.version("digits", "models:/digits@2026-q1", "");
        olga.ok("DELETE", "model-versions/delete", "{'name': 'digits', 'version': '1'}");

        assertThat(location(copy)).isEqualTo("s3://a");
    }

    @Test
    void a_logged_model_has_its_files_and_signature_and_a_governed_alias_rolls_it_out_once() throws IOException {
        upload(Town.OPERATOR, "data/weights", "weights");
        upload(Town.OPERATOR, "MLmodel", """
                signature:
                  inputs: '[{"type": "double", "name": "age"}]'
                  outputs: '[{"type": "tensor", "tensor-spec": {"dtype": "int64", "shape": [-1]}}]'
                """);
        olga.version("digits", "models:/" + LOGGED, "");
        ModelVersion version = rows(Table.VERSIONS).getFirst();
        assertThat(version.artifacts()).extracting(Artifact::name).containsExactly("MLmodel", "data/weights");
        assertThat(version.ioSchema())
                .isEqualTo(new IoSchema(List.of(new IoSchema.Tensor("age", "FP64", List.of(-1L, 1L))),
                        List.of(new IoSchema.Tensor("output-1", "INT64", List.of(-1L, 1L)))));
        assertThat(location("1"))
                .isEqualTo(region.base() + "/api/2.0/mlflow-artifacts/artifacts/althing-versions/digits/1");

        olga.ok("POST", "registered-models/set-tag",
                "{'name': 'digits', 'key': 'althing.governed-alias', 'value': 'champion'}");
        String champion = "{'name': 'digits', 'alias': 'champion', 'version': '1'}";
        assertThat(olga.refused("POST", "registered-models/alias", champion)).startsWith("503");
        assertThat(olga.refused("POST", "model-versions/create", "{'name': 'digits', 'source': 'models:/digits/1'}"))
                .contains("No region");
        Town.REGIONS.forEach(each -> region.propose(Town.node(each),
                new Command.ConfirmArtifacts(version.model(), version.version(), each)));
        olga.ok("POST", "registered-models/alias", champion);
        olga.ok("POST", "registered-models/alias", champion);

        assertThat(rows(Table.ROLLOUTS)).hasSize(1);
        assertThat(rows(Table.ALIASES)).isEmpty();
    }

    private String refusedVersion(String source, String more) {
        return olga.refused("POST", "model-versions/create",
                "{'name': 'digits', 'source': '" + source + "'" + more + "}");
    }

    private JsonObject version(String number) {
        return olga.get("model-versions/get?name=digits&version=" + number).getJsonObject("model_version");
    }

    @Test
    void a_copy_names_its_original_by_number_and_has_no_other_run() {
        olga.version("digits", "s3://a", ", 'run_id': 'r1', 'model_id': 'm-1'");
        olga.ok("POST", "registered-models/alias", "{'name': 'digits', 'alias': 'next', 'version': 1}");

        assertThat(version(olga.version("digits", "models:/digits@next", "")).getMap())
                .containsEntry("source", "models:/digits/1").containsEntry("run_id", "r1")
                .containsEntry("model_id", "m-1");
        assertThat(List.of(refusedVersion("models:/digits/1", ", 'run_id': 'r2'"),
                refusedVersion("models:/digits/1", ", 'model_id': 'm-2'"),
                refusedVersion("runs:/r1/model", ", 'run_id': 'r2'")))
                .allSatisfy(refusal -> assertThat(refusal).startsWith("400").contains("the request names another"));
    }

    @Test
    void foreign_sources_and_unknown_logged_models_are_refused_with_the_setting_also_in_an_import() {
        assertThat(refusedVersion("https://elsewhere.test/model", "")).startsWith("400").contains("api.mlflowSources");
        assertThat(refusedVersion("models:/" + LOGGED, "")).startsWith("400").contains("api.mlflowTracking");
        assertThat(new Client(region, Town.ADMIN).refused("POST", "model-versions/create",
                "{'name': 'digits', 'source': 'runs:/r/m', 'althing_files': 'file:///m', 'althing_number': 1}"))
                .contains("api.mlflowSources");
        assertThat(rows(Table.VERSIONS)).isEmpty();
    }

    @Test
    void a_stored_version_takes_no_token_to_a_foreign_host() throws IOException {
        upload(Town.OPERATOR, "MLmodel", "flavors: {}");
        String path = View.FILES + FOLDER;
        assertThat(version(olga.version("digits", "https://elsewhere.test" + path, "")).getString("source"))
                .isEqualTo(region.base() + path);

        region.propose(Town.OPERATOR,
                new CatalogCommand.AddVersion(Town.DIGITS, Optional.empty(), "", List.of(), IoSchema.EMPTY,
                        Lineage.unknown(), new TreeMap<>(),
                        new Origin(Optional.of("https://elsewhere.test/m"), Optional.empty(),
                                Optional.empty(), Optional.empty(), Optional.empty()),
                        List.of()));
        assertThat(olga.refused("GET", "model-versions/get-download-uri?name=digits&version=2", ""))
                .contains("api.mlflowSources");
    }

    @Test
    void behind_a_proxy_with_a_path_addresses_have_that_path() throws IOException {
        upload(Town.OPERATOR, "MLmodel", "flavors: {}");
        olga.version("digits", "models:/" + LOGGED, "");

        assertThat(region.as(Town.OPERATOR).with("X-Forwarded-Prefix", "/registry/")
                .get("/api/2.0/mlflow/model-versions/get-download-uri?name=digits&version=1").json()
                .getString("artifact_uri"))
                .isEqualTo(region.base() + "/registry" + View.FILES + "althing-versions/digits/1");
    }

    @Test
    void a_file_is_served_under_the_name_that_the_client_makes_of_its_own() throws IOException {
        upload(Town.OPERATOR, "my%20data/stop%2520words.txt", "the");
        olga.version("digits", region.base() + View.FILES + FOLDER, "");
        var reader = region.as(Town.OPERATOR);

        assertThat(reader.get("/api/2.0/mlflow-artifacts/artifacts?path=althing-versions/digits/1/my%20data").body())
                .contains("stop%2520words.txt");
        assertThat(reader.get(View.FILES + "althing-versions/digits/1/my%20data/stop%20words.txt").body())
                .isEqualTo("the");
        assertThat(olga.send("PUT", "../mlflow-artifacts/artifacts/a%23b", "x").body()).contains("cannot download");
    }

    @Test
    void a_prompt_never_changes_and_mixes_with_no_model() {
        String mark = "{'key': 'mlflow.prompt.is_prompt', 'value': 'true'}";
        String text = ", 'tags': [" + mark + ", {'key': 'mlflow.prompt.text', 'value': '%s'}]";
        olga.model("greet", mark);
        olga.version("greet", "dummy-source", text.formatted("Hi"));

        for (String key : PromptTags.ALL) {
            String tag = "{'name': 'greet', 'version': 1, 'key': '" + key + "', 'value': 'Bye'}";
            assertThat(List.of(olga.refused("POST", "model-versions/set-tag", tag),
                    olga.refused("DELETE", "model-versions/delete-tag", tag)))
                    .allMatch(refusal -> refusal.startsWith("400 INVALID_PARAMETER_VALUE"));
        }
        assertThat(refusedVersion("models:/greet/1", "")).contains("It is a prompt");
        assertThat(refusedVersion("dummy-source", text.formatted("Hi"))).contains("takes no prompt");
        assertThat(refusedVersion("dummy-source", text.formatted("x".repeat(100_001))))
                .contains("The prompt's text is too long");
        assertThat(olga.refused("POST", "registered-models/create", "{'name': 'greet'}")).contains("taken by a prompt");
        assertThat(olga.refused("POST", "registered-models/create", "{'name': 'digits', 'tags': [" + mark + "]}"))
                .contains("taken by a model");
    }

    @Test
    void limits_count_characters() {
        String most = "🙂".repeat(CatalogCommand.TEXT);
        olga.ok("PATCH", "registered-models/update", "{'name': 'digits', 'description': '" + most + "'}");
        olga.ok("POST", "registered-models/set-tag", "{'name': 'digits', 'key': 'k', 'value': '" + most + "'}");

        assertThat(
                olga.refused("PATCH", "registered-models/update", "{'name': 'digits', 'description': 'x" + most + "'}"))
                .contains("5001 characters");
    }

    @Test
    void names_that_mlflow_refuses_and_tags_that_would_change_nothing_are_refused() {
        olga.version("digits", "s3://a", "");

        assertThat(olga.refused("POST", "registered-models/alias", "{'name': 'digits', 'alias': 'a.b', 'version': 1}"))
                .startsWith("400");
        assertThat(List.of("../k", "/k", "a//b", "althing.io-schema", "althing.quarantine"))
                .allSatisfy(key -> assertThat(
                        olga.refused("POST", "model-versions/set-tag",
                                "{'name': 'digits', 'version': 1, 'key': '" + key + "', 'value': 'v'}"))
                        .startsWith("400"));
    }

    @Test
    void a_file_that_somebody_else_added_gets_into_no_version() throws IOException {
        upload(Town.OPERATOR, "MLmodel", "flavors: {}");
        upload(Town.ADMIN, "code/numpy.py", "print()");

        assertThat(
                olga.refused("POST", "model-versions/create", "{'name': 'digits', 'source': 'models:/" + LOGGED + "'}"))
                .contains("adam and olga");
    }

    @Test
    void mistakes_get_the_statuses_and_codes_after_which_clients_do_not_retry() {
        String invalid = "400 INVALID_PARAMETER_VALUE";
        assertThat(olga.refused("POST", "registered-models/create", "{'name': 'digits'}"))
                .startsWith("400 RESOURCE_ALREADY_EXISTS");
        assertThat(olga.refused("POST", "registered-models/create", "{'name': 'a/b'}")).startsWith(invalid);
        assertThat(olga.refused("POST", "registered-models/create", "[")).startsWith(invalid);
        assertThat(olga.refused("GET", "registered-models/get?name=x", ""))
                .isEqualTo("404 RESOURCE_DOES_NOT_EXIST Registered Model with name=x not found");
        assertThat(olga.refused("GET", "registered-models/alias?name=digits&alias=x", "")).startsWith(invalid);
        assertThat(olga.refused("GET", "model-versions/get?name=digits&version=v1", ""))
                .contains("must be an integer, got 'v1'");
        assertThat(olga.refused("GET", "model-versions/get?name=digits&version=-1", "")).startsWith("404");
        assertThat(olga.refused("POST", "model-versions/create", "{'name': 'digits', 'source': 's3://a/%252e%252e/b'}"))
                .startsWith(invalid);
        assertThat(olga.refused("POST", "runs/create", "{}")).startsWith("404 ENDPOINT_NOT_FOUND")
                .contains("MLFLOW_TRACKING_URI");
        assertThat(
                new Client(region, Town.APPROVER).refused("DELETE", "registered-models/delete", "{'name': 'digits'}"))
                .startsWith("403 PERMISSION_DENIED");
        assertThat(new Client(region, Town.CONTROLLER).refused("GET", "registered-models/search", ""))
                .startsWith("401 UNAUTHENTICATED");
    }

    @Test
    void a_write_that_would_change_nothing_needs_the_right_too() {
        String same = "{'name': 'digits', 'new_name': 'digits'}";
        var anna = new Client(region, Town.APPROVER);

        olga.ok("POST", "registered-models/rename", same);
        assertThat(anna.refused("POST", "registered-models/rename", same)).startsWith("403");
        assertThat(anna.refused("DELETE", "registered-models/alias", "{'name': 'digits', 'alias': 'none'}"))
                .startsWith("403");
    }

    @Test
    void the_console_lists_the_versions_of_a_renamed_model() {
        olga.version("digits", "s3://a", ", 'description': 'from a notebook'");
        olga.ok("POST", "registered-models/rename", "{'name': 'digits', 'new_name': 'numbers'}");

        assertThat(olga.send("GET", "../../../console/models/numbers", "").body()).contains("from a notebook");
    }

    @Test
    void a_source_that_is_one_file_is_downloaded_as_that_file() throws IOException {
        upload(Town.OPERATOR, "model.pkl", "bytes");

        assertThat(location(olga.version("digits", region.base() + View.FILES + FOLDER + "model.pkl", "")))
                .endsWith("/digits/1/model.pkl");
    }

    @Test
    void a_copy_of_a_micro_version_takes_no_base_into_another_model() {
        String base = ", 'tags': [{'key': 'althing.base', 'value': '1'}]";
        olga.version("digits", "s3://full", "");
        olga.version("digits", "s3://micro", base);
        olga.model("prod", "");
        olga.version("prod", "models:/digits/2", base);
        assertThat(rows(Table.VERSIONS)).extracting(version -> version.lineage().base().isPresent())
                .containsExactly(false, true, false);
    }

    @Test
    void an_old_version_that_no_region_vouches_for_is_copied_while_the_node_has_its_file() throws IOException {
        upload(Town.OPERATOR, "a b.pkl", "weights");
        olga.version("digits", region.base() + View.FILES + FOLDER + "a%20b.pkl", "");
        region.propose(Town.ADMIN, new CatalogCommand.Backdate(Town.DIGITS, Optional.of(new VersionId("1")),
                Instant.EPOCH, Instant.EPOCH));

        assertThat(olga.get("model-versions/get-download-uri?name=digits&version=1").getBoolean("althing_unconfirmed"))
                .isFalse();
        assertThat(location(olga.version("digits", location("1"), ""))).endsWith("/digits/2/a%20b.pkl");
    }
}
