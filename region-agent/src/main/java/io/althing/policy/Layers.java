package io.althing.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.policy.EffectivePolicy.Line;
import io.althing.policy.EffectivePolicy.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The file laid over its profile laid over the defaults. Groups of fields are merged field by field; lists and the choice of a
 * strategy are taken whole from the topmost layer that has them.
 */
final class Layers {
    private static final String STRATEGY = "spec.strategy";
    private static final Map<String, ObjectNode> RESOURCES = new ConcurrentHashMap<>();

    private final ObjectNode file;
    private final ObjectNode profile;
    private final ObjectNode defaults;
    private final ObjectNode parts;

    private Layers(JsonNode file, ObjectNode profile, ObjectNode defaults, ObjectNode parts) {
        this.file = (ObjectNode) file;
        this.profile = profile;
        this.defaults = defaults;
        this.parts = parts;
    }

    static Layers region(JsonNode file) {
        ObjectNode defaults = resource("region-defaults.yaml");
        String standard = Paths.at(defaults, "spec.profile").asText();
        String profile = Paths.at(file, "spec.profile").asText(standard);
        ObjectNode parts = resource("part-defaults.yaml");
        if (!Paths.at(file, "spec.monitoring").isMissingNode()) {
            // the version before stays loaded as long as the monitoring lasts
            parts.remove("spec.strategy.blueGreen");
        }
        if (Paths.at(file, "spec.retention").isEmpty()) {
            // no limit is named, so every version is kept
            parts.remove("spec.retention");
        }
        return new Layers(file, resource("profile-" + profile + ".yaml"), defaults, parts);
    }

    static Layers global(JsonNode file) {
        ObjectNode defaults = resource("global-defaults.yaml");
        return new Layers(file, defaults.objectNode(), defaults, defaults.objectNode());
    }

    private static ObjectNode resource(String name) {
        return RESOURCES.computeIfAbsent(name, Layers::parse).deepCopy();
    }

    private static ObjectNode parse(String name) {
        try (InputStream in = Layers.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the jar lacks " + name);
            }
            YamlDocument document = YamlDocument.parse(name, in.readAllBytes());
            if (!document.faults().isEmpty()) {
                throw new IllegalStateException(document.faults().toString());
            }
            return (ObjectNode) document.tree();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All layers as one tree. */
    ObjectNode merged() {
        ObjectNode all = written().deepCopy();
        for (Map.Entry<String, JsonNode> part : parts.properties()) {
            JsonNode there = Paths.at(all, part.getKey());
            for (JsonNode each : there.isArray() ? there : List.of(there)) {
                if (each instanceof ObjectNode group) {
                    part.getValue().properties().forEach(field -> group.putIfAbsent(field.getKey(), field.getValue()));
                }
            }
        }
        return all;
    }

    /** All layers as one tree, without the defaults within parts. */
    private ObjectNode written() {
        return merge("", file, merge("", profile, defaults));
    }

    private static ObjectNode merge(String path, ObjectNode over, ObjectNode under) {
        ObjectNode result = under.deepCopy();
        for (Map.Entry<String, JsonNode> field : over.properties()) {
            String child = Paths.child(path, field.getKey());
            JsonNode below = under.path(field.getKey());
            boolean group = field.getValue().isObject() && below.isObject() && !child.equals(STRATEGY);
            result.set(field.getKey(), group
                    ? merge(child, (ObjectNode) field.getValue(), (ObjectNode) below)
                    : field.getValue());
        }
        return result;
    }

    /** Every value of the merged tree with its origin, in the order of the field names. */
    EffectivePolicy effective() {
        var lines = new ArrayList<Line>();
        walk("", merged(), lines);
        return new EffectivePolicy(lines);
    }

    private void walk(String path, JsonNode node, List<Line> lines) {
        if (node.isObject() && !node.isEmpty()) {
            var names = new TreeSet<String>();
            node.fieldNames().forEachRemaining(names::add);
            names.forEach(name -> walk(Paths.child(path, name), node.get(name), lines));
        } else if (node.isArray() && !node.isEmpty() && node.get(0).isObject()) {
            JsonNode items = Paths.at(written(), path);
            for (int i = 0; i < node.size(); i++) {
                String item = Paths.item(path, i);
                JsonNode given = items.get(i);
                lines.add(new Line(item, plain(given), origin(path)));
                node.get(i).properties().stream().filter(field -> !given.has(field.getKey())).forEach(field -> lines
                        .add(new Line(Paths.child(item, field.getKey()), plain(field.getValue()), Origin.DEFAULT)));
            }
        } else {
            lines.add(new Line(path, plain(node), origin(path)));
        }
    }

    private Origin origin(String path) {
        return !Paths.at(file, path).isMissingNode()
                ? Origin.FILE
                : !Paths.at(profile, path).isMissingNode() ? Origin.PROFILE : Origin.DEFAULT;
    }

    private static String plain(JsonNode node) {
        return node.toString().replace("\"", "");
    }
}
