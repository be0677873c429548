package io.althing.cli.cluster;

import io.althing.answer.AgentPage;
import io.althing.answer.RegionStatus;
import io.althing.cli.view.Members;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.MachinePort;
import io.althing.node.config.AgentConfig;
import io.althing.node.process.ConfigException;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.VersionRef;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "replace", description = "Replace a machine, running or gone: writes the new one's directory and guides you until the old one has left. Repeat the command to go on after a failure.")
final class ClusterReplaceCommand extends JoiningCommand {
    @Parameters(paramLabel = "NODE", description = "the node that leaves")
    private String node = "";

    @Option(names = "--with", required = true, paramLabel = "NODE@HOST:PORT", description = "a new name, and the address at which the others reach the new machine")
    private String with = "";

    @Override
    int guide() throws IOException, ConfigException, InterruptedException {
        ClusterHome home = cluster.directory().required();
        Path template = from.orElse(home.machine(new NodeId(node)));
        if (!Files.isDirectory(template) || !home.owner(template).node().value().equals(node)) {
            throw UserError.usage(template + " is not the directory of a node " + node
                    + "; `althing cluster status` lists the nodes, and --from names a copy of its directory");
        }
        Genesis.Member old = home.owner(template);
        Genesis.Member fresh = member(with, old.region());
        var members = new Members(cluster, "admin");
        Consumer<List<Genesis.Member>> admit = all -> requireOnlySuccessor(all, old, fresh, template);
        if (isWritten(members, fresh, Optional.of(old.node()))) {
            await(() -> {
                admit.accept(members.all());
                return Optional.empty();
            });
        } else {
            write(directory(members, old, fresh, template), fresh);
        }
        boolean hasAgent = Files.exists(home.machine(fresh.node()).resolve("agent.json"));
        Optional<String> oldAgent = agentName(template);
        boolean sameAddress = old.peer().equals(fresh.peer());
        if (sameAddress) {
            remove(members, old, acceptLoss);
            members.avoid(old.region());
            await(() -> members.runs(fresh) || !members.runs(old)
                    ? Optional.empty()
                    : Optional.of(vacating(old, members.agents(old))));
            if (hasAgent && !members.runs(fresh)) {
                cluster.progress("if the agent of " + old.node() + " still runs, send its users elsewhere and stop it,"
                        + " or it may pass for the new one. Give the new agent its `data`, if that still exists:"
                        + " it may hold rollbacks that the audit log lacks");
            }
        }
        if (hasAgent) {
            watchPolicy(members, fresh);
        }
        join(members, fresh, admit);
        if (hasAgent) {
            // standbys report to the old address, too
            Optional<String> name = sameAddress ? agentName(home.machine(fresh.node())) : Optional.empty();
            Supplier<List<AgentPage>> reports = () -> members.agents(fresh).stream()
                    .filter(page -> name.isEmpty() || name.equals(page.name())).toList();
            awaitAgent(members, fresh, name, reports);
            await(() -> unserved(members, fresh, reports.get()));
            cluster.progress(fresh.node() + " serves: send the users of " + fresh.region() + " to "
                    + home.gateway(fresh).getAuthority());
        }
        awaitColdEntries(members, fresh);
        home.move(old, fresh, EnumSet.allOf(MachinePort.class));
        var moved = new Members(cluster, "admin");
        endIfRemoved(moved, fresh);
        if (!sameAddress) {
            warnOfStandbys(moved, old, fresh, oldAgent);
            retire(moved, old, fresh);
        }
        oldAgent.ifPresent(name -> cluster.progress(
                "the registry still lists the old agent: althing region forget-agent " + old.region() + " " + name));
        return done(moved, fresh.region(), fresh.node() + " has replaced " + old.node());
    }

