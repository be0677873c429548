package io.althing.resource;

import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Lineage;
import io.althing.registry.Town;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.Sha256;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogTest {
    private static final String MODEL = "/v1/models/digits";
    private static final String V1 = MODEL + "/versions/v1";
    private static final String STAGED = "{\"stage\": \"staged\"}";

    @AutoClose
    private TestRegion region;
    private Ask olga;

    @BeforeEach
    void start(@TempDir Path data) {
        region = TestRegion.start(data);
        olga = region.as(OPERATOR);
        region.propose(OPERATOR, new Command.CreateModel(DIGITS, "handwritten", "olga"));
        region.propose(OPERATOR, Town.version(Town.V1));
    }

    private List<String> found(String path, String field) {
        Reply reply = olga.get(path);
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        return reply.json().getJsonArray("items").stream().map(item -> ((JsonObject) item).getString(field)).toList();
    }

    @Test
    void an_edit_moves_the_revision_so_that_no_change_is_made_on_an_earlier_one() {
        for (String path : List.of(V1, MODEL)) {
            Ask asSeen = olga.with("If-Match", olga.get(path).etag());
            Reply edited = asSeen.patch(path, "{\"description\": \"new\"}");
            assertThat(edited.json().getString("description")).isEqualTo("new");
            assertThat(edited.etag()).isEqualTo("\"" + edited.json().getLong("revision") + "\"");

            assertThat(List.of(asSeen.patch(path, "{\"description\": \"other\"}"), asSeen.delete(path),
                    asSeen.post(path + "/rename", "{\"to\": \"other\"}"))).map(Reply::status).containsOnly(412);
            assertThat(olga.get(path.substring(0, path.lastIndexOf('/'))).json().getJsonArray("items").getJsonObject(0))
                    .isEqualTo(edited.json());
            assertThat(olga.with("If-Match", edited.etag()).delete(path).status()).isEqualTo(204);
        }
    }

    @Test
    void a_tag_with_a_key_of_mlflow_is_read_found_and_deleted_and_no_cache_hides_it() {
        Ask byRevision = olga.with("If-None-Match", olga.get(MODEL).etag());
        olga.patch(MODEL, "{\"tags\": {\"team/a: b\": \"x,y\"}}");
        String tag = MODEL + "/tags/team%2Fa%3A%20b";

        assertThat(olga.get(MODEL).json().getJsonObject("tags").getString("team/a: b")).isEqualTo("x,y");
        assertThat(olga.get(MODEL).header("Cache-Control").orElseThrow()).contains("no-store");
        assertThat(byRevision.get(MODEL).status()).isEqualTo(304);
        assertThat(olga.get(tag).json().getString("value")).isEqualTo("x,y");
        assertThat(found("/v1/search/models?tag=team/a:+b=x%5C,y&owner=olga&name=GIT", "name"))
                .containsExactly("digits");
        assertThat(olga.delete(tag).status()).isEqualTo(204);
        assertThat(found("/v1/search/models?tag=team/a:+b", "name")).isEmpty();
    }

    @Test
    void staging_is_taken_back_and_never_replaces_the_stage_that_mlflow_loads_as_production() {
        Ask once = olga.with("Idempotency-Key", "once");
        assertThat(once.put(V1 + "/stage", STAGED).json().getString("stage")).isEqualTo("staged");
        assertThat(olga.put(V1 + "/stage", "{\"stage\": \"training\"}").json().getString("stage"))
                .isEqualTo("training");
        region.propose(OPERATOR, new CatalogCommand.DeclareStage(DIGITS, Town.V1, DeclaredStage.PRODUCTION, false));

        assertThat(olga.put(V1 + "/stage", STAGED).json().getString("rule")).isEqualTo("declared-production");
        assertThat(once.put(V1 + "/stage", STAGED).json().getString("declaredStage")).isEqualTo("production");
    }

    @Test
    void lineage_is_asked_both_ways() {
        Command.RegisterVersion usual = Town.version(Town.V2);
        region.propose(OPERATOR, new Command.RegisterVersion(DIGITS, Town.V2, "", usual.artifacts(), usual.ioSchema(),
                new Lineage(Optional.of(Sha256.of("data")), Optional.empty(), Optional.of(Town.V1), Optional.of("r/1"),
                        Optional.of("abc123"), new TreeMap<>(Map.of("depth", "8"))),
                new TreeMap<>(Map.of("accuracy", "0.93"))));

        assertThat(found(V1 + "/children", "version")).containsExactly("v2");
        for (String query : List.of("parent=v1", "run=r/1", "run=r/1&model=digits", "code=abc", "parameter=depth%3C9",
                "dataset=" + Sha256.of("data"), "metric=accuracy%3E0.9,accuracy%3C1")) {
            assertThat(found("/v1/search/versions?" + query, "version")).as(query).containsExactly("v2");
        }
        assertThat(found("/v1/search/versions?until=2000-01-01T00:00:00Z", "version")).isEmpty();
        olga.delete(V1);
        assertThat(olga.get(V1 + "/children").status()).isEqualTo(404);
    }

    @Test
    void a_faulty_search_names_its_parameter() {
        region.propose(OPERATOR, Town.version(Town.V2));
        String token = olga.get("/v1/search/versions?pageSize=1").json().getString("nextPageToken");

        for (String query : List.of("versions?stage=live", "versions?metric=loss=low", "versions?tag==a",
                "versions?sort=best", "models?sort=metric:loss", "versions?pageToken=" + token + "&sort=name")) {
            Reply refused = olga.get("/v1/search/" + query);
            assertThat(refused.status()).as(query).isEqualTo(422);
            assertThat(query).contains("?" + refused.json().getString("field") + "=");
        }
    }
}
