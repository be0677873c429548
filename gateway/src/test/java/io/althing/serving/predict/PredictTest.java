package io.althing.serving.predict;

import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.grpc.ProtocolBed;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.ModelRuntimeContract;
import io.althing.serving.runtime.Protocol;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PredictTest extends ProtocolBed {
    private static final String MLFLOW = "/models/digits/invocations";
    private static final String KSERVE = "/v1/models/digits:predict";
    private static final ModelSchema SIGNATURE = new ModelSchema(
            List.of(new TensorSpec("input-0", "FP64", List.of(-1L, 2L))),
            List.of(new TensorSpec("output-1", "INT64", List.of(-1L, 1L))));

    @TempDir
    Path directory;

    private static Buffer digits(int rows) {
        return json("{'instances': " + Collections.nCopies(rows, Collections.nCopies(64, 0)) + "}");
    }

    private void serve(Protocol protocol, int status, String answer) throws Exception {
        server = (request, _) -> request.response()
                .setStatusCode(request.method().equals(HttpMethod.GET) ? 200 : status).end(json(answer));
        serveBy(protocol, SIGNATURE);
    }

    private int get(String path) throws Exception {
        return call(HttpMethod.GET, path, request -> request.end().compose(_ -> answer(request))).status();
    }

    @ParameterizedTest
    @CsvSource({MLFLOW + ", 1", KSERVE + ", 1", "/invocations, 1", MLFLOW + ", 400"})
    void a_model_in_the_agent_answers_rows(String path, int rows) throws Exception {
        serveInAgent(directory);

        Inbound answer = post(path, digits(rows));

        assertThat(text(answer.body())).startsWith("{'predictions':[[").hasSize(17 + rows * 42);
        assertThat(answer.headers().get("althing-version")).isEqualTo("v1");
        assertThat(seen).extracting(RequestOutcome::failed).containsExactly(false);
    }

    @Test
    void the_bare_path_names_no_model_among_several() throws Exception {
        assertThat(get("/ping")).isEqualTo(503);
        serveInAgent(directory);
        var other = new ModelName("other");
        gateway.install(other, V1, ModelRuntimeContract.fixture(directory));
        gateway.apply(new RouteTarget(other, 1, Optional.of(V1), Optional.empty()));

        assertThat(text(post("/invocations", digits(1)).body())).contains("name one: POST /models/NAME/invocations");
        assertThat(List.of(get("/ping"), get("/models/other/ping"), get("/models/none/ping"), get(MLFLOW),
                get("/v1/models/other"), get("/v1/models/none")))
                .containsExactly(200, 200, 404, 405, 200, 404);
    }

    @Test
    void errors_have_the_form_of_their_api() throws Exception {
        serveInAgent(directory);
        Buffer tooLong = Buffer.buffer(new byte[100_001]);

        assertThat(text(post(MLFLOW, json("{'inputs': [[1,")).body()))
                .startsWith("{'error_code':'BAD_REQUEST','message':'the body is not valid JSON");
        assertThat(text(post(KSERVE, json("{'instances': [[1]]}")).body()))
                .startsWith("{'error':'input 'input' must have shape");
        assertThat(text(post("/models/none/invocations", digits(1)).body())).contains("RESOURCE_DOES_NOT_EXIST");
        assertThat(post("/v1/models/digits/versions/v2:predict", digits(1)).status()).isEqualTo(403);
        assertThat(post(MLFLOW, json("a,b\n1,2"), "content-type", "text/csv").status()).isEqualTo(415);
        assertThat(post(MLFLOW, tooLong)).satisfies(answer -> {
            assertThat(answer.status()).isEqualTo(413);
            assertThat(text(answer.body())).contains("'error_code'");
        });
        assertThat(seen).noneMatch(outcome -> outcome.failed() && outcome.part().counts());
    }

    @Test
    void a_server_of_the_callers_api_gets_any_body_and_its_answer_is_passed_on() throws Exception {
        serve(Protocol.MLFLOW, 200, "{'predictions': [{'words': {'a': 1}}]}");

        Inbound answer = post(MLFLOW + "?k=1", json("a,b\n1,2"), "content-type", "text/csv");

        assertThat(text(answer.body())).isEqualTo("{'predictions': [{'words': {'a': 1}}]}");
        assertThat(received.getLast().path()).isEqualTo("/invocations?k=1");
        assertThat(received.getLast().headers().get("content-type")).isEqualTo("text/csv");
        assertThat(received.getLast().body()).hasToString("a,b\n1,2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"[7] | 7", "[7, 8] |"})
    void the_prediction_of_a_single_row_that_is_passed_on_is_read_for_labels(String predictions, String read)
            throws Exception {
        serve(Protocol.KSERVE_V1, 200, "{'predictions': " + predictions + "}");

        post(KSERVE, json("{'instances': [[1, 2]]}"));

        assertThat(received.getLast().path()).isEqualTo("/v1/models/digits/versions/v1:predict");
        assertThat(seen.getFirst().prediction()).isEqualTo(Optional.ofNullable(read));
    }

    @Test
    void a_score_that_is_no_number_is_a_failure_also_if_it_would_be_passed_on() throws Exception {
        server = (request, _) -> request.response().end(json("{'predictions': [NaN]}"));
        serveBy(Protocol.MLFLOW, ModelSchema.UNKNOWN);

        assertThat(post(MLFLOW, json("{'inputs': [[1, 2]]}")).status()).isEqualTo(502);
        assertThat(seen).extracting(RequestOutcome::failed).containsExactly(true);
    }

    @ParameterizedTest
    @CsvSource({"MLFLOW, inputs", "KSERVE_V1, instances"})
    void callers_of_the_open_inference_protocol_reach_such_a_server(Protocol protocol, String field) throws Exception {
        serve(protocol, 200, "{'predictions': [7]}");

        Inbound answer = post("/v2/models/digits/infer",
                json("{'id': 'r', 'inputs': [{'name': 'input-0', 'datatype': 'FP64', 'shape': [1, 2], 'data': [1, 2]}]}"));

        assertThat(text(received.getLast().body().getBytes())).isEqualTo("{'" + field + "':[[1.0,2.0]]}");
        assertThat(text(answer.body())).isEqualTo("{'model_name':'digits','model_version':'v1','id':'r','outputs':"
                + "[{'name':'output-1','datatype':'INT64','shape':[1,1],'data':[7]}]}");
    }

    @Test
    void mlflows_refusal_comes_without_its_traceback_and_counts_against_nobody() throws Exception {
        serve(Protocol.MLFLOW, 400,
                "{'error_code': 'BAD_REQUEST', 'message': 'no such column', 'stack_trace': 'at /srv'}");

        assertThat(text(post(MLFLOW, digits(1)).body()))
                .isEqualTo("{'error_code':'BAD_REQUEST','message':'no such column'}");
        assertThat(seen).noneMatch(outcome -> outcome.failed() && outcome.part().counts());
    }

    @ParameterizedTest
    @CsvSource({MLFLOW, KSERVE})
    void a_server_that_stalls_within_its_answer_is_given_up(String path) throws Exception {
        timeout = Duration.ofSeconds(2);
        serve(Protocol.MLFLOW, 200, "");
        server = (request, _) -> request.response().setChunked(true).write(json("{'predictions': ["));

        assertThat(post(path, json("{'instances': [[1, 2]]}")).status()).isEqualTo(504);
    }

    @ParameterizedTest
    @CsvSource({MLFLOW, KSERVE})
    void half_an_answer_is_a_failure(String path) throws Exception {
        serve(Protocol.MLFLOW, 200, "");
        server = (request, _) -> request.response().putHeader("content-length", "99").write(json("{'predictions': ["))
                .onComplete(_ -> request.connection().close());

        assertThat(post(path, json("{'instances': [[1, 2]]}")).status()).isEqualTo(502);
        assertThat(seen).extracting(RequestOutcome::failed).containsExactly(true);
    }
}
