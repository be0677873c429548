package io.althing.cli.backup;

import io.althing.backup.Destination;
import io.althing.backup.Restore;
import io.althing.cli.cluster.ClusterInitCommand;
import io.althing.client.ExitCode;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.local.Gateways;
import io.althing.raft.formation.Member;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.FileFenceStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** What {@code restore} and {@code recover} need to know of the new cluster. */
final class RestoreOptions {
    private static final int LONGEST_REASON = 500;

    @Option(names = "--into", required = true, paramLabel = "DIR", description = "a new or empty directory for the cluster's files")
    private Path directory = Path.of("");

    @Option(names = "--seed", required = true, paramLabel = "NODE.REGION@HOST:PORT", description = "a node under a new name; at least one for each region")
    private List<String> seeds = List.of();

    @Option(names = "--secrets", paramLabel = "DIR", description = "the old cluster's directory, with keys/, ca/, trust/ and tokens.json")
    private Optional<Path> secrets = Optional.empty();

    @Option(names = "--new-secrets", description = "that directory is lost, or this is a rehearsal: make new keys, certificates and tokens")
    private boolean newSecrets;

    @Option(names = "--fences", paramLabel = "REGION=FILE", description = "a surviving agent's data/agent/fences, which tells of later rollbacks; may be repeated")
    private List<String> fences = List.of();

    @Option(names = "--rolled-back", paramLabel = "MODEL:VERSION", description = "a version that was rolled back later and must not serve again; may be repeated")
    private List<String> rolledBack = List.of();

    @Option(names = "--gateways", paramLabel = "local|https|http", description = Gateways.HELP
            + " (default: as in --secrets, else local)")
    private Optional<Gateways> gateways = Optional.empty();

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log")
    private String reason = "";

    Restore.Plan plan() throws IOException {
        if (secrets.isPresent() == newSecrets) {
            throw UserError.usage(
                    "a backup holds no keys: give either --secrets with the old cluster's directory, or --new-secrets");
        }
        if (reason.isBlank() || reason.length() > LONGEST_REASON) {
            throw UserError.usage("--reason must have 1 to " + LONGEST_REASON + " characters");
        }
        Destination.of(directory);
        try {
            return new Restore.Plan(directory, members(), secrets, remembered(),
                    rolledBack.stream().map(RestoreOptions::version).toList(), reason, gateways);
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private List<Genesis.Member> members() {
        List<Genesis.Member> members = seeds.stream().map(Member::parse)
                .map(seed -> new Genesis.Member(seed.node(), seed.region(), seed.address().toString())).toList();
        if (members.stream().map(Genesis.Member::node).distinct().count() < members.size()) {
            throw UserError.usage("--seed: give each node a name of its own");
        }
        ClusterInitCommand.requireUsable(members);
        return members;
    }

    private Map<Region, List<FenceStore.Fence>> remembered() throws IOException {
        Map<Region, List<FenceStore.Fence>> all = new TreeMap<>();
        for (String given : fences) {
            String[] parts = given.split("=", 2);
            if (parts.length < 2) {
                throw UserError.usage("--fences '" + given + "' is not of the form REGION=FILE");
            }
            Path file = Path.of(parts[1]);
            if (!Files.isRegularFile(file)) {
                throw UserError.usage("--fences: there is no file " + file);
            }
            all.merge(new Region(parts[0]), read(file), RestoreOptions::newest);
        }
        return all;
    }

    private static List<FenceStore.Fence> read(Path file) throws IOException {
        try {
            return FileFenceStore.open(file).all();
        } catch (FileFenceStore.Damaged e) {
            throw new UserError(ExitCode.USAGE, "--fences: " + file + " is empty, damaged or not one agent's fences;"
                    + " copy it again from the agent, and repeat --fences for each agent", e);
        }
    }

    /** Agents differ at one index if one has yet to load the stable version. A stop needs no loading, so all of them would show it. */
    private static List<FenceStore.Fence> newest(List<FenceStore.Fence> one, List<FenceStore.Fence> other) {
        Comparator<FenceStore.Fence> order = Comparator.comparingLong(FenceStore.Fence::highestIndex)
                .thenComparing(fence -> fence.stable().isPresent());
        List<FenceStore.Fence> all = Stream.concat(one.stream(), other.stream()).distinct().toList();
        return all.stream().filter(fence -> all.stream()
                .noneMatch(later -> later.model().equals(fence.model()) && order.compare(later, fence) > 0)).toList();
    }

    private static Restore.Version version(String text) {
        String[] parts = text.split(":", 2);
        if (parts.length < 2) {
            throw UserError.usage("--rolled-back '" + text + "' is not of the form MODEL:VERSION");
        }
        return new Restore.Version(new ModelName(parts[0]), new VersionId(parts[1]));
    }

    void print(Restore.Restored restored, String mayBeMissing, PrintWriter out) {
        out.println("restored " + restored.backup().summary());
        restored.faults().forEach(fault -> out.println("  " + fault + "; store it again with `althing artifact put`"));
        restored.notes().forEach(note -> out.println("  " + note));
        var table = new TextTable("MODEL", "REGION", "WILL SERVE");
        restored.serving().forEach(
                row -> table.row(row.model(), row.region(), row.version().map(VersionId::value).orElse("nothing")));
        out.println();
        table.print(out, "no model is served");
        out.println(
                """

                        May be missing: %2$s.
                        That includes rollbacks and revoked tokens. If a version above must not serve, restore again with --rolled-back.

                        The new node.json and agent.json files have default settings: add yours again, such as webhooks.

                        Next:
                          1. Unless this is a rehearsal, stop every old node for good. Leave the agents running.
                          2. Copy each of %1$s/machines/ to its machine, whole, and start there: althing node --config node.json
                          3. %3$s: althing agent --config agent.json
                             Keep each old agent's data until a new node has its journal (docs/operate/backup.md): it may hold rollbacks.
                          4. althing status --target %1$s/endpoints.json"""
                        .formatted(directory, mayBeMissing,
                                newSecrets
                                        ? "In place of every old agent"
                                        : "Where no agent runs that has this node's address"));
    }

    static int exitCode(Restore.Restored restored) {
        return restored.faults().isEmpty() && restored.backup().complete() ? ExitCode.OK : ExitCode.REFUSED;
    }
}
