package io.althing.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.files.EditedText;
import io.althing.registry.Blob;
import io.althing.registry.ModelName;
import io.althing.registry.VersionId;
import io.althing.serving.runtime.Examples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "version", mixinStandardHelpOptions = true, description = "Register versions of a model.")
final class VersionCommands {
    private static final String ONNX = "onnx";
    private static final List<String> JSON_FILES = List.of(ReferenceBlob.NAME, Examples.NAME);
    private static final Set<Integer> HOPELESS = Set.of(401, 404);
    private static final int WAIT_SECONDS = 3600;

    /** What a registration says beside the file. */
    static final class About {
        @Option(names = "--io-schema", paramLabel = "FILE", description = "JSON: {\"inputs\": [{\"name\", \"datatype\", \"shape\"}], \"outputs\": […]}; left out, what the model's file says")
        private Optional<Path> schema = Optional.empty();

        @Option(names = "--untried", description = "do not load the model and ask it here first, as where another server runs it")
        private boolean untried;

        @Option(names = "--lineage", paramLabel = "FILE", description = "JSON: where the version comes from")
        private Optional<Path> lineage = Optional.empty();

        @Option(names = "--reference-profile", paramLabel = "FILE", description = "what training showed, as `althing canary profile` writes it; the agent's /status compares requests with it")
        private Optional<Path> profile = Optional.empty();

        @Option(names = "--examples", paramLabel = "FILE", description = "JSON: {\"inputs\": rows, \"outputs\": what the library that trained the model answers}; compared now, and in every region before the version serves")
        private Optional<Path> examples = Optional.empty();

        @Option(names = "--metric", paramLabel = "NAME=VALUE", description = "a training metric; may be repeated")
        private Map<String, String> metrics = Map.of();

        @Option(names = "--parameter", paramLabel = "NAME=VALUE", description = "what the training was set to, such as its learning rate; may be repeated")
        private Map<String, String> parameters = Map.of();

        @Option(names = "--format", defaultValue = "onnx", description = "the file's format, recorded with the version and shown with it (default: ${DEFAULT-VALUE})")
        private String format = "onnx";

        @Option(names = "--description", defaultValue = "", description = "what it is, for people")
        private String description = "";

        /** The model, the files in which it keeps weights, and what training showed, by the names the version gives them. */
        private SortedMap<String, ArtifactFile> files(Path file, Consumer<String> warnings) {
            SortedMap<String, ArtifactFile> files = new TreeMap<>();
            if (!Files.isDirectory(file)) {
                ArtifactFile model = ArtifactFile.of(file);
                files.put(file.getFileName().toString(), model);
                if (format.equalsIgnoreCase(ONNX)) {
                    RegisteredModel.weights(file, warnings)
                            .forEach((name, weights) -> files.put(name, ArtifactFile.of(weights)));
                }
            } else if (tried()) {
                throw UserError.usage(file + " is a directory; name the ONNX file in it. If another server runs the"
                        + " model, give its --format, and all files of the directory are registered");
            } else {
                RegisteredModel.filesIn(file).forEach((name, part) -> files.put(name, ArtifactFile.of(part)));
            }
            profile.map(VersionCommands::checked)
                    .ifPresent(training -> files.put(ReferenceBlob.NAME, ArtifactFile.of(training)));
            examples.ifPresent(answers -> files.put(Examples.NAME, ArtifactFile.of(answers)));
            return files;
        }

        private boolean tried() {
            return !untried && format.equalsIgnoreCase(ONNX);
        }

        private JsonNode lineage() {
            JsonNode told = lineage.map(VersionCommands::lineageIn).orElseGet(JsonNodes::object);
            JsonNode known = told.path("parameters");
            if (told instanceof ObjectNode object && (known.isObject() || known.isMissingNode())) {
                ObjectNode all = object.putObject("parameters");
                known.properties().forEach(each -> all.put(each.getKey(),
                        each.getValue().isValueNode() ? each.getValue().asText() : each.getValue().toString()));
                parameters.forEach(all::put);
            }
            return told;
        }

