package io.althing.chaos.audit;

import io.althing.audit.note.TrustPolicy;
import io.althing.audit.note.TrustPolicy.Witness;
import io.althing.checkpoint.CheckpointSettings;
import io.althing.checkpoint.CheckpointSettings.Cosigning;
import io.althing.checkpoint.TrustVersions;
import io.althing.node.NodeMain;
import io.althing.node.NodeSeams;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.registry.values.Region;
import io.althing.store.RegistryStore;
import io.althing.web.Peers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The main class of nodes with faults in how they sign; only drills run it. They look for new entries five times a second. */
public final class FaultyNode {
    private static final CheckpointSettings.Pace QUICK = new CheckpointSettings.Pace(Duration.ofMillis(200),
            Duration.ofSeconds(2), Duration.ofMillis(300));

    private FaultyNode() {}

    /** What is wrong with a node. */
    public enum Fault {
        NONE,
        /** No fault but that it cosigns by itself: it makes no checkpoints and neither asks nor is asked by other regions. */
        ALONE,
        /** The same, and its cosigner's memory reaches the disk no more once it holds a head. */
        UNSYNCED,
        /** It signs an entry that was never committed, above a committed one with its {@link #mark}. */
        HASTY
    }

    /** @param arguments for each node its fault and its configuration file; the process ends with the first of them */
    public static void main(String[] arguments) throws ConfigException {
        for (int i = 0; i < arguments.length; i += 2) {
            NodeConfig config = NodeConfig.read(Path.of(arguments[i + 1]));
            NodeSeams seams = seams(Fault.valueOf(arguments[i]), config.node());
            Thread.ofPlatform().name(config.node()).start(() -> System.exit(NodeMain.run(config, seams).code()));
        }
    }

    private static NodeSeams seams(Fault fault, String node) {
        return switch (fault) {
            case NONE -> new NodeSeams(FaultyNode::quick, store -> store);
            case ALONE -> new NodeSeams(settings -> alone(settings, settings.cosigning()), FaultyNode::idle);
            case UNSYNCED -> new NodeSeams(settings -> alone(settings, settings.cosigning().map(FaultyNode::unsynced)),
                    FaultyNode::idle);
            case HASTY -> new NodeSeams(FaultyNode::quick, store -> hasty(store, node));
        };
    }

    /** To the checkpoints it seems that there is nothing to sign. */
    private static RegistryStore idle(RegistryStore store) {
        return new SizedStore(store, () -> 0);
    }

    private static RegistryStore hasty(RegistryStore store, String node) {
        var hasty = new HastyStore(store, mark(node));
        return new SizedStore(hasty, () -> hasty.audit().size());
    }

    /** What an entry must hold for a hasty node to sign above it, as long as it is the newest. */
    public static String mark(String node) {
        return "hasty-" + node;
    }

    private static CheckpointSettings quick(CheckpointSettings settings) {
        return new CheckpointSettings(settings.log(), settings.trust(), settings.cosigning(), settings.peers(),
                settings.outside(), settings.kept(), QUICK);
    }

    private static Cosigning unsynced(Cosigning cosigning) {
        return new Cosigning(cosigning.key(), new UnsyncedMemory(cosigning.memory()), cosigning.clock());
    }

    private static CheckpointSettings alone(CheckpointSettings settings, Optional<Cosigning> cosigning) {
        TrustPolicy policy = settings.trust().active();
        Map<Region, Witness> itself = policy.members().entrySet().stream()
                .filter(member -> member.getValue() instanceof Witness witness
                        && cosigning.filter(own -> own.key().key().equals(witness.key())).isPresent())
                .collect(Collectors.toMap(member -> new Region(member.getKey()),
                        member -> (Witness) member.getValue()));
        return new CheckpointSettings(settings.log(), TrustVersions.first(policy.logs().getFirst(), itself), cosigning,
                Peers.none(), List.of(), settings.kept(), QUICK);
    }
}
