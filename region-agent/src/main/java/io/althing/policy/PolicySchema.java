package io.althing.policy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/**
 * The published shape of a policy file: a JSON Schema, draft 2020-12, found on the class path as
 * {@code io/althing/policy/region-policy.schema.json}, {@code global-policy.schema.json} and {@code rollout.schema.json}.
 */
public final class PolicySchema {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    /** The validator takes the trees of Jackson 3. */
    private static final JsonMapper OF_VALIDATOR = JsonMapper.builder()
            .enable(tools.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    /** The rule by which a value is not even of an alternative's kind. The validator reports each alternative's faults, and none of the choice. */
    private static final Pattern OTHER_ALTERNATIVE = Pattern.compile("(.*/anyOf)/\\d+/(type|const|enum)");

    private final JsonNode text;
    private final Schema schema;

    private PolicySchema(JsonNode text) {
        this.text = text;
        this.schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(OF_VALIDATOR.readTree(text.toString()));
    }

    /** The schema of a region's file. */
    public static PolicySchema region() {
        return new PolicySchema(resource("region-policy.schema.json"));
    }

    /** The schema of the administrators' file. */
    public static PolicySchema global() {
        return new PolicySchema(resource("global-policy.schema.json"));
    }

    /** The schema of a file that asks for a rollout. */
    public static PolicySchema rollout() {
        return new PolicySchema(resource("rollout.schema.json"));
    }

    /** The schema itself, for editors and documentation. */
    public String json() {
        return text.toPrettyString();
    }

    private static JsonNode resource(String name) {
        try (InputStream in = PolicySchema.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + name);
            }
            return MAPPER.readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Everything in which the document departs from the schema. */
    List<PolicyFault> faults(YamlDocument document) {
        var faults = new ArrayList<PolicyFault>();
        for (Error error : schema.validate(OF_VALIDATOR.readTree(document.tree().toString()))) {
            fault(document, error).filter(f -> !faults.contains(f)).ifPresent(faults::add);
        }
        return faults;
    }

    private Optional<PolicyFault> fault(YamlDocument document, Error error) {
        String at = path(error);
        JsonNode rule = Paths.at(text, "").at(pointer(error));
        String keyword = error.getKeyword();
        Matcher alternative = OTHER_ALTERNATIVE.matcher(pointer(error));
        if (alternative.matches()) {
            // a group of fields has its own faults
            return error.getInstanceNode().isObject()
                    ? Optional.empty()
                    : Optional.of(document.faultAt(at, choices(text.at(alternative.group(1)))));
        }
        return Optional.of(switch (keyword) {
            case "additionalProperties", "unevaluatedProperties" ->
                document.faultAt(Paths.child(at, error.getProperty()), "is not a field of a policy; here one may write "
                        + names(sibling(error, "properties")));
            case "required" -> document.faultAt(Paths.child(at, error.getProperty()), "is missing; add it");
            case "enum" -> document.faultAt(at, "must be one of " + values(rule));
            case "const" -> document.faultAt(at, "must be " + Paths.show(rule));
            case "pattern" -> document.faultAt(at,
                    "must be " + sibling(error, "description").asText("of the form " + Paths.show(rule)));
            case "type" -> document.faultAt(at, "must be " + kind(rule.asText()) + description(error)
                    + quotes(error.getInstanceNode(), rule.asText()));
            case "minimum", "maximum" -> document.faultAt(at, range(error));
            case "exclusiveMinimum" -> document.faultAt(at, "must be above " + rule.asText());
            case "exclusiveMaximum" -> document.faultAt(at, "must be below " + rule.asText());
            case "multipleOf" -> document.faultAt(at, "must be a multiple of " + rule.asText());
            case "maxLength" -> document.faultAt(at, "must have at most " + rule.asText() + " characters");
            case "minItems" -> document.faultAt(at, "must have at least " + rule.asText() + " items");
            case "minProperties", "maxProperties" ->
                document.faultAt(at, "must have exactly one of " + names(sibling(error, "properties")));
            default -> document.faultAt(at, error.getMessage());
        });
    }

    private static String path(Error error) {
        String path = "";
        for (int i = 0; i < error.getInstanceLocation().getNameCount(); i++) {
            Object element = error.getInstanceLocation().getElement(i);
            path = element instanceof Integer index ? Paths.item(path, index) : Paths.child(path, element.toString());
        }
        return path;
    }

    private static String pointer(Error error) {
        return error.getSchemaLocation().getFragment().toString();
    }

    private JsonNode sibling(Error error, String keyword) {
        String pointer = pointer(error);
        return text.at(pointer.substring(0, pointer.lastIndexOf('/'))).path(keyword);
    }

    private String range(Error error) {
        JsonNode least = sibling(error, "minimum");
        JsonNode most = sibling(error, "maximum");
        return "must be " + (most.isMissingNode()
                ? "at least " + plain(least)
                : least.isMissingNode() ? "at most " + plain(most) : "from " + plain(least) + " to " + plain(most));
    }

    private static String plain(JsonNode number) {
        return number.decimalValue().toPlainString();
    }

    /** A named form's description says how to write the value. That of a field says what it does, which is no remedy. */
    private String description(Error error) {
        String words = sibling(error, "description").asText("");
        return words.isEmpty() || !pointer(error).matches("/\\$defs/\\w+/type") ? "" : ": " + words;
    }

    private static String choices(JsonNode alternatives) {
        var words = new ArrayList<String>();
        for (JsonNode alternative : alternatives) {
            if (alternative.has("const")) {
                words.add(Paths.show(alternative.get("const")));
            } else if (alternative.has("enum")) {
                words.add(values(alternative.get("enum")));
            } else {
                words.add("{" + names(alternative.path("properties")) + ": …}");
            }
        }
        return "must be " + String.join(", or ", words);
    }

    private static String names(JsonNode properties) {
        var names = new ArrayList<String>();
        properties.fieldNames().forEachRemaining(names::add);
        return names.isEmpty() ? "nothing" : String.join(", ", names);
    }

    private static String values(JsonNode list) {
        var words = new ArrayList<String>();
        list.forEach(v -> words.add(Paths.show(v)));
        return String.join(", ", words);
    }

    /** A fault shows a value without its quotes, so one of another type may look right. */
    private static String quotes(tools.jackson.databind.JsonNode found, String type) {
        if (found.isString() && List.of("integer", "number", "boolean").contains(type)
                && found.asString().matches("(?i)[+-]?[0-9.]+|true|false")) {
            return ", and this is text; remove the quotes";
        }
        return type.equals("string") && (found.isNumber() || found.isBoolean()) ? "; put text in quotes" : "";
    }

    private static String kind(String type) {
        return switch (type) {
            case "object" -> "a group of fields";
            case "array" -> "a list";
            case "string" -> "text";
            case "integer" -> "a whole number";
            case "number" -> "a number";
            case "boolean" -> "true or false";
            default -> type;
        };
    }
}
