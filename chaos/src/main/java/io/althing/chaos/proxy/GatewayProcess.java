package io.althing.chaos.proxy;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.EventLoops;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.onnx.ModelProcesses;
import io.althing.serving.openai.OpenAiConnector;
import io.althing.serving.openai.OpenAiProtocol;
import io.althing.serving.openai.OpenAiSettings;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.Connector;
import io.althing.serving.runtime.Credentials;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.ServerProcess;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.JsonFallback;
import io.althing.serving.upstream.TensorConnector;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.Watches;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.watch.VersionWatch;
import io.althing.web.SharedSecret;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** A gateway with all that counts its requests in an agent, and a canary at a quarter of each model's users. No node is needed. */
public final class GatewayProcess {
    static final String TENSORS = "tensors";
    static final String CHAT = "chat";
    static final String TOKEN = "the token of a benchmark";
    /** On the operations port: the bytes of heap in use after a collection. */
    static final String HEAP = "/heap";
    private static final List<VersionId> VERSIONS = List.of(new VersionId("v1"), new VersionId("v2"));
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    /** As with any proxy, the server gets all requests at once: the gateway does not look for a queue in it. */
    private static final int UPSTREAM_REQUESTS = 63;
    private static final int CANARY = 2_500;

    private GatewayProcess() {}

    /** @param arguments a directory, the users' port, the operations port, the address of the tensors' server and that of the chat's */
    public static void main(String[] arguments) throws IOException, ModelLoadException, InterruptedException {
        var meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        var telemetry = new Telemetry(
                new FeedbackJoin.Settings(Duration.ofMinutes(1), FeedbackJoin.Settings.USUAL_CAPACITY),
                System::nanoTime);
        var watches = new Watches(meters, Clock.systemUTC());
        var gateway = new Gateway(
                GatewaySettings.standard(new Region("bench"), address(arguments[1]))
                        .with(new GatewaySettings.Operations(address(arguments[2]), SharedSecret.of(TOKEN)))
                        .with(new GatewaySettings.Namers.Everybody()),
                new GatewayParts(EventLoops.start(),
                        new ModelProcesses(ModelProcesses.USUAL_MEMORY),
                        FileFenceStore.open(Path.of(arguments[0], "fences")),
                        watches.and(telemetry).and(new TrafficMeters(meters)), telemetry, GatewayParts.Chance.system(),
                        Optional.of(meters::scrape)));
        gateway.speak(new OpenAiProtocol());
        gateway.page(HEAP, () -> {
            System.gc();
            return Long.toString(ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        });
        var rows = new Endpoint(Protocol.OIP, URI.create(arguments[3]), Optional.empty(), false, Credentials.NONE,
                Loading.USUAL_DEADLINE, OptionalInt.of(UPSTREAM_REQUESTS), Endpoint.USUAL_LOADING,
                ServerProcess.FOREIGN);
        var chat = new Endpoint(Protocol.OPENAI, URI.create(arguments[4]), Optional.of(CHAT), false,
                Credentials.NONE, OpenAiSettings.WHOLE_ANSWER, OptionalInt.empty(), Endpoint.USUAL_LOADING,
                ServerProcess.FOREIGN);
        List<ModelName> models = List.of(
                serve(gateway, TENSORS, new TensorConnector(JsonFallback::of), rows),
                serve(gateway, CHAT, new OpenAiConnector(OpenAiSettings.USUAL), chat));
        models.forEach(model -> watches.follow(model, Set.copyOf(VERSIONS), _ -> new VersionWatch()));
        gateway.start();
        ProcessHandle benchmark = ProcessHandle.current().parent().orElseThrow();
        while (benchmark.isAlive()) {
            // as the analysis does at each check
            Thread.sleep(Duration.ofSeconds(1));
            models.forEach(model -> telemetry.drain(model, ROLLOUT));
        }
        System.exit(0);
    }

    private static GatewaySettings.Address address(String port) {
        return new GatewaySettings.Address("127.0.0.1", Integer.parseInt(port));
    }

    private static ModelName serve(Gateway gateway, String name, Connector connector, Endpoint endpoint)
            throws ModelLoadException {
        var model = new ModelName(name);
        for (VersionId version : VERSIONS) {
            gateway.install(model, version, ModelSchema.UNKNOWN, connector.connect(endpoint,
                    new WantedVersion(model, version, Optional.empty(), ModelSchema.UNKNOWN, Registration.NONE)));
        }
        gateway.apply(new RouteTarget(model, 1, Optional.of(VERSIONS.getFirst()),
                Optional.of(new CanaryShare(ROLLOUT, VERSIONS.getLast(), CANARY, ROLLOUT.value())))).refusal()
                .ifPresent(why -> {
                    throw new IllegalStateException(why);
                });
        return model;
    }
}
