package io.althing.node.config;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.audit.json.MalformedException;
import io.althing.client.Endpoints;
import io.althing.client.FileErrors;
import io.althing.codec.RecordJson;
import io.althing.files.EditedText;
import io.althing.node.process.ConfigException;
import io.althing.node.process.DataOwner;
import io.althing.policy.YamlText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads a process's configuration: YAML, and so JSON too. Every field must be known, and every one without a default must be there.
 */
public final class ConfigFile {
    /** 1.10 is a name here, never a number. Of YAML's other ways to write a value, only ~ for none is understood, so 007 stays a name, too. */
    private static final Map<Tag, ConstructNode> AS_WRITTEN = Map.of(Tag.FLOAT,
            node -> ((ScalarNode) node).getValue(), Tag.NULL,
            node -> new Nothing(node instanceof ScalarNode word ? word.getValue() : ""),
            Tag.STR,
            node -> node instanceof ScalarNode text && text.isPlain() && text.getValue().equals("~")
                    ? new Nothing("~")
                    : ((ScalarNode) node).getValue());

    private static final int DEEPEST = 200;

    private ConfigFile() {}

    /** No value, with the word that says so; that is empty where nothing was written. */
    private record Nothing(String word) {
        @Override
        public String toString() {
            return word;
        }
    }

    /**
     * The file as a record of the type.
     *
     * @throws ConfigException naming file, field and what is wrong
     */
    public static <T> T read(Path file, Class<T> type) throws ConfigException {
        return read(file, json -> new RecordJson().fromJson(type, json, RecordJson.Reading.CONFIGURATION));
    }

    /** The file as JSON that means the same, without the fields that have no value. */
    public static String asJson(Path file) throws ConfigException {
        return read(file, CanonicalJson::writeString);
    }

    private static <T> T read(Path file, Function<Json, T> meaning) throws ConfigException {
        String text = "";
        try {
            text = EditedText.read(file);
            Object tree = YamlText.load(file.toString(), text, AS_WRITTEN).orElse(new Nothing(""));
            if (tree instanceof Nothing) {
                throw new ConfigException(file + " is empty");
            }
            return meaning.apply(json(tree, 0));
        } catch (NoSuchFileException e) {
            throw new ConfigException("there is no configuration file " + file, e);
        } catch (MarkedYamlEngineException e) {
            throw new ConfigException(file + ", line " + line(e) + ": " + e.getProblem() + YamlText.hint(text, e), e);
        } catch (ReaderException e) {
            throw new ConfigException(file + ", line " + YamlText.line(text, e) + " " + YamlText.problem(e), e);
        } catch (YamlEngineException e) {
            throw new ConfigException(file + ": " + e.getMessage(), e);
        } catch (RecordJson.Problem e) {
            throw new ConfigException(file + ": " + (e.path().isEmpty() ? "" : "field '" + e.path() + "': ")
                    + e.problem() + YamlText.cutValue(text, e.path().replaceAll(".*\\.|\\[.*", "")), e);
        } catch (MalformedException e) {
            throw new ConfigException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new ConfigException(FileErrors.with(file, e), e);
        }
    }

    /** Like {@link #data(Path, Path)}, whatever the file's other fields are. */
    public static Path data(Path file) throws ConfigException {
        if (read(file, json -> json) instanceof Json.JObject(var fields)
                && fields.get("data") instanceof Json.JString(String written)) {
            return data(file, Path.of(written));
        }
        throw empty(file, "data");
    }

    /**
     * The directory that field {@code data} of the file names.
     *
     * @throws ConfigException if it is empty or begins with ~ or $, unless a folder of that name holds data already
     */
    static Path data(Path file, Path written) throws ConfigException {
        Path data = file.toAbsolutePath().resolveSibling(written);
        if (DataOwner.isNode(data) || DataOwner.isAgent(data)) {
            return data;
        }
        if (written.toString().isEmpty()) {
            throw empty(file, "data");
        }
        if (needsShell(written)) {
            throw noShell(file, "data", written);
        }
        return data;
    }

    /** @throws ConfigException if the directory is empty or begins with ~ or $, unless a store is there already */
    static void requireColdStore(Path file, Path written) throws ConfigException {
        String field = "audit.cold.directory";
        if (written.toString().isEmpty() && !Files.exists(file.resolveSibling("tile"))) {
            throw empty(file, field);
        }
        if (needsShell(written) && !Files.exists(file.toAbsolutePath().resolveSibling(written))) {
            throw noShell(file, field, written);
        }
    }

    private static boolean needsShell(Path written) {
        return written.toString().startsWith("~") || written.toString().startsWith("$");
    }

    private static ConfigException empty(Path file, String field) {
        return new ConfigException(file + ": field '" + field + "' is empty; name a directory");
    }

    private static ConfigException noShell(Path file, String field, Path written) {
        return new ConfigException(file + ": field '" + field + "' is '" + written
                + "', but only a shell expands ~ and variables; write the whole path");
    }

    /** A field without a value is as good as none. */
    private static Json json(Object value, int depth) {
        if (depth > DEEPEST) {
            throw new YamlEngineException("a list or an object contains itself");
        }
        return switch (value) {
            case Map<?, ?> fields -> {
                SortedMap<String, Json> all = new TreeMap<>();
                fields.forEach((name, field) -> {
                    if ("command".equals(name) && field instanceof List<?> words) {
                        all.put("command", json(words.stream().map(ConfigFile::asWord).toList(), depth + 1));
                    } else if (!(field instanceof Nothing)) {
                        all.put(String.valueOf(name), json(field, depth + 1));
                    }
                });
                yield Json.object(all);
            }
            case List<?> items ->
                Json.array(items.stream().filter(item -> !(item instanceof Nothing)).map(item -> json(item, depth + 1))
                        .toList());
            case Boolean truth -> Json.bool(truth);
            case Integer number -> Json.number(number);
            case Long number when -Json.JNumber.MAX <= number && number <= Json.JNumber.MAX -> Json.number(number);
            default -> Json.string(value.toString());
        };
    }

    /** To a program, null and ~ are arguments like any other. */
    private static Object asWord(Object item) {
        return item instanceof Nothing none && !none.word().isEmpty() ? none.word() : item;
    }

    private static int line(MarkedYamlEngineException e) {
        return e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
    }

    static void requireAddress(String field, URI address) {
        if (!Endpoints.isAddress(address)) {
            throw new IllegalArgumentException(
                    field + " must be an address that begins with http:// or https://");
        }
        if (address.getHost() == null) {
            throw new IllegalArgumentException(field
                    + " has no valid host; write a name of letters, digits, dots and dashes, or an IP address");
        }
    }

    static void requireHost(String host) {
        if (host.isBlank()) {
            throw new IllegalArgumentException("host is empty; name an address of this machine, such as 127.0.0.1");
        }
    }

    static void requirePort(String field, int port) {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException(field + " must be 0 to 65535, not " + port);
        }
    }
}
