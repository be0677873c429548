package io.althing.chaos.script;

import io.althing.chaos.arena.HostSetup;
import io.althing.chaos.arena.ProcessArena;
import io.althing.chaos.cluster.LoopbackCluster;
import io.althing.chaos.fault.Fault;
import io.althing.chaos.fault.Faults;
import io.althing.chaos.history.History;
import io.althing.cli.view.NamedDirectory;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.files.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code althing drill soak}: one cluster, round after round of drawn faults, each round judged; memory, threads, handles and disk. For three quarters
 * of the time only faults that leave processes alive are drawn: what leaks shows in long lives. Then every fault is.
 */
@Command(name = "soak", mixinStandardHelpOptions = true, description = "One cluster under random faults for long: does it keep its promises, and does it grow?")
public final class SoakCommand implements Callable<Integer> {
    private static final String USUAL = "chaos/drill/soak";
    private static final String USAGE = "usage.json";
    private static final Pattern OWN = Pattern.compile("cluster|usage\\.json|round-\\d+\\.jsonl");
    private static final Duration ROUND = Duration.ofSeconds(150);
    private static final Duration FAULT = Duration.ofSeconds(8);
    private static final Duration EVERY = Duration.ofSeconds(28);
    /** They change who is a member, so that figures of one node would not be of one node. */
    private static final Set<String> LEFT_OUT = Set.of("replace-voter", "grow-and-shrink", "ring");
    private static final Set<String> ENDING = Set.of("kill-leader", "kill-follower", "kill-all", "kill-loop",
            "rolling-restart");
    /** Of the whole time: how long processes live at least, and how much of it they may take to warm up. */
    private static final double SPARED = 0.75;
    private static final double WARM_UP = 0.25;
    /** The heap is in memory from the start, so that what grows is something else; how much of it is live is measured by itself. */
    private static final List<String> FLAGS = Stream
            .concat(LoopbackCluster.NODE_FLAGS.stream(), Stream.of("-Xms768m", "-XX:+AlwaysPreTouch")).toList();
    /** What an entry of this load may take: itself and its place in index and request memory. */
    private static final int BYTES_AN_ENTRY = 1024;

    @Option(names = "--minutes", defaultValue = "60", description = "how long (default: ${DEFAULT-VALUE})")
    private int minutes = 60;

    @Option(names = "--rate", defaultValue = "100", description = "operations a second (default: ${DEFAULT-VALUE})")
    private int rate = 100;

    @Option(names = "--seed", defaultValue = "1", description = "draws faults, victims and load (default: ${DEFAULT-VALUE})")
    private long seed = 1;

