package io.althing.cli.logs;

import io.althing.cli.options.ClusterOptions;
import io.althing.cli.options.Output;
import io.althing.cli.options.TimeOption;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.TerminalWriter;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code althing logs}. It reads files and asks no process, so it works while the cluster is down. */
@Command(name = "logs", mixinStandardHelpOptions = true, description = "Show the logs of the cluster that `althing up` runs on this machine: all nodes and agents, merged by time. It also works while the cluster is down. -o json prints source, time, level and message, and logger and error if there are any.")
public final class LogsCommand implements Callable<Integer> {
    private static final Duration BETWEEN_READS = Duration.ofMillis(200);

    enum Role {
        node, agent
    }

    private final InstantSource clock = InstantSource.system();

    @Mixin
    private Output output = new Output();

    @Option(names = "--target", paramLabel = "FILE", description = "the cluster's endpoints.json (default: ALTHING_TARGET, else the current context's, else althing-data/endpoints.json)")
    private Optional<Path> target = Optional.empty();

    @Option(names = "--context", paramLabel = "NAME", description = "one of the clusters that `althing context list` shows")
    private Optional<String> context = Optional.empty();

    @Option(names = {"--regions",
            "--region"}, split = ",", paramLabel = "REGION,…", description = "only these regions (default: all)")
    private List<String> regions = List.of();

    @Option(names = "--process", paramLabel = "node|agent", description = "only the nodes, or only the agents")
    private Optional<Role> role = Optional.empty();

    @Option(names = "--level", paramLabel = "debug|info|warn|error", description = "only entries of this level or a more severe one")
    private LogEntry.Level level = LogEntry.Level.trace;

    @Option(names = "--since", paramLabel = "WHEN", description = "only entries of the last 30s, 10m, 2h or 7d, or from a time like 2026-01-31T12:00:00Z")
    private Optional<String> since = Optional.empty();

    @Option(names = {"-n", "--tail"}, paramLabel = "N", description = "only the last N of the chosen entries")
    private Optional<Integer> tail = Optional.empty();

    @Option(names = {"-f", "--follow"}, description = "keep showing new entries, also after a restart or a rotation")
    private boolean follow;

    @Override
    public Integer call() throws IOException {
        if (tail.orElse(0) < 0) {
            throw UserError.usage("--tail must be 0 or more");
        }
        Instant from = since.map(text -> TimeOption.readPast("--since", text, clock.instant())).orElse(Instant.MIN);
        Map<String, Path> files = files();
        int width = files.keySet().stream().mapToInt(String::length).max().orElse(0);
        try (var logs = new MergedLogs(files.entrySet().stream()
                .map(file -> new ProcessLog(file.getKey(), file.getValue(), follow)).toList(), clock)) {
            show(logs, entry -> entry.level().compareTo(level) >= 0 && !entry.latest().isBefore(from), width);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.OK;
    }

    /** By their sources' names. */
    private Map<String, Path> files() {
        Path file = ClusterOptions.chosen(target, context).target();
        Endpoints endpoints = Endpoints.read(file);
        regions = regions.stream().map(String::strip).toList();
        regions.forEach(endpoints::region);
        Path home = new ClusterHome(file).path();
        List<String> all = endpoints.regions().stream().map(Endpoints.RegionEndpoint::region).toList();
        if (all.stream().noneMatch(region -> Files.exists(home.resolve(region)))) {
            throw UserError
                    .usage(home + " has no logs, since `althing up` does not run this cluster there. Read them on"
                            + " its machines, as with `journalctl -u althing-node -u althing-agent` or `kubectl logs`");
        }
        Map<String, Path> files = new LinkedHashMap<>();
        for (String region : regions.isEmpty() ? all : regions) {
            role.map(List::of).orElse(List.of(Role.values()))
                    .forEach(each -> files.put(region + "/" + each, home.resolve(region).resolve(each + ".log")));
        }
        return files;
    }

    private void show(MergedLogs logs, Predicate<LogEntry> wanted, int width) throws InterruptedException {
        if (tail.isPresent()) {
            last(logs, wanted, tail.get()).forEach(next -> print(next, width));
        }
        while (!output.closed() && (follow || tail.isEmpty())) {
            Optional<MergedLogs.Next> next = logs.next();
            if (next.isPresent()) {
                next.filter(each -> wanted.test(each.entry())).ifPresent(each -> print(each, width));
            } else if (follow) {
                Thread.sleep(BETWEEN_READS);
            } else {
                return;
            }
        }
    }

    private static Deque<MergedLogs.Next> last(MergedLogs logs, Predicate<LogEntry> wanted, int count)
            throws InterruptedException {
        Deque<MergedLogs.Next> last = new ArrayDeque<>();
        for (Optional<MergedLogs.Next> next = logs.next(); next.isPresent(); next = logs.next()) {
            next.filter(each -> wanted.test(each.entry())).ifPresent(last::add);
            if (last.size() > count) {
                last.removeFirst();
            }
        }
        return last;
    }

    /** Logs quote what callers sent, which could command a terminal. */
    private void print(MergedLogs.Next next, int width) {
        String source = next.log().name();
        if (output.json()) {
            output.writeNext(next.entry().json(source));
        } else {
            String before = source + " ".repeat(width - source.length() + 2);
            output.text(out -> next.entry().lines()
                    .forEach(line -> out.println(before + TerminalWriter.harmless(line))));
        }
    }
}
