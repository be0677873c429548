package io.althing.serving.grpc;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.EventLoops;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.Gateway;
import io.althing.serving.gateway.GatewayParts;
import io.althing.serving.gateway.Gateways;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.grpc.wire.InferTensor;
import io.althing.serving.grpc.wire.ModelInferRequest;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.predict.PredictDialect;
import io.althing.serving.predict.PredictProtocol;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.Credentials;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.Registration;
import io.althing.serving.runtime.ServerProcess;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.JsonFallback;
import io.althing.serving.upstream.TensorConnector;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A gateway that speaks all protocols of tensors, a server whose answers the test writes, and a caller over HTTP/2. */
public abstract class ProtocolBed {
    protected static final String SERVICE = "/inference.GRPCInferenceService/";

    /** What the server got. */
    public record Received(String path, MultiMap headers, Buffer body) {}

    protected final FakeModels models = new FakeModels();
    protected final List<RequestOutcome> seen = new CopyOnWriteArrayList<>();
    protected final List<Received> received = new CopyOnWriteArrayList<>();
    protected final CompletableFuture<BodyRoom> room = new CompletableFuture<>();
    protected volatile BiConsumer<HttpServerRequest, Buffer> server = (request, _) -> request.response().end();
    protected Duration timeout = Duration.ofSeconds(5);
    protected String serverPath = "";

    private final Vertx vertx = EventLoops.start();
    private final Context caller = vertx.getOrCreateContext();
    private final HttpClient client = vertx.createHttpClient(
            new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false));
    protected final Gateway gateway = new Gateway(Gateways.settings(Duration.ofSeconds(1)),
            new GatewayParts(vertx, models, new MemoryFences(), new TrafficObserver() {
                @Override
                public ArmObserver arm(ArmKey key) {
                    return seen::add;
                }

                @Override
                public void routed(ActualWeights actual) {}
            }, FeedbackSink.none(), GatewayParts.Chance.system(), Optional.empty()));
    private int behind;
    protected int port;

    @BeforeEach
    void start() throws Exception {
        behind = vertx.createHttpServer().requestHandler(request -> request.body().onSuccess(body -> {
            received.add(new Received(request.uri(), request.headers(), body));
            server.accept(request, body);
        })).listen(0, "127.0.0.1").await().actualPort();
        gateway.speak((_, _, relay) -> {
            room.complete(relay.room());
            return false;
        });
        gateway.speak(new GrpcProtocol());
        gateway.speak(new PredictProtocol());
        port = gateway.start();
    }

    @AfterEach
    void stop() {
        models.free();
        client.close().await();
        gateway.close();
        vertx.close().await();
    }

    /** Serves version v1 of digits in the agent, and loads v2. */
    protected void serveInAgent(Path directory) throws Exception {
        Path file = ModelRuntimeContract.fixture(directory);
        gateway.install(DIGITS, V1, file);
        gateway.install(DIGITS, V2, file);
        gateway.apply(TrafficRouterContract.stable(1, V1));
    }

    /** Serves version v1 of digits from the server, and loads v2. */
    protected void serveBy(Protocol protocol, ModelSchema declared) throws Exception {
        var endpoint = new Endpoint(protocol, URI.create("http://127.0.0.1:" + behind + serverPath), Optional.empty(),
                false, Credentials.NONE, timeout, OptionalInt.of(8), Endpoint.USUAL_LOADING, ServerProcess.FOREIGN);
        var connector = new TensorConnector(switch (protocol) {
            case GRPC -> GrpcDialect::new;
            case MLFLOW, KSERVE_V1 -> PredictDialect::new;
            default -> JsonFallback::of;
        });
        for (VersionId version : List.of(V1, V2)) {
            gateway.install(DIGITS, version, declared, connector.connect(endpoint,
                    new WantedVersion(DIGITS, version, Optional.empty(), declared, Registration.NONE)));
        }
        gateway.apply(TrafficRouterContract.stable(1, V1));
    }

    protected void giveAllToTheCanary() {
        gateway.apply(TrafficRouterContract.canary(2, FIRST, 10_000));
    }

    /** Begins a request, of which the test sends as much as it likes. */
    protected <T> T call(HttpMethod method, String path, Function<HttpClientRequest, Future<T>> sending)
            throws Exception {
        Promise<T> result = Promise.promise();
        caller.runOnContext(_ -> client.request(method, port, "127.0.0.1", path)
                .compose(request -> sending.apply(request.exceptionHandler(_ -> {}))).onComplete(result));
        return result.future().await(30, TimeUnit.SECONDS);
    }

    protected static Future<Inbound> answer(HttpClientRequest request) {
        return request.response().compose(response -> response.body()
                .map(body -> new Inbound(response.statusCode(), response.headers(), body.getBytes(),
                        response.trailers())));
    }

    /** @param headers names and values in turn */
    protected Inbound post(String path, Buffer body, String... headers) throws Exception {
        return call(HttpMethod.POST, path, request -> {
            for (int i = 0; i < headers.length; i += 2) {
                request.putHeader(headers[i], headers[i + 1]);
            }
            request.end(body);
            return answer(request);
        });
    }

    /** Single quotes stand for double ones. */
    protected static Buffer json(String text) {
        return Buffer.buffer(text.replace('\'', '"'));
    }

    protected static String text(byte[] json) {
        return Buffer.buffer(json).toString().replace('"', '\'');
    }

    protected static Buffer framed(Message message) {
        return Buffer.buffer().appendByte((byte) 0).appendInt(message.getSerializedSize())
                .appendBytes(message.toByteArray());
    }

    protected static ByteString floats(float... values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(values);
        return ByteString.copyFrom(bytes);
    }

    /** For digits, with one raw row. */
    protected static ModelInferRequest.Builder row(String input, float... values) {
        return ModelInferRequest.newBuilder().setModelName("digits")
                .addInputs(
                        InferTensor.newBuilder().setName(input).setDatatype("FP32").addShape(1).addShape(values.length))
                .addRawInputContents(floats(values));
    }
}
