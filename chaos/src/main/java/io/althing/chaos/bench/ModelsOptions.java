package io.althing.chaos.bench;

import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.client.UserError;
import io.althing.files.Trees;
import io.althing.node.process.ConfigException;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code bench registry --models}, and the servers that follow from them. */
final class ModelsOptions {
    @Option(names = "--models", required = true, arity = "0..1", fallbackValue = "100000", paramLabel = "N", description = "measure gets, searches, restart and snapshot with so many models (without N: ${FALLBACK-VALUE}); the filled data stays in --data for the next run, and the nodes speak TLS")
    private int models;

    @Option(names = "--versions", paramLabel = "N", description = "versions of all models (default: ten times --models)")
    private Optional<Integer> versions = Optional.empty();

    @Option(names = "--large", paramLabel = "N", description = "how many of them one model has (default: a tenth)")
    private Optional<Integer> large = Optional.empty();

    @Option(names = "--mlflow-bin", paramLabel = "PATH", description = "MLflow's program (default: mlflow on the PATH)")
    private Optional<Path> mlflow = Optional.empty();

    @Option(names = "--port", paramLabel = "PORT", description = "the first of seven ports on loopback; nodes on other ports are filled anew (default: 24000)")
    private int port = 24_000;

    @Option(names = "--load", paramLabel = "TEXT", description = "only the loads whose names have this text, such as 'alias get'; may be repeated")
    private List<String> loads = new ArrayList<>();

    ModelsReport measure(Path data, List<String> flags, boolean besideMlflow, RegistryBench.Plan plan,
            Consumer<String> progress) throws IOException, InterruptedException, ConfigException {
        int all = versions.orElse(10 * models);
        var population = new Population(models, all, large.orElse(all / 10));
        Path home = data.toAbsolutePath().resolve("models-" + models + "-" + all + "-" + population.large());
        if (mlflow.isPresent() && !besideMlflow) {
            throw UserError.usage("--mlflow-bin needs --against mlflow");
        }
        List<Query> queries = chosen(population);
        Optional<Path> program = besideMlflow ? Optional.of(program()) : Optional.empty();
        requireFreePorts();
        NodeFiles files = FilledCluster.prepare(home.resolve("althing-" + port), population, port, progress);
        try (LoopbackCluster cluster = LoopbackCluster.of(files, flags);
                var rival = new MlflowServer(home.resolve("mlflow"), port + FilledCluster.PORTS);
                var generator = new LoadGenerator(0)) {
            progress.accept("starting the servers in " + home);
            cluster.startAll();
            if (program.isPresent()) {
                rival.start(program.get(), population, progress);
            }
            cluster.awaitReady();
            return new ModelsBench(cluster, program.map(found -> rival), generator, plan, progress).run(population,
                    queries);
        } finally {
            for (NodeFiles.Place seed : files.seeds()) {
                Trees.delete(seed.data());
            }
        }
    }

    List<Query> chosen(Population population) {
        List<Query> all = Stream.concat(Query.reads(population).stream(), Stream.of(Query.create(population))).toList();
        for (String text : loads) {
            if (all.stream().noneMatch(query -> query.name().contains(text))) {
                throw UserError.usage("no load has '" + text + "' in its name; there are:\n  "
                        + all.stream().map(Query::name).collect(Collectors.joining("\n  ")));
            }
        }
        return all.stream().filter(query -> loads.isEmpty() || loads.stream().anyMatch(query.name()::contains))
                .toList();
    }

    /** Also keeps a second run from the first one's files. */
    private void requireFreePorts() {
        for (int each = port; each <= port + FilledCluster.PORTS; each++) {
            try {
                new ServerSocket(each, 1, InetAddress.getLoopbackAddress()).close();
            } catch (IOException | IllegalArgumentException e) {
                throw UserError
                        .usage("port " + each + " cannot be used (" + e.getMessage() + "); choose another --port");
            }
        }
    }

    private Path program() {
        return mlflow.map(Stream::of)
                .orElseGet(() -> Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                        .map(directory -> Path.of(directory, "mlflow")))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst()
                .orElseThrow(() -> UserError
                        .usage(mlflow.map(file -> file + " is no program").orElse("mlflow is not on the PATH")
                                + "; install it with `pip install mlflow`, or name it with --mlflow-bin"));
    }
}
