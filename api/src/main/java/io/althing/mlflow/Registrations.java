package io.althing.mlflow;

import io.althing.artifacts.ArtifactStore;
import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.audit.json.MalformedException;
import io.althing.catalog.Prompts;
import io.althing.http.Call;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.registry.Dependency;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.VersionDetails;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Creates versions. Nothing in a request tells a retry from the wish for another version, so the same request of the same caller counts as a
 * retry for a while, unless this node has reason to think that its answer arrived. Any event loop.
 */
final class Registrations {
    private static final String FEATURES = "althing.features";
    private static final String COMPONENTS = "althing.components";
    private static final String BASE = "althing.base";
    /** A client's seven retries take about four minutes, after a first try of up to two. */
    static final Duration RETRIES = Duration.ofMinutes(7);

    /** A version's tag with its inputs and outputs, in place of the signature. */
    private static final String SCHEMA = "althing.io-schema";
    /** The tags that become a part of the version, which never changes. */
    static final Set<String> DEFINING = Set.of(FEATURES, COMPONENTS, BASE, SCHEMA);
    /** What clients send as a prompt's source. */
    private static final Set<String> PLACEHOLDERS = Set.of("dummy-source", "prompt-template");
    /** Fields by which {@code althing import} keeps a version's number and source. */
    private static final String NUMBER = "althing_number";
    private static final String FILES = "althing_files";
    private static final int REMEMBERED = 10_000;

    private final ArtifactStore artifacts;
    private final TrustedSources sources;
    private final Optional<TrackingServer> tracking;
    private final InstantSource clock;
    /** The number that each request was last answered with, on a connection that was open. */
    private final LinkedHashMap<Sha256, Long> answered = new LinkedHashMap<>();

    /**
     * @param earlier the last version of the same request
     * @param newest whether the model has none after that
     * @param logged the logged model that the source is from
     */
    private record Plan(ModelName model, Source source, Optional<VersionDetails> earlier, boolean newest,
            boolean sameFiles, Optional<String> logged) {
        Plan from(Source other) {
            return new Plan(model, other, earlier, newest, sameFiles, logged);
        }
    }

    private record Result(long number, Json answer) {}

    private interface Parser<T> {
        T parse(InputStream bytes) throws IOException;
    }

    Registrations(ArtifactStore artifacts, TrustedSources sources, InstantSource clock) {
        this.sources = sources;
        this.tracking = sources.tracking();
        this.artifacts = artifacts;
        this.clock = clock;
    }

    Future<Json> create(Exchange exchange) {
        Call call = exchange.call();
        if (exchange.fields().text(NUMBER).or(() -> exchange.fields().text(FILES)).isPresent()) {
            call.requireAdmin();
        }
        Sha256 request = Sha256.of(call.actor().id() + call.actor().people() + call.header("Idempotency-Key")
                + call.queries() + Blob.of(call.bytes()).digest());
        return exchange.untilCurrent(() -> exchange.read(view -> plan(exchange, view, request)).compose(plan -> {
            Function<View, Result> result = view -> VersionDetails.requested(view.state(), plan.model(), request)
                    .map(version -> new Result(version.number(),
                            Message.of("model_version", view.show(version, List.of()))))
                    .orElseThrow(
                            () -> Refusals.notFound("The version was registered, and deleted or renamed meanwhile."));

            return isRetry(call, request, plan)
                    ? exchange.read(result)
                    : plan.source().original().map(original -> requireHeld(call, original))
                            .orElseGet(Future::succeededFuture)
                            .compose(held -> modelFile(call, plan.source()))
                            .compose(file -> completed(exchange, plan, file, request))
                            .compose(command -> exchange.write(command,
                                    plan.earlier().map(VersionDetails::number).orElse(0L)))
                            .compose(receipt -> exchange.readBack(receipt, result));
        })).map(result -> {
            if (!call.abandoned()) {
                remember(request, result.number());
            }
            return result.answer();
        });
    }

