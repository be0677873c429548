package io.althing.chaos.fuzz;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.sim.QuietLogs;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "fuzz", mixinStandardHelpOptions = true, description = "Send random, hostile and plausible commands to the state machine, and check every promise after each.")
public final class FuzzCommand implements Callable<Integer> {
    @Option(names = "--commands", paramLabel = "N", description = "how many (default: 1000000)")
    private Optional<Long> commands = Optional.empty();

    @Option(names = "--seed", paramLabel = "S", description = "the first seed (default: drawn)")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--threads", paramLabel = "N", description = "how many threads (default: one for each processor)")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--regions", description = "only lives in which regions fall silent, come and go, each on two replicas")
    private boolean regions;

    @Option(names = "--http", description = "send requests to three real regions over HTTP instead, 100000 unless --commands says otherwise")
    private boolean http;

    @Option(names = "--minutes", defaultValue = "8", paramLabel = "N", description = "with --http: how long at most (default: ${DEFAULT-VALUE})")
    private long minutes = 8;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        long most = commands.orElse(http ? 100_000L : 1_000_000L);
        if (most < 1 || threads < 1 || minutes < 1) {
            throw UserError.usage("--commands, --threads and --minutes must be above 0");
        }
        if (http && regions) {
            throw UserError.usage("give either --http or --regions");
        }
        QuietLogs.logs();
        long first = seed.orElseGet(() -> new SecureRandom().nextLong() >>> 16);
        if (http) {
            return overHttp(most, first);
        }
        var fuzzer = regions ? Fuzzer.ofRegions(first) : new Fuzzer(first);
        long start = System.nanoTime();
        fuzzer.run(most, threads, output::progress);
        double seconds = (System.nanoTime() - start) / 1e9;
        List<FuzzFinding> findings = fuzzer.findings().stream().map(Fuzzer::shortened).toList();
        output.print(() -> json(fuzzer, findings, seconds, first), out -> text(out, fuzzer, findings, seconds, first));
        return findings.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private int overHttp(long most, long first) throws IOException, InterruptedException, ExecutionException {
        var progress = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        FuzzedRegions.Outcome outcome = FuzzedRegions.run(most, first, Duration.ofMinutes(minutes), progress);
        output.print(() -> JsonNodes.mapper().valueToTree(outcome), out -> {
            outcome.broken().forEach(out::println);
            out.printf(
                    "%d requests from seed %d in %.1f s, %.0f a second; answers by status: %s; %d audit entries; %d promises broken%n",
                    outcome.requests(), first, outcome.seconds(), outcome.requests() / outcome.seconds(),
                    outcome.statuses(), outcome.entries(), outcome.broken().size());
            if (outcome.requests() < most) {
                out.printf("there was no time for the other %d requests; allow more with --minutes%n",
                        most - outcome.requests());
            }
        });
        return outcome.broken().isEmpty() && outcome.requests() >= most ? ExitCode.OK : ExitCode.REFUSED;
    }

    private void text(PrintWriter out, Fuzzer fuzzer, List<FuzzFinding> findings, double seconds, long first) {
        for (FuzzFinding finding : findings) {
            out.printf("%s: %s%n", finding.promise(), finding.what());
            finding.commands().forEach(command -> out.println("  " + command));
            out.printf("again: althing chaos fuzz --seed %d --commands 1%s%n%n", finding.seed(),
                    regions ? " --regions" : "");
        }
        out.printf(
                "%d commands from seed %d in %.1f s, %.0f a second; %d more could not be written to a log; %d promises broken%n",
                fuzzer.commands(), first, seconds, fuzzer.commands() / seconds, fuzzer.refusedAtTheEdge(),
                findings.size());
    }

    private static ObjectNode json(Fuzzer fuzzer, List<FuzzFinding> findings, double seconds, long first) {
        ObjectNode report = JsonNodes.object().put("commands", fuzzer.commands()).put("seed", first)
                .put("seconds", seconds)
                .put("commandsPerSecond", fuzzer.commands() / seconds).put("unwritable", fuzzer.refusedAtTheEdge());
        ArrayNode broken = report.putArray("broken");
        for (FuzzFinding finding : findings) {
            ArrayNode commands = broken.addObject().put("promise", finding.promise()).put("what", finding.what())
                    .put("seed", finding.seed()).putArray("commands");
            finding.commands().forEach(command -> commands.add(command.toString()));
        }
        return report;
    }
}
