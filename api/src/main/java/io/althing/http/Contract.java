package io.althing.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The OpenAPI document that comes with this program: what can be asked, and where. Read once, then safe for any thread. */
public final class Contract {
    private static final String RESOURCE = "/openapi.yaml";
    private static final String PLAIN = "x-plain";

    private static final String SCHEMAS = "\n  schemas:\n";

    /** Without its schemas: half of the document, which takes long to read at each start and says nothing of where operations are. */
    private static final JsonObject OPERATIONS = tree(text().substring(0, text().indexOf(SCHEMAS)));
    private final Map<String, Place> places = new HashMap<>();

    /** Where an operation is: its path has parameters as Vert.x writes them. */
    record Place(HttpMethod method, String path, boolean takesBody) {}

    /** Reads the document. Paths marked {@code x-plain} carry other things than JSON; their resources bind them by path. */
    Contract() {
        OPERATIONS.getJsonObject("paths").forEach(path -> {
            JsonObject methods = (JsonObject) path.getValue();
            if (!methods.getBoolean(PLAIN, false)) {
                String pattern = path.getKey().replaceAll("\\{(.*?)}", ":$1");
                methods.forEach(method -> place(method.getKey(), pattern, method.getValue()));
            }
        });
    }

    private void place(String method, String pattern, Object operation) {
        if (operation instanceof JsonObject described && described.containsKey("operationId")) {
            places.put(described.getString("operationId"),
                    new Place(HttpMethod.valueOf(method.toUpperCase(Locale.ROOT)),
                            pattern, described.containsKey("requestBody")));
        }
    }

    /** The operations that travel as JSON, by id. */
    Set<String> operations() {
        return places.keySet();
    }

    Place place(String operation) {
        return Optional.ofNullable(places.get(operation)).orElseThrow(
                () -> new IllegalArgumentException("the OpenAPI document has no operation '" + operation + "'"));
    }

    PathTree paths() {
        return PathTree.of(OPERATIONS);
    }

    /** The document's text. */
    public static String text() {
        try (InputStream in = Contract.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException("the class path lacks " + RESOURCE);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The document as a tree. */
    public static JsonObject tree() {
        return tree(text());
    }

    private static JsonObject tree(String text) {
        LoadSettings settings = LoadSettings.builder().setUseMarks(false).build();
        @SuppressWarnings("unchecked")
        var loaded = (Map<String, Object>) new Load(settings).loadFromString(text);
        return new JsonObject(loaded);
    }

    /** What a {@code $ref} stands for, or the object itself. */
    public static JsonObject resolved(JsonObject document, JsonObject holder) {
        String reference = holder.getString("$ref");
        if (reference == null) {
            return holder;
        }
        JsonObject found = document;
        for (String step : reference.substring("#/".length()).split("/", -1)) {
            found = found.getJsonObject(step);
        }
        return found;
    }
}
