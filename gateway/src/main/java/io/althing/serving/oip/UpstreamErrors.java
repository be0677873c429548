package io.althing.serving.oip;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.althing.registry.values.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Finds the sentence in another server's error body: {@code error}, FastAPI's {@code detail}, MLflow's {@code message}, or the text itself, shortened. */
public final class UpstreamErrors {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int LONGEST = 500;
    private static final String TRACEBACK = "Traceback (most recent call last):";

    private UpstreamErrors() {}

    public static String in(byte[] body) {
        String text = withoutTraceback(sentence(body)).strip();
        return text.isEmpty() ? "no reason given" : Texts.beginning(text, LONGEST);
    }

    /** Python names the exception after the paths and the code that led to it. MLServer answers 500 so, unless its {@code debug} is off. */
    private static String withoutTraceback(String text) {
        return text.startsWith(TRACEBACK)
                ? text.substring(text.lastIndexOf(TRACEBACK)).lines().skip(1).dropWhile(line -> line.startsWith(" "))
                        .limit(LONGEST).collect(Collectors.joining("\n"))
                : text;
    }

    private static String sentence(byte[] body) {
        try {
            JsonNode json = JSON.readTree(body);
            JsonNode first = json.path("detail").path(0);
            if (json.path("error").isTextual()) {
                return json.path("error").textValue();
            } else if (json.path("detail").isTextual()) {
                return json.path("detail").textValue();
            } else if (json.has("error_code") && json.path("message").isTextual()) {
                return json.path("message").textValue();
            } else if (first.path("msg").isTextual()) {
                StringBuilder place = new StringBuilder();
                first.path("loc").forEach(part -> place.append(place.isEmpty() ? "" : ".").append(part.asText()));
                return place + ": " + first.path("msg").textValue();
            }
        } catch (IOException e) {
            // not JSON: shown as it is
        }
        return new String(body, StandardCharsets.UTF_8);
    }
}
