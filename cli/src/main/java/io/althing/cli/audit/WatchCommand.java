package io.althing.cli.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.audit.HttpTiles;
import io.althing.audit.TileSource;
import io.althing.audit.json.MalformedException;
import io.althing.audit.note.CheckpointReader;
import io.althing.audit.verify.AuditMonitor;
import io.althing.audit.verify.AuditMonitor.Check;
import io.althing.audit.verify.MonitorFile;
import io.althing.audit.verify.MonitorStore;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "watch", description = {
        "Check every region's log continuously against the newest verified checkpoint, which is kept in a local file. End with an alarm at a rewritten past, a fork between regions, lost entries, or a checkpoint without its signatures.",
        "A region that does not answer is no alarm. Keep the file where the cluster's operators cannot reach it."}, exitCodeListHeading = "Exit codes:%n", exitCodeList = {
                "1:an alarm; the evidence is beside the state file",
                "3:no region can be read for a minute, and one refuses the token; with --once also if entries are missing while most regions do not answer"})
final class WatchCommand implements Callable<Integer> {
    /** For how many seconds all regions may be behind the newest believed checkpoint, as after a restart of the cluster, or refuse the token. */
    private static final long PATIENCE = 60;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private LogOptions logs = new LogOptions();

    @Option(names = "--state", paramLabel = "FILE", defaultValue = "althing-watch.checkpoint", description = "the file with the newest verified checkpoint (default: ${DEFAULT-VALUE})")
    private Path state = Path.of("althing-watch.checkpoint");

    @Option(names = "--every", paramLabel = "SECONDS", defaultValue = "5", description = "the time between two checks (default: ${DEFAULT-VALUE})")
    private long every = 5;

    @Option(names = "--once", description = "check once, for cron")
    private boolean once;

    private final Map<String, String> said = new HashMap<>();
    /** A log that refused the token in this round. */
    private Optional<String> refusing = Optional.empty();
    private long refusedFor;

    @Override
    public Integer call() throws InterruptedException {
        if (every < 1) {
            throw UserError.usage("--every must be at least 1 second");
        }
        Supplier<List<Log>> watched = logs.followed(cluster);
        var monitor = new AuditMonitor(logs.watching(watched.get().getFirst(), cluster), new Memory(state));
        long waited = 0;
        var never = new CountDownLatch(1);
        do {
            List<Log> all = watched.get();
            int answers = 0;
            var unproven = new ArrayList<Log>();
            for (Log log : all) {
                Optional<Check> check = check(monitor, log, false);
                answers += check.isPresent() ? 1 : 0;
                if (check.isPresent() && check.get() instanceof Check.Alarm alarm) {
                    return alarm(log, alarm);
                }
                if (check.isPresent() && check.get() instanceof Check.Behind behind && !behind.proven()) {
                    unproven.add(log);
                }
            }
            // a majority has signed what was believed, so fewer regions may all be behind it
            boolean majority = 2 * answers > all.size();
            boolean answered = answers > 0 && (majority || unproven.isEmpty());
            for (Log log : majority && (once || waited >= PATIENCE) ? unproven : List.<Log>of()) {
                Optional<Check> check = check(monitor, log, true);
                answered &= check.isPresent();
                if (check.isPresent() && check.get() instanceof Check.Alarm alarm) {
                    return alarm(log, alarm);
                }
            }
            waited = unproven.isEmpty() ? 0 : waited + (majority ? every : 0);
            if (once) {
                return answered ? ExitCode.OK : ExitCode.UNREACHABLE;
            }
            endIfShutOut(answers);
        } while (!never.await(every, TimeUnit.SECONDS));
        return ExitCode.OK;
    }

    /** Regions come back by themselves, a token does not; and a watch that runs is taken for one that sees. */
    private void endIfShutOut(int answers) {
        refusedFor = answers == 0 && refusing.isPresent() ? refusedFor + every : 0;
        if (refusedFor >= PATIENCE) {
            throw new UserError(ExitCode.UNREACHABLE, "nothing is watched: " + refusing.orElseThrow()
                    + " refuses the token, and no other log answers. If it has expired, start again with a new one"
                    + " (`althing token issue NAME`) and the same --state");
        }
        refusing = Optional.empty();
    }

    /** The file of one's own. If it fails there is nothing to hold the logs against: that ends the watch and accuses none of them. */
    private record Memory(Path file) implements MonitorStore {
        @Override
        public Optional<byte[]> kept() {
            return Failing.at("--state " + file, () -> {
                Optional<byte[]> kept = new MonitorFile(file.toAbsolutePath()).kept();
                if (kept.isPresent()) {
                    requireWhole(kept.get());
                }
                return kept;
            });
        }