    @Option(names = "--out", defaultValue = USUAL, paramLabel = "DIR", description = "where the cluster lives: a new or empty directory, or that of an earlier soak (default: ${DEFAULT-VALUE})")
    private Path out = Path.of("");

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (minutes < 1 || rate < 1) {
            throw UserError.usage("--minutes and --rate must be at least 1");
        }
        Path home = out.toAbsolutePath();
        clear(home);
        List<Usage> usage = new ArrayList<>();
        boolean held;
        var plan = ProcessArena.Plan.nodesOnly(home.resolve("cluster"), 3, FLAGS, HostSetup.untouched());
        try (ProcessArena arena = ProcessArena.start(plan, Networks.open("any", Set.of(), this::say));
                UsageWatch watch = UsageWatch.start(arena)) {
            held = rounds(arena, home);
            usage.addAll(watch.samples());
        }
        Files.writeString(home.resolve(USAGE), JsonNodes.pretty(JsonNodes.tree(usage)) + "\n");
        return print(usage) && held ? ExitCode.OK : ExitCode.REFUSED;
    }

    /** Removes what an earlier soak left, which its file of usage marks from the start. */
    static void clear(Path home) throws IOException {
        var directory = new NamedDirectory(home);
        boolean earlier = directory.has(USAGE) || home.endsWith(USUAL);
        directory.refuse(name -> !earlier || !OWN.matcher(name).matches(),
                "a soak needs a directory of its own: give --out a new or empty one");
        Trees.delete(home);
        Files.writeString(Files.createDirectories(home).resolve(USAGE), "[]\n");
    }

    private boolean rounds(ProcessArena arena, Path home) throws IOException, InterruptedException {
        long start = System.nanoTime();
        double whole = Duration.ofMinutes(minutes).toNanos();
        var random = new SplittableRandom(seed);
        boolean held = true;
        for (int round = 0; System.nanoTime() - start < whole; round++) {
            boolean spared = System.nanoTime() - start < SPARED * whole;
            DrillScript script = script(round, random, spared);
            History history = DrillRun.on(arena, script, new DrillRun.Draw(seed + round, "r" + round),
                    line -> {});
            DrillReport report = DrillReport.of(script, history);
            say(String.format(Locale.ROOT, "%-8s", report.standing()) + "round " + round + ": "
                    + history.faults().stream()
                            .map(f -> f.fault()).toList()
                    + ", " + report.figures().acknowledged() + " writes acknowledged");
            if (!report.passed()) {
                held = false;
                say(report.text());
                history.write(home.resolve("round-" + round + ".jsonl"));
            }
        }
        return held;
    }

    private DrillScript script(int round, SplittableRandom random, boolean spared) {
        List<Fault> faults = Faults.all().stream().filter(f -> f.needs().isEmpty())
                .filter(f -> !LEFT_OUT.contains(f.name()) && !(spared && ENDING.contains(f.name()))).toList();
        List<DrillScript.Step> timeline = new ArrayList<>();
        for (Duration at = FAULT; at.plus(EVERY).compareTo(ROUND) < 0; at = at.plus(EVERY)) {
            timeline.add(
                    new DrillScript.Step(at, FAULT, faults.get(random.nextInt(faults.size())), JsonNodes.object()));
        }
        return new DrillScript("soak-" + round,
                "Does a cluster that is hurt again and again keep its promises, and its size?",
                3, ROUND, "any", DrillScript.Demand.registers(rate), timeline, 1);
    }

    private boolean print(List<Usage> usage) {
        boolean flat = hourly(usage, "memory, MiB", u -> u.residentBytes() / (double) (1 << 20));
        flat &= hourly(usage, "live, MiB", u -> u.liveBytes() / (double) (1 << 20));
        flat &= hourly(usage, "threads", Usage::threads);
        flat &= hourly(usage, "handles", Usage::handles);
        flat &= disk(usage);
        spec.commandLine().getOut().flush();
        return flat;
    }

    private double warmUp() {
        return WARM_UP * Duration.ofMinutes(minutes).toSeconds();
    }

    private boolean hourly(List<Usage> usage, String name, ToDoubleFunction<Usage> figure) {
        Trend trend = Trend.hourly(usage, warmUp(), figure);
        spec.commandLine().getOut().printf(Locale.ROOT, "%-12s mean %8.1f a node, %+8.2f an hour (%d samples): %s%n",
                name, trend.mean(), trend.slope(), trend.samples(), verdict(trend, trend.flat(), "flat", "NOT FLAT"));
        return trend.flat();
    }

    /** The audit log keeps everything, so disk grows with it, and must grow with nothing else. */
    private boolean disk(List<Usage> usage) {
        Trend trend = Trend.of(usage, warmUp(), Usage::entries, Usage::diskBytes);
        boolean flat = trend.samples() > 0 && trend.slope() <= BYTES_AN_ENTRY;
        spec.commandLine().getOut().printf(Locale.ROOT,
                "%-12s mean %8.1f a node, %+8.0f bytes an audit entry (%d samples): %s%n", "disk, MiB",
                trend.mean() / (1 << 20), trend.slope(), trend.samples(),
                verdict(trend, flat, "grows with the audit log only", "GROWS BY MORE THAN THE AUDIT LOG"));
        return flat;
    }

    private static String verdict(Trend trend, boolean flat, String good, String bad) {
        return trend.samples() == 0 ? "TOO SHORT TO SAY" : flat ? good : bad;
    }

    private void say(String line) {
        spec.commandLine().getErr().println("  " + line);
        spec.commandLine().getErr().flush();
    }
}
