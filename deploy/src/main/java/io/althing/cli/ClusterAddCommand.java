package io.althing.cli;

import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.local.NewMachine;
import io.althing.node.ConfigException;
import io.althing.raft.formation.Member;
import io.althing.registry.Genesis;
import io.althing.registry.Region;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code althing cluster add}. */
@Command(name = "add", description = "Add a node to a region: writes its machine's directory and guides until it votes. Repeat the command to go on after a failure.")
final class ClusterAddCommand extends JoiningCommand {
    @Parameters(paramLabel = "NODE.REGION@HOST:PORT", description = "a new name, and the address at which the others reach the machine")
    private String node = "";

    @Override
    int guide() throws IOException, ConfigException, InterruptedException {
        Region region = Member.parse(node).region();
        Genesis.Member member = member(node, region);
        ClusterHome home = cluster.directory().required();
        var members = new Members(cluster, "admin");
        if (members.find("/v1/regions/" + region).isEmpty()) {
            throw new UserError(ExitCode.REFUSED,
                    "there is no region " + region + "; to open it: althing region add " + region + " --node " + node);
        }
        if (!isWritten(members, member, Optional.empty())) {
            write(new NewMachine(home, member, template(members, region), running(members)), member);
        }
        join(members, member);
        return done(members, region, member.node() + " is a member");
    }
}
