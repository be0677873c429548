package io.althing.reference;

import io.althing.cli.CommandGroup;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code ./althing docs}. */
@Command(name = "docs", mixinStandardHelpOptions = true, description = "Rewrite the generated parts of docs/reference. Run it at the top of the checkout.")
public final class DocsCommand implements CommandGroup, Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        Path root = Path.of("").toAbsolutePath();
        if (!Files.isDirectory(root.resolve("docs/reference")) || !Files.isDirectory(root.resolve("chaos"))) {
            throw UserError.usage("run `./althing docs` at the top of the checkout");
        }
        Reference reference = Reference.of(root);
        for (Map.Entry<Path, String> page : reference.stale().entrySet()) {
            Files.writeString(root.resolve(page.getKey()), page.getValue());
            spec.commandLine().getOut().println("rewrote " + page.getKey());
        }
        List<String> faults = reference.faults();
        faults.forEach(spec.commandLine().getErr()::println);
        return faults.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }
}
