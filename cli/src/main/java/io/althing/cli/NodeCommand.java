package io.althing.cli;

import io.althing.node.NodeMain;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.process.LogSetup;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "node", mixinStandardHelpOptions = true, description = "Run one node: a region's replica of the registry, with its API.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        NodeCommand.STOPPED, NodeCommand.CRASHED, NodeCommand.BAD_CONFIG, NodeCommand.NO_HEAP,
        "10:its storage or state machine failed, and it stopped itself. Restart it; if it stops again, replace the node",
        NodeCommand.DAMAGED,
        "12:the data directory belongs to another cluster, node or run of restore. Correct data, node or genesis in the configuration",
        NodeCommand.PORT_IN_USE,
        "14:the cluster knows this node, but its data directory is empty or an old copy, or missed an upgrade. Check its volume, or replace the node",
        "15:an audit key is not the one that genesis.json or the trust policy names. Install the right key or policy",
        "16:its data differs from the majority's, and the file DIVERGED blocks every start. Keep the data for examination, and replace the node",
        NodeCommand.OTHER_BUILD})
final class NodeCommand implements Callable<Integer> {
    static final String STOPPED = "0:stopped on request; 130 after Ctrl-C and 143 after SIGTERM";
    static final String CRASHED = "1:a full disk or an unexpected error. Make room if needed, and restart";
    static final String BAD_CONFIG = "2:the configuration or a file that it names is wrong, the data directory is in use, or a check at the start failed";
    static final String NO_HEAP = "3:Java ran out of heap memory. Restart; if it recurs, allow more memory";
    static final String DAMAGED = "11:a file in the data directory is damaged. Follow the message, and check the disk";
    static final String PORT_IN_USE = "13:it cannot listen on one of its ports. Free the port, or correct the address";
    static final String OTHER_BUILD = "17:the data needs another build, nearly always a newer one. Nothing is lost: start the build that the message names";

    @Option(names = "--config", required = true, paramLabel = "FILE", description = "the configuration file, in YAML or JSON")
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
