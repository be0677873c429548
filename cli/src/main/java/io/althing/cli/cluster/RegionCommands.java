package io.althing.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.RegionStatus;
import io.althing.answer.TargetStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.AgentViews;
import io.althing.cli.view.Members;
import io.althing.cli.view.Views;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.node.config.KeyFiles;
import io.althing.registry.Conflict;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "region", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "List, add, hold, release and remove regions.", subcommands = {
        RegionAddCommand.class, RegionDrainCommand.class, RegionRemoveCommand.class})
public final class RegionCommands {
    @Command(description = "List the regions and what each serves.")
    int list(@Mixin ClusterOptions cluster) {
        return cluster.printItems(cluster.readLocally("/v1/regions").json(), RegionStatus.class, Views::regions);
    }

    @Command(description = {"Replace a region's signing key while it runs.",
            "First: makes a new key in FILE, which is valid beside the old one. Put the file in place of the agent's 'key'.",
            "Then --finish retires the old key. If the new key was lost before the agent had it, --undo retires the new one."})
    int key(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region,
            @Parameters(paramLabel = "FILE", arity = "0..1", description = "a file that does not exist yet") Optional<Path> file,
            @Option(names = "--finish", description = "retire the old key") boolean finish,
            @Option(names = "--undo", description = "retire the new key") boolean undo,
            @Option(names = "--force", description = "with --finish or --undo: even if an agent still signs with the other key, as when that was stolen") boolean force)
            throws InterruptedException {
        if (Stream.of(file.isPresent(), finish, undo).filter(given -> given).count() != 1) {
            throw UserError.usage("give either the FILE for a new key, or --finish, or --undo");
        }
        if (force && file.isPresent()) {
            throw UserError.usage("--force belongs to --finish or --undo");
        }
        var members = new Members(cluster, "admin");
        String path = "/v1/regions/" + region;
        RegionStatus known = members.region(region);
        List<String> keys = known.row().publicKeys();
        boolean both = keys.size() > 1;
        if (both && file.isPresent()) {
            throw new UserError(ExitCode.REFUSED, region + " has a new key already, which counts beside the former one;"
                    + " a third would shut its agent out. Once the agent has the new key: althing region key " + region
                    + " --finish; if its file was lost: althing region key " + region + " --undo");
        }
        if (!both && undo) {
            throw new UserError(ExitCode.REFUSED, region + " has one key only; there is no new one to undo");
        }
        String stays = keys.get(undo ? 1 : 0);
        if (both && !force) {
            new AgentKeys(members, region, members.answeringOfSeveral(known), cluster::progress).require(stays);
            if (!members.region(region).row().publicKeys().equals(keys)) {
                throw new UserError(ExitCode.REFUSED, "somebody changed the keys of " + region
                        + " meanwhile, so nothing was done; repeat the command if it is still needed");
            }
        }
        ObjectNode body = JsonNodes.object();
        file.map(RegionCommands::newKey).ifPresent(body.withArray("publicKeys")::add);
        body.withArray("publicKeys").add(stays);
        String done = both
                ? region + " signs with its " + (undo ? "former" : "new") + " key alone"
                : region + " has one key only, so no key was taken out";
        return cluster.print(putKeys(members.client(), ApiRequest.put(path + "/keys", body), file),
                (json, out) -> out.println(file.map(made -> "the new key of " + region + " is in " + made
                        + "; move it to where the agent's 'key' is, then: althing region key " + region + " --finish")
                        .orElse(done)));
    }

