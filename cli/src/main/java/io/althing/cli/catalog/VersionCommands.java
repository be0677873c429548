package io.althing.cli.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.VersionStatus;
import io.althing.catalog.Condition;
import io.althing.cli.artifact.RegisteredModel;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.FormerNames;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ArtifactFile;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.RateLimit;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.files.EditedText;
import io.althing.history.Names;
import io.althing.registry.Dependency;
import io.althing.registry.ModelVersion;
import io.althing.registry.VersionRef;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.catalog.Alias;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.openai.Preset;
import io.althing.serving.runtime.ExampleSettings;
import io.althing.serving.runtime.Examples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "version", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "Register, find, change and delete versions of models.")
public final class VersionCommands {
    private static final String ONNX = "onnx";
    private static final List<String> JSON_FILES = List.of(ReferenceBlob.NAME, Examples.NAME);
    private static final Set<Integer> HOPELESS = Set.of(401, 404);
    private static final String SEARCH = "/v1/search/versions";
    private static final int WAIT_SECONDS = 3600;

    /** What a registration says beside the file. */
    static final class About {
        @Spec(Spec.Target.MIXEE)
        private CommandSpec command = CommandSpec.create();

        @Option(names = "--io-schema", paramLabel = "FILE", description = "JSON: {\"inputs\": [{\"name\", \"datatype\", \"shape\"}], \"outputs\": […]}; left out, what the model's file says")
        private Optional<Path> schema = Optional.empty();

        @Option(names = "--untried", description = "skip the trial run on this machine, as for a model that another server runs")
        private boolean untried;

        @Mixin
        private LineageOptions lineage = new LineageOptions();

        @Option(names = "--reference-profile", paramLabel = "FILE", description = "a profile of the training data, as `althing canary profile` writes it; the agent's /status compares requests with it")
        private Optional<Path> profile = Optional.empty();

        @Option(names = "--examples", paramLabel = "FILE", description = "JSON: {\"inputs\": rows, \"outputs\": what the library that trained the model answers}; compared now, and in every region before the version serves")
        private Optional<Path> examples = Optional.empty();

        @Option(names = "--metric", paramLabel = "NAME=VALUE", description = "a training metric; repeat the option for each")
        private Map<String, String> metrics = Map.of();

        @Option(names = "--format", description = "the file's format, recorded with the version and shown with it (default: gguf for *.gguf, json for chat.json, else onnx)")
        private Optional<String> givenFormat = Optional.empty();

        @Option(names = "--reference", paramLabel = "NAME", description = "in place of FILE: what the model's server knows the version by, such as a model name or an image")
        private Optional<String> reference = Optional.empty();

        @Option(names = "--description", defaultValue = "", description = "a description of it")
        private String description = "";

        private String format(Path file) {
            return givenFormat.orElseGet(
                    () -> file.toString().endsWith(".gguf") ? "gguf" : file.endsWith(Preset.FILE) ? "json" : ONNX);
        }

        /** A registration without its files and tensors. */
        private ObjectNode body(VersionId version) {
            ObjectNode body = JsonNodes.object().put("version", version.value()).put("description", description);
            body.set("lineage", lineage.json());
            ObjectNode figures = body.putObject("metrics");
            metrics.forEach((name, value) -> figures.put(name.strip(), value.strip()));
            return body;
        }

