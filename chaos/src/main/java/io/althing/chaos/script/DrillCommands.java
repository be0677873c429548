package io.althing.chaos.script;

import io.althing.chaos.fault.Fault;
import io.althing.chaos.fault.Faults;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.files.Trees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code althing drill list}, {@code run} and {@code report}. */
public final class DrillCommands {
    private DrillCommands() {}

    /** The project's directory, as the launcher says. */
    static Path home() {
        return Path.of(System.getProperty("althing.home", ""));
    }

    /** The scripts that come with Althing. */
    static List<Path> scripts() throws IOException {
        return files("chaos/drills", ".yaml");
    }

    static List<Path> files(String under, String ending) throws IOException {
        Path directory = home().resolve(under);
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> found = Files.list(directory)) {
            return found.filter(f -> f.toString().endsWith(ending)).sorted().toList();
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "The drills, or the faults that drills are written with.")
    public static final class ListThem implements Callable<Integer> {
        @Option(names = "--faults", description = "list faults instead")
        private boolean faults;

        @Spec
        @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
        private CommandSpec spec;

        @Override
        public Integer call() throws IOException {
            PrintWriter out = spec.commandLine().getOut();
            if (faults) {
                for (Fault fault : Faults.all()) {
                    out.printf("%-22s %s%s%n", fault.name(), fault.does(),
                            fault.needs().isEmpty() ? "" : " (needs " + fault.needs() + ")");
                }
            } else {
                for (Path file : scripts()) {
                    DrillScript script = DrillScript.read(file);
                    out.printf("%-26s %s%n", script.name(), script.question());
                }
                for (ShellDrill drill : ShellDrill.all()) {
                    out.printf("%-26s %s%n", drill.name(), drill.question());
                }
            }
            out.flush();
            return ExitCode.OK;
        }
    }

    @Command(name = "run", mixinStandardHelpOptions = true, description = "Run a drill on a cluster of its own or on yours, judge it, and write a report.")
    public static final class Run implements Callable<Integer> {
        @Parameters(index = "0", paramLabel = "NAME|FILE", description = "a drill that `althing drill list` prints, or a file")
        private String which = "";

        @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "for a drill that is a shell script")
        private List<String> arguments = List.of();

        @Option(names = "--duration", paramLabel = "TIME", description = "instead of the script's, for example 90s; faults that do not fit are left out")
        private Optional<String> duration = Optional.empty();

        @Option(names = "--seed", defaultValue = "1", description = "draws victims and load (default: ${DEFAULT-VALUE})")
        private long seed = 1;

        @Option(names = "--network", paramLabel = "relays|namespaces|any", description = "instead of the script's")
        private Optional<String> network = Optional.empty();

        @Option(names = "--out", defaultValue = "chaos/drill", paramLabel = "DIR", description = "where reports and clusters go (default: ${DEFAULT-VALUE})")
        private Path out = Path.of("");

        @Option(names = "--target", paramLabel = "CONFIG", description = "run it on a cluster of your own: a YAML file with its nodes, see docs/develop/drills.md")
        private Optional<Path> target = Optional.empty();

        @Option(names = "--dangerous", description = "allow faults that hurt a cluster of your own: kills, pauses, cuts")
        private boolean dangerous;

        @Option(names = "--every", paramLabel = "TIME", description = "start a run this often, for example 6h, each with the next seed; prints a line a run")
        private Optional<String> every = Optional.empty();

        @Option(names = "--runs", paramLabel = "N", description = "with --every: end after so many runs, with exit code 1 unless all held")
        private Optional<Long> runs = Optional.empty();

        @Option(names = "--keep", description = "keep the cluster's files and logs")
        private boolean keep;

        @Spec
        @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
        private CommandSpec spec;