    private NewMachine directory(Members members, Genesis.Member old, Genesis.Member fresh, Path template)
            throws IOException, ConfigException {
        if (members.voters().equals(List.of(old))) {
            throw new UserError(ExitCode.REFUSED, old.node()
                    + " is the only voter, and a cluster never shrinks to one. To move it: althing backup, then althing restore."
                    + " Or first add a voter, which must then stay: althing cluster add NODE.REGION@HOST:PORT");
        }
        List<Genesis.Member> others = running(members, member -> !member.node().equals(old.node()));
        requireOnlySuccessor(members.all(), old, fresh, template);
        RegionStatus region = members.region(old.region());
        if (agentName(template).isPresent() && listedAgents(region).contains(fresh.node().value())) {
            throw UserError.usage(old.region() + " has an agent named " + fresh.node()
                    + ", and the new machine's agent gets the name of its node; choose another");
        }
        return new NewMachine(cluster.directory(), fresh, template, others).asReplacement(region.row().publicKeys(),
                members.policyOf(old.region()).map(RegionPolicyFile::file).map(members::text));
    }

    /** The file is not overwritten, since a person may have changed it on purpose. */
    private void watchPolicy(Members members, Genesis.Member fresh) throws IOException, ConfigException {
        Path machine = cluster.directory().machine(fresh.node());
        Path file = AgentConfig.read(machine.resolve("agent.json")).policy();
        if (!file.startsWith(machine) || !Files.isRegularFile(file)) {
            return;
        }
        Set<Sha256> told = new HashSet<>();
        beforeEachStep(() -> members.policyOf(fresh.region()).map(RegionPolicyFile::file)
                .filter(present -> differs(file, present) && told.add(present))
                .ifPresent(present -> cluster.progress("warning: " + file + " differs from the present policy of "
                        + fresh.region() + ", and the new agent may put it in force. To keep the present one,"
                        + " copy the old machine's policy file there and to the new machine, before its agent starts."
                        + " If the old machine is lost, `althing policy show " + fresh.region() + "` prints it")));
    }

    private static boolean differs(Path file, Sha256 digest) {
        try {
            return !Sha256.of(Files.readAllBytes(file)).equals(digest);
        } catch (IOException beingReplaced) {
            return false;
        }
    }

    private static Optional<String> agentName(Path machine) throws ConfigException {
        Path config = machine.resolve("agent.json");
        return Files.exists(config) ? AgentConfig.read(config).name() : Optional.empty();
    }

    private static List<String> listedAgents(RegionStatus region) {
        return region.agents().members().stream().map(member -> member.report().name()).distinct().toList();
    }

    /** By the registry's list, since the old node may be gone. */
    private void warnOfStandbys(Members members, Genesis.Member old, Genesis.Member fresh, Optional<String> oldAgent)
            throws InterruptedException {
        await(() -> {
            List<String> stranded = new ArrayList<>(listedAgents(members.region(old.region())));
            oldAgent.ifPresent(stranded::remove);
            for (Genesis.Member node : members.in(old.region())) {
                if (!stranded.isEmpty() && !node.equals(old)) {
                    members.agents(node).forEach(page -> page.name().ifPresent(stranded::remove));
                }
            }
            stranded.forEach(name -> cluster.progress("warning: agent " + name
                    + " reports to no node that stays, so it will hear of no rollback."
                    + " Give it " + fresh.node()
                    + " as `api` and restart it; or stop it, and: althing region forget-agent " + old.region() + " "
                    + name));
            return Optional.empty();
        });
    }

    /** The new node waits only for the old one to leave: it would cosign beside another node that has the same key. */
    private void requireOnlySuccessor(List<Genesis.Member> all, Genesis.Member leaving, Genesis.Member fresh,
            Path template) {
        if (all.contains(fresh)) {
            return;
        }
        NodeId old = leaving.node();
        List<NodeId> inRegion = all.stream().filter(member -> member.region().equals(leaving.region()))
                .map(Genesis.Member::node).toList();
        for (NodeId other : inRegion) {
            if (predecessors(old).contains(other)) {
                throw unfinished(old, other);
            }
            if (inRegion.contains(old) && predecessors(other).contains(old)) {
                throw unfinished(other, old);
            }
            for (NodeId replaced : predecessors(other)) {
                if (!inRegion.contains(old) && (replaced.equals(old) || predecessors(old).contains(replaced))) {
                    throw new UserError(ExitCode.REFUSED, other + " replaces " + replaced
                            + " already; replace that one, or first: althing cluster remove " + other);
                }
            }
        }
        if (cosigns(template)) {
            requireNoCosigner(all.stream().filter(member -> !member.node().equals(old)).toList(), leaving.region());
        }
    }

