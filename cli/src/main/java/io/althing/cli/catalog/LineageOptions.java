package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.registry.Dependency;
import io.althing.registry.values.VersionId;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** What a registration says of where a version comes from. Options add to the file. */
final class LineageOptions {
    private static final Pattern SEVERAL = Pattern.compile("[^(\\[{,]*, ?[\\w.-]+=.*");
    /** A script writes the number of a run as a number, and a command's output with its line end. */
    private static final List<String> TEXTS = List.of("run", "code", "trainer", "dataset", "parent", "base");

    @Option(names = "--lineage", paramLabel = "FILE", description = "JSON: the version's lineage, such as its dataset, code and parent")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--parameter", paramLabel = "NAME=VALUE", description = "a training parameter, such as the learning rate; repeat the option for each")
    private Map<String, String> parameters = Map.of();

    @Option(names = "--features", paramLabel = "NAME:VERSION", description = "a feature set that a region must serve before this version; may be repeated")
    private List<Dependency> features = List.of();

    @Option(names = "--component", paramLabel = "MODEL:VERSION", description = "a version of another model that a region must serve before this one; may be repeated")
    private List<Dependency> components = List.of();

    @Option(names = "--base", paramLabel = "VERSION", description = "makes it a micro-version, whose rollback returns to this full version")
    private Optional<VersionId> base = Optional.empty();

    /** The file may be a pipe, which can be read only once. */
    private Optional<ObjectNode> written = Optional.empty();

    Stream<String> warnings() {
        Stream<String> floats = TEXTS.stream()
                .filter(field -> written().path(field).isFloatingPointNumber()
                        && written().path(field).asDouble() % 1 == 0)
                .map(field -> "warning: the lineage's " + field + " is the float " + text(written().path(field))
                        + ", and is taken as that text; write it in quotes");
        return Stream.concat(floats,
                parameters.entrySet().stream().filter(parameter -> SEVERAL.matcher(parameter.getValue()).matches())
                        .map(parameter -> "warning: the parameter " + parameter.getKey() + " is '"
                                + parameter.getValue()
                                + "'; for several parameters, repeat --parameter"));
    }

    private ObjectNode written() {
        written = written.or(() -> file.map(LineageOptions::read));
        return written.orElseGet(JsonNodes::object);
    }

    /** A field of the wrong kind stays as it is, for the node to refuse. */
    JsonNode json() {
        ObjectNode told = written().deepCopy();
        JsonNode known = told.path("parameters");
        if (known.isObject() || known.isMissingNode()) {
            ObjectNode all = told.putObject("parameters");
            known.properties().forEach(each -> all.put(each.getKey().strip(),
                    each.getValue().isValueNode() ? each.getValue().asText() : each.getValue().toString()));
            parameters.forEach((name, value) -> all.put(name.strip(), value));
        }
        TEXTS.stream().filter(field -> told.path(field).isTextual() || told.path(field).isNumber())
                .forEach(field -> told.put(field, text(told.path(field))));
        add(told, "features", features);
        add(told, "components", components);
        base.ifPresent(version -> told.put("base", version.value()));
        return told;
    }

    private static String text(JsonNode value) {
        return value.isFloatingPointNumber() && Double.isFinite(value.asDouble())
                ? value.decimalValue().toPlainString()
                : value.asText().strip();
    }

    private static void add(ObjectNode told, String field, List<Dependency> more) {
        if (!told.has(field) || told.get(field).isArray()) {
            more.forEach(one -> told.withArrayProperty(field).add(one.value()));
        }
    }

    /** As Python writes it: parameters may be NaN, and a field that is null or NaN, as a table's empty cell, is left out. */
    private static ObjectNode read(Path file) {
        if (!(VersionCommands.jsonWithNaN(file) instanceof ObjectNode fields)) {
            throw UserError.usage(file + " holds no lineage; write an object such as {\"trainer\": \"xgboost\"}");
        }
        return fields.removeIf(value -> value.isNull() || (value.isNumber() && Double.isNaN(value.asDouble())));
    }
}
