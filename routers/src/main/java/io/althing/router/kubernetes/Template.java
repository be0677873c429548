package io.althing.router.kubernetes;

import io.althing.registry.ModelVersion;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Sha256;
import io.althing.serving.route.WorkloadNames;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The user's manifests for a version's workload. The agent adds names, labels, selectors and the way to the files. Pure once it is read. */
record Template(List<ObjectNode> objects) {
    /** Stands for what an object serves; one that has another is made anew. */
    static final String CONTENT = "althing.io/content";
    static final String DIRECTORY = "/mnt/models";
    static final String USUAL_IMAGE = "curlimages/curl:8.23.0";

    private static final String FILES = "althing-files";
    private static final int USER = 65_532;
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Pattern VARIABLE = Pattern.compile("\\$(name|model|version|reference|directory|file)\\b");
    /** The pod's own spec has the digest of the list, and the list those of the files. The pin stands in for an authority: curl checks it before it sends the key. */
    private static final String FETCH = """
            set -eu
            get() { curl --fail --silent --show-error --insecure --pinnedpubkey "$PIN" "$FILES/$1"; }
            sums=$(get SHA256SUMS)
            [ "$(printf '%s\\n' "$sums" | sha256sum)" = "$SHA256  -" ] || { echo "the list of files has another digest" >&2; exit 1; }
            printf '%s\\n' "$sums" | while IFS= read -r line; do
              file=${line#*  }
              mkdir -p "${file%/*}"
              get "${line%% *}" >"$file"
            done
            printf '%s\\n' "$sums" | sha256sum -c
            """;

    /** @param address of the version's files, with their key */
    record Fetch(String address, String pin, String image) {}

