package io.althing.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.AgentPage;
import io.althing.answer.ArchiveStatus;
import io.althing.answer.Lacking;
import io.althing.answer.RegionStatus;
import io.althing.audit.EntryBundle;
import io.althing.audit.Tile;
import io.althing.checkpoint.TrustVersions;
import io.althing.cli.view.Members;
import io.althing.cli.view.NamedDirectory;
import io.althing.cli.view.RecordedRequests;
import io.althing.cli.view.Views;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.MachinePort;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustFiles;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.registry.ModelVersion;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.resource.cluster.Membership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** A command that brings a new machine into the cluster. */
abstract class JoiningCommand extends GuidedCommand {
    static final int NAMED = 5;

    @Option(names = "--from", paramLabel = "DIR", description = "take the settings from this copy of a machine's directory (default: from machines/)")
    Optional<Path> from = Optional.empty();

    @Option(names = "--learner", description = "the new node follows the log without a vote")
    boolean learner;

    @Option(names = "--accept-loss", description = "go on without the files that no region holds any more, or with a cold store that lacks audit entries")
    boolean acceptLoss;

    /** @param text {@code node@host:port}, or {@code node.region@host:port} */
    static Genesis.Member member(String text, Region region) {
        Matcher parts = Pattern.compile("([^.@]+)(?:\\." + region + ")?@(.+)").matcher(text);
        if (!parts.matches()) {
            throw UserError.usage("'" + text + "' is not a new node of " + region + "; write NODE@HOST:PORT");
        }
        HostPort address = HostPort.parse(parts.group(2));
        if (Set.of("0.0.0.0", "[::]").contains(address.host())
                || MachinePort.OPERATIONS.of(address.toString()) > 65_535
                || MachinePort.API.at("https", address.toString()).getHost() == null) {
            throw UserError.usage(address
                    + " will not do: give the address at which the others reach the machine, and the first of four ports");
        }
        return new Genesis.Member(new NodeId(parts.group(1)), region, address.toString());
    }

    /** Whether an earlier run wrote the machine's directory. Throws a {@link UserError} if its name or address is taken. */
    boolean isWritten(Members members, Genesis.Member member, Optional<NodeId> replaces) throws ConfigException {
        ClusterHome home = cluster.directory();
        Path directory = home.machine(member.node());
        if (!new NamedDirectory(directory).isVacant()) {
            NodeConfig.Raft raft = NodeConfig.read(directory.resolve("node.json")).raft();
            if (!home.owner(directory).equals(member) || raft.join().isEmpty() || !raft.replaces().equals(replaces)) {
                throw UserError.usage(directory
                        + " was written for another machine. Choose another name; or, if that node was never started, delete the directory");
            }
            from.ifPresent(_ -> tooLate("--from", member));
            return true;
        }
        List<Genesis.Member> all = members.all();
        if (Stream.concat(all.stream(), home.genesis().seeds().stream())
                .anyMatch(other -> other.node().equals(member.node()))) {
            throw UserError.usage("the name " + member.node() + " has been used in this cluster; choose another");
        }
        for (Genesis.Member other : all) {
            if (other.peer().equals(member.peer()) && !replaces.equals(Optional.of(other.node()))) {
                throw UserError.usage(member.peer() + " is the address of " + other.node() + "; choose another");
            }
            if (!other.peer().equals(member.peer()) && sharePorts(other, member)) {
                throw UserError.usage(member.peer() + " is too close to " + other.peer() + " of " + other.node()
                        + ", since a machine uses four ports in a row; choose another");
            }
        }
        return false;
    }

    /** Says that an option counts only when the directory is written. It may have been the same then, so the command goes on. */
    void tooLate(String option, Genesis.Member member) {
        cluster.progress(option + " changes nothing now: " + cluster.directory().machine(member.node())
                + " was written before. If that was from other files, correct it there and on the machine;"
                + " or, if the node was never started, delete the directory and repeat the command");
    }

    private static boolean sharePorts(Genesis.Member one, Genesis.Member other) {
        HostPort first = HostPort.parse(one.peer());
        HostPort second = HostPort.parse(other.peer());
        return first.host().equalsIgnoreCase(second.host())
                && Math.abs(first.port() - second.port()) < MachinePort.values().length;
    }