    /** A new key that surely does not count is deleted: it would shut out the agent that gets it. */
    private static ApiResponse putKeys(ApiClient client, ApiRequest call, Optional<Path> made) {
        try {
            return client.need(call.withKey(UUID.randomUUID().toString()));
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.OUTCOME_UNKNOWN) {
                made.ifPresent(key -> key.toFile().delete());
            }
            throw e;
        }
    }

    @Command(name = "absent", description = "Mark a region absent, so that no rollout, vote or agreement waits for it. Two people must each give this command.")
    int absent(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region,
            @Option(names = "--reason", required = true, description = "why; kept in the audit log") String reason) {
        return change(cluster, "operator", region + "/absent", reason);
    }

    @Command(name = "return", description = "Bring an absent region back; it is on hold until it is released. Also withdraws a request to mark it absent.")
    int bringBack(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region,
            @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log") String reason) {
        return change(cluster, "admin", region + "/return", reason);
    }

    @Command(name = "hold", description = "Keep a region on its stable versions. It leaves running rollouts and joins no new ones; rollbacks still reach it.")
    int hold(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region,
            @Option(names = "--reason", required = true, description = "why; kept in the audit log") String reason) {
        return change(cluster, "operator", region + "/hold", reason);
    }

    @Command(name = "release", description = "Let a region on hold take part in rollouts, and show which versions it missed.")
    int release(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region,
            @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log") String reason) {
        ApiClient client = cluster.client("operator");
        return cluster.print(client.need(change(region + "/release", reason)), RegionStatus.class, (released, out) -> {
            standing(released, out);
            for (ModelName model : unserved(client, released)) {
                out.println(region + " serves no version of " + model + ", so its users get no answer."
                        + " To serve one: althing rollout start " + model + " VERSION --regions " + region);
            }
        });
    }

    /** Models that were stopped in the region, as by a drain, and not everywhere. The registry does not count them as missed. */
    private static List<ModelName> unserved(ApiClient client, RegionStatus region) {
        List<ModelName> missed = region.behind().stream().map(Conflict::model).toList();
        List<ModelName> stopped = region.serving().stream().filter(target -> target.stable().isEmpty())
                .map(TargetStatus::model).filter(model -> !missed.contains(model)).toList();
        if (stopped.isEmpty()) {
            return stopped;
        }
        try {
            List<ModelName> served = client.need(ApiRequest.get("/v1/regions")).items(RegionStatus.class).stream()
                    .flatMap(other -> other.served().stream()).toList();
            return stopped.stream().filter(served::contains).toList();
        } catch (UserError unread) {
            return stopped;
        }
    }

    @Command(name = "agents", description = "Show a region's named agents and which one leads.")
    int agents(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region) {
        return cluster.print(cluster.readLocally("/v1/regions/" + region),
                RegionStatus.class, AgentViews::agents);
    }

    @Command(name = "forget-agent", description = "Forget a named agent that will not return. One that still runs joins again.")
    int forgetAgent(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region,
            @Parameters(paramLabel = "NAME", description = "the agent's name, as `althing region agents` shows it") String name) {
        ApiClient client = cluster.client("operator");
        client.need(ApiRequest.post("/v1/regions/" + region + "/forget-agent", JsonNodes.object().put("name", name))
                .withKey(UUID.randomUUID().toString()));
        try {
            return cluster.print(client.need(ApiRequest.get("/v1/regions/" + region)), RegionStatus.class,
                    AgentViews::agents);
        } catch (UserError e) {
            throw new UserError(ExitCode.OUTCOME_UNKNOWN, name + " is forgotten, but the remaining agents could not be"
                    + " read; to see them: althing region agents " + region, e);
        }
    }

    private static int change(ClusterOptions cluster, String principal, String path, String reason) {
        return cluster.print(cluster.client(principal).need(change(path, reason)), RegionStatus.class,
                RegionCommands::standing);
    }

    private static ApiRequest change(String path, String reason) {
        return ApiRequest.post("/v1/regions/" + path, JsonNodes.object().put("reason", reason))
                .withKey(UUID.randomUUID().toString());
    }

    /** Prints whether the region takes part in rollouts, and how it gets the versions that it lacks. */
    static void standing(RegionStatus status, PrintWriter out) {
        Region region = status.region();
        out.println(status.advice().orElse(region + " takes part in rollouts"));
        for (Conflict missed : status.behind()) {
            String version = missed.model() + " " + missed.promoted();
            out.println(version + " is served in " + Views.join(missed.promotedIn()) + "; " + region + " has "
                    + missed.stable().map(VersionId::value).orElse("nothing")
                    + (status.held()
                            ? ""
                            : ". To follow: althing rollout start " + version + " --regions " + region));
        }
    }

    private static String newKey(Path file) {
        try {
            return KeyFiles.create(file);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    @Command(description = "Partition a region of `althing up` from the others, to try out a failure. It goes on serving.")
    int cut(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region) {
        return relay(cluster, region, "cut");
    }

    @Command(description = "End the partition that `althing region cut` made.")
    int heal(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "REGION") Region region) {
        return relay(cluster, region, "heal");
    }

    private static int relay(ClusterOptions cluster, Region region, String verb) {
        Endpoints endpoints = cluster.endpoints();
        endpoints.region(region.value());
        URI control = endpoints.control().orElseThrow(() -> UserError
                .usage("this cluster has no relays to " + verb + " with; only `althing up` starts them"));
        ApiClient launcher = new ApiClient(List.of(new ApiClient.Place("launcher", control)), Optional.empty());
        ApiResponse answer = launcher.need(ApiRequest.post("/links/" + region + "/" + verb, JsonNodes.object()));
        return cluster.print(answer,
                (json, out) -> out
                        .println(region + (verb.equals("cut") ? " is partitioned from the others" : " is healed")));
    }
}
