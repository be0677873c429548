package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyPagesTest {
    private static final Path PAGES = Path.of("..");
    private static final String HEAD = "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\n";
    private static final Pattern EXAMPLE = Pattern.compile("```yaml\n(.*?)```|`(spec: .*?)`", Pattern.DOTALL);

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/reference/policy.md", "docs/guides/policies.md",
            "docs/guides/gitops.md", "docs/guides/probation.md", "docs/guides/signals.md", "docs/guides/watch.md",
            "docs/guides/labels.md"})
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

    private static PolicyFile.Result.ForRegion region(String text) {
        return (PolicyFile.Result.ForRegion) PolicyFile.read("example", text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"strategy: {blueGreen: {}}", "strategy: {shadow: {}}", "strategy: {abTest: {}}",
            "strategy: {bandit: {metric: error_rate}}", "retention: {duration: 7d}", "retention: {versions: 3}",
            "monitoring: {duration: 1h}",
            "gates: {requires: [{region: us-east}], windows: [{kind: deny, schedule: '0 18 * * 5', duration: 1h}]}"})
    void the_defaults_within_a_part_are_shown_and_are_those_of_the_schema(String part) throws IOException {
        String group = "spec." + part.substring(0, part.indexOf(':'));
        assertThat(defaults(PolicySchema.region(), region(HEAD + "spec: {" + part + "}").effective()))
                .anyMatch(field -> field.startsWith(group) && !field.contains("approvals"));
    }

    @Test
    void the_defaults_of_the_global_policy_are_those_of_its_schema() throws IOException {
        String text = "apiVersion: althing.io/v1\nkind: GlobalPolicy\nspec: {waves: [[eu-west]]}";
        var read = (PolicyFile.Result.ForAll) PolicyFile.read("example", text.getBytes(StandardCharsets.UTF_8));
        assertThat(defaults(PolicySchema.global(), read.effective())).contains("spec.rollbackVote.quorum");
    }

    /** The fields that have a single value by default, each compared with the default that the schema tells editors and the manual. */
    private static List<String> defaults(PolicySchema schema, EffectivePolicy policy) throws IOException {
        JsonNode root = new ObjectMapper().readTree(schema.json());
        List<EffectivePolicy.Line> lines = policy.lines().stream()
                .filter(line -> line.origin() != EffectivePolicy.Origin.FILE && !line.value().matches("[\\[{].*"))
                .toList();
        for (EffectivePolicy.Line line : lines) {
            JsonNode field = root;
            for (String name : line.field().split("[.\\[]", -1)) {
                JsonNode type = field.has("$ref") ? root.at(field.path("$ref").asText().substring(1)) : field;
                field = name.endsWith("]") ? type.path("items") : type.path("properties").path(name);
            }
            assertThat(field.path("default").asText()).as(line.field()).isEqualTo(line.value());
        }
        return lines.stream().map(EffectivePolicy.Line::field).toList();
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
