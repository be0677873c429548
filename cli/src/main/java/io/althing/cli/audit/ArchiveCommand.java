package io.althing.cli.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.althing.answer.ArchiveStatus;
import io.althing.audit.ColdRefill;
import io.althing.audit.DirectoryColdStore;
import io.althing.audit.Tile;
import io.althing.audit.note.Checkpoint;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "archive", mixinStandardHelpOptions = true, description = {
        "Show, move, check and refill the old entries in a cold store.",
        "A node has a cold store if its configuration names one under audit.cold. Nothing is ever pruned."}, subcommands = {
                ArchiveCommand.Show.class, ArchiveCommand.Move.class, ArchiveCommand.Check.class,
                ArchiveCommand.Refill.class})
final class ArchiveCommand {
    private static final String PATH = "/v1/audit/archive";

    private static Decoded<ArchiveStatus> standing(ClusterOptions cluster, ApiClient.Place place) {
        return cluster.reader().only(place.region()).need(ApiRequest.get(PATH)).decoded(ArchiveStatus.class);
    }

    private static String where(ArchiveStatus standing) {
        return standing.place().orElse("no cold store");
    }

    @Command(name = "show", description = "Show how many entries are in each region's cold store, and how many in the node's state.")
    static final class Show implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Override
        public Integer call() {
            ArrayNode all = JsonNodes.mapper().createArrayNode();
            TextTable table = new TextTable("REGION", "ENTRIES", "COLD", "IN STATE", "KEEPS", "COLD STORE");
            int exit = Failing.inTurn(cluster, cluster.reader(), place -> {
                Decoded<ArchiveStatus> told = standing(cluster, place);
                all.addObject().put("region", place.region()).set("archive", told.json());
                ArchiveStatus is = told.value();
                table.row(place.region(), is.entries(), is.cold(), is.entries() - is.cold(),
                        is.keep().map(Object::toString).orElse("-"), where(is));
            });
            if (cluster.json()) {
                cluster.write(all);
            } else {
                table.print(cluster.out(), "no region answered");
            }
            cluster.out().flush();
            return exit;
        }
    }

    @Command(name = "move", description = {"Move the oldest full bundles of 256 entries to the cold store now.",
            "A bundle leaves the node's state only after its copy was synced, read back and verified."})
    static final class Move implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Option(names = "--keep", paramLabel = "N", description = "how many of the newest entries stay (default: as configured)")
        private Optional<Long> keep = Optional.empty();

        @Option(names = "--bundles", paramLabel = "N", description = "how many bundles at most")
        private Optional<Long> bundles = Optional.empty();

        @Override
        public Integer call() {
            var request = JsonNodes.object();
            keep.ifPresent(number -> request.put("keep", number));
            bundles.ifPresent(number -> request.put("bundles", number));
            ApiClient all = cluster.client("admin");
            ArrayNode results = JsonNodes.mapper().createArrayNode();
            int exit = Failing.inTurn(cluster, all, place -> {
                ApiResponse answer = all.only(place.region()).need(ApiRequest.post(PATH, request));
                results.addObject().put("region", place.region()).set("archive", answer.json());
                if (!cluster.json()) {
                    ArchiveStatus is = answer.as(ArchiveStatus.class);
                    cluster.out().println(place.region() + ": " + is.movedBundles().orElse(0L) + " bundles moved; "
                            + is.cold() + " of " + is.entries() + " entries lie in " + where(is));
                    cluster.out().println("  " + is.stoppedBecause().orElse(""));
                }
            });
            if (cluster.json()) {
                cluster.write(results);
            }
            cluster.out().flush();
            return exit;
        }
    }

    @Command(name = "check", description = {
            "Read and verify every region's whole log, including its cold store."}, exitCodeListHeading = "Exit codes:%n", exitCodeList = {
                    "1:a file is damaged", "3:a file with entries is missing"})
    static final class Check implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Mixin
        private LogOptions logs = new LogOptions();

        @Override
        public Integer call() {
            ArrayNode results = JsonNodes.mapper().createArrayNode();
            int exit = Failing.inTurn(cluster, cluster.reader(), place -> {
                ArchiveStatus is = standing(cluster, place).value();
                Checkpoint checkpoint = logs.named(place.region(), cluster)
                        .whenVerified(log -> log.reader().read(log.checkpoint()));
                long cold = is.cold();
                long size = checkpoint.head().size();
                String root = checkpoint.head().root().base64();
                results.addObject().put("region", place.region()).put("size", size).put("cold", cold).put("root", root);
                if (!cluster.json()) {
                    cluster.out().println(place.region() + ": all " + size + " entries are served"
                            + (cold == 0 ? "" : ", " + cold + " of them from " + where(is)) + "; root " + root);
                }
            });
            if (cluster.json()) {
                cluster.write(results);
            }
            cluster.out().flush();
            return exit;
        }
    }

    @Command(name = "refill", description = {
            "Copy what a cold store lacks from a verified log, for a new node or after a loss.",
            "What is there and equal stays; other bytes are an error."})
    static final class Refill implements Callable<Integer> {
        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Mixin
        private LogOptions logs = new LogOptions();

        @Parameters(paramLabel = "DIR", description = "the cold store's directory")
        private Path directory = Path.of("");

        @Option(names = "--entries", paramLabel = "N", description = "how many of the oldest entries, in full bundles of 256 (default: as many as any region moved; all with --via, or if a region does not say)")
        private Optional<Long> entries = Optional.empty();

        @Override
        public Integer call() {
            var most = new AtomicLong();
            Optional<Long> known = entries.or(() -> moved(most));
            return logs.whenAnyVerified(cluster, log -> {
                long size = log.reader().read(log.checkpoint()).head().size();
                if (size < most.get()) {
                    throw new UserError(ExitCode.UNREACHABLE,
                            "a region has moved " + most + " entries, but the checkpoint of " + log.name()
                                    + " covers only " + size + "; repeat this when it has caught up");
                }
                long wanted = known.orElse(size);
                if (wanted < 0 || wanted > size) {
                    throw UserError.usage("--entries " + wanted + ": the log has " + size);
                }
                long bundles = wanted / Tile.FULL;
                int missing = ColdRefill.fill(log.tiles(), bundles, new DirectoryColdStore(directory));
                if (cluster.json()) {
                    cluster.write(JsonNodes.object().put("out", directory.toString()).put("log", log.name())
                            .put("entries", bundles * Tile.FULL).put("missing", missing));
                } else {
                    cluster.out().println(directory + " holds the oldest " + bundles * Tile.FULL + " entries of "
                            + log.name() + "; " + missing + " of " + 2 * bundles + " files were missing");
                }
                cluster.out().flush();
                return ExitCode.OK;
            });
        }

        /**
         * Empty if a region does not say, or is not asked.
         *
         * @param most raised to what each region that answers has moved
         */
        private Optional<Long> moved(AtomicLong most) {
            if (logs.elsewhere()) {
                throw UserError.usage("say with --entries N how many of the oldest entries the store is to hold");
            }
            if (cluster.asksOneRegion()) {
                return Optional.empty();
            }
            int exit = Failing.inTurn(cluster, cluster.reader(),
                    place -> most.accumulateAndGet(standing(cluster, place).value().cold(), Math::max));
            return exit == ExitCode.OK ? Optional.of(most.get()) : Optional.empty();
        }
    }
}
