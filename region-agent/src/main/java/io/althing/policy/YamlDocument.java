package io.althing.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.files.EditedText;
import io.althing.registry.policy.PolicyRanges;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** One YAML 1.2 document as a JSON tree, with the line of every field. Numbers keep their decimals exactly. */
final class YamlDocument {
    static final int MOST_BYTES = 256 * 1024;
    private static final String NO_POLICY = "does not hold a policy; begin with apiVersion, kind, metadata and spec";
    private static final int MOST_NODES = 20_000;
    private static final int DEEPEST = 32;
    private static final int LONGEST_NUMBER = 40;
    private static final JsonNodeFactory JSON = new JsonNodeFactory(true);

    private final String file;
    private final String source;
    private final Map<String, Integer> lines = new HashMap<>();
    private final List<PolicyFault> faults = new ArrayList<>();
    private JsonNode tree = JSON.objectNode();
    private int nodes;
    private boolean tooLarge;

    private YamlDocument(String file) {
        this(file, "");
    }

    private YamlDocument(String file, String source) {
        this.file = file;
        this.source = source;
    }

    /** Reads the one document in the bytes; what cannot be read is among {@link #faults()}. */
    static YamlDocument parse(String file, byte[] bytes) {
        List<YamlDocument> all = parseAll(file, bytes);
        return all.size() == 1
                ? all.getFirst()
                : all.get(1).refused("holds more than one YAML document; keep one per file");
    }

    /** Reads every document in the bytes; there is at least one. */
    static List<YamlDocument> parseAll(String file, byte[] bytes) {
        var documents = new ArrayList<YamlDocument>();
        if (bytes.length > MOST_BYTES) {
            return List.of(new YamlDocument(file)
                    .refused("is longer than a policy file may be, " + MOST_BYTES + " bytes"));
        }
        try {
            // each document may begin with a byte order mark, as where files were joined
            compose(file, EditedText.of(bytes).replace("\n\ufeff", "\n"), documents);
        } catch (IOException _) {
            return List.of(new YamlDocument(file).refused("is not UTF-8 text; save it as UTF-8"));
        }
        return documents;
    }

    private YamlDocument refused(String problem) {
        fault(lines.getOrDefault("", 0), "", "", problem);
        return this;
    }

    private static void compose(String file, String text, List<YamlDocument> documents) {
        var broken = new YamlDocument(file);
        try {
            for (Node root : YamlText.compose(file, text)) {
                if (root instanceof ScalarNode nothing && nothing.getValue().isEmpty()) {
                    continue;
                }
                var document = new YamlDocument(file, text);
                documents.add(document);
                document.take(root);
            }
            if (documents.isEmpty()) {
                documents.add(broken.refused(NO_POLICY));
            }
        } catch (MarkedYamlEngineException e) {
            broken.fault(e.getProblemMark().map(m -> m.getLine() + 1).orElse(0), "", "",
                    "is not well-formed YAML: " + e.getProblem() + e.getProblemMark()
                            .map(m -> " in column " + (m.getColumn() + 1)).orElse("") + YamlText.hint(text, e));
            documents.add(0, broken);
        } catch (ReaderException e) {
            broken.fault(YamlText.line(text, e), "", "", YamlText.problem(e));
            documents.add(0, broken);
        } catch (YamlEngineException e) {
            documents.add(0, broken.refused("cannot be read: " + e.getMessage()));
        }
    }

    private void take(Node root) {
        if (root instanceof MappingNode) {
            tree = convert(root, "", 0);
        } else {
            fault(line(root), "", "", NO_POLICY);
        }
    }

    private JsonNode convert(Node node, String path, int depth) {
        nodes++;
        if (depth > DEEPEST || nodes > MOST_NODES) {
            if (!tooLarge) {
                tooLarge = true;
                fault(line(node), path, "", "is nested too deeply or too large; a policy needs neither");
            }
            return JSON.nullNode();
        }
        lines.putIfAbsent(path, line(node));
        return switch (node) {
            case MappingNode mapping -> mapping(mapping, path, depth);
            case SequenceNode sequence -> {
                var array = JSON.arrayNode();
                for (int i = 0; i < sequence.getValue().size(); i++) {
                    array.add(convert(sequence.getValue().get(i), Paths.item(path, i), depth + 1));
                }
                yield array;
            }
            case ScalarNode scalar -> scalar(scalar, path);
            default -> {
                fault(line(node), path, "", "uses a YAML feature that policies do not have");
                yield JSON.nullNode();
            }
        };
    }

