package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyPagesTest {
    private static final Path PAGES = Path.of("..");
    private static final String HEAD = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\n";
    private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```|`(spec: .*?)`", Pattern.DOTALL);
    private static final Pattern ROW = Pattern.compile("^\\| `([a-zA-Z.\\[\\]]+)` ", Pattern.MULTILINE);

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/reference/policy.md", "docs/guides/policies.md",
            "docs/guides/gitops.md"})
    void every_policy_on_a_page_is_valid(String page) throws IOException {
        List<String> examples = EXAMPLE.matcher(Files.readString(PAGES.resolve(page))).results()
                .map(found -> found.group(1) == null ? found.group(2) : found.group(1)).toList();
        assertThat(examples).isNotEmpty().allSatisfy(example -> {
            String text = example.startsWith("apiVersion") ? example : HEAD + example;
            PolicyFile.Result read = PolicyFile.read("example", text.getBytes(StandardCharsets.UTF_8));
            assertThat(read).isNotInstanceOf(PolicyFile.Result.Faulty.class);
            if (read instanceof PolicyFile.Result.ForRegion region) {
                assertThat(PolicyDoubts.of(region.policy())).isEmpty();
            }
        });
    }

    @Test
    void a_recipe_with_its_own_metrics_still_judges_errors_and_latency() throws IOException {
        assertThat(
                EXAMPLE.matcher(Files.readString(PAGES.resolve("docs/guides/policies.md"))).results()
                        .map(MatchResult::group))
                .filteredOn(recipe -> recipe.contains("metrics:")).isNotEmpty()
                .allSatisfy(recipe -> assertThat(recipe).contains("name: error_rate", "name: latency_p95"));
    }

    @Test
    void the_page_lists_every_field_of_the_schemas() throws IOException {
        var listed = new TreeSet<>(ROW.matcher(Files.readString(PAGES.resolve("docs/reference/policy.md"))).results()
                .map((MatchResult row) -> row.group(1)).toList());
        var missing = new TreeSet<String>();
        for (PolicySchema schema : List.of(PolicySchema.region(), PolicySchema.global(),
                PolicySchema.rollout())) {
            JsonNode root = new ObjectMapper().readTree(schema.json());
            fields(root, root, "").filter(field -> listed.stream().noneMatch(row -> within(field, row)))
                    .forEach(missing::add);
        }
        assertThat(missing).isEmpty();
    }

    private static boolean within(String field, String row) {
        return field.equals(row) || field.startsWith(row + ".") || field.startsWith(row + "[");
    }

    private static Stream<String> fields(JsonNode root, JsonNode node, String path) {
        JsonNode type = node.has("$ref") ? root.at(node.path("$ref").asText().substring(1)) : node;
        if (type.has("items")) {
            return fields(root, type.path("items"), path + "[]");
        }
        return type.path("properties").isEmpty()
                ? Stream.of(path)
                : type.path("properties").properties().stream().filter(e -> !e.getKey().matches("apiVersion|kind"))
                        .flatMap(
                                e -> fields(root, e.getValue(), path.isEmpty() ? e.getKey() : path + "." + e.getKey()));
    }

    private static PolicyFile.Result.ForRegion region(String text) {
        return (PolicyFile.Result.ForRegion) PolicyFile.read("example", text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"strategy: {blueGreen: {}}", "strategy: {shadow: {}}", "strategy: {abTest: {}}",
            "strategy: {bandit: {metric: error_rate}}", "retention: {duration: 7d}", "retention: {versions: 3}",
            "monitoring: {duration: 1h}",
            "gates: {requires: [{region: us-east}], windows: [{kind: deny, schedule: '0 18 * * 5', duration: 1h}]}"})
    void the_defaults_within_a_part_are_shown_and_are_those_of_the_page(String part) throws IOException {
        String page = Files.readString(PAGES.resolve("docs/reference/policy.md"));
        String group = "spec." + part.substring(0, part.indexOf(':'));
        assertThat(region(HEAD + "spec: {" + part + "}").effective().lines())
                .filteredOn(line -> line.origin() == EffectivePolicy.Origin.DEFAULT && !line.value().equals("[]"))
                .anyMatch(line -> line.field().startsWith(group) && !line.field().contains("approvals"))
                .allSatisfy(line -> assertThat(page).containsPattern(
                        "\\| `" + Pattern.quote(line.field().replaceAll("\\[\\d+]", "[]")) + "` \\|[^|]*\\| `?"
                                + Pattern.quote(line.value().replace("[*]", "*")) + "[` ]"));
    }

    @Test
    void a_retention_without_any_limit_keeps_all_versions() {
        assertThat(region(HEAD + "spec: {retention: {}}").policy().retention()).isEmpty();
    }

    @Test
    void tabs_between_values_are_blanks_and_those_within_a_text_stay() {
        String spaces = """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata:
                  region: eu-west
                  owner: "\uD83D\uDE00\tb"
                spec:
                  gates: {approvals: {count: 2}} # two
                """;
        assertThat(region(spaces.replace(": ", ":\t").replace(" #", "\t\t#")).policy())
                .isEqualTo(region(spaces).policy());
    }
}
