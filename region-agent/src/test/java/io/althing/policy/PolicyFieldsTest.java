package io.althing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Goes through the schemas: each field changes the policy that regions agree on, and is refused by its name when it is wrong. */
class PolicyFieldsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A field with two values that say something else, and one that is refused. */
    record Row(String file, String field, String place, String one, String other, String wrong) {
        static Row parse(String line) {
            String[] parts = line.split("\\|", -1);
            String field = parts[1].strip();
            return new Row(parts[0].strip(), field, parts[2].isBlank() ? field : parts[2].strip(), parts[3].strip(),
                    parts[4].strip(), parts[5].strip());
        }
    }

    static Stream<Row> rows() throws IOException {
        try (var in = PolicyFieldsTest.class.getResourceAsStream("policy-fields.txt")) {
            assertThat(in).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#")).map(Row::parse);
        }
    }

    private static PolicyFile.Result read(Row row, String value) throws IOException {
        ObjectNode file = JSON.createObjectNode().put("apiVersion", "althing.io/v1");
        if (row.file().equals("global")) {
            file.put("kind", "GlobalPolicy").putObject("spec").putArray("waves").addArray().add("eu-west")
                    .add("us-east");
        } else if (row.file().equals("rollout")) {
            file.put("kind", "Rollout").putObject("spec").put("model", "fraud").put("version", "v2").put("reason",
                    "better");
            file.putObject("metadata").put("name", "fraud");
        } else {
            file.put("kind", "RegionPolicy").putObject("spec");
            file.putObject("metadata").put("region", "eu-west");
        }
        int last = row.place().lastIndexOf('.');
        ObjectNode group = file;
        for (String name : last < 0 ? new String[0] : row.place().substring(0, last).split("\\.", -1)) {
            group = group.get(name) instanceof ObjectNode there ? there : group.putObject(name);
        }
        group.set(row.place().substring(last + 1), JSON.readTree(value));
        String first = row.place().startsWith("spec.selector")
                ? "{apiVersion: althing.io/v1, kind: RegionPolicy, metadata: {region: eu-west}, spec: {profile: standard}}\n---\n"
                : "";
        return PolicyFile.read("file", (first + JSON.writeValueAsString(file)).getBytes(StandardCharsets.UTF_8));
    }

    private static Sha256 digest(PolicyFile.Result result) {
        return switch (result) {
            case PolicyFile.Result.ForRegion region -> region.digest();
            case PolicyFile.Result.ForAll all -> all.policy().digest();
            case PolicyFile.Result.ForRollout asked -> Sha256.of(asked.rollout().text());
            case PolicyFile.Result.Faulty faulty -> throw new AssertionError(faulty.text());
        };
    }

    @ParameterizedTest
    @MethodSource("rows")
    void a_field_changes_the_policy_and_is_refused_when_it_is_wrong(Row row) throws IOException {
        assertThat(digest(read(row, row.one()))).isNotEqualTo(digest(read(row, row.other())));

        assertThat(read(row, row.wrong())).isInstanceOfSatisfying(PolicyFile.Result.Faulty.class, faulty -> assertThat(
                faulty.faults())
                .anySatisfy(fault -> assertThat(fault.field()).startsWith(row.place().replaceAll("\\.[^.]*$", ""))));
    }

    @Test
    void no_field_of_the_schemas_is_left_out() throws IOException {
        List<Row> rows = rows().toList();
        var missing = new TreeSet<String>();
        var schemas = Map.of("region", PolicySchema.region(), "global", PolicySchema.global(), "rollout",
                PolicySchema.rollout());
        for (String file : schemas.keySet()) {
            JsonNode root = JSON.readTree(schemas.get(file).json());
            fields(root, root, "").filter(field -> rows.stream().noneMatch(row -> row.file().equals(file)
                    && row.field().equals(field)))
                    .forEach(field -> missing.add(file + ": " + field));
        }
        assertThat(missing).isEmpty();
    }

    private static Stream<String> fields(JsonNode root, JsonNode node, String path) {
        JsonNode type = node.has("$ref") ? root.at(node.path("$ref").asText().substring(1)) : node;
        JsonNode items = type.path("items").has("$ref")
                ? root.at(type.path("items").path("$ref").asText().substring(1))
                : type.path("items");
        if (items.path("properties").isObject()) {
            return fields(root, items, path + "[]");
        }
        return type.path("properties").isEmpty()
                ? Stream.of(path)
                : type.path("properties").properties().stream().filter(e -> !e.getKey().matches("apiVersion|kind"))
                        .flatMap(
                                e -> fields(root, e.getValue(), path.isEmpty() ? e.getKey() : path + "." + e.getKey()));
    }
}
