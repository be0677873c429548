package io.althing.reference;

import static io.althing.reference.Entry.code;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.policy.PolicySchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The fields of a policy file, from its JSON schema. */
final class PolicyFields {
    private static final String PROFILES = "region-agent/src/main/resources/io/althing/policy/profile-";

    private final JsonNode root;
    private final List<Entry> entries = new ArrayList<>();
    /** A group that several fields share is listed below the first of them. */
    private final Map<JsonNode, String> listed = new HashMap<>();

    private PolicyFields(PolicySchema schema) {
        try {
            this.root = new ObjectMapper().readTree(schema.json());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Source of(PolicySchema schema) {
        var fields = new PolicyFields(schema);
        List.of("metadata", "spec").forEach(part -> fields.addAll(part, fields.root.path("properties").path(part)));
        return new Source(Description.FIELD_COLUMNS, fields.entries);
    }

    /** Each profile's file as it is. */
    static Source profiles(Checkout checkout) {
        JsonNode names = new PolicyFields(PolicySchema.region()).root.at("/properties/spec/properties/profile/enum");
        return new Source("", names.valueStream().map(JsonNode::asText).map(name -> {
            String[] file = checkout.text(Path.of(PROFILES + name + ".yaml")).split("\n", 2);
            String description = file[0].startsWith("# ") ? file[0].substring(2) : "";
            return Entry.section(name, "### " + name + "\n\n" + description + "\n\n```yaml\n" + file[1] + "```",
                    description, "", List.of());
        }).toList());
    }

    private void addAll(String path, JsonNode group) {
        group.path("properties").properties().forEach(field -> add(path + "." + field.getKey(), field.getValue(),
                group.path("required").valueStream().anyMatch(name -> name.asText().equals(field.getKey()))));
    }

    private void add(String path, JsonNode field, boolean required) {
        JsonNode type = resolved(field);
        Optional<String> first = Optional
                .ofNullable(field.has("$ref") && type.has("properties") ? listed.putIfAbsent(type, path) : null);
        String values = first.map(other -> "as " + code(other.replaceAll(".*\\.", ""))).orElseGet(() -> values(field));
        entries.add(new Description(field.path("description").asText()).field(path, values, required,
                Optional.ofNullable(field.get("default")).map(given -> code(given.asText()))));
        if (first.isEmpty()) {
            addAll(type.has("items") ? path + "[]" : path, type.has("items") ? resolved(type.path("items")) : type);
        }
    }

    private JsonNode resolved(JsonNode field) {
        return field.has("$ref") ? root.at(field.path("$ref").asText().substring(1)) : field;
    }

    private String values(JsonNode field) {
        JsonNode type = resolved(field);
        if (type.has("enum") || type.has("const")) {
            return type.has("const")
                    ? code(type.path("const").asText())
                    : Entry.codes(type.path("enum").valueStream().map(JsonNode::asText));
        }
        if (type.has("anyOf")) {
            return type.path("anyOf").valueStream().map(choice -> choice.has("properties")
                    ? code("{" + choice.path("properties").fieldNames().next() + ": …}")
                    : values(choice)).collect(Collectors.joining(", "));
        }
        return switch (type.path("type").asText()) {
            case "array" -> "list" + atMost(type, "maxItems", "")
                    + (resolved(type.path("items")).has("enum") ? ": " + values(type.path("items")) : "");
            case "object" -> !type.has("properties")
                    ? "map" + atMost(type, "maxProperties", "")
                    : type.has("maxProperties") ? "one of its fields" : "group";
            case "string" -> field.path("$ref").asText().endsWith("/duration")
                    ? "duration"
                    : "text" + atMost(type, "maxLength", " characters");
            case "integer", "number" -> type.path("type").asText() + ", " + range(type);
            default -> type.path("type").asText();
        };
    }

    private static String atMost(JsonNode type, String keyword, String unit) {
        return type.has(keyword) ? " of up to " + type.path(keyword) + unit : "";
    }

    private static String range(JsonNode type) {
        return (type.has("minimum") ? number(type.path("minimum")) : "above " + number(type.path("exclusiveMinimum")))
                + " to "
                + number(type.path("maximum"))
                + (type.has("multipleOf") ? " in steps of " + number(type.path("multipleOf")) : "");
    }

    private static String number(JsonNode number) {
        String plain = number.decimalValue().stripTrailingZeros().toPlainString();
        return plain.length() > 8
                ? number.decimalValue().stripTrailingZeros().toString().replace("E+", "e").replace('E', 'e')
                : plain;
    }
}