        /** The model, the files in which it keeps weights, and what training showed, by the names the version gives them. */
        private SortedMap<String, ArtifactFile> files(Path file, Consumer<String> warnings) {
            SortedMap<String, ArtifactFile> files = new TreeMap<>();
            if (!Files.isDirectory(file)) {
                ArtifactFile model = ArtifactFile.of(file);
                files.put(file.getFileName().toString(), model);
                if (format(file).equalsIgnoreCase(ONNX)) {
                    RegisteredModel.weights(file, warnings)
                            .forEach((name, weights) -> files.put(name, ArtifactFile.of(weights)));
                }
            } else if (tried(file)) {
                throw UserError.usage(file + " is a directory; name the ONNX file in it. If another server runs the"
                        + " model, give its --format, and all files of the directory are registered");
            } else {
                RegisteredModel.filesIn(file).forEach((name, part) -> files.put(name, ArtifactFile.of(part)));
            }
            if (examples.isPresent() && file.endsWith(Examples.NAME)) {
                throw UserError
                        .usage("the examples are stored as " + Examples.NAME + "; give the model's file another name");
            }
            profile.map(VersionCommands::checked)
                    .ifPresent(training -> files.put(ReferenceBlob.NAME, ArtifactFile.of(training)));
            examples.ifPresent(answers -> files.put(Examples.NAME, ArtifactFile.of(answers)));
            return files;
        }

        private Stream<String> warnings() {
            return Stream.of(repeated("--metric"), repeated("--parameter"), metrics.entrySet().stream()
                    .filter(metric -> Condition.number(metric.getValue().strip()).isEmpty())
                    .map(metric -> "warning: the metric " + metric.getKey() + " is '" + metric.getValue()
                            + "', which searches cannot compare; give one finite number with each --metric"),
                    lineage.warnings()).flatMap(each -> each);
        }

        private void needNames(String option) {
            if (command.findOption(option).originalStringValues().stream()
                    .anyMatch(pair -> pair.strip().startsWith("="))) {
                throw UserError.usage(option + " has a value without a name; write NAME=VALUE");
            }
        }

        private Stream<String> repeated(String option) {
            List<String> names = command.findOption(option).originalStringValues().stream().distinct()
                    .map(pair -> pair.split("=", 2)[0].strip()).toList();
            return names.stream().distinct().filter(name -> names.indexOf(name) != names.lastIndexOf(name))
                    .map(name -> "warning: " + option + " gives " + name + " several values; only the last is kept");
        }

        private boolean tried(Path file) {
            return !untried && format(file).equalsIgnoreCase(ONNX);
        }

        private RegisteredModel.Schemas schemas(ModelName model, VersionId version, Path file) {
            Optional<JsonNode> declared = schema.map(VersionCommands::json);
            if (tried(file)) {
                return RegisteredModel.tried(model, version, file, declared, examples);
            }
            examples.ifPresent(VersionCommands::needExamples);
            return declared.or(() -> Optional.of(noTensors()).filter(_ -> !IoSchema.isNeededBy(format(file))))
                    .map(told -> new RegisteredModel.Schemas(told, told)).orElseThrow(() -> new UserError(
                            ExitCode.USAGE,
                            "say with --io-schema what the model reads and writes, for it is not loaded here"));
        }
    }

