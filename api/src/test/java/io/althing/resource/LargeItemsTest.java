package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Lineage;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No controller runs here, so the renamed model's rows are never tidied. */
@Tag("long")
class LargeItemsTest {
    private static final int VERSIONS = 60;

    private final TestRegion region;

    LargeItemsTest(@TempDir Path data) {
        region = TestRegion.start(data);
    }

    @AfterEach
    void close() {
        region.close();
    }

    @Test
    void pages_of_large_versions_end_by_size_and_miss_none_also_right_after_a_rename() {
        var model = new ModelName("prompts");
        does(new Command.CreateModel(model, "", "olga"));
        for (int i = 0; i < VERSIONS; i++) {
            does(new CatalogCommand.AddVersion(model, Optional.empty(), "", List.of(),
                    new IoSchema(List.of(), List.of()), Lineage.unknown(), new TreeMap<>(),
                    new Origin(Optional.of("s3://models/" + i), Optional.empty(), Optional.empty(), Optional.empty(),
                            Optional.empty()),
                    List.of(new TagText("a", "x".repeat(100_000)), new TagText("b", "y".repeat(100_000)))));
        }
        assertWhole("prompts");

        does(new CatalogCommand.RenameModel(model, new ModelName("texts"), Optional.empty()));
        does(new Command.CreateModel(model, "", "olga"));

        assertWhole("texts");
        assertThat(region.as(Town.OPERATOR).get("/v1/models/prompts/versions").json().getJsonArray("items")).isEmpty();
    }

    private void assertWhole(String model) {
        for (String list : List.of("/v1/models/" + model + "/versions?", "/v1/search/versions?",
                "/v1/search/versions?sort=name&model=" + model + "&")) {
            assertPages(list + "pageSize=1000&pageToken=", "items", "nextPageToken", 3 << 20);
        }
        assertPages("/api/2.0/mlflow/model-versions/search?page_token=", "model_versions", "next_page_token", 9 << 20);
    }

    private void assertPages(String path, String items, String next, int mostBytes) {
        List<String> found = new ArrayList<>();
        for (String token = ""; token != null;) {
            Reply reply = region.as(Town.OPERATOR).get(path + token);
            assertThat(reply.bytes().length).as(path).isLessThan(mostBytes);
            JsonObject page = reply.json();
            page.getJsonArray(items).forEach(item -> found.add(((JsonObject) item).getString("version")));
            token = page.getString(next);
        }
        assertThat(found).as(path).containsExactlyInAnyOrderElementsOf(
                IntStream.rangeClosed(1, VERSIONS).mapToObj(Integer::toString).toList());
    }

    private void does(Command command) {
        assertThat(region.propose(Town.OPERATOR, command).rejection()).isEmpty();
    }
}
