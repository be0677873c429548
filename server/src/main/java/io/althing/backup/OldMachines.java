package io.althing.backup;

import io.althing.client.Tokens;
import io.althing.local.KeptTokens;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.registry.Table;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The tokens under {@code machines/} of the old cluster's directory. That of an added region's agent is nowhere else. */
record OldMachines(Path home, VerifiedState state) {
    private static final String MACHINES = "machines";

    /** Adds the tokens of the backup's members, and for a region that had no member, those of its later machines. */
    Tokens withTheirs(Tokens common) throws IOException {
        return KeptTokens.withAgents(common, home, sources(common));
    }

    /** A machine that the backup does not know may have joined later, or never, so only a person knows whose tokens are current. */
    List<String> notRestored(Tokens common) throws IOException {
        List<Genesis.Member> sources = sources(common);
        return laterWithOthers(withTheirs(common)).stream()
                .flatMap(later -> last(sources, later.region()).stream().map(source -> directory(later)
                        + " is newer than the backup and has other tokens, which are not restored. If "
                        + later.region() + " uses them, copy its *.token files to " + directory(source)
                        + ", which you may have to create, and restore again"))
                .toList();
    }

    /** Of a region's sources, the last one counts. */
    private List<Genesis.Member> sources(Tokens common) throws IOException {
        List<Genesis.Member> members = state.rows().all(Table.MEMBERS, "");
        List<Genesis.Member> sources = new ArrayList<>(members);
        laterWithOthers(common).stream().filter(later -> last(members, later.region()).isEmpty())
                .forEach(sources::add);
        return sources;
    }

    private List<Genesis.Member> laterWithOthers(Tokens tokens) throws IOException {
        List<Genesis.Member> machines = new DirectoryStorage(home).list(MACHINES).keySet().stream()
                .flatMap(name -> withOthers(name, tokens).stream()).toList();
        Set<NodeId> known = machines.isEmpty() ? Set.of() : state.allNodes();
        return machines.stream().filter(machine -> !known.contains(machine.node())).toList();
    }

    /** The machine's node, without its address. A restore does not need this directory, so it may be unreadable. */
    private Optional<Genesis.Member> withOthers(String name, Tokens tokens) {
        try {
            NodeConfig config = NodeConfig.read(home.resolve(MACHINES).resolve(name).resolve("node.json"));
            var machine = new Genesis.Member(new NodeId(config.node()), new Region(config.region()), "");
            return state.rows().get(Table.REGIONS, config.region()).isPresent()
                    && !KeptTokens.withAgents(tokens, home, List.of(machine)).all().equals(tokens.all())
                            ? Optional.of(machine)
                            : Optional.empty();
        } catch (IOException | ConfigException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private Path directory(Genesis.Member machine) {
        return home.resolve(MACHINES).resolve(machine.node().value());
    }

    private static Optional<Genesis.Member> last(List<Genesis.Member> machines, Region region) {
        return machines.reversed().stream().filter(machine -> machine.region().equals(region)).findFirst();
    }
}
