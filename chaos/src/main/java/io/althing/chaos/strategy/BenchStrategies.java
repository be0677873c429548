package io.althing.chaos.strategy;

import io.althing.chaos.cluster.Scratch;
import io.althing.cli.options.Output;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.demo.step.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(name = "strategies", mixinStandardHelpOptions = true, description = "Roll versions out by every strategy to users of three real regions. Exit code 0 only if every promise is kept.")
public final class BenchStrategies implements Callable<Integer> {
    private static final List<Strategy> ALL = List.of(new BlueGreen(), new Shadow(), new Bandit(), new KilledModel(),
            new AbTest(), new MixedPicture());

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Option(names = "--only", split = ",", paramLabel = "STRATEGY,…", description = "only these, by their names in the table")
    private List<String> only = List.of();

    @Option(names = "--data", defaultValue = "target/bench", paramLabel = "DIR", description = "where the regions keep their data (default: ${DEFAULT-VALUE})")
    private Path data = Path.of("");

    @Option(names = "--keep", description = "keep the regions' data and logs")
    private boolean keep;

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Strategy> chosen = ALL.stream().filter(s -> only.isEmpty() || only.contains(s.name())).toList();
        if (chosen.isEmpty()) {
            throw UserError.usage("--only knows " + ALL.stream().map(Strategy::name).collect(Collectors.joining(", ")));
        }
        var findings = new Findings();
        var console = new Console(spec.commandLine().getErr());
        try (Scratch scratch = Scratch.in(data, "strategies", keep);
                Stage stage = Stage.open(scratch.directory(), console)) {
            for (Strategy strategy : chosen) {
                console.step(chosen.indexOf(strategy) + 1, strategy.name());
                findings.of(strategy.name());
                strategy.run(stage, findings);
            }
        } finally {
            output.print(() -> JsonNodes.object().put("benchmark", "strategies").set("figures",
                    JsonNodes.tree(findings.all())), findings::print);
        }
        return findings.held() ? ExitCode.OK : ExitCode.REFUSED;
    }
}
