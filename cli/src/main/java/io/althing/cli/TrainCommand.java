package io.althing.cli;

import io.althing.cli.view.NamedDirectory;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.client.WholePath;
import io.althing.demo.DigitsLife;
import io.althing.files.Trees;
import io.althing.local.Await;
import io.althing.local.ClusterFiles;
import io.althing.local.GlobalPolicyProposal;
import io.althing.local.LocalCluster;
import io.althing.local.Ports;
import io.althing.node.AgentMain;
import io.althing.node.NodeMain;
import io.althing.node.config.AgentConfig;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.registry.values.Region;
import io.althing.relay.RegionLinks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code althing train}: the nodes and agents of `up` in this process, with requests and commands against them, from start to end. The
 * build runs it once so that the JDK can keep the classes it loads for every later start. A node alone would speak no TLS, replicate
 * nothing and agree with nobody.
 */
@Command(name = "train", hidden = true, mixinStandardHelpOptions = true, description = "Start three regions in this process, ask them a few things, and end; the build uses it.")
final class TrainCommand implements Callable<Integer> {
    private static final List<Region> REGIONS = UpCommand.REGIONS;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** Enough for the JDK to have made every piece of code that a write needs. */
    private static final int WRITES = 100;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "an empty directory for the regions' files; removed at the end")
    private Path data = Path.of("");

    @Option(names = "--node-only", description = "no agent, as in an image without what agents need")
    private boolean nodeOnly;

    @Override
    public Integer call() throws IOException, InterruptedException, ConfigException {
        new NamedDirectory(data).refuse(name -> true, "give --data a new or empty directory, since it is removed");
        ClusterFiles files = new ClusterFiles(WholePath.of(data), Ports.free(REGIONS));
        files.prepare("training", UpCommand.policies());
        files.endpointsOf("training").write(files.endpoints());
        List<Thread> processes = new ArrayList<>();
        RegionLinks links = LocalCluster.links(files);
        try {
            for (Region region : REGIONS) {
                NodeConfig config = NodeConfig.read(files.nodeConfig(region));
                processes.add(Thread.ofPlatform().name("node").start(() -> NodeMain.run(config)));
            }
            for (Region region : nodeOnly ? List.<Region>of() : REGIONS) {
                AgentConfig config = AgentConfig.read(files.agentConfig(region));
                processes.add(Thread.ofPlatform().name("agent").start(() -> AgentMain.run(config)));
            }
            try {
                use(files);
            } finally {
                for (Thread process : processes.reversed()) {
                    process.interrupt();
                    process.join(PATIENCE);
                }
            }
        } finally {
            links.close();
            Trees.delete(data);
        }
        return ExitCode.OK;
    }

    private void use(ClusterFiles files) throws InterruptedException {
        Await.fixed().until("the regions to take a model", PATIENCE,
                () -> run(files, "model", "create", "training", "--owner", "build") == ExitCode.OK);
        Tokens tokens = Tokens.read(files.tokens());
        ApiClient client = ApiClient.of(Endpoints.read(files.endpoints()), tokens.of("operator"));
        if (!nodeOnly) {
            GlobalPolicyProposal.ensure(client.as(tokens.of("admin")), UpCommand.policies().resolve("global.yaml"));
            Await.fixed().until("the regions to agree on policies", PATIENCE, () -> DigitsLife.agreed(client));
        }
        for (int i = 0; i < WRITES; i++) {
            // all but one have to pass it on
            client.only(REGIONS.get(i % REGIONS.size()).value())
                    .need(ApiRequest.put("/v1/models/training/tags/t" + i, JsonNodes.object().put("value", "x")));
        }
        register(client);
        for (String command : List.of("status", "region list", "model list", "rollout list", "policy show",
                "audit verify")) {
            run(files, command.split(" "));
        }
    }

    /** Registers a version by each API, gives one an alias, and looks it up. */
    private static void register(ApiClient client) {
        String mlflow = "/api/2.0/mlflow/";
        client.need(ApiRequest.post("/v1/models/training/versions",
                JsonNodes.object().put("version", "1").put("reference", "training:1")).withKey("training"));
        client.need(ApiRequest.post(mlflow + "model-versions/create",
                JsonNodes.object().put("name", "training").put("source", "s3://models/training")));
        client.need(ApiRequest.post(mlflow + "registered-models/alias",
                JsonNodes.object().put("name", "training").put("alias", "champion").put("version", "1")));
        client.need(ApiRequest.get(mlflow + "registered-models/alias?name=training&alias=champion"));
    }

    private static int run(ClusterFiles files, String... command) {
        String[] all = Stream.concat(Stream.of(command), Stream.of("--target", files.endpoints().toString()))
                .toArray(String[]::new);
        CommandLine line = Althing.commandLine(ServiceLoader.load(CommandGroup.class), all);
        line.setOut(new PrintWriter(Writer.nullWriter()));
        line.setErr(new PrintWriter(Writer.nullWriter()));
        return line.execute(all);
    }
}