        private void requireWhole(byte[] kept) {
            try {
                CheckpointReader.unsigned().read(kept);
            } catch (MalformedException e) {
                throw new UserError(ExitCode.USAGE, "--state " + file + " is damaged (" + e.getMessage()
                        + "): put a copy in its place, or name a new file and compare its first checkpoint with one known from elsewhere",
                        e);
            }
        }

        @Override
        public void keep(byte[] checkpoint) {
            Failing.at("--state " + file, () -> {
                new MonitorFile(behindLinks()).keep(checkpoint);
                return checkpoint;
            });
        }

        /** A link may lead to the only place that outlasts a job, and to no file yet. The system has refused a loop in {@link #kept}. */
        private Path behindLinks() throws IOException {
            Path place = file.toAbsolutePath();
            while (Files.isSymbolicLink(place)) {
                place = place.resolveSibling(Files.readSymbolicLink(place));
            }
            return place;
        }
    }

    private Optional<Check> check(AuditMonitor monitor, Log log, boolean last) {
        try {
            Optional<byte[]> served = log.tiles().checkpoint();
            if (!log.local() && served.isEmpty()) {
                say(log, "none", "no checkpoint, as in the first seconds of a node; nothing is known of it now");
                return Optional.empty();
            }
            TileSource tiles = served.map(seen -> SeenTiles.firstUnder(seen, log.tiles())).orElseGet(log::tiles);
            Check check = last ? monitor.checkLast(tiles) : monitor.check(tiles);
            tell(log, check);
            return Optional.of(check);
        } catch (IOException e) {
            if (e instanceof HttpTiles.Unauthorized) {
                refusing = Optional.of(log.name());
            }
            say(log, "unreachable", "no answer (" + Failing.why(e) + "); nothing is known of it now");
            return Optional.empty();
        }
    }

    private void tell(Log log, Check check) {
        switch (check) {
            case Check.First first -> say(log, "first", "size " + first.seen().head().size()
                    + " is believed and stored; from now on every checkpoint must continue it");
            case Check.Grown grown -> say(log, "grown", "grew from " + grown.from().head().size() + " to "
                    + grown.to().head().size() + ", the old tree a prefix of the new");
            case Check.Unchanged unchanged -> say(log, "unchanged", "at size " + unchanged.kept().head().size());
            case Check.Behind behind -> say(log, "behind", "at size " + behind.seen().head().size() + " of "
                    + behind.kept().head().size() + (behind.proven() ? ", a prefix of it" : ", not proven yet"));
            case Check.Alarm alarm -> say(log, "alarm", "ALARM: " + alarm.reason());
        }
    }

    /** Says what a log shows, and nothing if it shows what it showed before. */
    private void say(Log log, String kind, String text) {
        if (text.equals(said.put(log.name(), text)) && !once) {
            return;
        }
        if (cluster.json()) {
            ObjectNode line = JsonNodes.object().put("log", log.name()).put("check", kind).put("text", text);
            cluster.writeNext(line);
        } else {
            cluster.out().println(log.name() + ": " + text);
        }
        cluster.out().flush();
    }

    private int alarm(Log log, Check.Alarm alarm) {
        Path evidence = state.resolveSibling(state.getFileName() + ".alarm");
        String text = "log: " + log.name() + "\nreason: " + alarm.reason() + "\n\nkept:\n"
                + alarm.kept().map(note -> new String(note.bytes(), StandardCharsets.UTF_8))
                        .orElse("(nothing)\n")
                + "\nseen:\n" + alarm.seen().orElse("(nothing)\n");
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            for (int n = 2; Files.exists(evidence) && !Arrays.equals(Files.readAllBytes(evidence), bytes); n++) {
                evidence = state.resolveSibling(state.getFileName() + ".alarm." + n);
            }
            if (!Files.exists(evidence)) {
                Files.write(evidence, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.REFUSED, "ALARM at " + log.name() + ": " + alarm.reason()
                    + "; the evidence could not be written to " + evidence + ": " + e.getMessage() + "\n" + text, e);
        }
        throw new UserError(ExitCode.REFUSED,
                "ALARM at " + log.name() + ": " + alarm.reason() + "\n  both checkpoints are in "
                        + evidence + ": keep them, they are evidence");
    }
}
