package io.althing.chaos.bench;

import io.althing.chaos.cluster.AuditReadBack;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.NodeFiles;
import io.althing.chaos.cluster.NodeStatus;
import io.althing.chaos.cluster.Scratch;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.node.process.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "registry", mixinStandardHelpOptions = true, description = "Writes and reads per second of three nodes on loopback, each synced to disk; beside etcd if asked. With --models: a large registry, beside MLflow if asked.")
public final class BenchRegistry implements Callable<Integer> {
    private static final long VALUE_SEED = 7;

    /** Whom to measure beside. */
    enum Rival {
        none, etcd, mlflow
    }

    @Option(names = "--against", defaultValue = "none", paramLabel = "etcd|mlflow", description = "measure this too, in turns, and print ratios; mlflow goes with --models")
    private Rival against = Rival.none;

    @Option(names = "--etcd-bin", defaultValue = "/usr/bin/etcd", paramLabel = "PATH", description = "etcd's server program (default: ${DEFAULT-VALUE}, Debian's etcd-server)")
    private Path etcd = Path.of("");

    @Option(names = "--seconds", defaultValue = "5", description = "how long each load is measured each time (default: ${DEFAULT-VALUE})")
    private int seconds = 5;

    @Option(names = "--rounds", defaultValue = "3", description = "how many times A-B-B-A (default: ${DEFAULT-VALUE})")
    private int rounds = 3;

    @Option(names = "--warm-up", defaultValue = "180", description = "the most seconds of load on each before the first round; it ends sooner once the rates have settled (default: ${DEFAULT-VALUE})")
    private int warmUp = 180;

    @Option(names = "--data", defaultValue = "target/bench", paramLabel = "DIR", description = "on the disk to be measured (default: ${DEFAULT-VALUE})")
    private Path data = Path.of("");

    @Option(names = "--tls", description = "the nodes speak mutual TLS to each other, as they do by default elsewhere; without this plaintext, as etcd here")
    private boolean tls;

    @Option(names = "--connections", split = ",", paramLabel = "N", description = "measure only loads of so many connections (default: 1, 64 and 256 writers, 1 and 64 readers)")
    private List<Integer> connections = List.of();

    @Option(names = "--operations", split = ",", paramLabel = "write|mixed_write|linearizable_read|local_read", description = "measure only these (default: all)")
    private List<BenchOperation> operations = List.of();

    @Option(names = "--node-flags", split = " ", paramLabel = "FLAGS", description = "more flags for the nodes' JVMs, in one argument")
    private List<String> nodeFlags = List.of();

    @ArgGroup(exclusive = false, heading = "A large registry:%n")
    private @Nullable ModelsOptions models;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() throws IOException, InterruptedException, ConfigException {
        check();
        var keys = new Keys(VALUE_SEED);
        List<String> flags = new ArrayList<>(LoopbackCluster.NODE_FLAGS);
        flags.addAll(nodeFlags);
        if (models != null) {
            ModelsReport report = models.measure(data, flags, against == Rival.mlflow, plan(), this::progress);
            output.print(report::json, report::print);
            return report.met() ? ExitCode.OK : ExitCode.REFUSED;
        }
        try (Scratch scratch = Scratch.in(data, "registry", false);
                AlthingContender althing = AlthingContender.start(scratch.directory().resolve("althing"), flags,
                        tls ? NodeFiles.Wire.TLS : NodeFiles.Wire.PLAINTEXT, keys)) {
            RegistryReport report = against == Rival.none
                    ? measure(althing, List.of(althing), Optional.empty())
                    : beside(althing, scratch, keys);
            output.print(report::json, report::print);
            return report.sound() ? ExitCode.OK : ExitCode.REFUSED;
        }
    }

    private List<Cell> cells() {
        return Cell.all().stream()
                .filter(cell -> connections.isEmpty() || connections.contains(cell.connections()))
                .filter(cell -> operations.isEmpty() || operations.contains(cell.operation())).toList();
    }

    private RegistryBench.Plan plan() {
        return new RegistryBench.Plan(rounds, Duration.ofSeconds(warmUp), Duration.ofSeconds(seconds));
    }

    private void check() {
        if (models == null && against == Rival.mlflow) {
            throw UserError.usage("--against mlflow compares registries of models; add --models");
        }
        if (models != null && (against == Rival.etcd || !connections.isEmpty() || !operations.isEmpty())) {
            throw UserError
                    .usage("--models has its own loads; leave out --against etcd, --connections and --operations");
        }
        if (cells().isEmpty()) {
            throw UserError
                    .usage("--connections and --operations leave nothing to measure; the loads are " + Cell.all());
        }
        if (seconds < 1 || rounds < 1 || warmUp < 2) {
            throw UserError.usage("--seconds and --rounds must be at least 1, --warm-up at least 2");
        }
        if (against == Rival.etcd && !Files.isExecutable(etcd)) {
            throw UserError.usage("--etcd-bin: " + etcd + " is no program; install it, for example"
                    + " `apt-get install etcd-server`, or name another");
        }
    }

    private RegistryReport beside(AlthingContender althing, Scratch scratch, Keys keys)
            throws IOException, InterruptedException {
        try (EtcdContender rival = EtcdContender.start(etcd, scratch.directory().resolve("etcd"), keys)) {
            return measure(althing, List.of(althing, rival), rival.version());
        }
    }

    private RegistryReport measure(AlthingContender althing, List<Contender> contenders, Optional<String> etcdVersion)
            throws IOException, InterruptedException {
        var plan = plan();
        try (LoadGenerator generator = new LoadGenerator(0)) {
            var bench = new RegistryBench(cells(), plan, this::progress);
            WarmUp warm = bench.warmUp(contenders, generator);
            Map<String, Map<Cell, BenchFigures>> figures = bench.run(contenders, generator);
            progress("reading the audit log back");
            NodeStatus leader = althing.cluster().status(althing.cluster().awaitLeader()).orElseThrow();
            AuditReadBack.Tally audit = AuditReadBack.compare(althing.cluster().api(leader.node()),
                    leader.auditSize(), AlthingContender.REQUEST_ID, althing.written());
            return new RegistryReport(figures, audit, althing.written().cardinality(), plan, warm, etcdVersion);
        }
    }

    private void progress(String line) {
        output.progress("  " + line);
    }
}
