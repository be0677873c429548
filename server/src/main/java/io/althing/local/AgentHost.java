package io.althing.local;

import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.EditedText;
import io.althing.node.MachinePort;
import io.althing.raft.formation.HostPort;
import io.althing.registry.region.Genesis;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a cluster's agents run. The cluster directory keeps it for the machines that come later.
 *
 * @param pattern a host name in which {@code {node}} stands for the node's name; empty if agents run beside their nodes
 */
public record AgentHost(Optional<String> pattern) {
    /** Its name in the cluster directory. */
    public static final String FILE = "agent-host";
    private static final String NODE = "{node}";

    /** @param source the option or file, for the error */
    public static AgentHost parse(String text, String source) {
        if (!text.contains(NODE) || !text.replace(NODE, "node").matches("[A-Za-z0-9][A-Za-z0-9.-]*")) {
            throw UserError.usage(source + " '" + text + "' must be a host name with {node} in it, without a port,"
                    + " as in '{node}-agent.example.com'");
        }
        return new AgentHost(Optional.of(text));
    }

    public static AgentHost in(Path home) throws IOException {
        Path file = home.resolve(FILE);
        return Files.exists(file)
                ? parse(EditedText.read(file).strip(), file + ":")
                : new AgentHost(Optional.empty());
    }

    public void write(Path home) throws IOException {
        JsonNodes.writeAtomically(home.resolve(FILE), pattern.orElseThrow() + "\n", false);
    }

    public boolean apart() {
        return pattern.isPresent();
    }

    /** The host of a port of the member's node or agent. */
    String of(MachinePort port, Genesis.Member member) {
        return pattern.filter(host -> port == MachinePort.GATEWAY || port == MachinePort.OPERATIONS)
                .map(host -> host.replace(NODE, member.node().value()))
                .orElseGet(() -> HostPort.parse(member.peer()).host());
    }

    /** The names in the certificate of the member's agent. The chart's Service for the operations port has one of its own. */
    List<String> names(Genesis.Member member) {
        Stream<String> own = Stream.of(new HostPort(of(MachinePort.GATEWAY, member), 1).bareHost(), "localhost",
                "127.0.0.1");
        return Stream.concat(own, pattern.stream().map(_ -> member.node() + "-operations")).toList();
    }

    /** Where others reach a port of the member's node or agent. */
    URI at(MachinePort port, String scheme, Genesis.Member member) {
        return URI.create(scheme + "://" + of(port, member) + ":" + port.of(member.peer()));
    }
}
