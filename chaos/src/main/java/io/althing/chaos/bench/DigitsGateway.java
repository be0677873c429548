package io.althing.chaos.bench;

import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.demo.digits.Digit;
import io.althing.demo.digits.Digits;
import io.althing.demo.digits.DigitsModels;
import io.althing.demo.digits.TrainedVersion;
import io.althing.raft.transport.TlsFiles;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.EventLoops;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.GatewaySettings;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.Tensor;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FileFenceStore;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.web.NodeTrust;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.SocketFactory;

/** The demo's digits behind a gateway with everything a region's gateway has: fence on disk, telemetry, label join, meters. */
final class DigitsGateway implements AutoCloseable {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final RolloutId ROLLOUT = new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA");
    private static final String PATH = "/v2/models/digits/infer";

    private static final Digits IMAGES = Digits.load();
    private static final DigitsModels MODELS = DigitsModels.train(IMAGES, 42);

    private final Vertx vertx = EventLoops.start();
    private final ModelRuntime runtime;
    private final Path directory;
    private final Optional<Path> other;
    private final Gateway gateway;
    private final SocketFactory wire;
    private int port;
    private long index;

    /** What users speak to it. */
    enum Wire {
        PLAIN, TLS
    }

    /**
     * @param runtime runs the models; closed with this
     * @param other a model file in place of the demo's
     */
    DigitsGateway(Path directory, ModelRuntime runtime, Optional<Path> other, Wire spoken) throws IOException {
        Optional<TlsFiles> own = spoken == Wire.TLS ? Optional.of(certificate(directory)) : Optional.empty();
        this.wire = own.<SocketFactory>map(files -> NodeTrust.context(files.authorities()).getSocketFactory())
                .orElse(SocketFactory.getDefault());
        this.directory = directory;
        this.other = other;
        this.runtime = runtime;
        Telemetry telemetry = new Telemetry(new FeedbackJoin.Settings(Duration.ofSeconds(10), 100_000),
                System::nanoTime);
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        GatewayParts parts = new GatewayParts(vertx, runtime, FileFenceStore.open(directory.resolve("fences.json")),
                telemetry.and(new TrafficMeters(registry)), telemetry, GatewayParts.Chance.system(),
                Optional.of(registry::scrape));
        this.gateway = new Gateway(
                GatewaySettings.standard(new Region("bench"), new GatewaySettings.Address("127.0.0.1", 0,
                        own.map(files -> new GatewaySettings.Certificate(files.certificate(), files.key()))))
                        .with(new GatewaySettings.Namers.Everybody()),
                parts);
    }

    private static TlsFiles certificate(Path directory) throws IOException {
        NodeDirectory node = new NodeDirectory(directory.resolve("tls"));
        CertificateAuthority.create(directory.resolve("ca"), "bench", CertificateAuthority.AUTHORITY_LIFE,
                CertificateAuthority.Sources.system())
                .issue(new NodeId("bench-1"), new Region("bench"), CertificateAuthority.NODE_LIFE, node);
        return node.files();
    }

    void start() throws IOException, ModelLoadException {
        for (TrainedVersion version : List.of(MODELS.v1(), MODELS.v2())) {
            gateway.install(DIGITS, version.version(), file(version));
        }
        port = gateway.start();
    }

    /** Divides the traffic between v1 and v2. */
    void canary(int basisPoints) {
        CanaryShare share = new CanaryShare(ROLLOUT, MODELS.v2().version(), basisPoints, ROLLOUT.value());
        ActualWeights now = gateway.apply(new RouteTarget(DIGITS, ++index, Optional.of(MODELS.v1().version()),
                basisPoints == 0 ? Optional.empty() : Optional.of(share)));
        if (now.refusal().isPresent()) {
            throw new IllegalStateException(now.refusal().get());
        }
    }

    /** Stable's model, loaded once more, to be asked without a gateway. */
    LoadedModel direct() throws IOException, ModelLoadException {
        return runtime.load(DIGITS, MODELS.v1().version(), file(MODELS.v1()));
    }

    /** A caller of the model itself: makes the tensor, asks, reads the answer. */
    ClosedLoop.Caller directCaller(LoadedModel model) {
        List<Digit> live = IMAGES.heldOut();
        return new ClosedLoop.Caller() {
            private int next;

            @Override
            public void ask() throws Exception {
                next = (next + 1) % live.size();
                model.infer(InferRequest
                        .of(new Tensor.Floats("input", new long[]{1, Digit.PIXELS}, live.get(next).features())));
            }
        };
    }

    /** A caller of the gateway over a connection of its own. */
    RawHttp httpCaller(int number) throws IOException {
        List<byte[]> requests = IMAGES.heldOut().stream()
                .map(digit -> RawHttp.post(PATH, "user-" + digit.index(), body(digit))).toList();
        return new RawHttp(wire, port, requests, number * 37);
    }

    private static String body(Digit digit) {
        return "{\"inputs\":[{\"name\":\"input\",\"shape\":[1,64],\"datatype\":\"FP32\",\"data\":"
                + Arrays.toString(digit.features()) + "}]}";
    }

    private Path file(TrainedVersion version) throws IOException {
        return Files.write(directory.resolve(version.version() + ".onnx"),
                other.isPresent() ? Files.readAllBytes(other.get()) : version.model().bytes());
    }

    @Override
    public void close() {
        gateway.close();
        runtime.close();
        vertx.close().await();
    }
}
