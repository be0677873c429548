package io.althing.chaos.bench;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.arena.HostSetup;
import io.althing.chaos.arena.Link;
import io.althing.chaos.arena.LinkFault;
import io.althing.chaos.arena.ProcessArena;
import io.althing.chaos.arena.RelayNetwork;
import io.althing.chaos.arena.ServedModel;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.cluster.Scratch;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.workload.Recorder;
import io.althing.chaos.workload.Target;
import io.althing.chaos.workload.Users;
import io.althing.chaos.workload.Workload;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.policy.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "rollback", mixinStandardHelpOptions = true, description = "A canary fails in one of three regions, again and again: how long until the regions have decided, and until no gateway serves it?")
public final class BenchRollback implements Callable<Integer> {
    /** An agent takes telemetry of some 500 rollouts in an hour. */
    private static final int MOST_RUNS = 400;
    private static final int USERS = 20;
    private static final int OPERATIONS = 100;
    /** For so many runs one more is made at the beginning that does not count. */
    private static final int RUNS_FOR_WARM_UP = 5;
    private static final Map<String, ToDoubleFunction<RollbackTimes>> PHASES = phases();

    @Option(names = "--runs", defaultValue = "300", description = "how many rollbacks, idle and again under load (default: ${DEFAULT-VALUE})")
    private int runs = 300;

    @Option(names = "--delay", defaultValue = "0ms", paramLabel = "TIME", description = "how long a message between two regions takes, one way (default: ${DEFAULT-VALUE})")
    private String delay = "0ms";

    @Option(names = "--data", defaultValue = "target/bench", paramLabel = "DIR", description = "where nodes and agents keep their data (default: ${DEFAULT-VALUE})")
    private Path data = Path.of("");

    @Option(names = "--keep", description = "keep the regions' data and logs")
    private boolean keep;

    @Mixin
    private Output output = new Output();

    private static Map<String, ToDoubleFunction<RollbackTimes>> phases() {
        Map<String, ToDoubleFunction<RollbackTimes>> phases = new LinkedHashMap<>();
        phases.put("evidence to decision", RollbackTimes::vote);
        phases.put("decision to effective", RollbackTimes::effect);
        phases.put("together", RollbackTimes::total);
        return phases;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1 || runs > MOST_RUNS) {
            throw UserError.usage("--runs must be 1 to " + MOST_RUNS);
        }
        Duration oneWay = Duration.ofMillis(Durations.millis(delay)
                .orElseThrow(() -> UserError.usage("--delay is a time such as 50ms, not '" + delay + "'")));
        Map<String, List<RollbackTimes>> measured = new LinkedHashMap<>();
        try (ModelStandIn server = new ModelStandIn(); Scratch scratch = Scratch.in(data, "rollback", keep)) {
            ServedModel model = ServedModel.train().runBy(server.address()).needingTwoVotes();
            measured.put("idle", measure(scratch.directory().resolve("idle"), model, oneWay, false));
            measured.put("under load", measure(scratch.directory().resolve("load"), model, oneWay, true));
        }
        output.print(() -> json(measured), out -> print(measured, out));
        return ExitCode.OK;
    }

    private List<RollbackTimes> measure(Path home, ServedModel model, Duration oneWay, boolean load)
            throws IOException, InterruptedException {
        try (ProcessArena arena = ProcessArena.start(new ProcessArena.Plan(home, 3,
                LoopbackCluster.NODE_FLAGS, HostSetup.untouched(), Optional.of(model)), new RelayNetwork())) {
            RollbackRuns rollbacks = RollbackRuns.prepare(arena, model);
            if (!oneWay.isZero()) {
                arena.network().apply(new LinkFault.Delay(oneWay, Duration.ZERO),
                        Link.between(arena.nodes(), arena.nodes()));
            }
            return load ? underLoad(arena, model, rollbacks) : measure("idle", rollbacks);
        }
    }

    private List<RollbackTimes> underLoad(ProcessArena arena, ServedModel model, RollbackRuns rollbacks)
            throws IOException, InterruptedException {
        var recorder = new Recorder(System::nanoTime);
        List<Target> nodes = arena.nodes().stream().map(node -> new Target(node, arena.api(node))).toList();
        try (Users users = Users.start(arena.agents().orElseThrow(), model, USERS, recorder);
                Workload writes = Workload.start(new Workload.Plan(OPERATIONS, "rollback", () -> nodes, arena.token()),
                        recorder)) {
            output.progress("  under load: waiting until the nodes keep up");
            Waiting.until("the nodes keep up with " + OPERATIONS + " operations a second", LoopbackCluster.STARTING,
                    writes::carried);
            return measure("under load", rollbacks);
        }
    }

    private List<RollbackTimes> measure(String condition, RollbackRuns rollbacks)
            throws IOException, InterruptedException {
        List<RollbackTimes> times = new ArrayList<>();
        for (int i = 0; i < runs / RUNS_FOR_WARM_UP; i++) {
            rollbacks.run();
        }
        for (int i = 1; i <= runs; i++) {
            RollbackTimes one = rollbacks.run();
            times.add(one);
            output.progress(String.format(Locale.ROOT,
                    "  %s, rollback %d of %d: decided after %.0f ms, effective %.0f ms later",
                    condition, i, runs, one.vote(), one.effect()));
        }
        return times;
    }

    private void print(Map<String, List<RollbackTimes>> measured, PrintWriter out) {
        TextTable table = new TextTable("condition", "phase", "p50 ms", "p99 ms", "max ms");
        measured.forEach((condition, times) -> PHASES.forEach((phase, of) -> {
            RollbackTimes.Spread spread = RollbackTimes.Spread.of(times, of);
            table.row(condition, phase, number(spread.p50()), number(spread.p99()), number(spread.max()));
        }));
        table.print(out, "nothing was measured");
        out.printf("%d rollbacks each, three regions, %s between them one way.%n", runs, delay);
        out.println(
                "evidence: a region's agent notes that its analysis failed; decision: the leader takes the deciding vote;");
        out.println("effective: the last gateway serves the version to nobody. All by the clock of this machine.");
        out.printf("load: %d requests/s to each gateway, %d registry operations/s, nearly half of them writes.%n",
                USERS,
                OPERATIONS);
    }

    private ObjectNode json(Map<String, List<RollbackTimes>> measured) {
        ObjectNode json = JsonNodes.object().put("benchmark", "rollback").put("runs", runs).put("delay", delay);
        ArrayNode figures = json.putArray("figures");
        measured.forEach((condition, times) -> PHASES.forEach((phase, of) -> {
            RollbackTimes.Spread spread = RollbackTimes.Spread.of(times, of);
            figures.addObject().put("condition", condition).put("phase", phase).put("p50Millis", spread.p50())
                    .put("p99Millis", spread.p99()).put("maxMillis", spread.max());
        }));
        return json;
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.0f", value);
    }
}
