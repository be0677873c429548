package io.althing.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.althing.files.EditedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The clusters a person works with, by names of their own: the content of {@code althing/contexts.json} under {@code XDG_CONFIG_HOME}, or
 * {@code ~/.config}.
 *
 * @param current the one that commands mean unless told otherwise
 */
public record Contexts(@JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> current,
        SortedMap<String, Context> contexts) {
    /** Copies the map. */
    public Contexts {
        contexts = new TreeMap<>(contexts == null ? Map.of() : contexts);
    }

    /**
     * How one is reached.
     *
     * @param target its endpoints.json
     * @param tokenFile the token to act with; without one that of tokens.json beside the target
     */
    public record Context(@JsonProperty(required = true) Path target,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Path> tokenFile) {
        /** Whether that is its endpoints.json, by whichever path or link. */
        public boolean isAt(Path file) {
            try {
                return Files.isSameFile(target, file);
            } catch (IOException e) {
                return target.equals(file.toAbsolutePath().normalize());
            }
        }
    }

    /** The current context's token, if that is its endpoints.json. */
    public Optional<Path> currentTokenAt(Path target) {
        return current.map(name -> contexts.get(name)).filter(context -> context.isAt(target))
                .flatMap(Context::tokenFile);
    }

    private static Path file() {
        return Optional.ofNullable(System.getenv("XDG_CONFIG_HOME")).filter(name -> !name.isBlank()).map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".config")).resolve("althing")
                .resolve("contexts.json");
    }

    /** Whether this person has any, or had. */
    public static boolean exist() {
        return Files.exists(file());
    }

    /** @throws UserError if the file is there and cannot be read */
    public static Contexts read() {
        return read(file());
    }

    static Contexts read(Path file) {
        try {
            String text = Files.exists(file) ? EditedText.read(file) : "";
            return text.isBlank() || text.strip().equals("null")
                    ? new Contexts(Optional.empty(), new TreeMap<>())
                    : JsonNodes.mapper().readValue(text, Contexts.class);
        } catch (JsonProcessingException e) {
            throw new UserError(ExitCode.USAGE, file + ": " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, Trouble.with(file, e), e);
        }
    }

    /** @throws UserError if the file cannot be written */
    public void write() {
        write(file());
    }

    /** A symbolic link stays one. */
    void write(Path file) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            JsonNodes.writeAtomically(Files.exists(file) ? file.toRealPath() : file, JsonNodes.pretty(this) + "\n",
                    false);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, Trouble.with(file, e), e);
        }
    }

    /**
     * The named one, or else the current one, if there is any.
     *
     * @throws UserError if there is none of that name
     */
    public Optional<Context> chosen(Optional<String> name) {
        return name.or(() -> current).map(wanted -> Optional.ofNullable(contexts.get(wanted))
                .orElseThrow(() -> UserError.usage("there is no context '" + wanted + "'; there are "
                        + String.join(", ", contexts.keySet()) + "\n`althing context set NAME FILE` makes one")));
    }
}