    private static UserError unfinished(NodeId successor, NodeId old) {
        return new UserError(ExitCode.REFUSED, successor + " has not finished replacing " + old
                + ". Repeat that command, or take " + successor + " out (althing cluster remove " + successor
                + ") and then replace " + old);
    }

    /** The node that it replaced, the one before that, and so on. */
    private Set<NodeId> predecessors(NodeId successor) {
        Set<NodeId> all = new LinkedHashSet<>();
        Optional<NodeId> next = replacedBy(successor);
        while (next.isPresent() && all.add(next.get())) {
            next = replacedBy(next.get());
        }
        return all;
    }

    private Optional<NodeId> replacedBy(NodeId successor) {
        return settings(cluster.directory().machine(successor)).flatMap(config -> config.raft().replaces());
    }

    /** By the new agent's own status: the registry's confirmation may be the old agent's. */
    private Optional<String> unserved(Members members, Genesis.Member fresh, List<AgentPage> reports) {
        List<VersionRef> served = reports.stream().flatMap(page -> page.serving().stream())
                .flatMap(loaded -> loaded.stable().map(stable -> new VersionRef(loaded.model(), stable)).stream())
                .toList();
        return members.region(fresh.region()).serving().stream()
                .flatMap(target -> target.stable().map(stable -> new VersionRef(target.model(), stable)).stream())
                .filter(wanted -> !served.contains(wanted) && !isGivenUp(members, wanted)).findFirst()
                .map(wanted -> "the agent beside " + fresh.node() + " to load " + wanted.model() + " "
                        + wanted.version() + troubles(reports));
    }

    private static String troubles(List<AgentPage> agents) {
        return agents.stream().flatMap(page -> page.troubles().stream()).limit(NAMED)
                .map("\n  "::concat).collect(Collectors.joining());
    }

    private boolean isGivenUp(Members members, VersionRef wanted) {
        return acceptLoss && members.get("/v1/models/" + wanted.model() + "/versions/" + wanted.version())
                .as(ModelVersion.class).verifiedIn().isEmpty();
    }

    /** The old node stops before it is removed, since the new one cosigns with its key from then on. */
    private void retire(Members members, Genesis.Member old, Genesis.Member fresh) throws InterruptedException {
        await(() -> members.beforeStopping(old).map("you to "::concat));
        until("another node than " + old.node() + " to lead",
                () -> !members.all().contains(old) || members.relieve(old));
        await(() -> members.runs(old) ? Optional.of(stopping(members, old, fresh)) : Optional.empty());
        await(() -> lacking(members, fresh));
        remove(members, old, acceptLoss);
    }

    /** A voter may fail, or another old node leave, while a person is yet to act. */
    private static String stopping(Members members, Genesis.Member old, Genesis.Member fresh) {
        return members.beforeStopping(old).map(first -> "you to keep " + old.node() + " running, and " + first)
                .or(() -> unreported(members, old, fresh))
                .orElseGet(() -> "you to stop the agent and the node of " + old.node() + "; "
                        + traffic(members.agents(old)));
    }

    /** What an agent did alone reaches the audit log only through a node that hears the leader. */
    private static Optional<String> unreported(Members members, Genesis.Member old, Genesis.Member fresh) {
        return hasUnreported(members.agents(old)) && !members.follows(old)
                ? Optional.of("you to give the agent at " + old.node() + " the API of " + fresh.node()
                        + " as `api`, and restart it: " + old.node()
                        + " is cut off, and the agent's journal has entries that the audit log lacks")
                : Optional.empty();
    }

    /** The node's removal has cut its agent off, which now rolls canaries back alone. */
    private static String vacating(Genesis.Member old, List<AgentPage> agents) {
        return "you to stop " + old.node() + " and its agent, whose address the new machine takes; " + traffic(agents)
                + (hasUnreported(agents)
                        ? "\n  Give the new agent the old one's `data`: its journal has entries that the audit log lacks"
                        : "");
    }

    private static boolean hasUnreported(List<AgentPage> agents) {
        return agents.stream().anyMatch(page -> page.journal().waiting() > 0);
    }

    private static String traffic(List<AgentPage> agents) {
        return agents.isEmpty()
                ? "the node tells of no agent, so its traffic is not known"
                : String.format(Locale.ROOT, "it had %.1f requests/s in the last minute",
                        Members.requestsPerSecond(agents));
    }
}
