package io.althing.chaos.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.bench.ProcessUse;
import io.althing.chaos.cluster.Scratch;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code althing bench fleet}. */
@Command(name = "fleet", mixinStandardHelpOptions = true, description = "One region serves many models, each with a rollback target: memory, processor time at rest, metrics, a restart, and an emergency rollback.")
public final class BenchFleet implements Callable<Integer> {
    private static final double MIB = 1 << 20;

    private final Map<String, Double> figures = new LinkedHashMap<>();

    @Option(names = "--models", defaultValue = "500", description = "how many models (default: ${DEFAULT-VALUE})")
    private int models = 500;

    @Option(names = "--upstream", description = "serve the models by a stand-in for a model server, not as ONNX files")
    private boolean upstream;

    @Option(names = "--rest", defaultValue = "60", paramLabel = "SECONDS", description = "how long the region is watched at rest, after it has had half as long to settle (default: ${DEFAULT-VALUE})")
    private int rest = 60;

    @Option(names = "--rollbacks", defaultValue = "21", description = "how many rollbacks, in turns with a region that has one model; 0 leaves them out (default: ${DEFAULT-VALUE})")
    private int rollbacks = 21;

    @Option(names = "--data", defaultValue = "target/bench", paramLabel = "DIR", description = "where node and agent keep their data (default: ${DEFAULT-VALUE})")
    private Path data = Path.of("");

    @Option(names = "--keep", description = "keep their data and logs")
    private boolean keep;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (models < 1 || rest < 1 || rollbacks < 0) {
            throw UserError.usage("--models and --rest must be at least 1, and --rollbacks at least 0");
        }
        try (FleetModels kind = upstream ? new UpstreamFleet() : new OnnxFleet();
                Scratch scratch = Scratch.in(data, "fleet", keep);
                Fleet fleet = Fleet.start(scratch.directory().resolve("many"), kind)) {
            fill(fleet);
            atRest(fleet);
            note("all served after a restart, s", fleet.restart(models).toMillis() / 1e3);
            note("memory of the agent after the restart, MiB", fleet.agentUse().residentBytes() / MIB);
            if (rollbacks > 0) {
                try (Fleet single = Fleet.start(scratch.directory().resolve("one"), kind)) {
                    rollBack(fleet, single);
                }
            }
        }
        output.print(this::json, out -> {
            var table = new TextTable("figure", "value");
            figures.forEach((name, value) -> table.row(name, number(value)));
            table.print(out, "nothing was measured");
            out.printf(
                    "%d models %s, two versions each. Memory is proportional (PSS); the agent's includes its children.%n",
                    models, upstream ? "on an upstream" : "as ONNX files");
        });
        return ExitCode.OK;
    }

    private void fill(Fleet fleet) throws IOException, InterruptedException {
        fleet.register(models);
        fleet.rollOut(models, "v1");
        fleet.awaitServed(models, "v1");
        ProcessUse agent = fleet.agentUse();
        ProcessUse node = fleet.nodeUse();
        long start = System.nanoTime();
        fleet.rollOut(models, "v2");
        note("rollout of all, s", (System.nanoTime() - start) / 1e9);
        note("rollout of all, the agent's processor seconds", fleet.agentUse().cpuSeconds() - agent.cpuSeconds());
        note("rollout of all, the node's processor seconds", fleet.nodeUse().cpuSeconds() - node.cpuSeconds());
        fleet.awaitServed(models, "v2");
    }

    private void atRest(Fleet fleet) throws IOException, InterruptedException {
        Thread.sleep(Duration.ofSeconds(rest).dividedBy(2));
        ProcessUse agentBefore = fleet.agentUse();
        ProcessUse nodeBefore = fleet.nodeUse();
        Thread.sleep(Duration.ofSeconds(rest));
        ProcessUse agent = fleet.agentUse();
        ProcessUse node = fleet.nodeUse();
        note("agent at rest, % of a core", 100 * (agent.cpuSeconds() - agentBefore.cpuSeconds()) / rest);
        note("node at rest, % of a core", 100 * (node.cpuSeconds() - nodeBefore.cpuSeconds()) / rest);
        note("memory of the agent, MiB", agent.residentBytes() / MIB);
        note("processes of the agent", (double) fleet.agentProcesses());
        note("memory of the node, MiB", node.residentBytes() / MIB);
        String scrape = fleet.scrape();
        note("series of a scrape", (double) scrape.lines().filter(line -> !line.startsWith("#")).count());
        note("size of a scrape, KiB", scrape.length() / 1024.0);
    }

    private void rollBack(Fleet fleet, Fleet single) throws InterruptedException {
        single.register(1);
        single.rollOut(1, "v1");
        single.rollOut(1, "v2");
        List<Duration> amongMany = new ArrayList<>();
        List<Duration> alone = new ArrayList<>();
        for (int round = 1; round <= rollbacks; round++) {
            amongMany.add(fleet.rollBack("bad-" + round));
            alone.add(single.rollBack("bad-" + round));
        }
        note("emergency rollback, median ms", median(amongMany));
        note("emergency rollback with one model, median ms", median(alone));
        note("emergency rollback, ÷ with one model", median(amongMany) / median(alone));
    }

    private static double median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2).toNanos() / 1e6;
    }

    private void note(String figure, double value) {
        figures.put(figure, value);
        output.progress("  " + figure + ": " + number(value));
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 || value == Math.rint(value) ? "%.0f" : "%.2f", value);
    }

    private ObjectNode json() {
        ObjectNode json = JsonNodes.object().put("benchmark", "fleet").put("models", models).put("upstream", upstream);
        figures.forEach(json.putObject("figures")::put);
        return json;
    }
}
