package io.althing.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.backup.BackupRun;
import io.althing.backup.Backups;
import io.althing.backup.Manifest;
import io.althing.backup.Scratch;
import io.althing.backup.VerifiedState;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.node.config.NodeConfig;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "backup", description = "Back up a running cluster: registry, audit log, and the files that are missing or damaged in PLACE. Keys and tokens are left out.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        "1:it failed, or the backup lacks a file",
        "3:no region answered, or a file of the cold store is damaged or missing"})
public final class BackupCommands implements Callable<Integer> {
    static final String WHICH = "one that `althing backup list` shows (default: the newest)";

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private BackupPlace to = new BackupPlace();

    @Option(names = "--check", paramLabel = "PERCENT", defaultValue = "100", description = "read so many of the stored files again, chosen at random, and repair the damaged ones (default: ${DEFAULT-VALUE})")
    private int checked;

    @Override
    public Integer call() {
        if (checked < 0 || checked > BackupRun.ALL) {
            throw UserError.usage("--check must be from 0 to 100");
        }
        return to.with(cluster::progress, backups -> {
            BackupRun.Taken taken = new BackupRun(backups, cluster.client("admin"), Clock.systemUTC(), checked)
                    .take(Optional.empty());
            cluster.print(BackupPlace.json(BackupRun.Taken.class, taken), (json, out) -> {
                out.println(
                        taken.backup().summary() + "\n  files copied to " + backups.storage() + ": " + taken.copied());
                taken.repaired()
                        .forEach(digest -> out.println("  repaired, since it was damaged: artifacts/" + digest));
                taken.damaged().forEach(digest -> out.println("  damaged, and no region gave it: artifacts/" + digest
                        + "; replace it from another copy, or delete it"));
            });
            return taken.backup().complete() && taken.damaged().isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
        });
    }

    @Command(mixinStandardHelpOptions = true, description = "List the backups in PLACE, the oldest first.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "1:a manifest is damaged; the others are listed"})
    int list(@Mixin Output output, @Mixin BackupPlace place) {
        return place.with(output::progress, backups -> {
            ObjectNode json = JsonNodes.object();
            ArrayNode items = json.putArray("items");
            var table = new TextTable("BACKUP", "CLUSTER", "ENTRIES", "FILES", "SIZE", "COMPLETE");
            List<String> names = backups.names();
            Map<String, Long> stored = backups.artifacts();
            for (String name : names) {
                try {
                    Manifest backup = backups.manifest(name).having(stored);
                    items.add(BackupPlace.json(Manifest.class, backup));
                    table.row(name, backup.cluster(), backup.entries(), backup.files(), Manifest.size(backup.bytes()),
                            backup.complete() ? "yes" : "no");
                } catch (Backups.DamagedManifest e) {
                    output.progress(String.valueOf(e.getMessage()));
                }
            }
            output.print(() -> json, out -> table.print(out, "no backups in " + backups.storage()));
            return items.size() == names.size() ? ExitCode.OK : ExitCode.REFUSED;
        });
    }

    @Command(mixinStandardHelpOptions = true, description = "Verify a backup without a cluster: signatures, every audit entry, the registry, every file.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "1:the backup does not verify", "5:it is consistent, but --policy is missing"})
    int verify(@Mixin Output output, @Mixin BackupPlace place,
            @Option(names = "--backup", paramLabel = "NAME", description = WHICH) Optional<String> name,
            @Option(names = "--policy", paramLabel = "DIR", description = "your copy of the cluster's trust/; without it the exit code is 5 at best") Optional<Path> policy) {
        return place.with(output::progress, backups -> {
            Manifest backup = backups.chosen(name);
            boolean older;
            try (Scratch work = Scratch.temporary(); VerifiedState state = backups.state(backup, work)) {
                older = state.hasOlderRules();
                if (policy.isPresent()) {
                    state.requireTrusted(policy.get());
                }
                requireNone(backups.faults(backup, state),
                        "delete damaged files there, then back up again: that copies them anew");
            }
            print(output, backup, "verified " + backup.summary()
                    + (older
                            ? "\n  it has older rules, so its rows were checked by their checksum, not against its log"
                            : "")
                    + (policy.isPresent()
                            ? ""
                            : "\n  only its own trust policy vouches for it; name yours with --policy"));
            if (!backup.complete()) {
                return ExitCode.REFUSED;
            }
            return policy.isPresent() ? ExitCode.OK : ExitCode.UNVOUCHED;
        });
    }

    @Command(mixinStandardHelpOptions = true, description = "Give a node a backup's files, so that it need not fetch them from other regions.")
    int seed(@Mixin Output output, @Mixin BackupPlace place,
            @Option(names = "--backup", paramLabel = "NAME", description = WHICH) Optional<String> name,
            @Option(names = "--config", required = true, paramLabel = "FILE", description = "the node's node.json") Path config) {
        return place.with(output::progress, backups -> {
            NodeConfig node = NodeConfig.read(config);
            Manifest backup = backups.chosen(name);
            try (Scratch work = Scratch.temporary(); VerifiedState state = backups.state(backup, work)) {
                state.requireTrusted(node.audit().policies().orElseGet(() -> node.genesis().resolveSibling("trust")));
                requireNone(backups.seed(node.data(), new Region(node.region()), backup, state),
                        "the node has all other files, and fetches these from other regions");
            }
            print(output, backup,
                    node.node() + " has the files of backup " + backup.name() + " that " + node.region() + " keeps");
            return ExitCode.OK;
        });
    }

    private static void requireNone(List<String> faults, String remedy) {
        if (!faults.isEmpty()) {
            throw new UserError(ExitCode.REFUSED, String.join("\n  ", faults) + "\n  " + remedy);
        }
    }

    private static void print(Output output, Manifest backup, String text) throws IOException {
        JsonNode json = JsonNodes.object().set("backup", BackupPlace.json(Manifest.class, backup));
        output.print(() -> json, out -> out.println(text));
    }
}