        @Override
        public Integer call() throws IOException, InterruptedException {
            Optional<ShellDrill> shell = ShellDrill.all().stream().filter(drill -> drill.name().equals(which))
                    .findFirst();
            if (shell.isPresent() && !spec.commandLine().getParseResult().matchedOptions().isEmpty()) {
                throw UserError.usage(which + " is a shell script and takes no options; see " + shell.get().file());
            }
            if (shell.isEmpty() && !arguments.isEmpty()) {
                throw UserError.usage("give one drill; only shell scripts take arguments such as " + arguments);
            }
            if (runs.filter(n -> n < 1 || every.isEmpty()).isPresent()) {
                throw UserError.usage("--runs takes a number from 1 and needs --every, as in --every 1h --runs 24");
            }
            if (!List.of("relays", "namespaces", "any").contains(network.orElse("any"))) {
                throw UserError
                        .usage("--network must be relays, namespaces or any, not '" + network.orElseThrow() + "'");
            }
            boolean held = shell.isPresent() ? shell.get().run(arguments) : holds(find(which));
            return held ? ExitCode.OK : ExitCode.REFUSED;
        }

        private boolean holds(DrillScript written) throws IOException, InterruptedException {
            DrillScript script = duration.map(DrillScript::time).map(written::lasting).orElse(written);
            var printed = new PrintWriter(spec.commandLine().getOut(), true);
            var dated = new DatedRuns(out.toAbsolutePath(), script.name(), InstantSource.system(), printed::println);
            DatedRuns.Run run = (directory, number) -> {
                DrillReport report = once(script, directory, seed + number);
                if (every.isEmpty()) {
                    printed.println(report.text() + "report: " + directory.resolve("report.html"));
                }
                return report;
            };
            if (every.isPresent()) {
                return dated.repeat(DrillScript.time(every.get()), runs.orElse(Long.MAX_VALUE), run);
            }
            if (target.isPresent()) {
                return dated.once(run, 0).passed();
            }
            Path directory = out.toAbsolutePath().resolve(script.name() + "-" + script.nodes() + "-" + seed);
            if (Files.exists(directory)) {
                Trees.delete(directory);
            }
            return run.in(directory, 0).passed();
        }

        private DrillReport once(DrillScript script, Path directory, long drawnBy)
                throws IOException, InterruptedException {
            var err = new PrintWriter(spec.commandLine().getErr(), true);
            var runner = new Runner(directory, home(), drawnBy, network.orElse(script.network()),
                    line -> err.println("  " + line));
            if (target.isPresent()) {
                return TargetRun.run(target.get(), script, dangerous, runner);
            }
            DrillReport report = runner.run(script);
            if (!keep && report.passed()) {
                Trees.delete(directory.resolve("cluster"));
            }
            return report;
        }

        private static DrillScript find(String which) throws IOException {
            Path file = Path.of(which);
            if (Files.isRegularFile(file)) {
                return DrillScript.read(file);
            }
            for (Path script : scripts()) {
                if (script.getFileName().toString().equals(which + ".yaml")) {
                    return DrillScript.read(script);
                }
            }
            throw UserError.usage("there is no drill '" + which + "' and no such file; `althing drill list` names all");
        }
    }

    @Command(name = "report", mixinStandardHelpOptions = true, description = "Judge a recorded history again and write its report anew.")
    public static final class Report implements Callable<Integer> {
        @Parameters(index = "0", paramLabel = "HISTORY", description = "a history.jsonl that a drill wrote")
        private Path history = Path.of("");

        @Spec
        @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
        private CommandSpec spec;

        @Override
        public Integer call() throws IOException {
            Path file = history.toAbsolutePath();
            if (!Files.isRegularFile(file)) {
                throw UserError.usage(file + " does not exist; give the history.jsonl of a drill");
            }
            DrillReport report;
            try {
                report = new Runner(file.resolveSibling("again"), home(), 0, "any", line -> {}).judge(file);
            } catch (IOException | IllegalArgumentException e) {
                throw new UserError(ExitCode.USAGE, "cannot judge " + file + ": " + e.getMessage(), e);
            }
            spec.commandLine().getOut().print(report.text());
            spec.commandLine().getOut().flush();
            return report.passed() ? ExitCode.OK : ExitCode.REFUSED;
        }
    }
}
