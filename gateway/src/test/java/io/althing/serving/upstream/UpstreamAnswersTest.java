package io.althing.serving.upstream;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.artifact.IoSchema;
import io.althing.serving.gateway.UpstreamSetUp;
import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.WantedVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gateway before a server that answers as MLServer and Triton do. */
class UpstreamAnswersTest extends UpstreamSetUp {
    @Test
    void an_mlflow_model_is_served_though_mlserver_renames_and_reshapes_its_output() throws Exception {
        metadata = "{'inputs':[{'name':'x','datatype':'FP32','shape':[-1,1]}],'outputs':"
                + "[{'name':'output-0','datatype':'INT64','shape':[-1],'parameters':{'content_type':'np'}}]}";

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().prediction()).contains("2");
    }

    @Test
    void a_body_that_is_too_long_for_the_server_is_no_failure_though_its_answer_breaks_off() throws Exception {
        status = 413;

        assertThat(ask("?cut=1", "ann", ROW)).startsWith("HTTP/1.1 400").contains("send less at once");
        assertThat(seen.getLast().failed()).isFalse();
    }

    @Test
    void a_version_whose_server_asks_callers_for_a_key_is_served() throws Exception {
        metadata = "{'inputs':[{'name':'x','datatype':'FP32','shape':[-1,1]}]}";
        status = 403;

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 400").contains("answers 403");
        assertThat(seen.getLast().failed()).isFalse();
    }

    @Test
    void a_caller_without_a_key_is_refused_in_time_though_the_server_does_not_say_whether_it_is_ready()
            throws Exception {
        gateway.install(DIGITS, V1, FILE);
        status = 403;
        ready = SILENT;

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 400").contains("answers 403");
        assertThat(seen.getLast().failed()).isFalse();
    }

    @Test
    void a_started_server_that_has_metadata_before_it_is_ready_is_not_asked_yet() throws Exception {
        var connector = new TensorConnector(OipDialect::new);
        var wanted = new WantedVersion(DIGITS, V1, FILE, ModelSchema.UNKNOWN);
        ready = 400;
        assertThatThrownBy(() -> connector.connect(endpoint(), wanted)).hasMessageContaining("/ready")
                .isInstanceOfSatisfying(ModelLoadException.class, e -> assertThat(e.isLoading()).isTrue());

        ready = 200;
        assertThat(connector.connect(endpoint(), wanted).missing()).isEmpty();
    }

    @Test
    void an_mlserver_that_still_loads_is_neither_the_callers_fault_nor_the_versions() throws Exception {
        status = 400;
        answer = "{'error':'Model digits with version v1 is not ready yet.'}";

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 503");
        assertThat(seen.getLast().counts()).isFalse();
    }

    @Test
    void the_values_of_masks_get_no_more_memory_than_there_is_for_values() throws Exception {
        answer = "{'outputs':[{'name':'y','datatype':'INT64','shape':[100000],'data':[" + "0,".repeat(99_999) + "0]}]}";
        UpstreamModel model = runtime.load(DIGITS, V1, FILE, ModelSchema.UNKNOWN);
        OipMessage request = OipMessage.json(ROW.getBytes(UTF_8));
        Duration patience = Duration.ofSeconds(5);
        var room = new BodyRoom(750_000);
        try (var first = new AnswerRoom(room); var second = new AnswerRoom(room)) {
            model.relay(request, patience, first);

            assertThatThrownBy(() -> model.relay(request, patience, second)).isInstanceOfSatisfying(
                    InferenceException.class, e -> assertThat(e.fault()).isEqualTo(InferenceException.Fault.BUSY));
        }
        model.relay(request, patience, new AnswerRoom(room));
        assertThatThrownBy(() -> model.relay(request, patience, new AnswerRoom(new BodyRoom(450_000))))
                .hasMessageContaining("a third of the agent's heap");
    }

    @Test
    void a_picture_in_an_answer_is_passed_on_and_is_no_prediction() throws Exception {
        answer = "{'outputs':[{'name':'y','datatype':'BYTES','shape':[1],'parameters':{'binary_data_size':8}}]}";
        binary = "\4\0\0\0\211PNG";

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 200").endsWith(binary);
        assertThat(seen.getLast().prediction()).isEmpty();
    }

    @Test
    void several_rows_with_a_missing_text_have_no_prediction() throws Exception {
        answer = "{'outputs':[{'name':'y','datatype':'FP32','shape':[3],'data':[0.1,0.2,0.9]}]}";

        assertThat(ask("", "ann", "{'inputs':[{'name':'x','datatype':'BYTES','shape':[3],'data':['a',null,'c']}]}"))
                .startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().prediction()).isEmpty();
    }

    @Test
    void tritons_classification_is_no_prediction() throws Exception {
        metadata = "{'outputs':[{'name':'y','datatype':'FP32','shape':[-1,10]}]}";
        answer = "{'outputs':[{'name':'y','datatype':'BYTES','shape':[1,1],'data':['12.3:7:cat']}]}";

        assertThat(ask("", "ann", ROW.replace("}]}", "}],'outputs':[{'name':'y','parameters':{'classification':1}}]}")))
                .startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().prediction()).isEmpty();
    }

    @Test
    void a_user_has_the_same_name_in_a_header_as_in_a_label() throws Exception {
        assertThat(ask("", "jürgen", ROW)).startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().unit()).isEqualTo("jürgen");
    }

    @Test
    void a_request_that_leaves_one_length_to_the_server_is_passed_on() throws Exception {
        answer = "{'outputs':[{'name':'y','datatype':'FP32','shape':[2],'data':[0.1,0.9]}]}";

        assertThat(ask("", "ann", "{'inputs':[{'name':'x','datatype':'FP32','shape':[-1,2],'data':[1,2,3,4]}]}"))
                .startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().prediction()).isEmpty();
    }

    @Test
    void a_single_text_may_have_its_length_as_its_shape_as_in_the_examples_of_mlserver() throws Exception {
        needed = "[300]";
        answer = "{'outputs':[{'name':'y','datatype':'BYTES','shape':[5],'data':['s\\u00fc\\u00df']}]}";

        assertThat(ask("", "ann",
                "{'inputs':[{'name':'x','datatype':'BYTES','shape':[300],'data':['" + "a".repeat(300) + "']}]}"))
                .startsWith("HTTP/1.1 200").contains("[5]");
        assertThat(seen.getLast().prediction()).contains("süß");
    }

    @Test
    void one_text_for_several_rows_is_a_failure() throws Exception {
        answer = "{'outputs':[{'name':'y','datatype':'BYTES','shape':[2],'data':['horse']}]}";

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 502");
    }

    @Test
    void an_empty_error_beside_the_outputs_is_no_error() throws Exception {
        answer = answer.replace("{'outputs", "{'error':'','outputs");

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 200");
    }

    @Test
    void an_output_that_the_server_gives_only_when_asked_is_not_missed() throws Exception {
        metadata = "{'inputs':[{'name':'x','datatype':'FP32','shape':[-1,1]}],'outputs':[{'name':'output-1',"
                + "'datatype':'INT64','shape':[-1,1]},{'name':'predict_proba','datatype':'FP64','shape':[-1,3]}]}";

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().prediction()).contains("2");
    }

    @Test
    void an_answer_without_any_announced_output_is_a_failure() throws Exception {
        metadata = "{'outputs':[{'name':'predict','datatype':'INT64','shape':[-1,1]}]}";

        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 502").contains("leaves out output 'predict'");
    }

    @Test
    void recorded_requests_reach_the_server_with_their_parameters(@TempDir Path directory) throws Exception {
        needed = "null]}],\"parameters\":{\"content_type\":\"pd\"}";
        String line = "{'label':2,'inputs':[{'name':'x','datatype':'FP32','shape':[1,1],'data':[NaN]}],"
                + "'parameters':{'content_type':'pd'}}\n";
        Path recording = Files.writeString(directory.resolve("recorded.jsonl"),
                (line + line.replace("FP32", "BYTES")).replace('\'', '"'));
        gateway.install(DIGITS, V1, FILE);

        assertThat(gateway.rehearse(DIGITS, V1, recording).right()).isEqualTo(2);
    }

    @Test
    void a_server_that_fails_on_invented_values_is_tried_with_the_examples(@TempDir Path directory) throws Exception {
        metadata = "{'inputs':[{'name':'x','datatype':'INT64','shape':[-1,1]}],'outputs':"
                + "[{'name':'output-1','datatype':'INT64','shape':[-1,1]}]}";
        needed = "[30]";
        assertThatThrownBy(() -> gateway.install(DIGITS, V1, directory.resolve(FILE)))
                .hasMessageContaining("--examples");

        Files.writeString(directory.resolve(Examples.NAME), "{\"inputs\": [[30], [30]], \"outputs\": [2, 2]}");
        gateway.install(DIGITS, V1, directory.resolve(FILE));
        assertThat(gateway.installed(DIGITS)).containsExactly(V1);
    }

    @Test
    void a_version_whose_every_answer_would_fail_for_its_schema_gets_no_traffic() throws Exception {
        List<TensorSpec> inputs = List.of(new TensorSpec("x", "FP32", List.of(-1L, 1L)));
        var list = new TensorSpec("output-1", "INT64", List.of(-1L));
        assertThatThrownBy(() -> gateway.install(DIGITS, V1, FILE, new ModelSchema(inputs, List.of(list))))
                .hasMessageContaining("'output-1' is INT64[1, 1], but the model announces INT64[-1]");

        // callers may ask for the other output alone
        gateway.install(DIGITS, V1, FILE,
                new ModelSchema(inputs, List.of(list, new TensorSpec("predict_proba", "FP64", List.of(-1L, 2L)))));
        assertThat(gateway.installed(DIGITS)).containsExactly(V1);
    }

    @Test
    void a_text_model_whose_every_answer_would_fail_for_its_schema_gets_no_traffic(@TempDir Path directory)
            throws Exception {
        metadata = "{'inputs':[{'name':'x','datatype':'BYTES','shape':[-1]}],'outputs':"
                + "[{'name':'output-1','datatype':'INT64','shape':[-1]}]}";
        Files.writeString(directory.resolve(Examples.NAME), "{\"inputs\": [\"good\"], \"outputs\": [2]}");

        assertThatThrownBy(() -> gateway.install(DIGITS, V1, directory.resolve(FILE)))
                .hasMessageContaining("'output-1' is INT64[1, 1], but the model announces INT64[-1]");
    }

    @ParameterizedTest
    @CsvSource({"FP32, NaN, INT64", "FP16, 1, INT64", "FP32, 1, BF16"})
    void examples_that_triton_does_not_take_in_json_are_sent_as_binary_data(String input, String value, String output,
            @TempDir Path directory) throws Exception {
        String described = "{'name':'y','datatype':'" + output + "','shape':[1,1]";
        metadata = "{'inputs':[{'name':'x','datatype':'" + input + "','shape':[-1,1]}],'outputs':[" + described + "}]}";
        binary = output.equals("BF16") ? "\0\100" : "\2\0\0\0\0\0\0\0";
        answer = "{'outputs':[" + described + ",'parameters':{'binary_data_size':" + binary.length() + "}}]}";
        needed = "binary_data_size";
        Files.writeString(directory.resolve(Examples.NAME), "{\"inputs\": [" + value + "], \"outputs\": [2]}");

        gateway.install(DIGITS, V1, directory.resolve(FILE));

        assertThat(gateway.installed(DIGITS)).containsExactly(V1);
    }

    @Test
    void recorded_missing_values_are_no_errors_of_a_triton_that_refuses_null(@TempDir Path directory) throws Exception {
        needed = "[NaN]";
        Path recording = Files.writeString(directory.resolve("recorded.jsonl"),
                ROW.replace("'data':[1]", "'data':[NaN]").replace('\'', '"'));
        gateway.install(DIGITS, V1, FILE);

        assertThat(gateway.rehearse(DIGITS, V1, recording).figure("error_rate")).contains(0.0);
    }

    @Test
    void a_long_body_reaches_the_server_whole() throws Exception {
        needed = "x".repeat(80_000) + "\"}";

        assertThat(ask("", "ann", ROW.replace("]}]}", "]}],'note':'" + "x".repeat(80_000) + "'}")))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void before_a_rollback_a_server_tells_whether_it_still_has_the_version() throws Exception {
        gateway.install(DIGITS, V1, FILE);
        var missing = gateway.probe(DIGITS, V1).orElseThrow();
        assertThat(missing.get()).isEmpty();

        ready = 429;
        assertThat(missing.get()).as("a busy server").isEmpty();
        ready = 404;
        assertThat(missing.get().orElseThrow()).contains("404", "load the version there again");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"BYTES|1|null", "INT64|1|null", "FP32|-1|1"})
    void an_answer_is_held_against_the_metadata_whatever_the_request_holds(String datatype, int rows, String value,
            @TempDir Path directory) throws Exception {
        metadata = "{'outputs':[{'name':'output-1','datatype':'INT64','shape':[-1,3]}]}";
        String request = "{'inputs':[{'name':'x','datatype':'%s','shape':[%d,1],'data':[%s]}]}".formatted(datatype,
                rows, value);
        Path recording = Files.writeString(directory.resolve("recorded.jsonl"), request.replace('\'', '"'));

        assertThat(ask("", "ann", request)).startsWith("HTTP/1.1 502").contains("announces INT64[-1, 3]");
        assertThat(gateway.rehearse(DIGITS, V1, recording).errors()).isOne();
    }

    @Test
    void a_request_with_a_missing_text_may_name_one_output_and_no_id() throws Exception {
        metadata = "{'outputs':[{'name':'output-1','datatype':'INT64','shape':[-1,1]}]}";
        answer = answer.replace("output-1", "z");

        assertThat(ask("", "ann", "{'id':null,'inputs':[{'name':'x','datatype':'BYTES','shape':[1],'data':[null]}],"
                + "'outputs':[{'name':'z'}]}")).startsWith("HTTP/1.1 200");
        assertThat(seen.getLast().name()).isEmpty();
    }

    @Test
    void the_server_is_told_not_to_compress_its_answer() throws Exception {
        assertThat(ask("", "ann", ROW)).startsWith("HTTP/1.1 200");
        assertThat(codings).isEqualTo("identity");
    }

    @Test
    void the_server_does_not_get_an_input_that_only_another_version_has() throws Exception {
        gateway.allow(DIGITS, new IoSchema(
                List.of(new IoSchema.Tensor("z", "FP32", List.of(1L), Optional.of(true), Optional.empty())),
                List.of()));
        needed = ROW.replace('\'', '"');

        assertThat(ask("", "ann", ROW.replace("[{", "[{'name':'z','datatype':'FP32','shape':[1],'data':[2]},{")))
                .startsWith("HTTP/1.1 200").contains("althing-ignored: z");
    }
}
