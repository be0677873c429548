package io.althing.cli;

import io.althing.cli.view.NamedDirectory;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.demo.Demo;
import io.althing.demo.step.Console;
import io.althing.files.Trees;
import io.althing.local.ClusterFiles;
import io.althing.local.LocalCluster;
import io.althing.node.process.ConfigException;
import io.althing.node.process.DataLock;
import io.althing.node.trust.GenesisFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "demo", mixinStandardHelpOptions = true, description = "Run three regions with real models through a good rollout, a bad one and two failures, and write a report.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        "1:a step failed"})
final class DemoCommand implements Callable<Integer> {
    private static final String CLUSTER = "demo";
    private static final Path USUAL = Path.of(System.getProperty("althing.home", "."), "target", "demo");
    private static final List<String> REPORT = List.of("report.html", "report.json", "receipt", "requests.jsonl");
    private static final List<String> WORK = List.of("models", "audit", "data");

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Option(names = "--keep", description = "keep the models, the request log and the cluster's data")
    private boolean keep;

    @Option(names = "--quick", description = "end after the story of the bad version (steps 1 to 5)")
    private boolean quick;

    @Option(names = "--base-port", paramLabel = "N", defaultValue = ""
            + UpCommand.BASE_PORT, description = "30 ports from here on (default: ${DEFAULT-VALUE})")
    private int basePort = UpCommand.BASE_PORT;

    @Option(names = "--output", paramLabel = "DIR", description = "where the report goes: a new or empty directory, or that of an earlier demo (default: target/demo in the installation; a new temporary directory if that cannot be written)")
    private Optional<Path> chosen = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        Console console = new Console(spec.commandLine().getOut());
        Path output = chosen.isPresent() ? chosen.get() : usualOutput();
        Path data = output.resolve("data");
        ClusterFiles files = new ClusterFiles(WholePath.of(data), UpCommand.ports(basePort));
        List<Integer> taken = files.ports().taken();
        if (taken.isEmpty()) {
            clear(output);
        }
        boolean held;
        try (LocalCluster cluster = LocalCluster.prepare(CLUSTER, files, UpCommand.policies(), console::say)) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::stop, "stop"));
            held = new Demo(cluster, UpCommand.policies(), output, console).run(quick, keep);
        }
        if (!keep && held) {
            WORK.forEach(name -> delete(output.resolve(name)));
        }
        return held ? ExitCode.OK : ExitCode.REFUSED;
    }

    private static Path usualOutput() throws IOException {
        Path existing = Stream.iterate(USUAL.toAbsolutePath(), Objects::nonNull, Path::getParent).filter(Files::exists)
                .findFirst().orElseThrow();
        return Files.isWritable(existing) ? USUAL : Files.createTempDirectory("althing-demo");
    }

    /** Removes what an earlier demo left. A person's own {@code data} or {@code models} must never be taken for that. */
    static void clear(Path output) {
        var directory = new NamedDirectory(output);
        boolean worked = directory.has("data/us-east/node.json") && !isOtherCluster(output.resolve("data"));
        boolean reported = worked || (directory.has("report.html") && directory.has("report.json"));
        if (!output.equals(USUAL)) {
            directory.refuse(
                    name -> !name.startsWith(".") && !(worked && WORK.contains(name))
                            && !(reported && REPORT.contains(name)),
                    "the demo needs a directory of its own: give --output a new or empty one");
        }
        requireUnused(output.resolve("data"));
        Stream.concat(REPORT.stream(), WORK.stream()).forEach(name -> delete(output.resolve(name)));
    }

    /** {@code althing up} lays its files out in the same way. */
    private static boolean isOtherCluster(Path data) {
        try {
            return !GenesisFiles.read(data.resolve("genesis.json")).clusterId().equals(CLUSTER);
        } catch (ConfigException partlyDeleted) {
            return false;
        }
    }

    private static void requireUnused(Path data) {
        try {
            if (Files.isDirectory(data)) {
                DataLock.take(data, "with --output").close();
            }
        } catch (ConfigException | IOException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static void delete(Path directory) {
        try {
            Trees.delete(directory);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, directory + " cannot be emptied: " + e.getMessage(), e);
        }
    }
}
