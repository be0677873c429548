package io.althing.outside;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.EventLoops;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.upstream.UpstreamRuntime;
import io.vertx.core.Vertx;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A real gateway that serves v1 of the model digits, and keeps what it reported of each request. */
final class OutsideGateway implements AutoCloseable {
    static final ModelName DIGITS = new ModelName("digits");
    static final VersionId V1 = new VersionId("v1");
    static final VersionId V2 = new VersionId("v2");

    private final Vertx vertx = EventLoops.start();
    private final List<RequestOutcome> seen = new CopyOnWriteArrayList<>();
    private final ModelRuntime runtime;
    private final Gateway gateway;
    private final Path file;
    private final int port;

    OutsideGateway(ModelRuntime runtime, Path directory) throws Exception {
        this(runtime, directory, V1);
    }

    private OutsideGateway(ModelRuntime runtime, Path directory, VersionId first) throws Exception {
        this.runtime = runtime;
        this.file = directory.resolve("digits.onnx");
        try (InputStream in = Objects
                .requireNonNull(Gateway.class.getResourceAsStream("/io/althing/serving/digits-v1.onnx"))) {
            Files.write(file, in.readAllBytes());
        }
        gateway = new Gateway(
                GatewaySettings.standard(new Region("eu-west"), new GatewaySettings.Address("127.0.0.1",
                        Integer.getInteger("outside.port", 0))),
                new GatewayParts(vertx, runtime, FileFenceStore.open(directory.resolve("fences.json")), observer(),
                        FeedbackSink.none(), GatewayParts.Chance.system(), Optional.of(() -> "# none\n")));
        gateway.install(DIGITS, first, file);
        gateway.apply(new RouteTarget(DIGITS, 1, Optional.of(first), Optional.empty()));
        port = gateway.start();
    }

    private TrafficObserver observer() {
        return new TrafficObserver() {
            @Override
            public ArmObserver arm(ArmKey key) {
                return seen::add;
            }

            @Override
            public void routed(ActualWeights actual) {}
        };
    }

    /** Puts v2 on trial with all users. */
    void tryV2() throws Exception {
        gateway.install(DIGITS, V2, file);
        gateway.apply(new RouteTarget(DIGITS, 2, Optional.of(V1), Optional.of(
                new CanaryShare(new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA"), V2, 10_000, "salt"))));
    }

    List<RequestOutcome> seen() {
        return seen;
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        gateway.close();
        runtime.close();
        vertx.close().await();
    }

    /** Serves until it is ended, for trying clients by hand: {@code -Doutside.port=PORT}, with an upstream's address and version, or nothing. */
    public static void main(String[] arguments) throws Exception {
        ModelRuntime runtime = arguments.length == 0
                ? new OnnxRuntimeModels()
                : new UpstreamRuntime(URI.create(arguments[0]), Duration.ofSeconds(5));
        try (var gateway = new OutsideGateway(runtime, Files.createTempDirectory("outside"),
                arguments.length > 1 ? new VersionId(arguments[1]) : V1)) {
            System.out.println("http://127.0.0.1:" + gateway.port());
            Thread.currentThread().join();
        }
    }
}
