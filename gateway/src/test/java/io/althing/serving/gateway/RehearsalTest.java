package io.althing.serving.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.LoadedModel;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Recorded requests as people's programs write them. */
class RehearsalTest {
    private static final String REQUEST = "{\"inputs\": [{\"name\": \"x\", \"shape\": [1], \"datatype\": \"FP32\","
            + " \"data\": [1.5]}]%s}";

    @TempDir
    private Path directory = Path.of("");

    /** What a model answers to a number. */
    private interface Answers {
        Tensor to(double number) throws InferenceException;
    }

    private record Model(Answers answers, boolean restarting) implements LoadedModel {
        @Override
        public ModelSchema schema() {
            return ModelSchema.UNKNOWN;
        }

        @Override
        public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
            return List.of(answers.to(((Tensor.Floats) request.inputs().getFirst()).values()[0]));
        }

        @Override
        public void close() {}
    }

    /** Every request is about somebody who stays. */
    private static Tensor stays(double number) {
        return new Tensor.Texts("label", new long[]{1}, new String[]{"stays"});
    }

    private Rehearsal rehearse(String text, Charset charset) throws IOException {
        return rehearse(RehearsalTest::stays, text, charset);
    }

    private Rehearsal rehearse(Answers answers, String text, Charset charset) throws IOException {
        return Rehearsal.of(new Model(answers, false),
                Files.writeString(directory.resolve("recorded.jsonl"), text, charset),
                Duration.ofSeconds(1));
    }

    private static String labelled(String label) {
        return REQUEST.formatted(", \"label\": " + label);
    }

    @Test
    void requests_that_are_not_labelled_yet_are_no_mistakes() throws IOException {
        Rehearsal seen = rehearse(String.join("\n", labelled("\"stays\""), labelled("null"), labelled("\"\""),
                labelled("NaN"), labelled("\"nan\""), REQUEST.formatted(""), labelled("\"leaves\"")),
                StandardCharsets.UTF_8);

        assertThat(seen.requests()).isEqualTo(7);
        assertThat(seen.labelled()).isEqualTo(2);
        assertThat(seen.figure("accuracy")).contains(0.5);
    }

    @Test
    void a_labelled_request_without_a_usable_answer_is_not_answered_rightly() throws IOException {
        String right = labelled("\"stays\"");

        Rehearsal seen = rehearse(number -> {
            if (number == 2) {
                throw new InferenceException(Fault.MODEL, "it fails");
            }
            return number == 3
                    ? new Tensor.Doubles("score", new long[]{1}, new double[]{Double.NaN})
                    : stays(number);
        }, String.join("\n", right, right.replace("1.5", "2"), right.replace("1.5", "3"), right),
                StandardCharsets.UTF_8);

        assertThat(seen.figure("accuracy")).contains(0.5);
        assertThat(seen.figure("error_rate")).contains(0.5);
    }

    @Test
    void a_version_that_fails_every_request_at_once_has_no_latency() throws IOException {
        Rehearsal seen = rehearse(number -> {
            throw new InferenceException(Fault.MODEL, "it fails");
        }, (REQUEST.formatted("") + "\n").repeat(20), StandardCharsets.UTF_8);

        assertThat(seen.figure("latency_p95")).isEmpty();
        assertThat(seen.figure("error_rate")).contains(1.0);
    }

    @Test
    void only_failures_that_come_sooner_than_the_usual_answer_and_within_a_second_are_no_latencies() {
        assertThat(Rehearsal.latencies(List.of(60_000L, 40_000L), List.of(70_000L, 45_000L, 100L)))
                .containsExactly(40_000L, 60_000L, 70_000L);
        assertThat(Rehearsal.latencies(List.of(3_000_000L), List.of(100L, 2_000_000L)))
                .containsExactly(2_000_000L, 3_000_000L);
        assertThat(Rehearsal.latencies(List.of(), List.of(100L, 2_000_000L))).containsExactly(2_000_000L);
    }

    @Test
    void labels_of_another_kind_than_the_predictions_tell_no_accuracy() throws IOException {
        String right = (labelled("\"stays\"") + "\n").repeat(99);

        assertThat(rehearse(right + labelled("7"), StandardCharsets.UTF_8).figure("accuracy")).contains(1.0);
        assertThat(rehearse(right + labelled("7") + "\n" + labelled("8"), StandardCharsets.UTF_8).figure("accuracy"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = Fault.class, names = {"AWAY", "BUSY"})
    void a_server_that_restarts_or_is_busy_is_not_the_versions_failure(Fault fault) {
        assertThatThrownBy(() -> rehearse(number -> {
            throw new InferenceException(fault, "the model's server has no time");
        }, labelled("\"stays\""), StandardCharsets.UTF_8)).isInstanceOf(IOException.class)
                .hasMessageContaining("has no time");
    }

    @Test
    void recorded_requests_may_have_missing_values() throws IOException {
        String request = labelled("\"stays\"");

        Rehearsal seen = rehearse(request.replace("1.5", "null") + "\n" + request.replace("1.5", "NaN"),
                StandardCharsets.UTF_8);

        assertThat(seen.requests()).isEqualTo(2);
        assertThat(seen.errors()).isZero();
    }

    @Test
    void a_recording_that_windows_saved_reads_the_same() throws IOException {
        Rehearsal seen = rehearse("\uFEFF" + labelled("\"stays\"") + "\r\n" + labelled("\"stays\""),
                StandardCharsets.UTF_16LE);

        assertThat(seen.right()).isEqualTo(2);
    }

    @Test
    void a_recording_in_a_code_page_is_refused_with_the_remedy() {
        assertThatThrownBy(() -> rehearse(labelled("\"kündigt\""), StandardCharsets.ISO_8859_1))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("save them in UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"inputs": []} {"inputs": []}                     | line 2 of the recorded requests is no JSON
            {"instances": [1]}                                | line 2 of the recorded requests has no inputs
            {"inputs": [{"name": "x"}]}                       | line 2 of the recorded requests cannot be asked
            {"inputs": [], "label": [1, 2]}                   | line 2 of the recorded requests has a list
            """)
    void what_is_no_request_is_the_recordings_fault_and_not_the_versions(String line, String complaint) {
        assertThatThrownBy(() -> rehearse(labelled("1") + "\n" + line, StandardCharsets.UTF_8))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(complaint);
    }

    @Test
    void a_label_beside_several_rows_cannot_be_compared_and_leaves_the_accuracy_unknown() throws IOException {
        String twoRows = labelled("\"leaves\"").replace("[1]", "[2, 1]").replace("[1.5]", "[2, 2]");
        Rehearsal seen = rehearse(
                number -> number == 2
                        ? new Tensor.Texts("label", new long[]{2}, new String[]{"stays", "stays"})
                        : stays(number),
                labelled("\"stays\"") + "\n" + twoRows, StandardCharsets.UTF_8);

        assertThat(seen.incomparable()).isEqualTo(1);
        assertThat(seen.figure("accuracy")).isEmpty();
    }

    @Test
    void requests_are_no_errors_while_a_process_starts_again_but_are_once_it_keeps_ending() throws IOException {
        Path recording = Files.writeString(directory.resolve("recorded.jsonl"), labelled("\"stays\""));
        Duration patience = Duration.ofSeconds(1);
        Answers ended = number -> {
            throw new InferenceException(InferenceException.Fault.MODEL, "signal 9 ended it");
        };

        assertThatThrownBy(() -> Rehearsal.of(new Model(ended, true), recording, patience))
                .isInstanceOf(IOException.class).hasMessageContaining("signal 9");
        assertThat(Rehearsal.of(new Model(ended, false), recording, patience).errors()).isOne();
    }
}
