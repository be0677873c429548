package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.ModelStatus;
import io.althing.answer.TakenBack;
import io.althing.answer.TargetStatus;
import io.althing.answer.VersionStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.options.TimeOption;
import io.althing.cli.view.FormerNames;
import io.althing.cli.view.Needs;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.RateLimit;
import io.althing.client.UserError;
import io.althing.history.Period;
import io.althing.page.Moment;
import io.althing.registry.catalog.Alias;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "model", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "Create, find, change and delete models.")
public final class ModelCommands {
    private static final int SHOWN_VERSIONS = 20;

    @Command(description = "Create a model.")
    int create(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--description", defaultValue = "", description = "a description of it") String description,
            @Option(names = "--owner", defaultValue = "", description = "the person or team that owns it") String owner,
            @Option(names = "--if-missing", description = "if the model exists, leave it as it is and end with exit code 0") boolean ifMissing) {
        ObjectNode body = JsonNodes.object().put("model", model.value()).put("description", description);
        if (!owner.isBlank()) {
            body.put("owner", owner.strip());
        }
        ApiRequest call = ApiRequest.post("/v1/models", body).withKey(UUID.randomUUID().toString());
        ApiClient client = cluster.client("operator");
        try {
            return cluster.print(client.need(call), ModelStatus.class, CatalogViews::model);
        } catch (ApiProblemException e) {
            if (!ifMissing || !e.problem().type().equals("already-exists")) {
                throw e;
            }
        }
        try {
            Decoded<ModelStatus> known = new RateLimit()
                    .outlast(() -> client.need(ApiRequest.get("/v1/models/" + model))).decoded(ModelStatus.class);
            if (!owner.isBlank() && !owner.strip().equals(known.value().row().owner())) {
                cluster.progress("warning: " + model + " exists, and keeps its owner");
            }
            if (!description.isEmpty() && !description.equals(known.value().row().description())) {
                cluster.progress("warning: " + model + " exists, and keeps its description");
            }
            return cluster.print(known, CatalogViews::model);
        } catch (ApiProblemException e) {
            throw e.unreachableIfUnanswered();
        }
    }

    @Command(description = "List the models, or those that meet all the given conditions. --name also finds the names that MLflow's clients gave.")
    int list(@Mixin ClusterOptions cluster, @Mixin SearchOptions.OfModels options) {
        SearchOptions.Query query = options.query();
        String none = query.isEmpty() ? "no models yet; `althing model create NAME` makes one" : "no model matches";
        return cluster.printItems(
                query.isEmpty()
                        ? Listing.all(cluster.reader(), "/v1/models")
                        : query.found(cluster.reader(), "/v1/search/models"),
                ModelStatus.class, (models, out) -> CatalogViews.models(models, none, out));
    }

    @Command(description = "Change a model's description or owner.")
    int edit(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--description", paramLabel = "TEXT", description = "the new description; '' removes it") Optional<String> description,
            @Option(names = "--owner", paramLabel = "OWNER", description = "the person or team that owns it") Optional<String> owner) {
        ObjectNode fields = JsonNodes.object();
        description.ifPresent(text -> fields.put("description", text));
        owner.ifPresent(text -> fields.put("owner", text.strip()));
        if (fields.isEmpty() || owner.filter(String::isBlank).isPresent()) {
            throw UserError.usage("give --description, or --owner with a person or a team");
        }
        return cluster.print(CatalogChanges.of(cluster, model).edit(fields), ModelStatus.class, CatalogViews::model);
    }

    @Command(description = "Set tags of a model; its other tags stay. Policies may choose models by their tags.")
    int tag(@Mixin ClusterOptions cluster, @Parameters(index = "0", paramLabel = "MODEL") ModelName model,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY=VALUE", description = "the tags to set") Map<String, String> tags) {
        return cluster.print(CatalogChanges.of(cluster, model).tag(tags), ModelStatus.class, CatalogViews::model);
    }

    @Command(description = "Remove tags of a model.")
    int untag(@Mixin ClusterOptions cluster, @Parameters(index = "0", paramLabel = "MODEL") ModelName model,
            @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY", description = "the keys of the tags; if one does not exist, none is removed") List<String> keys) {
        return cluster.print(CatalogChanges.of(cluster, model).untag(keys), ModelStatus.class, CatalogViews::model);
    }

