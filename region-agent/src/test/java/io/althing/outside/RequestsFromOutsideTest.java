package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.serving.onnx.OnnxRuntimeModels;
import io.althing.serving.upstream.UpstreamRuntime;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests as other people's clients send them, and answers as other people's servers give them, each with its outcome in index.csv. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestsFromOutsideTest {
    /** A line of the index. */
    record Case(String file, String status, String other, String words) {
        static Case of(String line) {
            String[] cells = Arrays.stream(line.split("\\|", -1)).map(String::strip).toArray(String[]::new);
            return new Case(cells[0], cells[1], cells[2], cells[3]);
        }

        @Override
        public String toString() {
            return file;
        }
    }

    private final OutsideGateway embedded;
    private final OutsideGateway behind;
    private final RecordedUpstream upstream = recordedServer();

    RequestsFromOutsideTest(@TempDir Path one, @TempDir Path two) throws Exception {
        embedded = new OutsideGateway(new OnnxRuntimeModels(), one);
        behind = new OutsideGateway(runtime(upstream), two);
    }

    private static RecordedUpstream recordedServer() throws IOException {
        return new RecordedUpstream().answer("/v1", recorded("answers/mlserver-metadata.http"))
                .answer("/v2", recorded("answers/mlserver-metadata.http"))
                .answer("/ready", recorded("answers/mlserver-ready.http"))
                .answer("/v1/infer", recorded("answers/mlserver-answer.http"));
    }

    private static UpstreamRuntime runtime(RecordedUpstream upstream) {
        return new UpstreamRuntime(URI.create("http://127.0.0.1:" + upstream.port()), Duration.ofSeconds(5));
    }

    @AfterAll
    void stop() throws IOException {
        embedded.close();
        behind.close();
        upstream.close();
    }

    private static byte[] recorded(String file) throws IOException {
        try (InputStream in = Objects.requireNonNull(
                RequestsFromOutsideTest.class.getResourceAsStream("/outside/requests/" + file), file)) {
            return in.readAllBytes();
        }
    }

    private static Stream<Case> index(String folder) throws IOException {
        return new String(recorded("index.csv"), StandardCharsets.UTF_8).lines()
                .filter(line -> line.startsWith(folder)).map(Case::of);
    }

    static Stream<Case> clients() throws IOException {
        return index("clients/");
    }

    static Stream<Case> answers() throws IOException {
        return index("answers/");
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a_clients_request_has_its_outcome_at_the_embedded_runtime(Case expected) throws Exception {
        RawHttp.Answer answer = RawHttp.send(embedded.port(), recorded(expected.file()));

        assertThat(answer.status() + " " + answer.head() + answer.body()).startsWith(expected.status())
                .contains(expected.words());
    }

    @ParameterizedTest
    @MethodSource("clients")
    void a_clients_request_reaches_another_server_as_it_was_sent(Case expected) throws Exception {
        byte[] request = recorded(expected.file());
        int before = upstream.asked().size();

        RawHttp.Answer answer = RawHttp.send(behind.port(), request);

        assertThat(answer.status() + " " + answer.body()).startsWith(expected.other());
        List<RecordedUpstream.Asked> asked = upstream.asked().subList(before, upstream.asked().size());
        if (new String(request, StandardCharsets.ISO_8859_1).startsWith("POST") && answer.status() == 200) {
            String sent = new String(request, StandardCharsets.ISO_8859_1);
            boolean coded = sent.matches("(?is).*\\r\\n(content-encoding|transfer-encoding):.*");
            String body = sent.substring(sent.indexOf("\r\n\r\n") + 4);
            assertThat(asked).extracting(each -> new String(each.body(), StandardCharsets.ISO_8859_1))
                    .anyMatch(each -> coded ? each.startsWith("{") : each.equals(body));
        }
    }

    @ParameterizedTest
    @MethodSource("answers")
    void a_servers_answer_has_its_outcome_for_the_stable_version_and_for_a_canary(Case expected, @TempDir Path own)
            throws Exception {
        judge(recorded(expected.file()), expected.status(), expected.other(), expected.words(), own);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', value = {"null | 502 | v1 | must be a JSON object",
            "{'error':'out of memory'} | 502 | v1 | out of memory",
            "{'outputs':null} | 502 | v1 | 'outputs' is missing",
            "{'outputs':[{'name':'output','shape':[1,2],'datatype':'FP32','data':[NaN,1]}]} | 502 | v1 | no NaN",
            "{'outputs':[{'name':'output','shape':[1,2],'datatype':'FP32','data':[1]}]} | 502 | v1 | its shape [1, 2] holds 2",
            "{'outputs':[{'name':'output','shape':[1,1],'datatype':'FP32','data':[1 | 502 | v1 | not valid JSON",
            "{'outputs':[{'name':'output','shape':[1,1],'datatype':'INT32','data':[7]}],'took':3} | 200 | v2 | 'took':3"})
    void an_answer_with_status_200_is_one_only_if_its_tensors_can_be_read(String body, String status, String canary,
            String words, @TempDir Path own) throws Exception {
        String json = body.replace('\'', '"');
        judge(("HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: " + json.length() + "\r\n\r\n" + json)
                .getBytes(StandardCharsets.ISO_8859_1), status, canary, words.replace('\'', '"'), own);
    }

    @Test
    void an_answer_that_is_not_what_its_server_announced_is_no_answer(@TempDir Path own) throws Exception {
        try (RecordedUpstream server = recordedServer().answer("/v1", recorded("answers/triton-metadata.http"));
                OutsideGateway gateway = new OutsideGateway(runtime(server), own)) {
            assertThat(RawHttp.send(gateway.port(), recorded("clients/triton-json.http")).status()).isEqualTo(200);

            server.answer("/v1/infer", recorded("answers/triton-classes.http"));

            RawHttp.Answer answer = RawHttp.send(gateway.port(), recorded("clients/triton-json.http"));
            assertThat(answer.status()).isEqualTo(502);
            assertThat(answer.body()).contains("output 'output' is BYTES[1, 2], but the model announces FP32[-1, 10]");
            assertThat(RawHttp.send(gateway.port(), recorded("clients/triton-classes.http")).status()).isEqualTo(200);
        }
    }

    @Test
    void a_server_that_refuses_a_made_up_request_is_served_and_one_that_fails_is_not(@TempDir Path own)
            throws Exception {
        try (RecordedUpstream server = recordedServer().answer("/v1", recorded("answers/triton-metadata.http"))
                .answer("/v1/infer", recorded("answers/triton-invalid.http"))) {
            new OutsideGateway(runtime(server), own).close();

            server.answer("/v1/infer", recorded("answers/triton-exception.http"));

            assertThatThrownBy(() -> new OutsideGateway(runtime(server), own)).hasMessageContaining("no such row");
        }
    }

    @Test
    void a_server_without_versions_is_asked_at_an_address_for_each(@TempDir Path own) throws Exception {
        try (RecordedUpstream server = new RecordedUpstream().answer("/v1", recorded("answers/kserve-unversioned.http"))
                .answer("/v2/models/digits", recorded("answers/kserve-metadata.http"))
                .answer("/digits/ready", recorded("answers/mlserver-ready.http"))
                .answer("/digits/infer", recorded("answers/kserve-answer.http"))) {
            String address = "http://127.0.0.1:" + server.port();
            assertThatThrownBy(() -> new OutsideGateway(new UpstreamRuntime(URI.create(address), Duration.ofSeconds(5)),
                    own)).hasMessageContaining("Model versioning not supported").hasMessageContaining("$version");

            try (OutsideGateway gateway = new OutsideGateway(
                    new UpstreamRuntime(URI.create(address + "/$version/"), Duration.ofSeconds(5)), own)) {
                RawHttp.Answer answer = RawHttp.send(gateway.port(), recorded("clients/kserve-json.http"));

                assertThat(answer.status()).isEqualTo(200);
                assertThat(answer.head()).contains("althing-version: v1");
                assertThat(server.asked().getLast().line()).isEqualTo("POST /v1/v2/models/digits/infer HTTP/1.1");
            }
        }
    }

    private static void judge(byte[] answer, String status, String canary, String words, Path own) throws Exception {
        byte[] request = recorded("clients/mlserver-numpy.http");
        try (RecordedUpstream server = recordedServer().answer("/v1/infer", answer).answer("/v2/infer", answer);
                OutsideGateway gateway = new OutsideGateway(runtime(server), own)) {
            RawHttp.Answer stable = RawHttp.send(gateway.port(), request);
            assertThat(stable.status() + " " + stable.body().replace("'", "\"")).startsWith(status)
                    .contains(words.replace("'", "\""));
            assertThat(gateway.seen()).as("who is refused arrived all the same").singleElement()
                    .matches(seen -> seen.failed() == status.equals("502"))
                    .matches(seen -> !status.equals("400") || seen.servedBy().isEmpty());

            server.answer("/v1/infer", recorded("answers/mlserver-answer.http"));
            gateway.tryV2();
            RawHttp.Answer tried = RawHttp.send(gateway.port(), request);

            assertThat(tried.status()).isEqualTo(200);
            assertThat(tried.head()).contains("althing-version: " + canary);
            assertThat(gateway.seen().getLast().failed()).isEqualTo(canary.equals("v1"));
        }
    }
}
