package io.althing.serving.openai;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.catalog.PromptTags;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a version puts before its caller's messages. Texts are templates as MLflow writes them: {@code {{name}}} or {@code {{name.part}}} stands for one of the
 * request's {@code prompt_variables}.
 *
 * @param system empty for none
 * @param examples the messages that follow it
 */
record Prompt(String system, List<Message> examples) {
    static final Prompt NONE = new Prompt("", List.of());
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{\\s*([A-Za-z_]\\w*(?:\\.[A-Za-z_]\\w*)*)\\s*}}");
    private static final Pattern JINJA = Pattern.compile("\\{%.*?%}", Pattern.DOTALL);

    record Message(String role, String content) {}

    Prompt {
        examples = List.copyOf(examples);
    }

    /**
     * That of a version of a prompt in the registry; empty for any other version.
     *
     * @throws IllegalArgumentException if it cannot be served
     */
    static Optional<Prompt> registered(Map<String, String> tags) {
        return Optional.ofNullable(tags.get(PromptTags.TEXT)).map(text -> {
            if (JINJA.matcher(text).find()) {
                throw new IllegalArgumentException(
                        "its prompt has Jinja statements ({% … %}); only {{variables}} are filled in");
            }
            return "chat".equals(tags.get(PromptTags.TYPE)) ? ofMessages(text) : new Prompt(text, List.of());
        });
    }

    private static Prompt ofMessages(String text) {
        JsonNode list;
        try {
            list = Json.tree(text);
        } catch (IOException e) {
            throw new IllegalArgumentException("its chat prompt is no JSON", e);
        }
        if (!list.isArray() || !list.valueStream()
                .allMatch(message -> message.path("role").isTextual() && message.path("content").isTextual())) {
            throw new IllegalArgumentException("its chat prompt must be a list of texts with a role and a content");
        }
        List<Message> all = list.valueStream()
                .map(message -> new Message(message.path("role").asText(), message.path("content").asText())).toList();
        return !all.isEmpty() && all.getFirst().role().equals("system")
                ? new Prompt(all.getFirst().content(), all.subList(1, all.size()))
                : new Prompt("", all);
    }

    boolean isEmpty() {
        return system.isEmpty() && examples.isEmpty();
    }

    /** Whether a request must bring variables. */
    boolean hasVariables() {
        return VARIABLE.matcher(system).find()
                || examples.stream().anyMatch(message -> VARIABLE.matcher(message.content()).find());
    }

    /** A value is put in as it is, even if it looks like a variable. */
    static String fill(String template, JsonNode variables) throws InvalidRequest {
        if (!template.contains("{{")) {
            return template;
        }
        var filled = new StringBuilder();
        Matcher variable = VARIABLE.matcher(template);
        while (variable.find()) {
            JsonNode value = variables.at("/" + variable.group(1).replace('.', '/'));
            if (value.isMissingNode()) {
                throw new InvalidRequest(ApiRequest.VARIABLES, "the version's prompt needs '" + variable.group(1)
                        + "'; send it in '" + ApiRequest.VARIABLES + "'");
            }
            variable.appendReplacement(filled, "");
            filled.append(value.isTextual() ? value.asText() : value.toString());
        }
        return variable.appendTail(filled).toString();
    }
}
