package io.althing.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.ClusterStatus;
import io.althing.checkpoint.TrustVersions;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Members;
import io.althing.cli.view.Views;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.node.MachinePort;
import io.althing.node.process.ConfigException;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "cluster", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "Form a cluster and change its members.", subcommands = {
        ClusterInitCommand.class, ClusterAddCommand.class, ClusterReplaceCommand.class, ClusterTrustCommand.class,
        ClusterSecretsCommand.class})
public final class ClusterCommands {
    private static final int NOT_THE_COSIGNER = 421;

    @Command(description = "Show the members, as the region that answers sees them.")
    int status(@Mixin ClusterOptions cluster) {
        return cluster.print(cluster.reader().need(ApiRequest.get("/v1/cluster?consistency=local")),
                ClusterStatus.class, (status, out) -> {
                    out.println("node " + status.node() + ", leader " + Views.orDash(status.leader()) + ", term "
                            + status.term() + ", applied " + status.appliedIndex() + " of " + status.lastIndex());
                    TextTable table = new TextTable("NODE", "PEER", "KIND");
                    status.members().forEach(m -> table.row(m.node(), m.peer(), m.voter() ? "voter" : "learner"));
                    table.print(out, "no members");
                });
    }

    @Command(description = "Ask another voter to lead.")
    int transfer(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "NODE") NodeId node) {
        return cluster.print(everyNode(cluster).client().need(ApiRequest
                .post("/v1/cluster/transfer", JsonNodes.object().put("node", node.value()))
                .withKey(UUID.randomUUID().toString())),
                (json, out) -> out.println(node + " is asked to lead; `althing cluster status` shows who does"));
    }

    @Command(name = "add-learner", description = "Add a started, empty node without a vote.")
    int addLearner(@Mixin ClusterOptions cluster, @Parameters(index = "0", paramLabel = "NODE") NodeId node,
            @Parameters(index = "1", paramLabel = "PEER", description = "host:port it listens on for its peers") String peer,
            @Option(names = "--in", required = true, paramLabel = "REGION", description = "its region") Region region) {
        return post(cluster, "/v1/cluster/learners",
                JsonNodes.object().put("node", node.value()).put("region", region.value()).put("peer", peer));
    }

    @Command(name = "make-voter", description = "Give a learner that has caught up a vote.")
    int makeVoter(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "NODE") NodeId node) {
        return post(cluster, "/v1/cluster/voters", JsonNodes.object().put("node", node.value()));
    }

    @Command(description = "Remove a member. No other node can ever have its name.")
    int remove(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "NODE") NodeId node,
            @Option(names = "--accept-loss", description = "also if it is the last node with the files of a version, or with recorded requests") boolean acceptLoss) {
        var members = new Members(cluster, "admin");
        List<Genesis.Member> before = members.all();
        Optional<Genesis.Member> gone = before.stream().filter(member -> member.node().equals(node)).findFirst()
                .or(() -> removedButListed(cluster, node, before));
        gone.flatMap(members::beforeRemoving).ifPresent(step -> {
            throw new UserError(ExitCode.REFUSED, "first " + step);
        });
        boolean hadAgents = members.portsInARow()
                && gone.filter(old -> members.runs(old) && !members.agentsOrWarning(old).isEmpty()).isPresent();
        Optional<ApiResponse> answer = gone.isPresent()
                ? members.remove(gone.get(), acceptLoss)
                : Optional.of(members.remove(node, acceptLoss));
        if (gone.isPresent()) {
            Region region = gone.get().region();
            List<Genesis.Member> left = before.stream()
                    .filter(member -> member.region().equals(region) && !member.node().equals(node)).toList();
            if (hadAgents) {
                cluster.progress("warning: agents at " + node + " hear of no rollback any more. Give each a node of "
                        + region + " as `api` and restart it, or send its users elsewhere");
            }
            if (lacksCosigner(cluster, members, region, left)) {
                cluster.progress("warning: no node that answers cosigns the audit log for " + region
                        + ". Give one keys/" + region
                        + ".cosigner.key as `audit.cosigner`; see docs/operate/audit-log.md");
            }
            moveAddresses(cluster, gone.get(), runningFirst(members, left));
        }
        return done(cluster, answer.or(() -> statusIfAny(members)));
    }

    /** A node whose removal an earlier command did not hear of: {@code endpoints.json} names it in place of a member of its region. */
    private static Optional<Genesis.Member> removedButListed(ClusterOptions cluster, NodeId node,
            List<Genesis.Member> all) {
        try {
            Genesis.Member former = cluster.directory().owner(cluster.directory().machine(node));
            boolean listed = cluster.endpoints().regions().stream().anyMatch(
                    region -> region.api().equals(MachinePort.API.at(region.api().getScheme(), former.peer())));
            return listed && all.stream().anyMatch(member -> member.region().equals(former.region()))
                    && all.stream().noneMatch(member -> member.peer().equals(former.peer()))
                            ? Optional.of(former)
                            : Optional.empty();
        } catch (ConfigException | IllegalArgumentException noDirectory) {
            return Optional.empty();
        }
    }

    private static List<Genesis.Member> runningFirst(Members members, List<Genesis.Member> nodes) {
        if (nodes.size() < 2 || !members.portsInARow()) {
            return nodes;
        }
        return Stream.concat(nodes.stream().filter(members::runs), nodes.stream()).distinct().toList();
    }

    /** The node is removed by now, whether or not anybody tells who leads. */
    private static Optional<ApiResponse> statusIfAny(Members members) {
        try {
            return Optional.of(members.get("/v1/cluster"));
        } catch (UserError e) {
            return Optional.empty();
        }
    }

    /** The node is removed by now, so a file that cannot be written fails nothing. */
    private static void moveAddresses(ClusterOptions cluster, Genesis.Member gone, List<Genesis.Member> left) {
        ClusterHome home = cluster.directory();
        try {
            if (!left.isEmpty()) {
                home.move(gone, left.getFirst(), Set.of(MachinePort.API));
            }
            for (Genesis.Member other : left) {
                if (Files.exists(home.machine(other.node()).resolve("agent.json"))) {
                    home.move(gone, other, Set.of(MachinePort.GATEWAY, MachinePort.OPERATIONS));
                }
            }
        } catch (IOException e) {
            cluster.progress("warning: " + home.endpoints() + " still names " + gone.node()
                    + "; write the addresses of another node of "
                    + gone.region() + " there. The file could not be replaced: " + FileErrors.with(e));
        }
    }

    /** False also without the directory of {@code althing cluster init}, since single nodes cannot be asked then. */
    private static boolean lacksCosigner(ClusterOptions cluster, Members members, Region region,
            List<Genesis.Member> nodes) {
        try {
            TrustVersions trust = cluster.directory().trust();
            return members.portsInARow() && trust.cosigner(region).isPresent()
                    && nodes.stream()
                            .flatMap(node -> members.ask(node, "/audit/" + trust.originHash() + "/checkpoint").stream())
                            .allMatch(answer -> answer.status() == NOT_THE_COSIGNER);
        } catch (ConfigException noDirectory) {
            return false;
        }
    }

    private static Members everyNode(ClusterOptions cluster) {
        var members = new Members(cluster, "admin");
        var _ = members.all();
        return members;
    }

    @Command(description = "Take a snapshot on the region asked (--via).")
    int snapshot(@Mixin ClusterOptions cluster) {
        return done(cluster,
                Optional.of(new Members(cluster, "admin")
                        .change(ApiRequest.post("/v1/cluster/snapshot", JsonNodes.object()))));
    }

    private static int post(ClusterOptions cluster, String path, JsonNode body) {
        return done(cluster, Optional.of(everyNode(cluster).change(ApiRequest.post(path, body))));
    }

    private static int done(ClusterOptions cluster, Optional<ApiResponse> answer) {
        return cluster.print(answer.map(ApiResponse::json).orElseGet(JsonNodes::object), (_, out) -> {
            Optional<ClusterStatus> status = answer.map(told -> told.as(ClusterStatus.class));
            out.println("done; leader " + Views.orDash(status.flatMap(ClusterStatus::leader)) + ", term "
                    + Views.orDash(status.map(ClusterStatus::term)));
        });
    }
}
