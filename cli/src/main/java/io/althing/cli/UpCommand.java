package io.althing.cli;

import io.althing.cli.options.ClusterOptions;
import io.althing.cli.policy.PolicyDiff;
import io.althing.cli.view.NamedDirectory;
import io.althing.client.ApiClient;
import io.althing.client.Contexts;
import io.althing.client.ExitCode;
import io.althing.client.GitIgnore;
import io.althing.client.Listing;
import io.althing.client.ShellWord;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.demo.DigitsLife;
import io.althing.demo.chat.ChatLife;
import io.althing.demo.step.Console;
import io.althing.local.ClusterFiles;
import io.althing.local.LocalCluster;
import io.althing.local.Ports;
import io.althing.node.process.Build;
import io.althing.policy.PolicyFile;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "up", mixinStandardHelpOptions = true, description = "Start three regions on this machine and leave them running; Ctrl-C stops them, the data stays.")
final class UpCommand implements Callable<Integer> {
    static final List<Region> REGIONS = List.of(new Region("us-east"), new Region("eu-west"), new Region("ap-south"));
    static final int BASE_PORT = 7700;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "althing-data", description = "a new or empty directory, or that of an earlier `up`; each start writes node.json and agent.json in it anew, but keeps what agent.json says of the models (default: ${DEFAULT-VALUE})")
    private Path data = Path.of("althing-data");

    @Option(names = "--base-port", paramLabel = "N", defaultValue = ""
            + BASE_PORT, description = "30 ports from here on (default: ${DEFAULT-VALUE})")
    private int basePort = BASE_PORT;

    @Option(names = "--demo", description = "load the digits models and a stand-in for a chat model, bring them live, send users and roll out a slow chat version")
    private boolean demo;

    private Optional<String> chatRollout = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        Console console = new Console(out);
        ClusterFiles files = new ClusterFiles(WholePath.of(data), ports(basePort));
        requireOwn(data);
        try (LocalCluster cluster = LocalCluster.prepare("local", files, policies(), console::say)) {
            cluster.stopAtExit();
            tellFaultyPolicies(files, console::say);
            List<Region> ready;
            try {
                ready = start(cluster, console);
            } catch (UserError e) {
                if (cluster.stopping()) {
                    // the signal has ended the processes, and decides the exit code
                    return ExitCode.OK;
                }
                throw e;
            }
            welcome(cluster, ready.getFirst(), out);
            cluster.tellEnds(console::say);
            Thread.sleep(Long.MAX_VALUE);
        }
        return 0;
    }

    private List<Region> start(LocalCluster cluster, Console console) throws IOException, InterruptedException {
        Optional<ChatLife> chat = ChatLife.prepare(cluster.files(), policies(), demo);
        cluster.startNodes();
        // agents have nothing to do before; on a small machine they would slow the nodes down
        cluster.awaitNodes(PATIENCE);
        cluster.startAgents();
        List<Region> ready = cluster.awaitReady(PATIENCE);
        DigitsLife.agree(cluster, policies());
        cluster.awaitGateways(PATIENCE);
        if (demo) {
            DigitsLife.begin(cluster, console);
            if (chat.isPresent()) {
                chatRollout = chat.get().begin(cluster, console);
            } else {
                console.say("the chat model is left out, since a policy or the backends were changed");
            }
        }
        return ready;
    }

    /** An agent says so only in its log, while a first start waits for the region's policy. */
    static void tellFaultyPolicies(ClusterFiles files, Consumer<String> tell) {
        List<RegionPolicy> good = new ArrayList<>();
        for (Region region : files.ports().regions()) {
            Path file = files.policy(region);
            PolicyFile.Result read = PolicyFile.read(file);
            if (read instanceof PolicyFile.Result.ForRegion own && own.policy().region().equals(region)) {
                good.add(own.policy());
            } else {
                tell.accept("the agent of " + region + " proposes its policy once this is corrected:\n"
                        + (read instanceof PolicyFile.Result.Faulty faulty
                                ? faulty.text()
                                : file + ": must be a RegionPolicy whose metadata.region is " + region));
            }
        }
        good.stream().flatMap(policy -> PolicyDiff.Objection.to(policy, good).stream()).map(PolicyDiff.Objection::text)
                .distinct().forEach(tell);
    }

    /** The cluster replaces files there, and hides all from Git. Regions' policy files may be put there before the first start. */
    static void requireOwn(Path data) {
        var directory = new NamedDirectory(data);
        List<String> regions = REGIONS.stream().map(Region::value).toList();
        boolean used = regions.stream().anyMatch(region -> directory.has(region + "/node.json"));
        if (!used) {
            boolean begun = GitIgnore.ignoresAll(data);
            directory.refuse(name -> !regions.contains(name) && !List.of("lock", "lost+found").contains(name)
                    && !(begun && ClusterFiles.isWrittenFirst(name)),
                    "`up` needs a directory of its own: give --data a new or empty one");
        }
    }

    static Ports ports(int base) {
        try {
            return new Ports(base, REGIONS);
        } catch (IllegalArgumentException e) {
            throw UserError.usage(String.valueOf(e.getMessage()));
        }
    }

    static Path policies() {
        return Path.of(System.getProperty("althing.home", ".")).resolve("deploy").resolve("policies");
    }

    private void welcome(LocalCluster cluster, Region first, PrintWriter out) {
        ClusterFiles files = cluster.files();
        out.printf("Open in a browser, signed in as operator:%n%n  http://127.0.0.1:%d/console/signin#%s%n%n",
                files.ports().pages(first), Tokens.read(files.tokens()).of("operator").orElse(""));
        cluster.endpoints().regions().forEach(
                r -> out.printf("%-9s API %s (docs at /docs)  gateway %s%n", r.region(), r.api(), r.gateway()));
        String model = demo ? nextInDemo(cluster.client("")) : "model create iris --owner me";
        String target = target(data, Contexts.exist() || ClusterOptions.targetOfEnvironment().isPresent());
        out.printf("""

                Addresses are in %1$s/endpoints.json, tokens in %1$s/tokens.json. Worth trying next:
                  %4$s status%2$s
                  %4$s policy show%2$s
                  %4$s %3$s%2$s     (and what it says next)
                  %4$s region cut eu-west%2$s     (and heal)
                  %4$s audit verify%2$s
                  %4$s logs --follow%2$s
                """, data, target, model, Build.command());
        chatRollout.ifPresent(rollout -> out.printf("""
                  %1$s rollout watch %3$s%2$s     (chat v2 is slow, and is rolled back)
                  %1$s rollout start chat v3 --reason brief%2$s     (users dislike v3; v4 is good)
                """, Build.command(), target, rollout));
        out.println("Ctrl-C stops all; the data stays.");
        out.flush();
    }

    /** A model has one rollout at a time, so one that is held or still runs comes first. */
    static String nextInDemo(ApiClient viewer) {
        try {
            return Listing.of(viewer, "/v1/rollouts?model=digits&active=true", Rollout.class).stream()
                    .filter(rollout -> rollout.state() != State.MONITORING).findFirst()
                    .map(rollout -> "rollout show " + rollout.id())
                    .orElse("rollout start digits v2 --reason better");
        } catch (UserError noQuorumNow) {
            return "rollout list";
        }
    }

    /**
     * What makes a command reach the cluster whose files lie there, to be pasted into a shell.
     *
     * @param elsewhere whether a command without it would mean another cluster, by a context or {@code ALTHING_TARGET}
     */
    static String target(Path data, boolean elsewhere) {
        if (data.equals(Path.of("althing-data")) && !elsewhere) {
            return "";
        }
        return " --target " + ShellWord.of(data.resolve("endpoints.json"));
    }
}
