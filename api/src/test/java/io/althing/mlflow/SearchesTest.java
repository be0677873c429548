package io.althing.mlflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import io.althing.resource.TestRegion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchesTest {
    private final TestRegion region;
    private final Client olga;

    SearchesTest(@TempDir Path data) {
        region = TestRegion.start(data);
        olga = new Client(region, Town.OPERATOR);
        olga.model("churn", "{'key': 'team.name', 'value': 'growth'}");
        olga.model("Über churn", "{'key': 'team.name', 'value': 'risk and fraud'}");
        olga.model("churn_2", "");
        olga.model("greeting", "{'key': 'mlflow.prompt.is_prompt', 'value': 'true'}");
    }

    @AfterEach
    void close() {
        region.close();
    }

    /** Reads all pages, of two items each. */
    private List<String> found(String noun, String filter, String more) {
        List<String> all = new ArrayList<>();
        for (String token = ""; token != null;) {
            JsonObject page = olga.get(
                    noun + "/search?max_results=2&filter=" + Client.encoded(filter) + more + "&page_token=" + token);
            page.getJsonArray(noun.replace('-', '_'), new JsonArray()).stream().map(JsonObject.class::cast)
                    .forEach(item -> all.add((item.getString("name") + " " + item.getString("version", "")).strip()));
            token = page.getString("next_page_token");
        }
        return all;
    }

    private List<String> models(String filter) {
        return found("registered-models", filter, "");
    }

    @Test
    void models_are_found_by_name_and_tags_and_prompts_only_on_request() {
        assertThat(models("tag.`mlflow.prompt.is_prompt` != 'true'")).containsExactly("churn", "churn_2", "Über churn");
        assertThat(models("tags.`mlflow.prompt.is_prompt` = 'true'")).containsExactly("greeting");
        assertThat(models("name like 'ch_rn%' and name != \"churn\"")).containsExactly("churn_2");
        assertThat(models("name LIKE '%CHURN'")).isEmpty();
        assertThat(models("attribute.name ILIKE 'üBER%n'")).containsExactly("Über churn");
        assertThat(models("tags.team.name != 'risk and fraud'")).containsExactly("churn");

        olga.ok("POST", "registered-models/rename", "{'name': 'Über churn', 'new_name': 'a b'}");
        olga.ok("DELETE", "registered-models/delete", "{'name': 'churn'}");
        assertThat(found("registered-models", "", "&order_by=name+DESC")).containsExactly("churn_2", "a b");
    }

    @Test
    void pages_have_each_version_once_in_every_order() {
        for (int i = 1; i <= 70; i++) {
            olga.version("churn", "s3://" + i, ", 'run_id': 'r" + i + "'");
        }
        olga.version("churn_2", "s3://1", ", 'run_id': 'r1'");
        olga.ok("POST", "model-versions/transition-stage", "{'name': 'churn', 'version': '9', 'stage': 'staging'}");
        List<String> ascending = IntStream.rangeClosed(1, 70).mapToObj(i -> "churn " + i).toList();

        assertThat(found("model-versions", "name = 'churn'", "&order_by=version_number+DESC"))
                .isEqualTo(ascending.reversed());
        assertThat(found("model-versions", "name = 'churn'", "&order_by=version_number")).isEqualTo(ascending);
        assertThat(found("model-versions", "", "")).hasSize(71).doesNotHaveDuplicates().startsWith("churn 9");
        assertThat(found("model-versions", "version_number <= 3", "&order_by=name")).containsExactly("churn 3",
                "churn 2", "churn 1", "churn_2 1");
        assertThat(found("model-versions", "run_id IN ('r1', 'r7') AND source_path = 's3://1'", "&order_by=name"))
                .containsExactly("churn 1", "churn_2 1");
    }

    @Test
    void versions_are_found_by_their_present_tags_also_among_very_many() {
        String gold = "{'key': 'grade', 'value': 'gold'}";
        String many = IntStream.range(0, 20).mapToObj(i -> "{'key': 'k" + i + "', 'value': 'v'}")
                .collect(Collectors.joining(", "));
        List<String> tags = List.of(gold, gold + ", " + many, many, gold, "", gold);
        for (int i = 0; i < tags.size(); i++) {
            olga.version("Über churn", "s3://" + i, ", 'tags': [" + tags.get(i) + "]");
        }
        olga.version("greeting", "dummy-source",
                ", 'tags': [" + gold + ", {'key': 'mlflow.prompt.is_prompt', 'value': 'true'}]");
        olga.ok("POST", "model-versions/set-tag",
                "{'name': 'Über churn', 'version': '5', 'key': 'grade', 'value': 'gold'}");
        olga.ok("DELETE", "model-versions/delete", "{'name': 'Über churn', 'version': '4'}");
        olga.ok("POST", "registered-models/rename", "{'name': 'Über churn', 'new_name': 'a b'}");

        for (String order : List.of("", "&order_by=creation_timestamp+DESC", "&order_by=name")) {
            assertThat(found("model-versions", "tags.grade = 'gold'", order)).containsExactly("a b 6", "a b 5", "a b 2",
                    "a b 1");
        }
        assertThat(models("tags.team.name = 'risk and fraud'")).containsExactly("a b");
    }

    @Test
    void a_query_that_cannot_be_followed_is_refused() {
        Stream<String> filters = Stream
                .of("name = 'a' OR name = 'b'", "(name = 'a')", "name = a", "name = 1", "name > 'a'", "name = 'a' AND",
                        "owner = 'a'",
                        "version_number LIKE '1'", "version_number = 'x'", "run_id = ('a')")
                .map(filter -> "filter=" + Client.encoded(filter));

        assertThat(Stream.concat(filters,
                Stream.of("order_by=name&order_by=name", "order_by=size", "max_results=0", "page_token=x")))
                .allSatisfy(query -> assertThat(olga.refused("GET", "model-versions/search?" + query, ""))
                        .startsWith("400 INVALID_PARAMETER_VALUE"));
    }
}
