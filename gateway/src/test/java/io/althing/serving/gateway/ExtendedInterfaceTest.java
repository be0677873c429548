package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static io.althing.serving.route.TrafficRouterContract.canary;
import static io.althing.serving.route.TrafficRouterContract.stable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.CanaryShare;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.MemoryFences;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.ModelLoadException;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** v1 gives y = log(x). v2 gives y = log(x + z) and the sum, and z is optional. */
class ExtendedInterfaceTest implements TrafficObserver {
    private static final Path GRAPHS = Path.of("src/test/resources/graphs");
    private static final List<Long> COLUMN = List.of(-1L, 1L);
    private static final String X = "{'name':'x','datatype':'FP32','shape':[1,1],'data':[1]}";
    private static final String Z = "{'name':'z','datatype':'FP32','shape':[1,1],'data':[6]}";
    private static final String OLD = "{'inputs':[" + X + "]}";
    private static final String NEW = "{'inputs':[" + Z + "," + X + "],'outputs':[{'name':'sum'},{'name':'y'}]}";

    private final BlockingQueue<RequestOutcome> ofStable = new LinkedBlockingQueue<>();
    private final BlockingQueue<RequestOutcome> ofCanary = new LinkedBlockingQueue<>();
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Gateway gateway = new Gateway(Gateways.settings(Duration.ofSeconds(4)), new GatewayParts(vertx,
            new OnnxRuntimeModels(), new MemoryFences(), this, FeedbackSink.none(), GatewayParts.Chance.system(),
            Optional.empty()));
    private int port;

    @Override
    public ArmObserver arm(ArmKey key) {
        return (key.version().equals(V1) ? ofStable : ofCanary)::add;
    }

    @Override
    public void routed(ActualWeights actual) {}

    @BeforeEach
    void start() throws Exception {
        gateway.install(DIGITS, V1, GRAPHS.resolve("logarithm.onnx"));
        gateway.allow(DIGITS,
                new IoSchema(List.of(optional(Optional.of("0"))), List.of(new IoSchema.Tensor("sum", "FP32", COLUMN))));
        install(V2, Optional.of("0"));
        port = gateway.start();
    }

    @AfterEach
    void stop() {
        gateway.close();
        http.close();
        vertx.close().await();
    }

    private static IoSchema.Tensor optional(Optional<String> fill) {
        return new IoSchema.Tensor("z", "FP32", COLUMN, Optional.of(true), fill);
    }

    private void install(VersionId version, Optional<String> fill) throws ModelLoadException {
        gateway.install(DIGITS, version, GRAPHS.resolve("extended.onnx"), ModelSchema.of(
                new IoSchema(List.of(optional(fill), new IoSchema.Tensor("x", "FP32", COLUMN)), List.of())));
    }

    private HttpResponse<String> ask(String body) throws Exception {
        return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v2/models/digits/infer"))
                .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static RequestOutcome next(BlockingQueue<RequestOutcome> counted) throws InterruptedException {
        return Objects.requireNonNull(counted.poll(10, TimeUnit.SECONDS));
    }

    @Test
    void the_canary_answers_old_and_new_callers_with_the_same_prediction_and_first_input() throws Exception {
        gateway.apply(canary(1, FIRST, 10_000));

        assertThat(GatewayBed.version(ask(OLD))).isEqualTo("v2");
        assertThat(next(ofCanary).prediction()).contains("0.0");
        assertThat(ask(NEW).body()).contains("[7.0]");
        RequestOutcome counted = next(ofCanary);
        assertThat(counted.prediction().orElseThrow()).startsWith("1.9459");
        assertThat(counted.metrics().sight().orElseThrow().input()).isEqualTo("x");
    }

    @Test
    void after_a_rollback_new_callers_are_answered_and_told_what_was_ignored_but_a_typing_error_is_refused()
            throws Exception {
        gateway.apply(stable(1, V1));
        gateway.uninstall(DIGITS, V2);

        HttpResponse<String> answer = ask(NEW);

        assertThat(answer.body()).isEqualTo(ask(OLD).body());
        assertThat(GatewayBed.header(answer, "althing-ignored")).isEqualTo("z,sum");
        assertThat(next(ofStable).prediction()).contains("0.0");
        assertThat(ask(NEW.replace("sum", "sun")).statusCode()).isEqualTo(400);
    }

    @Test
    void the_stable_version_answers_a_new_caller_for_a_canary_that_fails() throws Exception {
        gateway.apply(canary(1, FIRST, 10_000));

        assertThat(GatewayBed.version(ask(NEW.replace("[6]", "[-6]")))).isEqualTo("v1");
        assertThat(next(ofCanary).failed()).isTrue();
    }

    @Test
    void a_mirrored_canary_gets_the_whole_request_and_no_blame_for_a_faulty_one() throws Exception {
        gateway.apply(new RouteTarget(DIGITS, 1, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 10_000, "salt", true))));

        assertThat(ask(NEW.replace("[6]", "['six']")).statusCode()).isEqualTo(400);
        assertThat(GatewayBed.version(ask(NEW))).isEqualTo("v1");
        assertThat(next(ofCanary).prediction().orElseThrow()).startsWith("1.9459");
    }

    @Test
    void a_request_for_added_outputs_alone_has_a_prediction_in_neither_version() throws Exception {
        String sumOnly = NEW.replace(",{'name':'y'}", "");
        gateway.apply(stable(1, V1));
        assertThat(ask(sumOnly).body()).contains("\"outputs\":[]");
        gateway.apply(canary(2, FIRST, 10_000));
        assertThat(ask(sumOnly).body()).contains("[7.0]");

        assertThat(List.of(next(ofStable), next(ofCanary)))
                .allMatch(each -> each.prediction().isEmpty() && !each.failed());
    }

    @Test
    void a_mistake_in_an_optional_input_is_refused_by_both_versions_and_is_no_failure() throws Exception {
        for (RouteTarget target : List.of(stable(1, V1), canary(2, FIRST, 10_000))) {
            gateway.apply(target);
            for (String faulty : List.of(Z.replace("FP32", "INT64"), Z + "," + Z, Z.replace("[6]", "[6,6]"),
                    Z.replace("[1,1],'data':[6]", "[2,1],'data':[6,6]"))) {
                assertThat(ask(NEW.replace(Z, faulty)).statusCode()).as(faulty).isEqualTo(400);
            }
        }
        assertThat(ofCanary).isEmpty();
    }

    @Test
    void both_versions_answer_recordings_of_old_and_new_callers(@TempDir Path directory) throws Exception {
        Path recording = Files.writeString(directory.resolve("requests"), (OLD + "\n" + NEW).replace('\'', '"'));

        assertThat(gateway.rehearse(DIGITS, V1, recording).errors()).isZero();
        assertThat(gateway.rehearse(DIGITS, V2, recording).errors()).isZero();
    }

    @Test
    void a_version_that_cannot_do_without_its_optional_input_does_not_load() {
        var v3 = new VersionId("v3");

        assertThatThrownBy(() -> install(v3, Optional.empty())).hasMessageContaining("needs all of its inputs");
        assertThatThrownBy(() -> install(v3, Optional.of("none")))
                .hasMessageContaining("'none', which is not a number");
        assertThatThrownBy(() -> install(v3, Optional.of("NaN"))).hasMessageContaining("choose other fills");
    }
}
