package io.althing.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.backup.Restore;
import io.althing.cli.options.Output;
import io.althing.client.UserError;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "restore", mixinStandardHelpOptions = true, description = "Write a new cluster's directories from a backup, for any machines and addresses. Starts nothing and asks no cluster.")
public final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private Output output = new Output();

    @Mixin
    private BackupPlace place = new BackupPlace();

    @Mixin
    private RestoreOptions options = new RestoreOptions();

    @Option(names = "--backup", paramLabel = "NAME", description = BackupCommands.WHICH)
    private Optional<String> name = Optional.empty();

    @Option(names = "--no-fences", description = "no agent's data is left; you check yourself for versions that were rolled back after the backup")
    private boolean noFences;

    @Override
    public Integer call() {
        return place.with(output::progress, backups -> {
            Restore.Plan plan = options.plan();
            if (plan.fences().isEmpty() != noFences) {
                throw UserError.usage("a version that was rolled back after the backup would serve again: give either"
                        + " --fences REGION=FILE with data/agent/fences of each agent that is left, or --no-fences");
            }
            Restore.Restored restored = new Restore(backups, Clock.systemUTC()).run(backups.chosen(name), plan);
            String missing = "every change after " + restored.backup().at();
            JsonNode json = BackupPlace.json(Restore.Restored.class, restored).put("mayBeMissing", missing);
            output.print(() -> json, out -> options.print(restored, missing, out));
            return RestoreOptions.exitCode(restored);
        });
    }
}
