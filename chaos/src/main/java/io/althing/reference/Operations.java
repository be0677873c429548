package io.althing.reference;

import static io.althing.reference.Entry.code;
import static io.althing.reference.Entry.prose;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The HTTP API, from its OpenAPI document. An operation's name begins with its tag. */
final class Operations {
    private static final String COLUMNS = Entry.columns("name", "in", "type", "meaning");

    private final JsonNode document;

    Operations(JsonNode document) {
        this.document = document;
    }

    Map<String, Source> sources() {
        var operations = new ArrayList<Entry>();
        var ofAgents = new ArrayList<Entry>();
        document.path("paths").forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
            String title = method.toUpperCase(Locale.ROOT) + " " + path;
            if (operation.path("x-roles").valueStream().map(JsonNode::asText).toList().equals(List.of("agent"))) {
                ofAgents.add(Entry.row(title, code(title), prose(operation.path("summary").asText())));
            } else if (operation.isObject()) {
                operations.add(section(title, operation));
            }
        }));
        String rules = prose(document.at("/info/description").asText());
        return Map.of("api-rules", new Source("", List.of(Entry.section("rules", rules, rules, "", List.of()))),
                "api-parameters",
                new Source(COLUMNS,
                        document.at("/components/parameters").valueStream().map(Operations::parameter).toList()),
                "api", new Source("", operations), "api-of-agents",
                new Source(Entry.columns("operation", "purpose"), ofAgents));
    }

    private Entry section(String title, JsonNode operation) {
        String summary = operation.path("summary").asText();
        List<JsonNode> parameters = operation.path("parameters").valueStream().toList();
        String facts = Stream.of(fact("Roles", operation.path("x-roles").valueStream().map(JsonNode::asText)),
                fact("Takes",
                        parameters.stream().filter(given -> given.has("$ref"))
                                .map(given -> code(resolved(given).path("name").asText()))),
                fact("Answer",
                        operation.path("responses").propertyStream().filter(answer -> answer.getKey().startsWith("2"))
                                .map(answer -> (answer.getKey() + " "
                                        + schemas(answer.getValue()).filter(schema -> schema.has("$ref"))
                                                .map(Operations::type)
                                                .collect(Collectors.joining()))
                                        .strip())))
                .collect(Collectors.joining());
        Stream<Entry> own = parameters.stream()
                .filter(given -> !given.has("$ref") && !given.path("in").asText().equals("path"))
                .map(Operations::parameter);
        return Entry.section(operation.at("/tags/0").asText() + " " + title,
                "### " + title + "\n\n" + prose(summary + ". " + operation.path("description").asText()) + "\n\n"
                        + facts.strip(),
                summary, COLUMNS,
                Stream.concat(own,
                        schemas(operation.path("requestBody")).map(this::resolved).flatMap(Operations::fields))
                        .toList());
    }

    private static String fact(String name, Stream<String> values) {
        String all = values.collect(Collectors.joining(", "));
        return all.isEmpty() ? "" : name + ": " + all + ". ";
    }

    private static Stream<JsonNode> schemas(JsonNode holder) {
        return holder.path("content").valueStream().map(media -> media.path("schema"));
    }

    private static Stream<Entry> fields(JsonNode body) {
        return body.path("properties").propertyStream().map(field -> row(field.getKey(), "body", field.getValue(),
                body.path("required").valueStream().anyMatch(name -> name.asText().equals(field.getKey())),
                field.getValue().path("description")));
    }

    private static Entry parameter(JsonNode given) {
        return row(given.path("name").asText(), given.path("in").asText(), given.path("schema"),
                given.path("required").asBoolean(), given.path("description"));
    }

    private static Entry row(String name, String in, JsonNode schema, boolean required, JsonNode description) {
        return Entry.row(name, code(name), in, type(schema) + (required ? ", required" : ""),
                prose(description.asText()));
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            return code(schema.path("$ref").asText().replaceAll(".*/", ""));
        }
        return schema.has("enum")
                ? Entry.codes(schema.path("enum").valueStream().map(JsonNode::asText))
                : schema.has("items") ? "list of " + type(schema.path("items")) : schema.path("type").asText();
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
    }
}