    private static JsonNode noTensors() {
        return JsonNodes.object().<ObjectNode>set("inputs", JsonNodes.mapper().createArrayNode()).set("outputs",
                JsonNodes.mapper().createArrayNode());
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

    @Command(description = "Store a model file in the first region that has a quorum and register it as a version; the other regions fetch it. With --reference, register a version that has no files.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "1:refused; or registered, but not ready in time (rule registered-not-ready). Then do not repeat it: `althing version show` tells when it is ready",
            "2:a file is wrong, also one that crashes ONNX Runtime"})
    int register(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Parameters(paramLabel = "FILE", arity = "0..1", description = "the model; with another --format than onnx, or --untried, also a directory") Optional<Path> given,
            @Mixin About about,
            @Option(names = "--wait", description = "end only when a majority of the regions has the files, so that the version can be rolled out (default)") boolean wait,
            @Option(names = "--no-wait", description = "end at once; the files may be on one disk then") boolean noWait,
            @Option(names = "--timeout", paramLabel = "SECONDS", description = "give up waiting after so long (default: "
                    + WAIT_SECONDS + ")") Optional<Integer> timeout)
            throws InterruptedException {
        if (noWait && (wait || timeout.isPresent())) {
            throw UserError.usage("--no-wait goes with neither --wait nor --timeout");
        }
        if (timeout.filter(seconds -> seconds < 0).isPresent()) {
            throw UserError.usage("--timeout needs 0 or more seconds");
        }
        Stream.of("--metric", "--parameter").forEach(about::needNames);
        if (given.isPresent() == about.reference.isPresent()) {
            throw UserError.usage("give either the model's FILE or --reference NAME");
        }
        if (given.isEmpty()) {
            return registerReference(cluster, model, version, about);
        }
        Path file = given.get();
        SortedMap<String, ArtifactFile> files = about.files(file, cluster::progress);
        if (!about.tried(file)) {
            files.values().forEach(part -> RegisteredModel.warnOfPointer(part.file(), cluster::progress));
        }
        about.warnings().forEach(cluster::progress);
        RegisteredModel.Schemas schemas = about.schemas(model, version, file);
        RegisteredModel.warning(schemas.registered()).ifPresent(cluster::progress);
        if (about.tried(file) && about.examples.isEmpty()) {
            cluster.progress("warning: without --examples nothing checks that " + file + " answers as the library that"
                    + " trained it. Exporters get some settings wrong; docs/guides/onnx.md lists them and has a recipe");
        }
        Optional.ofNullable(files.get(ReferenceBlob.NAME)).filter(_ -> about.profile.isPresent())
                .map(profile -> json(profile.file()).path("sketches").findValuesAsText("name"))
                .ifPresent(columns -> UncomparedColumns.warnings(columns, schemas.served()).forEach(cluster::progress));
        ObjectNode body = about.body(version);
        ArrayNode artifacts = body.putArray("artifacts");
        files.forEach((name, part) -> artifacts
                .add(part.as(name, JSON_FILES.contains(name) ? "json" : about.format(file))));
        RegisteredModel.requireRoom(artifacts);
        body.set("ioSchema", schemas.registered());
        ApiClient client = cluster.client("operator").connectedFirst();
        boolean large = files.values().stream().anyMatch(ArtifactFile::isLarge);
        if (large) {
            ApiResponse known = client.send(ApiRequest.get("/v1/models/" + model));
            if (HOPELESS.contains(known.status())) {
                known.orThrow();
            }
        }
        Supplier<ApiClient> followed = cluster.following(client);
        var supply = new FileSupply(followed, cluster::progress);
        // the node refuses a name that is taken without its files
        boolean taken = large && client.send(ApiRequest.get("/v1/models/" + model + "/versions/" + version)).ok();
        if (!taken) {
            files.values().forEach(part -> supply.store(part, client));
        }
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/versions", body)
                .withKey(UUID.randomUUID().toString());
        ApiResponse registered = new RateLimit().outlast(() -> client.need(call));
        if (taken) {
            files.values().forEach(part -> supply.store(part, client));
        }
        supply.sendTo(registered);
        Decoded<VersionStatus> made = registered.decoded(VersionStatus.class);
        return cluster.print(noWait
                ? made
                : ReadyVersion.await(followed, made, Duration.ofSeconds(timeout.orElse(WAIT_SECONDS)),
                        cluster::progress, supply::sendTo),
                CatalogViews::version);
    }

    private static int registerReference(ClusterOptions cluster, ModelName model, VersionId version, About about) {
        if (about.examples.isPresent() || about.profile.isPresent() || about.givenFormat.isPresent()) {
            throw UserError
                    .usage("a reference has no files, so it takes no --examples, --reference-profile or --format");
        }
        about.warnings().forEach(cluster::progress);
        ObjectNode body = about.body(version).put("reference", about.reference.orElseThrow());
        about.schema.map(VersionCommands::json).ifPresent(declared -> {
            RegisteredModel.warning(declared).ifPresent(cluster::progress);
            body.set("ioSchema", declared);
        });
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/versions", body)
                .withKey(UUID.randomUUID().toString());
        return cluster.print(cluster.client("operator").connectedFirst().need(call), VersionStatus.class,
                CatalogViews::version);
    }

