package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.TargetStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.registry.Segment;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "segment", mixinStandardHelpOptions = true, description = "Give some users of a model versions of their own, by an attribute that the proxy states.")
public final class SegmentCommands {

    @Command(description = {
            "Create a segment, and the model MODEL.SEGMENT for its versions with a copy of one of MODEL's.",
            "No user is moved until that model is rolled out. If interrupted, run it again."})
    int create(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "SEGMENT", description = "its name; a user in several segments gets the first by name") String name,
            @Option(names = "--when", required = true, paramLabel = "ATTRIBUTE=VALUE,…", description = "its users, such as plan=pro,team") String when,
            @Option(names = "--from", paramLabel = "VERSION", description = "the version to copy (default: the stable one)") Optional<VersionId> from)
            throws InterruptedException {
        ObjectNode body = definition(model, name, when);
        ApiClient client = cluster.client("operator");
        Optional<ApiResponse> existing = client.send(ApiRequest.get(path(model) + "/" + name)).found();
        if (existing.filter(segment -> !condition(segment.as(Segment.class)).equals(when)).isPresent()) {
            throw new UserError(ExitCode.REFUSED,
                    model + " has the segment " + name + " already, for " + condition(existing.get().as(Segment.class))
                            + ". To change it, delete it first: althing segment delete " + model + " " + name);
        }
        if (!mainModel(client, model).equals(model)) {
            throw new UserError(ExitCode.REFUSED, model
                    + " is a segment's model and cannot have segments; let the proxy state an attribute that combines both conditions");
        }
        VersionId version = from.orElseGet(() -> stable(client, model));
        ModelName own = Segment.modelOf(model, name);
        new ModelFork(client, model, own, cluster::progress).copyForSegment(version);
        ApiResponse segment = existing.orElseGet(
                () -> client.need(ApiRequest.post(path(model), body).withKey(UUID.randomUUID().toString())));
        return cluster.print(segment, (json, out) -> {
            out.println(model + " has the segment " + name + " for " + when + "; its model " + own + " has a copy of "
                    + version + ". Next:");
            out.println("  1. let the proxy send x-althing-attributes: " + when.split(",", 2)[0]);
            out.println("  2. althing rollout start " + own + " " + version
                    + "   (without a canary; add --regions for only some)");
            out.println("  3. althing version register " + own + " VERSION FILE");
            out.println("  4. althing rollout start " + own + " VERSION   (a canary among the segment's users)");
        });
    }

    /** Checked here too, so that a mistake leaves no model behind. */
    private static ObjectNode definition(ModelName model, String name, String when) {
        String[] parts = when.split("=", 2);
        if (parts.length < 2) {
            throw UserError.usage("--when needs an attribute and its values, such as plan=pro,team");
        }
        List<String> values = List.of(parts[1].split(",", -1));
        Segment.fault(model, name, parts[0], values).ifPresent(fault -> {
            throw UserError
                    .usage("the segment's " + fault.field() + " cannot be '" + fault.value() + "': " + fault.detail());
        });
        return JsonNodes.object().put("name", name).put("attribute", parts[0]).set("values", JsonNodes.tree(values));
    }

    private static VersionId stable(ApiClient client, ModelName model) {
        List<String> versions = serving(client, model).flatMap(target -> target.stable().stream()).map(VersionId::value)
                .distinct().toList();
        if (versions.isEmpty()) {
            client.need(ApiRequest.get("/v1/models/" + model));
        }
        if (versions.size() != 1) {
            throw new UserError(ExitCode.REFUSED,
                    "the regions serve " + (versions.isEmpty() ? "no version" : String.join(" and ", versions))
                            + " of " + model + "; name the version to copy with --from VERSION");
        }
        return new VersionId(versions.getFirst());
    }

    private static Stream<TargetStatus> serving(ApiClient client, ModelName model) {
        return client.need(ApiRequest.get("/v1/models/" + model + "/serving")).items(TargetStatus.class).stream()
                .filter(target -> target.stable().isPresent());
    }

    @Command(description = "List a model's segments, in the order in which gateways try them, and what the regions are to serve them.")
    int list(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model) {
        ApiClient client = cluster.readerOf(model);
        return cluster.printItems(Listing.all(client, path(model)), Segment.class, (segments, out) -> {
            var table = new TextTable("SEGMENT", "USERS", "MODEL", "TARGETS");
            segments.forEach(segment -> table.row(segment.name(), condition(segment), segment.servedBy(),
                    serving(client, segment.servedBy())
                            .map(target -> target.region() + ": " + RollbackNews.versions(target))
                            .reduce((one, next) -> one + ", " + next).orElse("none; " + model + " answers")));
            table.print(out,
                    "no segments yet; `althing segment create " + model + " SEGMENT --when ATTRIBUTE=VALUE` makes one");
        });
    }

    @Command(description = "Delete a segment and stop its model, which keeps its versions. Its users get their region's version again.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            Withdrawal.EXIT_UNCONFIRMED})
    int delete(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "SEGMENT", description = "the segment's name") String name)
            throws InterruptedException {
        ApiClient client = cluster.client("operator");
        Decoded<Segment> segment = Answers.items(Listing.all(client, path(model)))
                .map(item -> Answers.decoded(Segment.class, item))
                .filter(each -> each.value().name().equals(name))
                .findFirst().orElseThrow(() -> UserError.notFound(
                        model + " has no segment " + name + "; `althing segment list " + model + "` shows all"));
        client.need(ApiRequest.delete(path(model) + "/" + name).ifMatch(segment.value().revision())
                .withKey(UUID.randomUUID().toString()));
        ModelName own = segment.value().servedBy();
        cluster.print(segment,
                (json, out) -> out.println("deleted the segment " + name + "; " + model + " answers its users. "
                        + own + " is stopped and keeps its versions"));
        return new RollbackNews(client, own).afterStop(List.of(), cluster.toPerson()).exitCode();
    }

    /** Like {@link Segment#mainModel}. */
    public static ModelName mainModel(ApiClient client, ModelName model) {
        return pathOf(model.value()).flatMap(path -> Answers.find(client, path, Segment.class)).map(Segment::model)
                .orElse(model);
    }

    /** Where the segment is found if the model is a segment's. */
    static Optional<String> pathOf(String model) {
        return Optional.of(model.lastIndexOf('.')).filter(dot -> dot > 0 && dot < model.length() - 1)
                .map(dot -> path(new ModelName(model.substring(0, dot))) + "/" + model.substring(dot + 1));
    }

    private static String path(ModelName model) {
        return "/v1/models/" + model + "/segments";
    }

    private static String condition(Segment segment) {
        return segment.attribute() + "=" + String.join(",", segment.values());
    }
}