    private Plan plan(Exchange exchange, View view, Sha256 request) {
        String address = exchange.fields().text(FILES).orElse(exchange.fields().required("source"));
        ModelName model = Models.named(exchange, view);
        if (tracking.isPresent()) {
            // only those who may write make the node ask the tracking server
            exchange.requireRight(view,
                    new CatalogCommand.EditModel(model, Optional.empty(), Optional.empty(), List.of(), List.of()));
        }
        if (exchange.fields().text(FILES).isEmpty()
                && Prompts.is(view.state(), model) != exchange.fields().marksPrompt()) {
            throw Refusals.invalid("'" + view.name(model) + (exchange.fields().marksPrompt()
                    ? "' is a model, so it takes no prompt as a version."
                    : "' is a prompt, so it takes no model as a version."));
        }
        Source source = Source.of(view, exchange.origin(), address);
        source.original().ifPresent(original -> view.requireCopyable(original.model(), original.version()));
        Optional<VersionDetails> earlier = VersionDetails.requested(view.state(), model, request);
        return new Plan(model, source, earlier, earlier.isPresent() && earlier.equals(view.newest(model)),
                earlier.filter(version -> (Source.loggedModel(address).isPresent() && source.files().isEmpty())
                        || (view.row(version).artifacts().equals(source.files())
                                && version.origin().location().equals(source.location())))
                        .isPresent(),
                source.original()
                        .flatMap(row -> view.state().get(Table.VERSION_DETAILS, Table.key(row.model(), row.version())))
                        .flatMap(details -> details.origin().loggedModel()).or(() -> Source.loggedModel(address)));
    }

    /** A copy without bytes would be the newest version, for which retention gives up a whole one. */
    private Future<Void> requireHeld(Call call, ModelVersion original) {
        String why = "No region has confirmed that it holds the files of " + original.model() + " " + original.version()
                + ".";
        if (!original.artifacts().isEmpty() && original.verifiedIn().isEmpty()
                && original.createdAt().plus(Aliases.COPYING).isAfter(clock.instant())) {
            throw Refusals.later(why);
        }
        return Versions.held(call, artifacts, original).compose(held -> held
                ? Future.succeededFuture()
                : Future.failedFuture(Refusals.invalid(why
                        + " If retention has deleted them, give it an alias and store them again with althing artifact put.")));
    }

    /** The command, with what only the tracking server knows of a logged model. An import or a copy brings that along. */
    private Future<Command> completed(Exchange exchange, Plan plan, ModelFile file, Sha256 request) {
        Fields fields = exchange.fields();
        Optional<String> named = Source.loggedModel(fields.required("source"));
        boolean lacksFiles = named.isPresent() && plan.source().files().isEmpty();
        Optional<String> id = named
                .or(() -> fields.text("model_id").flatMap(given -> Source.loggedModel("models:/" + given)))
                .filter(any -> fields.text(FILES).isEmpty() && plan.source().original().isEmpty()
                        && (lacksFiles || fields.text("run_id").or(file::run).isEmpty()));
        if (tracking.isEmpty() || id.isEmpty()) {
            return Future.succeededFuture(command(exchange, plan, file, Optional.empty(), request));
        }
        Optional<String> workspace = exchange.call().header(TrackingServer.WORKSPACE)
                .filter(name -> name.matches("[\\w.-]+"));
        Duration patience = exchange.call().left().dividedBy(2);
        return exchange.call()
                .here(CompletableFuture.supplyAsync(
                        () -> tracking.orElseThrow().find(id.orElseThrow(), workspace, patience),
                        Thread::startVirtualThread))
                .compose(logged -> exchange
                        .read(view -> logged.filter(any -> lacksFiles)
                                .map(found -> plan
                                        .from(plan.source().located(view, exchange.origin(), found.location())))
                                .orElse(plan))
                        .map(located -> command(exchange, located, file, logged.flatMap(TrackingServer.Logged::run),
                                request)));
    }

    private boolean isRetry(Call call, Sha256 request, Plan plan) {
        return plan.earlier().filter(version -> {
            if (call.header("Idempotency-Key").isPresent()) {
                return true;
            }
            boolean arrived = wasAnswered(request, version.number()) && call.followsAnswer();
            // people return to a prompt's former text by registering it again
            boolean revert = !plan.newest() && Prompts.marked(version.tags());
            return plan.sameFiles() && !arrived && !revert
                    && version.createdAt().plus(RETRIES).isAfter(clock.instant());
        }).isPresent();
    }

    private synchronized boolean wasAnswered(Sha256 request, long number) {
        return answered.getOrDefault(request, 0L) == number;
    }

    private synchronized void remember(Sha256 request, long number) {
        answered.putLast(request, number);
        if (answered.size() > REMEMBERED) {
            answered.pollFirstEntry();
        }
    }

    private Future<ModelFile> modelFile(Call call, Source source) {
        return file(source, ModelFile.NAME)
                .filter(file -> source.original().isEmpty() && file.size() <= ModelFile.MOST_BYTES)
                .map(file -> read(call, file, bytes -> ModelFile.of(bytes.readAllBytes())))
                .orElseGet(() -> Future.succeededFuture(ModelFile.NONE))
                .compose(described -> described.graph().flatMap(name -> file(source, name))
                        .map(graph -> read(call, graph, OnnxGraph::schema).map(described::with))
                        .orElseGet(() -> Future.succeededFuture(described)));
    }

