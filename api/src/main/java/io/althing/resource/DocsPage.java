package io.althing.resource;

import io.althing.http.Contract;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The OpenAPI document as the template {@code docs.jte} shows it. */
public final class DocsPage {
    private final JsonObject document;

    DocsPage(JsonObject document) {
        this.document = document;
    }

    /** A piece of text; a type's name leads to the type. */
    public record Word(String text, boolean type) {}

    /** A parameter, body, answer or field. */
    public record Row(String name, List<Word> words) {}

    public record Operation(String method, String path, String summary, List<String> description, List<Row> rows) {}

    /** The shape of a JSON object. */
    public record Type(String name, List<Word> words, List<String> description, List<Row> rows) {}

    /** The API's name. */
    public String title() {
        return document.getJsonObject("info").getString("title");
    }

    /** What it is, in paragraphs. */
    public List<String> description() {
        return paragraphs(document.getJsonObject("info"));
    }

    /** Everything that can be asked, in the document's order. */
    public List<Operation> operations() {
        return document.getJsonObject("paths").stream().flatMap(path -> ((JsonObject) path.getValue()).stream()
                .filter(method -> method.getValue() instanceof JsonObject)
                .map(method -> operation(method.getKey(), path.getKey(), (JsonObject) method.getValue()))).toList();
    }

    private Operation operation(String method, String path, JsonObject operation) {
        List<Row> rows = new ArrayList<>();
        JsonArray roles = operation.getJsonArray("x-roles", new JsonArray());
        if (!roles.isEmpty()) {
            rows.add(new Row("for", plain(roles.stream().map(Object::toString).collect(Collectors.joining(", ")))));
        }
        for (Object each : operation.getJsonArray("parameters", new JsonArray())) {
            JsonObject parameter = Contract.resolved(document, (JsonObject) each);
            if (!"path".equals(parameter.getString("in"))) {
                rows.add(new Row(parameter.getString("name") + " (" + parameter.getString("in") + ")",
                        plain(text(parameter, "description"))));
            }
        }
        Optional.ofNullable(operation.getJsonObject("requestBody")).ifPresent(body -> rows.add(new Row("body",
                body(body))));
        for (Map.Entry<String, Object> answer : operation.getJsonObject("responses")) {
            JsonObject response = Contract.resolved(document, (JsonObject) answer.getValue());
            rows.add(new Row(answer.getKey(), joined(plain(text(response, "description") + " "), body(response))));
        }
        return new Operation(method.toUpperCase(Locale.ROOT), path, text(operation, "summary"), paragraphs(operation),
                rows);
    }

    private List<Word> body(JsonObject holder) {
        return or(holder.getJsonObject("content", new JsonObject()).stream()
                .map(media -> type(((JsonObject) media.getValue()).getJsonObject("schema", new JsonObject()))));
    }

    /** The shapes, in the document's order. */
    public List<Type> types() {
        return document.getJsonObject("components").getJsonObject("schemas").stream()
                .map(schema -> type(schema.getKey(), (JsonObject) schema.getValue())).toList();
    }

    private Type type(String name, JsonObject schema) {
        JsonArray required = schema.getJsonArray("required", new JsonArray());
        List<Row> rows = schema.getJsonObject("properties", new JsonObject()).stream().map(property -> {
            JsonObject shape = (JsonObject) property.getValue();
            String words = (required.contains(property.getKey()) ? " " : ", optional ") + text(shape, "description");
            return new Row(property.getKey(), joined(type(shape), plain(words)));
        }).toList();
        return new Type(name, type(schema), paragraphs(schema), rows);
    }

    private List<Word> type(JsonObject schema) {
        String reference = schema.getString("$ref");
        if (reference != null) {
            return List.of(new Word(reference.substring(reference.lastIndexOf('/') + 1), true));
        }
        JsonArray choices = schema.getJsonArray("oneOf", new JsonArray());
        if (!choices.isEmpty()) {
            return or(choices.stream().map(choice -> type((JsonObject) choice)));
        }
        if (schema.containsKey("enum")) {
            return plain(schema.getJsonArray("enum").stream().map(Object::toString).collect(Collectors.joining(" | ")));
        }
        JsonObject items = schema.getJsonObject("items");
        return items == null ? plain(text(schema, "type")) : joined(plain("list of "), type(items));
    }

    private static List<Word> or(Stream<List<Word>> choices) {
        List<Word> words = new ArrayList<>();
        choices.forEach(choice -> {
            words.addAll(words.isEmpty() ? List.of() : plain(" or "));
            words.addAll(choice);
        });
        return words;
    }

    private static List<Word> plain(String text) {
        return List.of(new Word(text, false));
    }

    private static List<Word> joined(List<Word> some, List<Word> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }

    private static List<String> paragraphs(JsonObject holder) {
        String description = text(holder, "description");
        return description.isEmpty() ? List.of() : List.of(description.split("\n\n", -1));
    }

    private static String text(JsonObject holder, String name) {
        return holder.getValue(name) instanceof String text ? text : "";
    }
}
