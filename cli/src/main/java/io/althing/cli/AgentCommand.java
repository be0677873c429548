package io.althing.cli;

import io.althing.node.AgentMain;
import io.althing.node.config.AgentConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.process.LogSetup;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "agent", mixinStandardHelpOptions = true, description = "Run one agent: a region's gateway, its judgement of canaries, its vote.")
final class AgentCommand implements Callable<Integer> {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "YAML or JSON")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        try {
            return AgentMain.run(file, AgentConfig.read(file)).code();
        } catch (ConfigException e) {
            return BadConfig.exit(e, LogSetup.isJson());
        }
    }
}