    /** @throws IOException if it cannot be read, or describes no workload */
    static Template read(Path file) throws IOException {
        try {
            return of(Files.readString(file));
        } catch (IOException e) {
            throw new IOException("the template " + file + " cannot be read: " + e, e);
        } catch (JacksonException | IllegalArgumentException e) {
            throw new IOException("the template " + file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** @throws IllegalArgumentException if it describes no workload */
    static Template of(String yaml) {
        List<JsonNode> documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml).readAll().stream()
                .filter(document -> document != null && !document.isNull() && !document.equals(YAML.stringNode("")))
                .toList();
        List<Kind> kinds = documents.stream().map(Kind::of).toList();
        if (kinds.stream().anyMatch(kind -> kind.apiVersion().isEmpty() || kind.name().isEmpty())
                || kinds.stream().distinct().count() < kinds.size()) {
            throw new IllegalArgumentException(
                    "each of its documents needs an apiVersion, and a kind that no other has");
        }
        if (kinds.contains(Kind.INFERENCE_SERVICE) == kinds.containsAll(List.of(Kind.DEPLOYMENT, Kind.SERVICE))) {
            throw new IllegalArgumentException(
                    "it needs either a Deployment and a Service, or an InferenceService; it has " + kinds);
        }
        return new Template(documents.stream().map(ObjectNode.class::cast).toList());
    }

    List<Kind> kinds() {
        return objects.stream().map(Kind::of).toList();
    }

    static boolean sameContent(JsonNode one, JsonNode other) {
        return Cluster.annotation(one, CONTENT).equals(Cluster.annotation(other, CONTENT));
    }

    /** Whether a reference is something to run, such as an image, and not a server's name for the version. */
    boolean runsReference() {
        return objects.toString().contains("$reference");
    }

    boolean isKServe() {
        return kinds().contains(Kind.INFERENCE_SERVICE);
    }

    /**
     * The objects of one version.
     *
     * @param fetch empty for a version without files
     * @throws ModelLoadException if the template names what the version does not have
     */
    List<ObjectNode> of(ModelVersion version, Optional<String> reference, Optional<Fetch> fetch)
            throws ModelLoadException {
        Map<String, String> values = values(version, reference);
        Optional<String> lacking = VARIABLE.matcher(objects.toString()).results().map(MatchResult::group)
                .filter(variable -> !values.containsKey(variable)).findFirst();
        if (lacking.isPresent()) {
            throw new ModelLoadException(version.model(), version.version(), "its template names " + lacking.get()
                    + "; register a version with " + (lacking.get().equals("$reference") ? "--reference" : "files"));
        }
        String content = Sha256.of(reference + " " + fetch.map(Fetch::address)).value();
        return objects.stream().map(object -> completed((ObjectNode) filled(object, values), version, content, fetch))
                .toList();
    }

    private static Map<String, String> values(ModelVersion version, Optional<String> reference) {
        Map<String, String> values = new HashMap<>(Map.of("$name", WorkloadNames.of(version.model(), version.version()),
                "$model", version.model().value(), "$version", version.version().value()));
        reference.ifPresent(text -> values.put("$reference", text));
        List<String> files = version.artifacts().stream().map(Artifact::name).toList();
        if (!files.isEmpty()) {
            values.put("$directory", DIRECTORY);
            values.put("$file", DIRECTORY + "/" + files.stream().filter(name -> name.matches(".*\\.(onnx|gguf)"))
                    .findFirst().or(() -> files.stream().filter(name -> !name.equals(Examples.NAME)).findFirst())
                    .orElseGet(files::getFirst));
        }
        return values;
    }

    /** Values go into strings that are parsed already, so none can change the manifest's structure. */
    private static JsonNode filled(JsonNode node, Map<String, String> values) {
        if (node.isString()) {
            return YAML.stringNode(VARIABLE.matcher(node.stringValue())
                    .replaceAll(variable -> Matcher.quoteReplacement(values.getOrDefault(variable.group(), ""))));
        }
        if (node.isArray()) {
            return JsonNodeFactory.instance.arrayNode()
                    .addAll(node.valueStream().map(one -> filled(one, values)).toList());
        }
        if (node.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            node.forEachEntry((field, value) -> copy.set(field, filled(value, values)));
            return copy;
        }
        return node;
    }

    private static ObjectNode completed(ObjectNode object, ModelVersion version, String content,
            Optional<Fetch> fetch) {
        String name = WorkloadNames.of(version.model(), version.version());
        ObjectNode selector = object.objectNode().put(WorkloadNames.WORKLOAD, name);
        ObjectNode labels = selector.deepCopy().put(WorkloadNames.MODEL, WorkloadNames.of(version.model())).put(
                WorkloadNames.VERSION,
                WorkloadNames.of(version.version()));
        object.withObject("/metadata").put("name", name).remove("namespace");
        object.withObject("/metadata/labels").setAll(labels);
        object.withObject("/metadata/annotations").put(CONTENT, content);
        Kind kind = Kind.of(object);
        if (kind.equals(Kind.DEPLOYMENT)) {
            object.withObject("/spec").putObject("selector").set("matchLabels", selector);
            object.withObject("/spec/template/metadata/labels").setAll(labels);
            fetch.ifPresent(way -> addFiles(object.withObject("/spec/template/spec"), version, way));
        } else if (kind.equals(Kind.SERVICE)) {
            object.withObject("/spec").set("selector", selector);
        } else if (kind.equals(Kind.INFERENCE_SERVICE)) {
            object.withObject("/spec/predictor/labels").setAll(labels);
            fetch.ifPresent(way -> object.withObject("/spec/predictor/model").put("storageUri",
                    way.address() + "/" + FileServer.ARCHIVE));
        }
        return object;
    }

    /** The container passes the restricted Pod Security Standard, and has the resources that a quota asks for. */
    private static void addFiles(ObjectNode pod, ModelVersion version, Fetch fetch) {
        ObjectNode mount = pod.objectNode().put("name", FILES).put("mountPath", DIRECTORY);
        ArrayNode first = pod.withArray("/initContainers");
        for (JsonNode containers : List.of(first, pod.path("containers"))) {
            containers.forEach(container -> container.withArray("/volumeMounts").add(mount.deepCopy()));
        }
        if (pod.path("volumes").valueStream().noneMatch(volume -> volume.path("name").asString("").equals(FILES))) {
            pod.withArray("/volumes").addObject().put("name", FILES).putObject("emptyDir");
        }
        ObjectNode container = first.insertObject(0).put("name", FILES).put("image", fetch.image())
                .put("workingDir", DIRECTORY).put("terminationMessagePolicy", "FallbackToLogsOnError");
        container.putArray("command").add("sh").add("-c").add(FETCH);
        ArrayNode env = container.putArray("env");
        env.addObject().put("name", "FILES").put("value", fetch.address());
        env.addObject().put("name", "PIN").put("value", fetch.pin());
        env.addObject().put("name", "SHA256").put("value", Sha256.of(FileServer.sums(version)).value());
        container.putArray("volumeMounts").add(mount);
        container.withObject("/resources/requests").put("cpu", "100m").put("memory", "32Mi");
        container.withObject("/resources/limits").put("cpu", "2").put("memory", "256Mi");
        ObjectNode security = container.putObject("securityContext").put("runAsNonRoot", true)
                .put("allowPrivilegeEscalation", false).put("readOnlyRootFilesystem", true);
        if (pod.at("/securityContext/runAsUser").asLong(0) == 0) {
            security.put("runAsUser", USER);
        }
        security.putObject("capabilities").putArray("drop").add("ALL");
        security.putObject("seccompProfile").put("type", "RuntimeDefault");
    }
}
