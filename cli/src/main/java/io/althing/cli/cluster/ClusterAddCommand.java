package io.althing.cli.cluster;

import io.althing.answer.RegionStatus;
import io.althing.cli.view.Members;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.MachinePort;
import io.althing.node.process.ConfigException;
import io.althing.raft.formation.Member;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "add", description = "Add a node to a region: writes its machine's directory and guides you until it votes. Repeat the command to go on after a failure.")
final class ClusterAddCommand extends JoiningCommand {
    @Parameters(paramLabel = "NODE.REGION@HOST:PORT", description = "a new name, and the address at which the others reach the machine")
    private String node = "";

    @Override
    int guide() throws IOException, ConfigException, InterruptedException {
        Region region = Member.parse(node).region();
        Genesis.Member member = member(node, region);
        ClusterHome home = cluster.directory().required();
        var members = new Members(cluster, "admin");
        Optional<RegionStatus> known = members.findRegion(region);
        if (known.isEmpty()) {
            throw UserError.notFound(
                    "there is no region " + region + "; to open it: althing region add " + region + " --node " + node);
        }
        boolean alone = known.get().nodes().stream().allMatch(other -> other.node().equals(member.node()));
        if (alone) {
            cluster.progress("warning: " + region + " has no other node, and " + member.node()
                    + " gets no agent and does not cosign. `althing cluster replace NODE --with NODE@HOST:PORT`"
                    + " gives a machine both, also if the former node was removed");
        }
        if (!isWritten(members, member, Optional.empty())) {
            write(new NewMachine(home, member, template(members, region), running(members)), member);
        }
        join(members, member);
        if (alone) {
            for (Genesis.Member former : home.machinesOf(region)) {
                home.move(former, member, Set.of(MachinePort.API));
            }
        }
        awaitColdEntries(members, member);
        return done(members, region, member.node() + " is a member");
    }
}
