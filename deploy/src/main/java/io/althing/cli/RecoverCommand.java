package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.backup.BackupRun;
import io.althing.backup.Manifest;
import io.althing.backup.Restore;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "recover", description = "When a majority is lost for good: back up the surviving node that has come furthest, and write a new cluster's directories from that. Changes no running process.")
final class RecoverCommand implements Callable<Integer> {
    private static final Duration QUORUM = Duration.ofSeconds(5);
    /** The answer of a rate limit, which says nothing of a quorum. */
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERRORS = 500;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private BackupPlace place = new BackupPlace();

    @Mixin
    private RestoreOptions options = new RestoreOptions();

    private record Survivor(String region, long applied, long last, Instant heard) {
        String mayBeMissing() {
            return "changes that the lost nodes acknowledged without " + region + ", which has had no leader since "
                    + heard + " or longer" + (last > applied
                            ? ", and " + (last - applied) + " log entries that it does not know to be committed"
                            : "");
        }
    }

    @Override
    public Integer call() {
        return place.with(cluster::progress, backups -> {
            Restore.Plan plan = options.plan();
            ApiClient client = cluster.client("admin");
            Survivor survivor = client.places().stream()
                    .flatMap(node -> survivor(client.asking(List.of(node))).stream())
                    .max(Comparator.comparingLong(Survivor::applied))
                    .orElseThrow(() -> new UserError(ExitCode.UNREACHABLE,
                            "no node answers. Start one that has its data, or use `althing restore`"));
            List<String> names = backups.names();
            if (!names.isEmpty() && backups.manifest(names.getLast()).index() > survivor.applied()) {
                throw new UserError(ExitCode.REFUSED, "the newest backup in " + backups.storage() + " has more than "
                        + survivor.region() + "; use `althing restore`. But if it is the backup of a rehearsal,"
                        + " delete backups/" + names.getLast() + ".json there and repeat this command");
            }
            Manifest backup = new BackupRun(backups, client, Clock.systemUTC()).take(Optional.of(survivor.region()))
                    .backup();
            Restore.Restored restored = new Restore(backups, Clock.systemUTC()).run(backup, plan);
            cluster.print(
                    BackupPlace.json(Restore.Restored.class, restored).put("mayBeMissing", survivor.mayBeMissing()),
                    (json, out) -> options.print(restored, survivor.mayBeMissing(), out));
            return RestoreOptions.exitCode(restored);
        });
    }

    private static boolean hearsLeader(JsonNode status) {
        return status.hasNonNull("leader") && status.path("leaderSilenceMillis").asLong() < QUORUM.toMillis();
    }

    private Optional<Survivor> survivor(ApiClient node) {
        String region = node.places().getFirst().region();
        try {
            ApiResponse answer = node.send(ApiRequest.get("/v1/cluster"));
            if (answer.errorOfProxy() && answer.status() >= SERVER_ERRORS) {
                return silent(region);
            }
            JsonNode status = answer.orThrow().json();
            Instant heard = Instant.now().minusMillis(status.path("leaderSilenceMillis").asLong());
            ApiResponse withQuorum = node.send(ApiRequest.get("/v1/regions").within(QUORUM));
            if (withQuorum.status() == TOO_MANY) {
                withQuorum.orThrow();
            }
            if (withQuorum.ok() || (withQuorum.errorOfProxy() && hearsLeader(status))) {
                throw new UserError(ExitCode.REFUSED, region + " has a quorum, so there is nothing to recover."
                        + " For a lost machine: althing cluster replace NODE");
            }
            return Optional
                    .of(new Survivor(region, status.path("appliedIndex").asLong(), status.path("lastIndex").asLong(),
                            heard.truncatedTo(ChronoUnit.SECONDS)));
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return silent(region);
        }
    }

    private Optional<Survivor> silent(String region) {
        cluster.progress(region + " does not answer");
        return Optional.empty();
    }
}
