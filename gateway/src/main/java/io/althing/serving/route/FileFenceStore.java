package io.althing.serving.route;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.files.DurableFiles;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FenceStore} in one JSON file, {@code {"digits": {"highestIndex": 41, "stable": "v1"}}}, replaced whole. With
 * many models, changes are appended to it instead, each write as a line of the same form, until there are as many as models. Safe for
 * use by several threads of one process, and reads do not wait for a write; a directory belongs to one process.
 */
public final class FileFenceStore implements FenceStore {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String INDEX = "highestIndex";
    private static final String STABLE = "stable";

    /** Below so many fences, the file is always written whole. */
    private static final int MANY = 64;

    private final Path file;
    private final Map<ModelName, Fence> fences = new ConcurrentHashMap<>();
    /** How many fences follow the first object. */
    private int appended;
    /** Whether the file may not end with a whole line, or be gone. */
    private boolean torn;

    /** The file does not hold what was written; the message says what to do. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1L;

        private Damaged(Path file, Exception cause) {
            super(file + " is damaged ("
                    + (cause instanceof JsonProcessingException json ? json.getOriginalMessage() : cause.getMessage())
                    + "). Without it this gateway cannot tell an old order from a new one:"
                    + " remove the file only when the region's registry replica is reachable", cause);
        }
    }

    private FileFenceStore(Path file) {
        this.file = file;
    }

    /**
     * Opens the memory in a file, empty if the file does not exist; its directory is created.
     *
     * @throws IOException if the file cannot be read, or is {@link Damaged}
     */
    public static FileFenceStore open(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        var store = new FileFenceStore(file);
        if (Files.exists(file)) {
            store.read();
        }
        return store;
    }

    @Override
    public List<Fence> all() {
        return List.copyOf(new TreeMap<>(fences).values());
    }

    @Override
    public Optional<Fence> find(ModelName model) {
        return Optional.ofNullable(fences.get(model));
    }

    @Override
    public void remember(Fence fence) throws IOException {
        rememberAll(List.of(fence));
    }

    @Override
    public synchronized void rememberAll(List<Fence> changed) throws IOException {
        if (fences.size() < MANY || appended >= fences.size() || torn || !append(changed)) {
            Map<ModelName, Fence> next = new TreeMap<>(fences);
            changed.forEach(fence -> next.put(fence.model(), fence));
            DurableFiles.replace(file, (json(next.values()).toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8));
            appended = 0;
            torn = false;
        }
        changed.forEach(fence -> fences.put(fence.model(), fence));
    }

    private boolean append(List<Fence> changed) {
        try {
            Files.writeString(file, json(changed) + "\n", StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
            appended += changed.size();
        } catch (IOException _) {
            torn = true;
        }
        return !torn;
    }

    private static ObjectNode json(Collection<Fence> fences) {
        ObjectNode root = JSON.createObjectNode();
        fences.forEach(fence -> {
            ObjectNode entry = root.putObject(fence.model().value()).put(INDEX, fence.highestIndex());
            fence.stable().ifPresent(stable -> entry.put(STABLE, stable.value()));
        });
        return root;
    }

    private void read() throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        try (JsonParser first = JSON.createParser(bytes)) {
            take(JSON.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(first));
            int end = (int) first.currentLocation().getByteOffset();
            String[] lines = new String(bytes, end, bytes.length - end, StandardCharsets.UTF_8).split("\n", -1);
            if (!(fences.size() < MANY ? String.join("", lines) : lines[0]).isBlank()) {
                throw new IllegalArgumentException("text follows its JSON object");
            }
            torn = lines.length == 1 || !lines[lines.length - 1].isEmpty();
            for (int i = 1; i < lines.length; i++) {
                takeAppended(lines[i], i == lines.length - 1 || (i == lines.length - 2 && lines[i + 1].isEmpty()));
            }
        } catch (JsonProcessingException | CharConversionException | IllegalArgumentException e) {
            throw new Damaged(file, e);
        }
    }

    /** A loss of power may leave a part of the last line, whose write had not returned. */
    private void takeAppended(String line, boolean last) throws JsonProcessingException {
        try {
            appended += line.isBlank() ? 0 : take(JSON.readTree(line));
        } catch (JsonProcessingException e) {
            if (!last) {
                throw e;
            }
            torn = true;
        }
    }

    private int take(@Nullable JsonNode root) {
        if (root == null || !root.isObject()) {
            throw new IllegalArgumentException("it holds no JSON object");
        }
        for (Map.Entry<String, JsonNode> entry : root.properties()) {
            ModelName model = new ModelName(entry.getKey());
            JsonNode index = entry.getValue().path(INDEX);
            if (!index.isIntegralNumber()) {
                throw new IllegalArgumentException(INDEX + " of '" + model + "' is not a number");
            }
            Optional<VersionId> stable = Optional.ofNullable(entry.getValue().get(STABLE)).map(JsonNode::asText)
                    .map(VersionId::new);
            fences.put(model, new Fence(model, index.longValue(), stable));
        }
        return root.size();
    }
}
