package io.althing.cli;

import io.althing.node.AgentMain;
import io.althing.node.config.AgentConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.process.LogSetup;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "agent", mixinStandardHelpOptions = true, description = "Run one agent: it serves a region's models, analyses its canaries and votes on rollbacks.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        NodeCommand.STOPPED, NodeCommand.CRASHED, NodeCommand.BAD_CONFIG, NodeCommand.NO_HEAP, NodeCommand.DAMAGED,
        NodeCommand.PORT_IN_USE, NodeCommand.OTHER_BUILD})
final class AgentCommand implements Callable<Integer> {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "the configuration file, in YAML or JSON")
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