    private ObjectNode mapping(MappingNode mapping, String path, int depth) {
        ObjectNode object = JSON.objectNode();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                fault(line(entry.getKeyNode()), path, "", "has a field name that is not a plain word");
                continue;
            }
            String child = Paths.child(path, key.getValue());
            if (object.has(key.getValue())) {
                fault(line(key), child, "", "is given twice; keep one of them");
                continue;
            }
            lines.put(child, line(key));
            object.set(key.getValue(), convert(entry.getValueNode(), child, depth + 1));
        }
        return object;
    }

    private JsonNode scalar(ScalarNode scalar, String path) {
        String text = scalar.getValue();
        Tag tag = scalar.getTag();
        if (tag.equals(Tag.NULL)) {
            return JSON.nullNode();
        }
        if (text.codePoints().anyMatch(sign -> Character.getType(sign) == Character.SURROGATE)) {
            fault(line(scalar), path, "",
                    "has half of a character, an escape from \\ud800 to \\udfff without its pair; remove it");
        } else if (tag.equals(Tag.ENV_TAG)) {
            fault(line(scalar), path, text,
                    "is a variable, and none is filled in here; write its value, or put it in quotes");
        } else if (tag.getValue().startsWith("!")) {
            fault(line(scalar), path, tag.getValue() + " " + text,
                    "begins with !, which YAML takes for a mark; put the value in quotes");
        }
        if (tag.equals(Tag.BOOL)) {
            return JSON.booleanNode(Boolean.parseBoolean(text));
        }
        try {
            if (tag.equals(Tag.INT) && text.length() <= LONGEST_NUMBER) {
                return integer(text);
            }
            if (tag.equals(Tag.FLOAT) && text.length() <= LONGEST_NUMBER) {
                BigDecimal number = new BigDecimal(text);
                if (PolicyRanges.written(number)) {
                    return JSON.numberNode(number);
                }
                fault(line(scalar), path, text,
                        "is far outside of every range that a policy has; write another number, or put a name in quotes");
            }
        } catch (NumberFormatException e) {
            return JSON.textNode(text);
        }
        return JSON.textNode(text);
    }

    private static JsonNode integer(String text) {
        BigInteger value = switch (text.substring(0, Math.min(2, text.length()))) {
            case "0x" -> new BigInteger(text.substring(2), 16);
            case "0o" -> new BigInteger(text.substring(2), 8);
            default -> new BigInteger(text);
        };
        return value.bitLength() < Long.SIZE ? JSON.numberNode(value.longValue()) : JSON.numberNode(value);
    }

    private static int line(Node node) {
        return node.getStartMark().map(m -> m.getLine() + 1).orElse(0);
    }

    private void fault(int line, String field, String value, String problem) {
        faults.add(new PolicyFault(file, line, field, value, problem));
    }

    String file() {
        return file;
    }

    JsonNode tree() {
        return tree;
    }

    List<PolicyFault> faults() {
        return List.copyOf(faults);
    }

    /** A fault of a field, at its line or, if the file does not name it, at the line of what encloses it. */
    PolicyFault faultAt(String field, String problem) {
        JsonNode value = Paths.at(tree, field);
        return new PolicyFault(file, lineOf(field), field, Paths.show(value),
                problem + (value.isValueNode() ? YamlText.cutValue(source, lineOf(field)) : ""));
    }

    private int lineOf(String field) {
        String path = field;
        while (!path.isEmpty() && !lines.containsKey(path)) {
            path = Paths.parent(path);
        }
        return path.isEmpty() ? 0 : lines.getOrDefault(path, 0);
    }
}
