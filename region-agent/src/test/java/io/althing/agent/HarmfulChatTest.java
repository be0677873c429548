package io.althing.agent;

import static io.althing.serving.openai.StandIn.Model.INSTANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.registry.catalog.PromptTags;
import io.althing.serving.openai.ChatBed;
import io.althing.serving.openai.StandIn;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams through a real gateway, judged by the profile {@code language-model} at its second weight. */
class HarmfulChatTest {
    private static final int STEP = 2;
    private static final int AT_ONCE = 40;
    private static final int USERS_PER_CHECK = 3 * AT_ONCE;
    private static final int MOST_CHECKS = 20;

    private final ChatTrial trial = new ChatTrial();
    private final SplittableRandom random = new SplittableRandom(1);
    @TempDir
    Path directory;
    private ChatBed bed;
    private int users;

    /** What a user does with an answer. */
    private interface Reader {
        void read(HttpResponse<String> answer) throws Exception;
    }

    @BeforeEach
    void start() throws Exception {
        bed = new ChatBed(directory, trial.telemetry, trial.telemetry);
    }

    @AfterEach
    void stop() {
        bed.close();
    }

    private void split() {
        int weight = ChatTrial.POLICY.steps().get(STEP).basisPoints();
        bed.serve("v1");
        bed.split(weight, false);
        trial.enter(STEP, weight);
    }

    private void assertRolledBackBy(String metric, Reader reader) throws Exception {
        split();
        AnalysisState state = check(reader);
        for (int checks = 1; checks < MOST_CHECKS && state.result() != AnalysisResult.ROLLBACK; checks++) {
            state = check(reader);
        }
        System.out.println("after " + users + " users: " + state.words());
        assertThat(state.result()).as(state.words()).isEqualTo(AnalysisResult.ROLLBACK);
        assertThat(state.words()).contains(metric + " is worse than allowed");
    }

    private AnalysisState check(Reader reader) throws Exception {
        for (int sent = 0; sent < USERS_PER_CHECK; sent += AT_ONCE) {
            List<CompletableFuture<HttpResponse<String>>> answers = IntStream.range(0, AT_ONCE)
                    .mapToObj(_ -> bed.request(ChatBed.COMPLETIONS, ChatBed.streamed("user-" + users++)).build())
                    .map(request -> bed.http.sendAsync(request, HttpResponse.BodyHandlers.ofString())).toList();
            for (CompletableFuture<HttpResponse<String>> answer : answers) {
                reader.read(answer.get());
            }
        }
        return trial.check();
    }

    @Test
    @Tag("long")
    void a_version_that_is_three_times_slower_to_its_first_token_is_rolled_back() throws Exception {
        bed.install("v1", INSTANT.paced(Duration.ofSeconds(1), Duration.ZERO));
        bed.install("v2", INSTANT.paced(Duration.ofSeconds(3), Duration.ZERO));

        assertRolledBackBy("latency_first_token", answer -> assertThat(answer.body()).endsWith("[DONE]\n\n"));
    }

    @Test
    @Tag("long")
    void a_version_that_fails_inside_one_stream_in_ten_is_rolled_back() throws Exception {
        bed.install("v1", INSTANT);
        bed.install("v2", INSTANT.paced(Duration.ZERO, Duration.ofMillis(1)).failing(StandIn.Fault.ERROR_EVENT, 10, 8));
        bed.server.with("v1", INSTANT.paced(Duration.ZERO, Duration.ofMillis(1)));

        assertRolledBackBy("error_rate", answer -> assertThat(answer.statusCode()).isEqualTo(200));
    }

    @Test
    @Tag("long")
    void a_prompt_that_gets_fewer_thumbs_up_is_rolled_back() throws Exception {
        bed.server.with("small", INSTANT.saying(2));
        bed.install("v1", "{}", Map.of(PromptTags.TEXT, "Be kind."));
        bed.install("v2", "{}", Map.of(PromptTags.TEXT, "Be curt."));

        assertRolledBackBy("thumbs_up", answer -> {
            if (random.nextDouble() < (ChatBed.version(answer).equals("v1") ? 0.4 : 0.2)) {
                assertThat(bed.feedback(ChatBed.events(answer.body()).getFirst().path("id").asText(), "thumbs_up", 1))
                        .isEqualTo("joined");
            }
        });
    }

    @Test
    void feedback_may_come_while_its_stream_still_runs() throws Exception {
        bed.install("v1", INSTANT.saying(1));
        bed.install("v2", INSTANT.saying(1));
        split();
        StandIn.Model endless = INSTANT.saying(1_000_000).paced(Duration.ZERO, Duration.ofMillis(20));
        bed.server.with("v1", endless).with("v2", endless);

        try (InputStream running = bed.http.send(bed.request(ChatBed.COMPLETIONS, ChatBed.streamed("ann")).build(),
                HttpResponse.BodyHandlers.ofInputStream()).body()) {
            String first = new BufferedReader(new InputStreamReader(running, StandardCharsets.UTF_8)).readLine();

            assertThat(bed.feedback(ChatBed.events(first).getFirst().path("id").asText(), "judge_score", 0.5))
                    .isEqualTo("joined");
        }
    }
}
