package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.options.TimeOption;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.registry.ModelName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "model", mixinStandardHelpOptions = true, description = "Create and look at models.")
final class ModelCommands {
    @Command(description = "Create a model.")
    int create(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--description", defaultValue = "", description = "what it is, for people") String description,
            @Option(names = "--owner", defaultValue = "", description = "who answers for it") String owner,
            @Option(names = "--if-missing", description = "if the model exists, leave it as it is and end with exit code 0") boolean ifMissing) {
        ObjectNode body = JsonNodes.object().put("model", model.value()).put("description", description);
        if (!owner.isEmpty()) {
            body.put("owner", owner);
        }
        ApiRequest call = ApiRequest.post("/v1/models", body).withKey(UUID.randomUUID().toString());
        ApiClient client = cluster.client("operator");
        try {
            return cluster.print(client.need(call), Views::model);
        } catch (ApiProblemException e) {
            if (!ifMissing || !e.problem().type().equals("already-exists")) {
                throw e;
            }
        }
        JsonNode known = client.need(ApiRequest.get("/v1/models/" + model)).json();
        Stream.of("owner", "description")
                .filter(field -> !body.path(field).asText().isEmpty() && !body.get(field).equals(known.get(field)))
                .forEach(field -> cluster.progress("warning: " + model + " exists, and keeps its " + field));
        return cluster.print(known, Views::model);
    }

    @Command(description = "List the models.")
    int list(@Mixin ClusterOptions cluster) {
        return cluster.print(Listing.all(cluster.reader(), "/v1/models"), Views::models);
    }

    @Command(description = "Show a model, what each region serves of it, and its versions.")
    int show(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model) {
        ApiClient client = cluster.reader();
        String path = "/v1/models/" + model;
        ObjectNode whole = JsonNodes.object();
        whole.set("model", client.need(ApiRequest.get(path)).json());
        whole.set("serving", Listing.all(client, path + "/serving").path("items"));
        whole.set("versions", Listing.newestFirst(client, path + "/versions", "createdAt").path("items"));
        return cluster.print(whole, Views::wholeModel);
    }

    @Command(description = "Show which version users of each region got, from when to when, why, and who requested and approved it; newest first.")
    int history(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--at", paramLabel = "INSTANT", description = "what regions served then, like 2026-01-31T12:00:00Z; a day means its start in UTC (default: all periods)") Optional<String> at) {
        String path = "/v1/models/" + model + "/history"
                + at.map(text -> TimeOption.read("--at", text).toString())
                        .map(instant -> "?at=" + URLEncoder.encode(instant, StandardCharsets.UTF_8)).orElse("");
        String none = at.isPresent()
                ? "no region served " + model + " then; `althing model history " + model + "` shows when any did"
                : "no region has served " + model + " yet; `althing rollout start " + model + " VERSION` rolls one out";
        return cluster.print(Listing.all(cluster.reader(), path), (json, out) -> Views.history(json, none, out));
    }

    @Command(description = "Serve nothing of a model any more, until a version is rolled out again.")
    int stop(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log") String reason,
            @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "only these (default: every region)") List<String> regions)
            throws InterruptedException {
        ObjectNode body = JsonNodes.object().put("reason", reason);
        List<String> asked = Optional.ofNullable(regions).orElse(List.of());
        asked.forEach(body.withArray("regions")::add);
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/stop", body).withKey(UUID.randomUUID().toString());
        ApiClient client = cluster.client("operator").connectedFirst();
        JsonNode stopped = client.need(call).json();
        int exit = cluster.print(stopped,
                (json, out) -> out.println(model + " is no longer served in " + Views.join(json.path("regions"))
                        + "; audit entry " + Views.text(json, "auditIndex")));
        new RollbackNews(client, model.value()).printLateToStop(asked, cluster.toPerson());
        return exit;
    }
}
