package io.althing.mlflow;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.althing.catalog.Prompts;
import io.althing.http.Call;
import io.althing.registry.TagText;
import io.althing.registry.values.Texts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields of a request: its query, or its JSON body. As in protobuf's JSON, a null is no value and a name may be in camel case. */
final class Fields {
    private static final JsonMapper JSON = JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private final Map<String, List<JsonNode>> values = new HashMap<>();
    private @Nullable List<TagText> tags;

    private Fields() {}

    static Fields of(Call call) {
        byte[] body = call.bytes();
        if (body.length == 0) {
            var fields = new Fields();
            call.queries().forEach(query -> fields.add(query.getKey(), TextNode.valueOf(query.getValue())));
            return fields;
        }
        try {
            return of("the body", JSON.readTree(body));
        } catch (StreamConstraintsException e) {
            throw Refusals.invalid("The body is beyond a limit of JSON: "
                    + e.getOriginalMessage().replaceFirst(", from `[^`]*`", "") + ".");
        } catch (IOException e) {
            throw Refusals.invalid("The body is not JSON.");
        }
    }

    private static Fields of(String what, JsonNode object) {
        if (!object.isObject()) {
            throw Refusals.invalid("Invalid value for " + what + ": it must be a JSON object.");
        }
        var fields = new Fields();
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            for (JsonNode value : field.getValue().isArray() ? field.getValue() : List.of(field.getValue())) {
                if (!value.isNull()) {
                    fields.add(field.getKey(), value);
                }
            }
        }
        return fields;
    }

    private void add(String name, JsonNode value) {
        values.computeIfAbsent(
                name.equals(name.toLowerCase(Locale.ROOT))
                        ? name
                        : CAPITAL.matcher(name).replaceAll("_$0").toLowerCase(Locale.ROOT),
                first -> new ArrayList<>()).add(value);
    }

    List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        for (JsonNode value : values.getOrDefault(name, List.of())) {
            if (value.isContainerNode()) {
                throw Refusals.invalid("Invalid value for parameter '" + name + "': it must be a text.");
            }
            texts.add(value.asText());
        }
        return texts;
    }

    /** The value, also if it is empty. */
    Optional<String> given(String name) {
        List<String> all = texts(name);
        if (all.size() > 1) {
            throw Refusals.invalid("Parameter '" + name + "' has several values; give one.");
        }
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getFirst());
    }

    Optional<String> text(String name) {
        return given(name).filter(text -> !text.isEmpty());
    }

    String required(String name) {
        return text(name).filter(text -> !text.isBlank()).orElseThrow(() -> Refusals.missing(name));
    }

    long number(String name) {
        String text = required(name);
        if (!INTEGER.matcher(text).matches()) {
            throw Refusals.invalid("Parameter '" + name + "' must be an integer, got '" + text + "'.");
        }
        return Long.parseLong(text);
    }

    boolean flag(String name) {
        String text = text(name).orElse("false");
        if (!text.matches("(?i)true|false")) {
            throw Refusals.invalid("Parameter '" + name + "' must be true or false, got '" + text + "'.");
        }
        return Boolean.parseBoolean(text);
    }

    int pageSize(int usual, int most) {
        long size = text("max_results").isPresent() ? number("max_results") : usual;
        if (size < 1 || size > most) {
            throw Refusals.invalid("Invalid value for request parameter max_results. It must be from 1 to " + most
                    + ", but got " + size + ".");
        }
        return (int) size;
    }

    List<Fields> objects(String name) {
        return values.getOrDefault(name, List.of()).stream().map(item -> of("parameter '" + name + "'", item)).toList();
    }

    /** The tag that the fields {@code key} and {@code value} give. */
    TagText tag() {
        var tag = new TagText(Names.tagKey(required("key")), text("value").orElse(""));
        int length = Texts.length(tag.value());
        if (length > TagText.LONGEST) {
            throw Refusals.invalid(
                    (tag.key().equals(Prompts.TEXT) ? "The prompt's text" : "The value of the tag " + tag.key())
                            + " is too long: it has " + length + " characters, and at most " + TagText.LONGEST
                            + " are kept.");
        }
        return tag;
    }

    boolean marksPrompt() {
        return tags().contains(new TagText(Prompts.MARK, "true"));
    }

    List<TagText> tags() {
        if (tags == null) {
            tags = objects("tags").stream().map(Fields::tag).toList();
        }
        return tags;
    }
}