        private RegisteredModel.Schemas schemas(ModelName model, VersionId version, Path file) {
            Optional<JsonNode> declared = schema.map(VersionCommands::json);
            if (tried()) {
                return RegisteredModel.tried(model, version, file, declared, examples);
            }
            examples.ifPresent(VersionCommands::needExamples);
            return declared.map(told -> new RegisteredModel.Schemas(told, told)).orElseThrow(() -> new UserError(
                    ExitCode.USAGE, "say with --io-schema what the model reads and writes, for it is not loaded here"));
        }
    }

    /** A file with the profile as agents read it: in UTF-8, without a byte order mark. */
    private static Path checked(Path file) {
        try {
            byte[] saved = Files.readAllBytes(file);
            byte[] plain = EditedText.of(saved).getBytes(StandardCharsets.UTF_8);
            ReferenceBlob.read(new RecordJson(), Blob.of(plain));
            if (Arrays.equals(saved, plain) && Files.isRegularFile(file)) {
                return file;
            }
            Path converted = Files.createTempFile("althing-profile-", ".json");
            converted.toFile().deleteOnExit();
            return Files.write(converted, plain);
        } catch (RecordJson.Problem | IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, file + " is no reference profile (" + e.getMessage()
                    + "); make one with `althing canary profile`", e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    @Command(description = "Store a model file in the first region that has a quorum and register it as a version; the other regions fetch it.")
    int register(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Parameters(paramLabel = "FILE", description = "the model, in ONNX form; with another --format or --untried also a directory") Path file,
            @Mixin About about,
            @Option(names = "--wait", description = "end only when a majority of the regions has the files, so that the version can be rolled out") boolean waits,
            @Option(names = "--timeout", paramLabel = "SECONDS", description = "with --wait: give up after so long (default: "
                    + WAIT_SECONDS + ")") Optional<Integer> timeout)
            throws InterruptedException {
        if (timeout.filter(seconds -> !waits || seconds < 0).isPresent()) {
            throw UserError.usage("--timeout needs --wait, and 0 or more seconds");
        }
        SortedMap<String, ArtifactFile> files = about.files(file, cluster::progress);
        if (!about.tried()) {
            files.values().forEach(part -> RegisteredModel.warnOfPointer(part.file(), cluster::progress));
        }
        RegisteredModel.Schemas schemas = about.schemas(model, version, file);
        if (about.tried() && about.examples.isEmpty()) {
            cluster.progress("warning: without --examples nothing checks that " + file + " answers as the library that"
                    + " trained it. Exporters get some settings wrong; docs/ONNX.md lists them and has a recipe");
        }
        Optional.ofNullable(files.get(ReferenceBlob.NAME)).filter(given -> about.profile.isPresent())
                .map(profile -> json(profile.file()).path("sketches").findValuesAsText("name"))
                .ifPresent(columns -> UncomparedColumns.warnings(columns, schemas.served()).forEach(cluster::progress));
        ObjectNode body = JsonNodes.object().put("version", version.value()).put("description", about.description);
        ArrayNode artifacts = body.putArray("artifacts");
        files.forEach((name, part) -> artifacts
                .add(part.as(name, JSON_FILES.contains(name) ? "json" : about.format)));
        RegisteredModel.requireRoom(artifacts);
        body.set("ioSchema", schemas.registered());
        body.set("lineage", about.lineage());
        body.set("metrics", JsonNodes.tree(about.metrics));
        ApiClient client = cluster.client("operator").connectedFirst();
        if (files.values().stream().anyMatch(ArtifactFile::isLarge)) {
            ApiResponse known = client.send(ApiRequest.get("/v1/models/" + model));
            if (HOPELESS.contains(known.status())) {
                known.orThrow();
            }
        }
        Map<ArtifactFile, String> holders = new LinkedHashMap<>();
        files.values().forEach(part -> holders.put(part, part.store(client, cluster::progress)));
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/versions", body)
                .withKey(UUID.randomUUID().toString());
        ApiResponse registered = client.need(call);
        gather(holders, registered.region(), client, cluster::progress);
        return cluster.print(waits
                ? ReadyVersion.await(client, registered.json(), Duration.ofSeconds(timeout.orElse(WAIT_SECONDS)),
                        cluster::progress)
                : registered.json(), Views::version);
    }

    /** Sends the files to the region that took the registration: one that was lost meanwhile cannot pass them on. */
    private static void gather(Map<ArtifactFile, String> holders, String region, ApiClient client,
            Consumer<String> progress) {
        List<ArtifactFile> elsewhere = holders.keySet().stream().filter(part -> !region.equals(holders.get(part)))
                .toList();
        if (elsewhere.isEmpty()) {
            return;
        }
        progress.accept(region + " has registered the version; sending it the files that another region took");
        try {
            elsewhere.forEach(part -> part.store(client.only(region), progress));
        } catch (UserError e) {
            progress.accept("warning: the version stays pending while no region that has a quorum holds its files."
                    + " To send one again: althing artifact put FILE\n  " + region + ": " + e.text());
        }
    }

    @Command(description = "List the versions of a model, the newest first.")
    int list(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model) {
        return cluster.print(
                Listing.newestFirst(cluster.readerOf(model), "/v1/models/" + model + "/versions", "createdAt"),
                Views::versions);
    }

    @Command(description = "Show a version: its files, inputs and outputs, metrics, and where it comes from.")
    int show(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version) {
        return cluster.print(cluster.reader().need(ApiRequest.get("/v1/models/" + model + "/versions/" + version)),
                Views::wholeVersion);
    }

    @Command(name = "lift-quarantine", description = "Let a version that failed be rolled out again, and be returned to by rollbacks.")
    int liftQuarantine(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Option(names = "--reason", required = true, description = "why; kept in the audit log") String reason) {
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/versions/" + version + "/lift-quarantine",
                JsonNodes.object().put("reason", reason)).withKey(UUID.randomUUID().toString());
        return cluster.print(cluster.client("operator").need(call), Views::version);
    }

    /** As Python writes it: parameters may be NaN, and a field that is null is left out. */
    private static JsonNode lineageIn(Path file) {
        if (!(jsonWithNaN(file) instanceof ObjectNode fields)) {
            throw UserError.usage(file + " holds no lineage; write an object such as {\"trainer\": \"xgboost\"}");
        }
        return fields.removeNulls();
    }

    private static JsonNode jsonWithNaN(Path file) {
        return json(file, JsonNodes.mapper().reader().with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS));
    }

    /** What can be checked of examples without the model. */
    private static void needExamples(Path file) {
        if (file.toFile().length() > Examples.LARGEST) {
            throw UserError.usage(file + " is larger than the " + (Examples.LARGEST >> 20)
                    + " MiB of examples that agents read; write fewer rows");
        }
        JsonNode examples = jsonWithNaN(file);
        if (examples.path("inputs").isEmpty() || examples.path("outputs").isEmpty()) {
            throw UserError.usage(file + " holds no examples; write {\"inputs\": rows, \"outputs\": answers}");
        }
    }

    private static JsonNode json(Path file) {
        return json(file, JsonNodes.mapper().reader());
    }

    private static JsonNode json(Path file, ObjectReader reader) {
        try {
            JsonNode tree = reader.readTree(EditedText.read(file));
            if (tree.isMissingNode() || tree.isNull()) {
                throw UserError.usage(file + " is empty; write a JSON object into it, or leave its option out");
            }
            return tree;
        } catch (JsonProcessingException e) {
            throw new UserError(ExitCode.USAGE, file + ", line " + e.getLocation().getLineNr() + ": "
                    + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }
}