    /** The directory of a member, of the same region if there is one. */
    Path template(Members members, Region region) {
        return from.or(() -> Stream.concat(members.in(region).stream(), members.all().stream())
                .map(member -> cluster.directory().machine(member.node())).filter(Files::isDirectory).findFirst())
                .orElseThrow(() -> UserError
                        .usage("machines/ has no directory of a member; name a copy of one with --from"));
    }

    static List<Genesis.Member> running(Members members) {
        return running(members, member -> true);
    }

    static List<Genesis.Member> running(Members members, Predicate<Genesis.Member> stays) {
        List<Genesis.Member> running = members.all().stream().filter(stays).filter(members::follows).toList();
        if (running.isEmpty()) {
            throw new UserError(ExitCode.UNREACHABLE,
                    "no remaining member's API answers on the port after its own; run this command where the machines' addresses can be reached."
                            + " If the nodes have an api.certificate, it must name the host of each member's address, too");
        }
        return running;
    }

    void write(NewMachine machine, Genesis.Member member) throws IOException {
        List<String> notes = machine.write();
        cluster.progress("wrote " + cluster.directory().machine(member.node()));
        notes.forEach(cluster::progress);
    }

    /** @throws UserError if one of the members cosigns for the region: two nodes with one key would each know only part of what was signed */
    void requireNoCosigner(List<Genesis.Member> members, Region region) {
        for (Genesis.Member other : members) {
            Path directory = cluster.directory().machine(other.node());
            if (other.region().equals(region) && cosigns(directory)) {
                throw new UserError(ExitCode.REFUSED, other.node() + " cosigns for " + region + " already, by "
                        + directory.resolve("node.json") + ", and no second node may have that key."
                        + " To move the region: althing cluster replace " + other.node()
                        + " --with NODE@HOST:PORT; for another node: althing cluster add NODE." + region
                        + "@HOST:PORT");
            }
        }
    }

    static boolean cosigns(Path machine) {
        return settings(machine).flatMap(node -> node.audit().cosigner()).isPresent();
    }