    private static Optional<Artifact> file(Source source, String name) {
        return source.files().stream().filter(file -> file.name().equals(name)).findFirst();
    }

    private <T> Future<T> read(Call call, Artifact file, Parser<T> parser) {
        return call.here(artifacts.obtain(file.digest(), call.left().dividedBy(2))).compose(found -> call.aside(() -> {
            try (InputStream bytes = Files.newInputStream(
                    found.orElseThrow(
                            () -> Refusals.later("The model's files are still being copied to this node.")))) {
                return parser.parse(bytes);
            }
        }));
    }

    /** A version names no other run or logged model than the one that its files are from. */
    private static void requireSame(Fields fields, String field, Optional<String> known) {
        known.filter(real -> fields.text(FILES).isEmpty()
                && fields.text(field).filter(given -> !given.equals(real)).isPresent())
                .ifPresent(real -> {
                    throw Refusals
                            .invalid("Invalid model version source: '" + fields.required("source") + "'. Its " + field
                                    + " is '" + real + "', and the request names another.");
                });
    }

    private static <T> Optional<T> tagged(Fields fields, String key, Function<String, T> parser) {
        return fields.tags().stream().filter(tag -> tag.key().equals(key)).findFirst()
                .map(tag -> Problems.parse(key, tag.value(), parser));
    }

    private static List<Dependency> dependencies(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).map(Dependency::new).toList();
    }

    private Command command(Exchange exchange, Plan plan, ModelFile file, Optional<String> loggedRun,
            Sha256 request) {
        Fields fields = exchange.fields();
        Optional<ModelVersion> original = plan.source().original();
        plan.source().outside().filter(address -> !(fields.marksPrompt() && PLACEHOLDERS.contains(address)))
                .ifPresent(sources::require);
        requireSame(fields, "run_id", original.map(version -> version.lineage().run().orElse("")).or(plan.source()::run)
                .or(() -> plan.logged().flatMap(_ -> loggedRun.or(file::run))));
        requireSame(fields, "model_id", plan.logged().or(() -> original.map(_ -> "")));
        boolean imported = fields.text(FILES).isPresent();
        Lineage known = original.map(ModelVersion::lineage).orElseGet(Lineage::unknown);
        // a copy comes with its original's tags, and a base is a version of the same model
        boolean foreign = original.filter(version -> !version.model().equals(plan.model())).isPresent();
        var lineage = new Lineage(known.dataset(), known.trainer().or(file::trainer),
                original.filter(version -> version.model().equals(plan.model())).map(ModelVersion::version),
                fields.text("run_id").or(known::run).or(file::run).or(() -> loggedRun).or(plan.source()::run),
                known.code(), known.parameters(), known.datasets(),
                tagged(fields, FEATURES, Registrations::dependencies).or(known::features),
                tagged(fields, COMPONENTS, Registrations::dependencies).or(known::components),
                tagged(fields, BASE, VersionId::new).or(known::base).filter(base -> !foreign));
        List<TagText> tags = fields.tags().stream()
                .filter(tag -> !tag.key().equals(MlflowResource.QUARANTINE) && !(foreign && tag.key().equals(BASE)))
                .toList();
        IoSchema schema = tags.stream().filter(tag -> tag.key().equals(SCHEMA)).findFirst()
                .map(tag -> schema(exchange.call(), tag.value()))
                .or(() -> original.map(ModelVersion::ioSchema)).orElse(file.schema());
        return new CatalogCommand.AddVersion(plan.model(),
                fields.text(NUMBER).map(number -> Problems.parse(NUMBER, number, VersionId::new)),
                fields.text("description").orElse(""),
                plan.source().files(), schema, lineage,
                original.map(ModelVersion::metrics).orElseGet(TreeMap::new),
                new Origin(imported ? fields.text("source") : Optional.of(plan.source().address()),
                        imported ? plan.source().outside() : plan.source().location(),
                        fields.text("run_link"),
                        fields.text("model_id").or(plan::logged), Optional.of(request)),
                tags);
    }

    private static IoSchema schema(Call call, String text) {
        try {
            if (CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8)) instanceof Json.JObject object) {
                return call.wire().read(IoSchema.class, object, Map.of(), Map.of());
            }
        } catch (MalformedException | ProblemException e) {
            throw Refusals.invalid("The tag " + SCHEMA + " is no JSON with inputs and outputs: " + e.getMessage());
        }
        throw Refusals.invalid("The tag " + SCHEMA + " must be a JSON object with inputs and outputs.");
    }
}
