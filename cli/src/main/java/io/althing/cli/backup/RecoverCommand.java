package io.althing.cli.backup;

import io.althing.answer.ClusterStatus;
import io.althing.backup.BackupRun;
import io.althing.backup.Manifest;
import io.althing.backup.Restore;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.node.MachinePort;
import io.althing.raft.formation.Member;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "recover", description = "When a majority is permanently lost: back up the most up-to-date surviving node, and write a new cluster's directories from that. Changes no running process.")
public final class RecoverCommand implements Callable<Integer> {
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

    /** @param name its region; the node's own name if {@code endpoints.json} does not list it */
    private record Survivor(ApiClient.Place place, String name, ClusterStatus status, Instant heard) {
        long applied() {
            return status.appliedIndex();
        }

        String mayBeMissing(Manifest backup) {
            long uncertain = status.lastIndex() - applied();
            return "changes after " + backup.at() + " that the lost nodes acknowledged without " + name
                    + ", which has had no leader since " + heard + " or longer" + (uncertain > 0
                            ? ", and at most " + uncertain
                                    + " log entries that it does not know to be committed"
                            : "");
        }
    }

    @Override
    public Integer call() {
        return place.with(cluster::progress, backups -> {
            Restore.Plan plan = options.plan();
            ApiClient client = cluster.client("admin");
            List<Survivor> survivors = survivors(client);
            Survivor survivor = survivors.stream().max(Comparator.comparingLong(Survivor::applied))
                    .orElseThrow(() -> new UserError(ExitCode.UNREACHABLE,
                            "no node of endpoints.json answers. If another node is left, write its address there as its"
                                    + " region's `api`. Otherwise start one that has its data, or use `althing restore`"));
            List<String> names = backups.names();
            if (!names.isEmpty() && backups.manifest(names.getLast()).index() > survivor.applied()) {
                throw new UserError(ExitCode.REFUSED, "the newest backup in " + backups.storage() + " has more than "
                        + survivor.name() + "; use `althing restore`. But if it is the backup of a rehearsal,"
                        + " delete backups/" + names.getLast() + ".json there and repeat this command");
            }
            ApiClient sources = client.asking(
                    Stream.concat(survivors.stream().map(Survivor::place), client.places().stream()).distinct()
                            .toList());
            Manifest backup = new BackupRun(backups, sources, Clock.systemUTC()).take(Optional.of(survivor.place()))
                    .backup();
            Restore.Restored restored = new Restore(backups, Clock.systemUTC()).run(backup, plan);
            String missing = survivor.mayBeMissing(backup);
            cluster.print(BackupPlace.json(Restore.Restored.class, restored).put("mayBeMissing", missing),
                    (json, out) -> options.print(restored, missing, out));
            return RestoreOptions.exitCode(restored);
        });
    }

    private static boolean hearsLeader(ClusterStatus status) {
        return status.leader().isPresent() && status.leaderSilenceMillis() < QUORUM.toMillis();
    }

    /** {@code endpoints.json} names one node of a region, and those that answer know the other members. */
    private List<Survivor> survivors(ApiClient client) {
        List<Survivor> listed = client.places().stream()
                .flatMap(place -> survivor(client.asking(List.of(place)), Optional.empty()).stream()).toList();
        List<Survivor> all = new ArrayList<>(listed);
        if (cluster.asksOneRegion() || !Files.isDirectory(cluster.home().resolve("machines"))) {
            return all;
        }
        String scheme = client.places().getFirst().api().getScheme();
        for (Member member : listed.stream().flatMap(one -> one.status().members().stream())
                .map(named -> Member.parse(named.peer())).distinct().toList()) {
            var place = new ApiClient.Place(member.region().value(),
                    MachinePort.API.at(scheme, member.address().toString()));
            if (!client.places().contains(place) && listed.stream().noneMatch(one -> isOf(one.status(), member))) {
                survivor(client.asking(List.of(place)), Optional.of(member)).ifPresent(all::add);
            }
        }
        return all;
    }

    private static boolean isOf(ClusterStatus status, Member member) {
        return status.node().equals(member.node());
    }

    /** @param unlisted the member that should answer, if {@code endpoints.json} does not list it */
    private Optional<Survivor> survivor(ApiClient node, Optional<Member> unlisted) {
        ApiClient.Place place = node.places().getFirst();
        String name = unlisted.map(member -> member.node().value()).orElse(place.region());
        try {
            ApiResponse answer = node.send(ApiRequest.get("/v1/cluster"));
            if (answer.errorOfProxy() && answer.status() >= SERVER_ERRORS) {
                return silent(name);
            }
            if (unlisted.isPresent() && !(answer.ok() && isOf(answer.as(ClusterStatus.class), unlisted.get()))) {
                cluster.progress(name + " is passed over: "
                        + (answer.ok() ? "another node has its address" : answer.problem().title()));
                return Optional.empty();
            }
            ClusterStatus status = answer.orThrow().as(ClusterStatus.class);
            Instant heard = Instant.now().minusMillis(status.leaderSilenceMillis());
            ApiResponse withQuorum = node.send(ApiRequest.get("/v1/regions").within(QUORUM));
            if (withQuorum.status() == TOO_MANY) {
                withQuorum.orThrow();
            }
            if (withQuorum.ok() || (withQuorum.errorOfProxy() && hearsLeader(status))) {
                throw new UserError(ExitCode.REFUSED, name + " has a quorum, so there is nothing to recover."
                        + " For a lost machine: althing cluster replace NODE --with NODE@HOST:PORT");
            }
            return Optional.of(new Survivor(place, name, status, heard.truncatedTo(ChronoUnit.SECONDS)));
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
            return silent(name);
        }
    }

    private Optional<Survivor> silent(String name) {
        cluster.progress(name + " does not answer");
        return Optional.empty();
    }
}
