package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;

import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.protocol.Answer;
import io.althing.serving.protocol.Exchange;
import io.althing.serving.protocol.Failure;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.protocol.Outbound;
import io.althing.serving.protocol.Served;
import io.althing.serving.protocol.ServerCall;
import io.althing.serving.rest.OipProtocol;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.serving.runtime.Credentials;
import io.althing.serving.runtime.Endpoint;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.Protocol;
import io.althing.serving.runtime.ServerProcess;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.OipDialect;
import io.althing.serving.upstream.TensorConnector;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A gateway before a server whose bytes the test writes. Beside tensors it speaks a protocol that passes streams on as they are, at {@code /raw}. */
final class RelayBed implements AutoCloseable {
    static final String INFER = "/v2/models/digits/infer";
    static final String ROW = json("{'inputs':[{'name':'x','datatype':'FP32','shape':[1,1],'data':[1]}]}");
    static final String ANSWER = json("{'outputs':[{'name':'y','datatype':'BYTES','shape':[1],'data':['süß']}]}");
    static final String BROKEN = "[broken]";
    /** Fixed, as for every server that streams. For a server of tensors the gateway would try fewer, down to one, which a stream would keep. */
    private static final OptionalInt AT_ONCE = OptionalInt.of(64);

    final Vertx vertx = EventLoops.start();
    /** Requests for an answer; the server answers all others itself. */
    final BlockingQueue<HttpServerRequest> asked = new LinkedBlockingQueue<>();
    final BlockingQueue<RequestOutcome> seen = new LinkedBlockingQueue<>();
    volatile Buffer lastBody = Buffer.buffer();
    final Gateway gateway;
    final int port;
    private final URI server;
    private final HttpClientAgent http1 = vertx.createHttpClient();

    /** What a caller got. */
    record Got(int status, MultiMap headers, String body) {}

    RelayBed(Duration timeout) throws Exception {
        server = URI.create("http://127.0.0.1:" + vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> {
                    lastBody = body;
                    if (request.method().equals(HttpMethod.POST)) {
                        asked.add(request);
                    } else {
                        request.response().end("{}");
                    }
                })).listen(0, "127.0.0.1").await().actualPort());
        gateway = new Gateway(
                Gateways.settings(Duration.ofSeconds(4)).with(new GatewaySettings.Limits(1, 2, 64, 1_000_000)),
                new GatewayParts(vertx, new FakeModels(), new MemoryFences(), new TrafficObserver() {
                    @Override
                    public ArmObserver arm(ArmKey key) {
                        return seen::add;
                    }

                    @Override
                    public void routed(ActualWeights actual) {}
                }, FeedbackSink.none(), GatewayParts.Chance.system(), Optional.empty()));
        gateway.speak((request, path, relay) -> {
            if (path.equals("/raw")) {
                relay.receive(request, OipProtocol.ERRORS, _ -> Optional.of(new RawCall(request.response())));
            }
            return path.equals("/raw");
        });
        install(V1, timeout, Credentials.NONE, ServerProcess.FOREIGN);
        install(V2, timeout, Credentials.NONE, ServerProcess.FOREIGN);
        gateway.apply(TrafficRouterContract.stable(1, V1));
        port = gateway.start();
    }

    void install(VersionId version, Duration timeout, Credentials credentials, ServerProcess process)
            throws ModelLoadException {
        var endpoint = new Endpoint(Protocol.OIP, server, Optional.empty(), false, credentials,
                timeout, AT_ONCE, Endpoint.USUAL_LOADING, process);
        gateway.install(DIGITS, version, ModelSchema.UNKNOWN, new TensorConnector(OipDialect::new).connect(endpoint,
                new WantedVersion(DIGITS, version, Path.of("none"), ModelSchema.UNKNOWN)));
    }

    private record RawCall(HttpServerResponse response) implements ServerCall {
        @Override
        public String model() {
            return DIGITS.value();
        }

        @Override
        public boolean repeatable() {
            return false;
        }

        @Override
        public Exchange exchange(Served version) {
            return new Exchange() {
                @Override
                public Outbound request() {
                    return Outbound.post("/" + version.version(), Map.of(), new byte[0]);
                }

                @Override
                public boolean streams(MultiMap headers) {
                    return true;
                }

                @Override
                public Answer end(Inbound answer) {
                    return new Answer(Map.of(), answer.body(), Optional.empty(), Optional.empty(), RequestMetrics.NONE);
                }
            };
        }

        @Override
        public void fail(Failure failure) {
            if (!response.headWritten()) {
                response.setStatusCode(failure.status());
            }
            response.end(BROKEN);
        }
    }

    static String json(String text) {
        return text.replace('\'', '"');
    }

    Future<Got> post(String path, String body) {
        return post(http1, path, body);
    }

    Future<Got> post(HttpClientAgent client, String path, String body) {
        return client.request(HttpMethod.POST, port, "127.0.0.1", path)
                .compose(request -> request.putHeader("authorization", "Bearer of-the-caller").send(body)
                        .compose(response -> response.body()
                                .map(whole -> new Got(response.statusCode(), response.headers(), whole.toString()))));
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(30, TimeUnit.SECONDS), "nothing came");
    }

    @Override
    public void close() {
        http1.close().await();
        gateway.close();
        vertx.close().await();
    }
}