    @Command(description = "Rename a model that no region serves, with its versions, aliases and tags. If it had a rollout, this takes an admin.")
    int rename(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "NEW_NAME") ModelName to) {
        return cluster.print(CatalogChanges.of(cluster, model).rename(to.value()),
                (json, out) -> out.println("renamed " + model + " to " + to));
    }

    @Command(description = {
            "Copy a version whose inputs or outputs break callers to a new model, so that both are served while callers move over.",
            "The new model gets the owner, description and tags. No file is uploaded and nothing is rolled out. If interrupted, run it again."})
    int fork(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "VERSION") VersionId version,
            @Parameters(paramLabel = "NEW_NAME", description = "what callers of the new interface ask for, such as churn-2") ModelName to)
            throws InterruptedException {
        ApiClient client = cluster.client("operator");
        boolean segment = SegmentCommands.mainModel(client, to).equals(model);
        Decoded<VersionStatus> copy = new ModelFork(client, model, to, cluster::progress).copy(version);
        return cluster.print(copy, (json, out) -> {
            out.println("copied " + model + " " + version + " to " + to + ". Next:");
            out.println("  1. althing rollout start " + to + " " + version);
            if (!segment) {
                out.println("  2. move each caller to /v2/models/" + to + "/infer");
                out.println("  3. althing model stop " + model + " --reason 'callers use " + to + "'");
            }
        });
    }

    @Command(description = "Delete a model that no region serves, with its aliases and tags. This cannot be undone. Its rollouts and audit entries stay. If it had a rollout, this takes an admin.")
    int delete(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--with-versions", description = "delete its versions, too; without this, a model that has versions stays") boolean withVersions,
            @Option(names = "--reason", defaultValue = "", paramLabel = "TEXT", description = "why; kept in the audit log") String reason) {
        CatalogChanges changes = CatalogChanges.of(cluster, model);
        List<String> tags = changes.tags();
        List<VersionId> versions = changes.versions("/v1/models/" + model + "/versions");
        List<AliasName> aliases = changes.aliases(model).stream().map(Alias::name).toList();
        String with = CatalogChanges.belongings(versions, aliases, tags);
        if (!withVersions && !versions.isEmpty()) {
            throw new UserError(ExitCode.REFUSED, "nothing was deleted. With " + model + " would go: "
                    + with + ". To delete all of that, add --with-versions");
        }
        changes.delete(reason);
        ObjectNode deletion = JsonNodes.object().put("model", model.value());
        tags.forEach(deletion.putArray("tags")::add);
        versions.stream().map(VersionId::value).forEach(deletion.putArray("versions")::add);
        aliases.stream().map(AliasName::value).forEach(deletion.putArray("aliases")::add);
        return changes.printDeleted(cluster, deletion, with);
    }

    @Command(description = "Show a model, what each region serves of it, and its newest versions.")
    int show(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model) {
        ApiClient client = cluster.reader();
        String path = "/v1/models/" + model;
        ApiResponse found = client.need(ApiRequest.get(path));
        JsonNode serving = Listing.all(client, path + "/serving");
        JsonNode versions = Listing.newestFirst(client, path + "/versions", "createdAt", cluster.json());
        ObjectNode whole = JsonNodes.object().set("model", found.json());
        Answers.items(serving).forEach(whole.putArray("serving")::add);
        Answers.items(versions).forEach(whole.putArray("versions")::add);
        return cluster.print(whole, (_, out) -> {
            Needs.print(Needs.of(client, model), Integer.MAX_VALUE, out);
            CatalogViews.model(found.as(ModelStatus.class), out);
            FormerNames.lines(FormerNames.of(client, model)).forEach(out::println);
            Views.targets(Answers.items(TargetStatus.class, serving), out);
            List<VersionStatus> all = Answers.items(VersionStatus.class, versions);
            CatalogViews.versions(all.stream().limit(SHOWN_VERSIONS).toList(), CatalogViews.NO_VERSIONS, out);
            if (all.size() > SHOWN_VERSIONS) {
                out.println("`althing version list " + model + "` lists the older ones too");
            }
        });
    }

    @Command(description = "Show which version users of each region got, from when to when, why, and who requested and approved it; newest first.")
    int history(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--at", paramLabel = "INSTANT", description = "what regions served then, like 2026-01-31T12:00:00Z; a day means its start in UTC (default: all periods)") Optional<String> at) {
        String path = "/v1/models/" + model + "/history"
                + at.map(text -> Moment.read(text, Instant.now()).orElseGet(() -> TimeOption.read("--at", text))
                        .toString())
                        .map(instant -> "?at=" + URLEncoder.encode(instant, StandardCharsets.UTF_8)).orElse("");
        String none = at.isPresent()
                ? "no region served " + model + " then; `althing model history " + model + "` shows when any did"
                : "no region has served " + model + " yet; `althing rollout start " + model + " VERSION` rolls one out";
        return cluster.printItems(Listing.all(cluster.reader(), path), Period.class,
                (periods, out) -> Views.history(periods, none, out));
    }

    @Command(description = "Stop serving a model until a version is rolled out again.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            Withdrawal.EXIT_UNCONFIRMED})
    int stop(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log") String reason,
            @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "only these regions (default: all)") List<String> regions)
            throws InterruptedException {
        ObjectNode body = JsonNodes.object().put("reason", reason);
        List<String> asked = Optional.ofNullable(regions).orElse(List.of()).stream().map(String::strip).toList();
        asked.forEach(body.withArray("regions")::add);
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/stop", body).withKey(UUID.randomUUID().toString());
        ApiClient client = cluster.client("operator").connectedFirst();
        ApiResponse answer = client.need(call);
        TakenBack stopped = answer.as(TakenBack.class);
        cluster.print(answer, (_, out) -> out.println(model + " is no longer served in " + Views.join(stopped.regions())
                + "; audit entry " + Views.orDash(stopped.auditIndex())));
        cluster.toPerson().println(
                "A stop quarantines nothing, so aliases, stages and latest still give the version. If it is harmful: althing rollback "
                        + model + " VERSION --reason TEXT");
        var news = new RollbackNews(client, model);
        stopped.segments().orElse(List.of())
                .forEach(segment -> cluster.toPerson().println("the segment " + segment + " is stopped too"));
        return news.afterStop(asked, cluster.toPerson()).and(news.ofSegments(stopped, cluster.toPerson())).exitCode();
    }
}
