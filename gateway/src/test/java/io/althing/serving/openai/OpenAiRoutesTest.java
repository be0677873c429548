package io.althing.serving.openai;

import static io.althing.serving.openai.ChatBed.CHAT;
import static io.althing.serving.openai.ChatBed.COMPLETIONS;
import static io.althing.serving.openai.ChatBed.events;
import static io.althing.serving.openai.ChatBed.json;
import static io.althing.serving.openai.ChatBed.streamed;
import static io.althing.serving.openai.ChatBed.text;
import static io.althing.serving.openai.ChatBed.version;
import static io.althing.serving.openai.StandIn.Model.INSTANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.openai.StandIn.Fault;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.time.Poll;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OpenAiRoutesTest {
    private static final int HALF = 5_000;
    private static final String CANARYS_USER = IntStream.range(0, 100).mapToObj(i -> "user-" + i)
            .filter(user -> Bucketing.bucket("salt", user) < HALF).findFirst().orElseThrow();
    private static final String EMBED = "'user':'" + CANARYS_USER + "','input':'text'";

    private final List<RequestOutcome> counted = new CopyOnWriteArrayList<>();
    @TempDir
    Path directory;
    private ChatBed bed;

    @BeforeEach
    void start() throws Exception {
        bed = new ChatBed(directory, new TrafficObserver() {
            @Override
            public ArmObserver arm(ArmKey key) {
                return counted::add;
            }

            @Override
            public void routed(ActualWeights actual) {}
        }, FeedbackSink.none());
        bed.settings = new OpenAiSettings(
                Optional.of(new TreeMap<>(Map.of("*", new Prices(BigDecimal.ZERO, BigDecimal.TEN)))), Optional.of(1),
                Optional.of(1), Optional.empty());
        bed.install("v1", INSTANT.saying(3));
        bed.serve("v1");
    }

    @AfterEach
    void stop() {
        bed.close();
    }

    private static void until(Callable<Boolean> condition) throws Exception {
        assertThat(Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1)).until(condition::call)).isTrue();
    }

    private void canary(StandIn.Model model) throws Exception {
        bed.install("v2", model);
        bed.split(HALF, false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /v1/chat/completions | 'messages':[]                 | chatcmpl-
            /v1/chat/completions | 'messages':[],'stream':true   | chatcmpl-
            /v1/completions      | 'prompt':'a'                  | cmpl-
            /v1/completions      | 'prompt':'a','stream':true    | cmpl-
            /v1/responses        | 'input':'a'                   | resp_
            /v1/responses        | 'input':'a','stream':true     | resp_
            """)
    void an_answer_is_counted_by_its_own_id_with_its_tokens_and_cost(String path, String fields, String id)
            throws Exception {
        HttpResponse<String> answer = bed.send(bed.request(path, fields));

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(version(answer)).isEqualTo("v1");
        assertThat(answer.headers().firstValue("content-type"))
                .contains(fields.contains("stream") ? "text/event-stream" : "application/json");
        RequestOutcome outcome = counted.getFirst();
        assertThat(outcome.name().orElseThrow()).startsWith(id).isSubstringOf(answer.body());
        assertThat(outcome.metrics().values()).containsEntry("output_tokens", 3.0).containsEntry("cost_per_1k", 0.03)
                .containsEntry("truncated", 0.0).containsKeys("token_ms", "input_tokens")
                .doesNotContainKey("invalid_json");
    }

    @Test
    void a_stream_has_its_usage_only_if_the_caller_asks() throws Exception {
        String plain = bed.stream("ann").body();
        String asked = bed.send(bed.request(COMPLETIONS, streamed("ann") + ",'stream_options':{'include_usage':true}"))
                .body();

        assertThat(text(plain)).isEqualTo("I am a");
        assertThat(plain).doesNotContain("usage").endsWith("data: [DONE]\n\n");
        assertThat(events(asked).getLast().at("/usage/completion_tokens").asInt()).isEqualTo(3);
    }

    @Test
    void a_streams_latency_is_the_time_to_its_first_token() throws Exception {
        canary(INSTANT.saying(3).paced(Duration.ofMillis(30), Duration.ofMillis(300)));

        long began = System.nanoTime();
        bed.stream(CANARYS_USER);
        long whole = System.nanoTime() - began;

        assertThat(counted.getFirst().worked()).isBetween(30_000_000L, whole - 300_000_000L);
    }

    @Test
    void a_version_may_be_only_a_prompt_and_parameters() throws Exception {
        bed.install("v2", "{'model':'v1','parameters':{'max_tokens':2,'response_format':{'type':'json_object'}}}",
                Map.of(PromptTags.TEXT, "Be brief."));
        bed.split(HALF, false);

        assertThat(text(bed.stream(CANARYS_USER).body())).isEqualTo("I am");
        assertThat(json(bed.server.lastRequest()).at("/messages/0/content").asText()).isEqualTo("Be brief.");
        assertThat(counted.getFirst().metrics().values()).containsEntry("truncated", 1.0).containsEntry("invalid_json",
                1.0);
    }

    @Test
    void a_version_whose_model_the_server_lacks_gets_no_traffic() {
        assertThatThrownBy(() -> bed.install("v2", "{'model':'large'}", Map.of()))
                .hasMessageContaining("its server has no model 'large'. The server has: v1");
    }

    @Test
    void users_and_conversations_are_divided_and_each_stays_on_its_version() throws Exception {
        canary(INSTANT);
        Set<List<String>> seen = new HashSet<>();

        for (int i = 0; i < 12; i++) {
            String opening = "'messages':[{'role':'user','content':'question " + i + "'}";
            seen.add(List.of(version(bed.stream("user-" + i)),
                    version(bed.send(bed.request(COMPLETIONS, "'user':'user-" + i + "','messages':[]")))));
            seen.add(List.of(version(bed.send(bed.request(COMPLETIONS, opening + "]"))), version(bed.send(bed.request(
                    COMPLETIONS, opening + ",{'role':'assistant','content':'a'},{'role':'user','content':'more'}]")))));
        }

        assertThat(seen).containsExactlyInAnyOrder(List.of("v1", "v1"), List.of("v2", "v2"));
    }

    @Test
    void a_stored_response_is_continued_where_it_was_made_even_if_its_user_has_moved() throws Exception {
        String user = "'user':'" + CANARYS_USER + "','input':'a'";
        String id = json(bed.send(bed.request("/v1/responses", user)).body()).path("id").asText();
        canary(INSTANT);

        assertThat(version(bed.send(bed.request("/v1/responses", user)))).isEqualTo("v2");
        assertThat(version(bed.send(bed.request("/v1/responses", user + ",'previous_response_id':'" + id + "'"))))
                .isEqualTo("v1");
    }

    @ParameterizedTest
    @EnumSource
    void the_stable_version_steps_in_before_the_first_token(Fault fault) throws Exception {
        canary(INSTANT.failing(fault, 1, 0));

        HttpResponse<String> answer = bed.stream(CANARYS_USER);

        assertThat(version(answer)).isEqualTo("v1");
        assertThat(text(answer.body())).isEqualTo("I am a");
        assertThat(answer.body()).doesNotContain("v2");
        assertThat(counted).singleElement().matches(RequestOutcome::failed).matches(RequestOutcome::counts);
        until(() -> bed.server.working() == 0);
    }

    @ParameterizedTest
    @EnumSource
    void a_stream_that_breaks_later_ends_with_an_error_event_and_does_not_run_twice(Fault fault) throws Exception {
        canary(INSTANT.paced(Duration.ZERO, Duration.ofMillis(100)).saying(4).failing(fault, 1, 3));
        long before = bed.server.requests("v1");

        HttpResponse<String> answer = bed.stream(CANARYS_USER);

        assertThat(version(answer)).isEqualTo("v2");
        assertThat(text(answer.body())).isEqualTo("I am a");
        assertThat(events(answer.body()).getLast().at("/error/type").asText()).isEqualTo("server_error");
        assertThat(bed.server.requests("v1")).isEqualTo(before);
        assertThat(counted).singleElement().matches(RequestOutcome::failed).matches(RequestOutcome::counts);
        until(() -> bed.server.working() == 0);
    }

    @Test
    void a_slow_canary_is_not_raced_by_the_stable_version() throws Exception {
        canary(INSTANT.paced(Duration.ofMillis(200), Duration.ZERO));
        long before = bed.server.requests("v1");

        assertThat(version(bed.stream(CANARYS_USER))).isEqualTo("v2");
        assertThat(bed.server.requests("v1")).isEqualTo(before);
    }

    private HttpResponse<InputStream> open(String user) throws Exception {
        return bed.http.send(bed.request(COMPLETIONS, streamed(user)).build(),
                HttpResponse.BodyHandlers.ofInputStream());
    }

    @Test
    void a_caller_who_leaves_cancels_the_work_and_is_no_failure() throws Exception {
        canary(INSTANT);
        bed.server.with("v2", INSTANT.saying(1_000_000).paced(Duration.ZERO, Duration.ofMillis(5)));

        try (var lines = new BufferedReader(new InputStreamReader(open(CANARYS_USER).body(), StandardCharsets.UTF_8))) {
            assertThat(lines.readLine()).startsWith("data: ");
            assertThat(bed.server.working()).isOne();
        }

        until(() -> bed.server.working() == 0 && !counted.isEmpty());
        assertThat(counted).singleElement().matches(RequestOutcome::counts).matches(outcome -> !outcome.failed());
    }

    @Test
    void a_caller_who_gives_up_a_stalled_stream_is_a_failure_of_its_version() throws Exception {
        bed.settings = OpenAiSettings.USUAL;
        canary(INSTANT.failing(Fault.STALL, 1, 3));

        try (InputStream stalled = open(CANARYS_USER).body();
                var reader = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> whole = reader.submit(stalled::readAllBytes);
            assertThatThrownBy(() -> whole.get(3, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
            whole.cancel(true);
        }

        until(() -> !counted.isEmpty());
        assertThat(counted).singleElement().matches(RequestOutcome::counts).matches(RequestOutcome::failed)
                .matches(outcome -> outcome.part().brokeOff());
    }

    @Test
    void a_rollback_cuts_no_running_stream() throws Exception {
        canary(INSTANT);
        bed.server.with("v2", INSTANT.saying(100).paced(Duration.ZERO, Duration.ofMillis(10)));

        try (InputStream running = open(CANARYS_USER).body()) {
            bed.split(0, false);
            assertThat(version(bed.stream(CANARYS_USER))).isEqualTo("v1");
            bed.serve("v1");
            assertThat(bed.gateway.uninstall(CHAT, new VersionId("v2"))).isTrue();

            String all = new String(running.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(events(all)).hasSize(102);
            assertThat(all).endsWith("data: [DONE]\n\n");
        }
    }

    @Test
    @SuppressWarnings("try") // the idle connection is only held
    void a_gateway_that_stops_waits_for_a_running_stream_but_not_for_an_idle_caller() throws Exception {
        canary(INSTANT);
        bed.server.with("v2", INSTANT.saying(100).paced(Duration.ZERO, Duration.ofMillis(10)));

        try (var idle = new Socket(InetAddress.getLoopbackAddress(), bed.port);
                InputStream running = open(CANARYS_USER).body()) {
            var stopped = CompletableFuture.runAsync(() -> bed.gateway.close(Duration.ofMinutes(2)));

            assertThat(new String(running.readAllBytes(), StandardCharsets.UTF_8)).endsWith("data: [DONE]\n\n");
            assertThat(stopped).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    private void embedders(long space, Map<String, String> tags) throws Exception {
        bed.install("v1", INSTANT.embedding(1));
        bed.server.with("v2", INSTANT.embedding(space));
        bed.install("v2", "{'model':'v2'}", tags);
    }

    @Test
    void embeddings_are_not_divided_by_weight() throws Exception {
        embedders(2, Map.of());

        assertThat(bed.split(HALF, false).toString()).contains("do not fit one index", "embeddings.compatible=v1");
        assertThat(version(bed.send(bed.request("/v1/embeddings", EMBED)))).isEqualTo("v1");
        bed.split(Bucketing.BUCKETS, false);
        assertThat(version(bed.send(bed.request("/v1/embeddings", EMBED)))).isEqualTo("v2");
        bed.server.with("v2", INSTANT);
        assertThat(bed.send(bed.request("/v1/embeddings", EMBED)).statusCode()).as("v1 does not step in")
                .isEqualTo(400);
    }

    @Test
    void embeddings_that_their_owner_declares_compatible_are_divided() throws Exception {
        embedders(1, Map.of(OpenAiModel.COMPATIBLE, "v0, v1"));
        bed.split(HALF, false);

        assertThat(version(bed.send(bed.request("/v1/embeddings", EMBED)))).isEqualTo("v2");
    }

    @Test
    void a_model_that_also_chats_keeps_its_embeddings_on_the_stable_version() throws Exception {
        canary(INSTANT);
        bed.server.with("v1", INSTANT.embedding(1)).with("v2", INSTANT.embedding(2));

        assertThat(version(bed.send(bed.request("/v1/embeddings", EMBED)))).isEqualTo("v1");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void mirrored_embeddings_are_compared_by_their_cosine(long space, double agreement) throws Exception {
        embedders(space, Map.of());
        bed.split(HALF, true);

        assertThat(version(bed.send(bed.request("/v1/embeddings", EMBED)))).isEqualTo("v1");

        until(() -> counted.size() == 2);
        assertThat(counted).anySatisfy(copy -> assertThat(copy.metrics().values())
                .containsEntry("agreement", agreement).containsKey("input_tokens"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /v1/chat/completions | {'model':'other','messages':[]}      | 404 | other
            /v1/chat/completions | {'model':'chat@v1','messages':[]}    | 403 | operations port
            /v1/chat/completions | {'model':'chat','messages':[         | 400 | not valid JSON
            /v1/embeddings       | {'model':'chat','input':'a'}         | 400 | does not serve /embeddings
            /v1/responses        | {'model':'chat','background':true}   | 400 | background
            /v1/completions      | LONG                                 | 413 | 100000
            """)
    void a_mistake_gets_the_apis_own_error_and_counts_against_no_version(String path, String body, int status,
            String reason) throws Exception {
        HttpResponse<String> answer = bed.send(bed.request(path, "").POST(HttpRequest.BodyPublishers
                .ofString(body.replace('\'', '"').replace("LONG", " ".repeat(100_001)))));

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(json(answer.body()).at("/error/message").asText()).contains(reason);
        assertThat(json(answer.body()).at("/error/type").asText()).isEqualTo("invalid_request_error");
        assertThat(counted).noneMatch(RequestOutcome::failed);
        assertThat(bed.stream("ann").statusCode()).isEqualTo(200);
    }

    @Test
    void the_models_are_listed_by_the_registrys_names() throws Exception {
        JsonNode list = json(bed.send(bed.request("/v1/models", "").GET()).body());

        assertThat(list.findValuesAsText("id")).containsExactly("chat");
        assertThat(json(bed.send(bed.request("/v1/models/chat", "").GET()).body())).isEqualTo(list.at("/data/0"));
    }

    @Test
    void requests_and_answers_are_recorded_where_that_is_configured() throws Exception {
        Path file = directory.resolve("record.jsonl");
        bed.settings = new OpenAiSettings(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(file));
        canary(INSTANT.saying(2));

        String id = events(bed.send(bed.request(COMPLETIONS, "\n" + streamed(CANARYS_USER))).body()).getFirst()
                .path("id").asText();

        until(() -> Files.readString(file).endsWith("\n"));
        assertThat(Files.readAllLines(file)).singleElement().extracting(ChatBed::json)
                .extracting(line -> List.of(line.path("id").asText(), line.path("version").asText(),
                        line.at("/request/messages/0/content").asText(), line.path("answer").asText()))
                .isEqualTo(List.of(id, "v2", "Hello", "I am"));
    }
}