    @Command(description = "List the versions of a model or of all models, or those that meet all the given conditions.")
    int list(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "MODEL", arity = "0..1", description = "only this model's versions (default: all models)") Optional<ModelName> model,
            @Mixin SearchOptions.OfVersions options) {
        SearchOptions.Query query = options.query();
        String none = query.isEmpty() ? CatalogViews.NO_VERSIONS : "no version matches";
        if (model.isEmpty()) {
            return cluster.printItems(query.found(cluster.reader(), SEARCH, cluster.json()), VersionStatus.class,
                    (versions, out) -> CatalogViews.versionsOfModels(versions, none, out));
        }
        ApiClient client = cluster.readerOf(model.get());
        return cluster.printItems(query.isEmpty()
                ? Listing.newestFirst(client, "/v1/models/" + model.get() + "/versions", "createdAt", cluster.json())
                : query.one("model", model.map(ModelName::value), ModelName::new).found(client, SEARCH, cluster.json()),
                VersionStatus.class, (versions, out) -> CatalogViews.versions(versions, none, out));
    }

    @Command(description = "Show a version: its stages, tags, files, inputs and outputs, metrics, what it is made of and what is made from it.")
    int show(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version) {
        ApiClient client = cluster.reader();
        String path = "/v1/models/" + model + "/versions/" + version;
        Decoded<VersionStatus> stored = client.need(ApiRequest.get(path)).decoded(VersionStatus.class);
        ModelVersion row = stored.value().row();
        Names names = FormerNames.of(client, model);
        Decoded<VersionStatus> found = names.former(row).isEmpty() ? stored : listed(client, row).orElse(stored);
        var whole = (ObjectNode) found.json();
        Answers.items(VersionRef.class, Listing.first(client, path + "/children", Integer.MAX_VALUE, false)).stream()
                .map(child -> child.version().value()).forEach(whole.putArray("children")::add);
        if (found.value().hasDependents().isPresent()) {
            Answers.items(VersionRef.class, Listing.all(client, SEARCH + "?model=" + model + "&base=" + version, false))
                    .forEach(micro -> whole.withArrayProperty("microVersions").add(micro.version().value()));
            Answers.items(VersionRef.class,
                    Listing.all(client, SEARCH + "?component=" + Dependency.on(model, version), false))
                    .forEach(user -> whole.withArrayProperty("componentOf")
                            .add(Dependency.on(user.model(), user.version()).value()));
        }
        return cluster.print(found, (shown, out) -> CatalogViews.wholeVersion(shown,
                Answers.read(CatalogViews.Offspring.class, whole), parent(client, row, names), out));
    }

    /** Only lists and searches have the stages that a version reached under a former name. */
    private static Optional<Decoded<VersionStatus>> listed(ApiClient client, ModelVersion row) {
        return Answers.items(Listing.all(client, SEARCH + "?model=" + row.model() + "&name=" + row.version()))
                .map(item -> new Decoded<>(Answers.read(VersionStatus.class, item), item))
                .filter(item -> item.value().row().version().equals(row.version())).findFirst();
    }

    private static Optional<String> parent(ApiClient client, ModelVersion child, Names names) {
        return names.parentWords(child, name -> Answers
                .find(client, "/v1/models/" + child.model() + "/versions/" + name, VersionStatus.class)
                .map(VersionStatus::row));
    }

    @Command(description = "Change a version's description. Its files, inputs, outputs, metrics and lineage never change.")
    int edit(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Option(names = "--description", required = true, paramLabel = "TEXT", description = "the new description; '' removes it") String description) {
        return cluster.print(
                CatalogChanges.of(cluster, model, version).edit(JsonNodes.object().put("description", description)),
                VersionStatus.class, CatalogViews::edited);
    }

    @Command(description = "Set tags of a version; its other tags stay.")
    int tag(@Mixin ClusterOptions cluster, @Parameters(index = "0", paramLabel = "MODEL") ModelName model,
            @Parameters(index = "1", paramLabel = "VERSION") VersionId version,
            @Parameters(index = "2..*", arity = "1..*", paramLabel = "KEY=VALUE", description = "the tags to set") Map<String, String> tags) {
        return cluster.print(CatalogChanges.of(cluster, model, version).tag(tags), VersionStatus.class,
                CatalogViews::edited);
    }

    @Command(description = "Remove tags of a version.")
    int untag(@Mixin ClusterOptions cluster, @Parameters(index = "0", paramLabel = "MODEL") ModelName model,
            @Parameters(index = "1", paramLabel = "VERSION") VersionId version,
            @Parameters(index = "2..*", arity = "1..*", paramLabel = "KEY", description = "the keys of the tags; if one does not exist, none is removed") List<String> keys) {
        return cluster.print(CatalogChanges.of(cluster, model, version).untag(keys), VersionStatus.class,
                CatalogViews::edited);
    }

    @Command(description = "Mark a version as staged, or as in training again. This changes nothing that is served; the other stages follow from rollouts.")
    int stage(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Parameters(paramLabel = "STAGE", arity = "0..1", defaultValue = "staged", description = "staged (default) or training") String stage) {
        String word = stage.toLowerCase(Locale.ROOT);
        if (!List.of("staged", "training").contains(word)) {
            throw UserError.usage("'" + stage + "' cannot be set; give staged or training. The other stages follow from"
                    + " what regions serve: althing rollout start " + model + " " + version);
        }
        return cluster.print(CatalogChanges.of(cluster, model, version).stage(word), VersionStatus.class,
                CatalogViews::edited);
    }

    @Command(description = "Rename a version that no region serves or may return to. Its aliases follow.")
    int rename(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version, @Parameters(paramLabel = "NEW_NAME") VersionId to) {
        CatalogChanges changes = CatalogChanges.of(cluster, model, version);
        ApiResponse renamed = changes.rename(to.value());
        return cluster.print(renamed,
                (json, out) -> out.println("renamed " + model + " " + version + " to " + to));
    }

    @Command(description = "Delete a version that no region serves or may return to, with its aliases and tags. This cannot be undone. Its rollouts and audit entries stay.")
    int delete(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Option(names = "--reason", defaultValue = "", paramLabel = "TEXT", description = "why; kept in the audit log") String reason) {
        CatalogChanges changes = CatalogChanges.of(cluster, model, version);
        ObjectNode deletion = JsonNodes.object().put("model", model.value()).put("version", version.value());
        List<String> tags = changes.tags();
        List<AliasName> aliases = changes.aliases(model).stream().filter(alias -> alias.version().equals(version))
                .map(Alias::name).toList();
        tags.forEach(deletion.putArray("tags")::add);
        aliases.stream().map(AliasName::value).forEach(deletion.putArray("aliases")::add);
        List<VersionId> children = changes.children();
        changes.delete(reason);
        warnOfOrphans(cluster, version, children);
        return changes.printDeleted(cluster, deletion, CatalogChanges.belongings(List.of(), aliases, tags));
    }

    private static void warnOfOrphans(ClusterOptions cluster, VersionId parent, List<VersionId> children) {
        if (!children.isEmpty()) {
            cluster.progress("warning: the lineage of " + CatalogViews.some(children) + " still names " + parent
                    + " as the parent; `althing version list --parent " + parent + "` finds such versions");
        }
    }

    @Command(name = "lift-quarantine", description = "Let a version that failed be rolled out again. Rollbacks may then return to it, also from an older version.")
    int liftQuarantine(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Option(names = "--reason", required = true, description = "why; kept in the audit log") String reason) {
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/versions/" + version + "/lift-quarantine",
                JsonNodes.object().put("reason", reason)).withKey(UUID.randomUUID().toString());
        return cluster.print(cluster.client("operator").need(call), VersionStatus.class, CatalogViews::version);
    }

    /** Numbers keep their digits, so that 0.0001 is not written as 1.0E-4. */
    static JsonNode jsonWithNaN(Path file) {
        return json(file, JsonNodes.mapper().reader().with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES));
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
        try {
            ExampleSettings.of(examples::path);
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, file + ": " + e.getMessage(), e);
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