    /** Empty if the machine's directory is not there. */
    static Optional<NodeConfig> settings(Path machine) {
        Path config = machine.resolve("node.json");
        try {
            return Files.exists(config) ? Optional.of(NodeConfig.read(config)) : Optional.empty();
        } catch (ConfigException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    /** From now on, each step ends the command if somebody has removed the node, which is how a join is cancelled. */
    void endIfRemoved(Members members, Genesis.Member member) {
        beforeEachStep(() -> {
            if (!members.all().contains(member)) {
                throw removed(member);
            }
        });
    }

    private static UserError removed(Genesis.Member member) {
        return new UserError(ExitCode.REFUSED, member.node() + " was removed meanwhile, so the command ends here");
    }

    /** Waits for the node's start, makes it a learner, waits for log and files, and gives it a vote. */
    void join(Members members, Genesis.Member member) throws IOException, ConfigException, InterruptedException {
        join(members, member, all -> {});
    }

    /** @param admit sees the members just before the node is added, and throws if it must not be */
    void join(Members members, Genesis.Member member, Consumer<List<Genesis.Member>> admit)
            throws IOException, ConfigException, InterruptedException {
        if (!learner && members.voters().size() == 1 && !members.voters().contains(member)) {
            cluster.progress("warning: " + member.node() + " will be the second voter. Then neither can be removed"
                    + " without a third, and the loss of either stops all writes. With --learner it gets no vote");
        }
        await(() -> members.whyNotRunning(member).map(why -> {
            renewJoin(members, member);
            return "you to start the node: copy " + cluster.directory().machine(member.node()) + " to "
                    + HostPort.parse(member.peer()).host()
                    + " and run there: althing node --config node.json\n  (if it runs already: " + why + ")";
        }));
        ObjectNode named = JsonNodes.object().put("node", member.node().value());
        ApiRequest add = ApiRequest.post("/v1/cluster/learners",
                named.deepCopy().put("region", member.region().value()).put("peer", member.peer()));
        await(() -> {
            List<Genesis.Member> all = members.all();
            if (!all.contains(member) || members.vote(member).isEmpty()) {
                admit.accept(all);
                return addLearner(members, member, add);
            }
            return Optional.empty();
        });
        var voteAsked = new AtomicBoolean();
        await(() -> {
            RegionStatus.Node record = members.record(member).orElseThrow(() -> removed(member));
            // a learner leaves the group on its way to a vote, and stays out if the leader changes then
            if (voteAsked.get() && record.voter().isEmpty()) {
                Optional<String> unreached = addLearner(members, member, add);
                if (unreached.isPresent()) {
                    return unreached;
                }
            }
            Optional<String> lacking = lacking(members, member);
            if (lacking.isPresent() || learner) {
                return lacking;
            }
            voteAsked.set(true);
            return giveVote(members, member, named);
        });
        cluster.progress(member.node() + " has the log and the files" + (learner ? "" : ", and votes"));
        endIfRemoved(members, member);
        renewTrust(members, member);
    }

    /** Before its first start a node waits for a majority of {@code raft.join}, which former members never give it. */
    private void renewJoin(Members members, Genesis.Member member) {
        Path machine = cluster.directory().machine(member.node());
        List<NodeId> all = members.all().stream().map(Genesis.Member::node).toList();
        Optional<NodeConfig.Raft> raft = settings(machine).map(NodeConfig::raft);
        List<String> left = raft.stream().flatMap(written -> written.join().stream())
                .map(other -> Member.parse(other).node()).filter(other -> !all.contains(other)).map(NodeId::value)
                .toList();
        if (left.isEmpty() || all.contains(member.node())) {
            return;
        }
        Path file = machine.resolve("node.json");
        try {
            NewMachine.rewriteJoin(file, running(members));
        } catch (IOException | ConfigException e) {
            throw new UserError(ExitCode.USAGE, "raft.join of " + file + " cannot be renewed: " + e.getMessage(), e);
        }
        cluster.progress(String.join(", ", left) + " left the cluster, so raft.join in " + file
                + " names other members now. If the machine has its directory, copy that file there again and restart the node with its data");
    }

    /** Versions that the members took after the directory was written were given only to them. */
    private void renewTrust(Members members, Genesis.Member member)
            throws IOException, ConfigException, InterruptedException {
        ClusterHome home = cluster.directory();
        TrustVersions trust = home.trust();
        Predicate<Genesis.Member> has = node -> members.ask(node, "/audit/policy/" + trust.newest())
                .filter(ApiResponse::ok).isPresent();
        if (!has.test(member) && members.all().stream().anyMatch(has)) {
            TrustFiles.in(home.machine(member.node())).write(trust);
            awaitTrust(members, List.of(member), trust.newest());
        }
    }

    /** The leader gives the node two seconds, which one that has just started may miss. */
    private static Optional<String> addLearner(Members members, Genesis.Member member, ApiRequest add) {
        try {
            members.change(add);
            return Optional.empty();
        } catch (ApiProblemException e) {
            if (!e.problem().rule().equals(Membership.Refused.UNREACHED)) {
                throw e;
            }
            return Optional.of("the leader to reach " + member.node() + ": " + e.problem().detail());
        }
    }

    /** Asks also if the node votes: the leader that gave it the vote may have ended before the audit log had that. */
    private static Optional<String> giveVote(Members members, Genesis.Member member, JsonNode named) {
        try {
            members.change(ApiRequest.post("/v1/cluster/voters", named));
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.REFUSED) {
                throw e;
            }
            Optional<Boolean> votes = members.vote(member);
            if (votes.isEmpty()) {
                return Optional.of(member.node() + " to become a learner again");
            }
            if (!votes.get()) {
                throw e;
            }
        }
        return Optional.empty();
    }

    Optional<String> lacking(Members members, Genesis.Member member) {
        Optional<ApiResponse> answer = members.ask(member, Members.LACKING);
        if (answer.filter(ApiResponse::ok).isEmpty()) {
            return Optional.of(member.node() + " to catch up with the log ("
                    + answer.map(said -> said.problem().title()).orElse("it does not answer") + ")");
        }
        Lacking lacking = answer.orElseThrow().as(Lacking.class);
        List<ModelVersion> versions = lacking.items();
        List<String> lost = versions.stream().filter(version -> version.verifiedIn().isEmpty())
                .map(JoiningCommand::name).toList();
        Optional<String> held = versions.stream().filter(version -> !version.verifiedIn().isEmpty()).findFirst()
                .map(version -> name(version) + " from " + Views.join(version.verifiedIn()));
        if (held.isPresent()) {
            return Optional.of(member.node() + " to fetch files; versions left: " + versions.size() + ", such as "
                    + held.get()
                    + "\n  (should this not end because the nodes there are lost, replace or remove them first)");
        }
        List<String> recorded = new ArrayList<>(RecordedRequests.names(lacking));
        if (!recorded.isEmpty()) {
            recorded.removeAll(members.lackedByAllBut(member, members.all()));
        }
        if (!recorded.isEmpty() && !acceptLoss) {
            return Optional.of(member.node() + " to fetch " + RecordedRequests.some(recorded)
                    + "; if it cannot, its log says why. To go on without them, give --accept-loss");
        }
        return lost.isEmpty() || acceptLoss
                ? Optional.empty()
                : Optional.of("files that no region holds, of "
                        + String.join(", ", lost.subList(0, Math.min(NAMED, lost.size())))
                        + (lost.size() > NAMED ? " and more" : "")
                        + ": upload them with `althing artifact put FILE`, or give them up with --accept-loss");
    }

    private static String name(ModelVersion version) {
        return version.model() + " " + version.version();
    }

    /** A snapshot does not bring along the audit entries that its maker has moved to a cold store, and no node fetches them by itself. */
    void awaitColdEntries(Members members, Genesis.Member member) throws InterruptedException {
        await(() -> members.ask(member, "/v1/audit/archive").filter(ApiResponse::ok)
                .map(answer -> lackingCold(members, member, answer.as(ArchiveStatus.class)))
                .orElseGet(() -> Optional.of(member.node() + " to answer")));
    }

    private Optional<String> lackingCold(Members members, Genesis.Member member, ArchiveStatus archive) {
        long cold = archive.cold();
        if (cold == 0 || LongStream.of(0, cold / Tile.FULL - 1)
                .mapToObj(bundle -> "/audit/" + new EntryBundle(bundle, Tile.FULL).path())
                .allMatch(path -> members.ask(member, path).filter(ApiResponse::ok).isPresent())) {
            return Optional.empty();
        }
        if (acceptLoss) {
            cluster.progress("warning: " + member.node() + " lacks the oldest " + cold
                    + " audit entries, or some of them; erase no other cold store until `althing audit archive check` passes");
            return Optional.empty();
        }
        return Optional.of("you to give " + member.node() + " the oldest " + cold + " audit entries: "
                + archive.place().map(
                        "mount or copy another node's cold store, or run there: althing audit archive refill "::concat)
                        .orElse("name a cold store that has them under audit.cold, and restart it")
                + ". To go on without them, give --accept-loss");
    }

    void awaitAgent(Members members, Genesis.Member member) throws InterruptedException {
        awaitAgent(members, member, Optional.empty(), () -> members.agents(member));
    }

    /** An agent reports and serves also with a key that was replaced since its directory was written, but nothing that it signs counts. */
    void awaitAgent(Members members, Genesis.Member member, Optional<String> name, Supplier<List<AgentPage>> reports)
            throws InterruptedException {
        Region region = member.region();
        await(() -> {
            List<AgentPage> agents = reports.get();
            if (agents.isEmpty()) {
                return Optional.of("you to start the agent beside " + member.node()
                        + name.map(", under the name "::concat).orElse("") + ": althing agent --config agent.json");
            }
            List<String> keys = members.region(region).row().publicKeys();
            return agents.stream().filter(agent -> !agent.publicKey().map(keys::contains).orElse(true))
                    .findFirst()
                    .map(agent -> "you to give the agent beside " + member.node() + " the present key of " + region
                            + ": copy " + cluster.directory().key(region.value())
                            + " to the file that `key` names in its agent.json");
        });
    }

    /** Prints the region, after a line for people. */
    int done(Members members, Region region, String line) {
        return cluster.print(members.get("/v1/regions/" + region), RegionStatus.class, (status, out) -> {
            out.println(line);
            RegionCommands.standing(status, out);
        });
    }
}
