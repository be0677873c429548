package io.althing.cli;

import io.althing.node.NodeMain;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.process.LogSetup;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "node", mixinStandardHelpOptions = true, description = "Run one node: a region's replica of the registry, with its API.")
final class NodeCommand implements Callable<Integer> {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "YAML or JSON")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        try {
            return NodeMain.run(NodeConfig.read(file)).code();
        } catch (ConfigException e) {
            return BadConfig.exit(e, LogSetup.isJson());
        }
    }
}
