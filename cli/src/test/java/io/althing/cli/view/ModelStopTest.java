package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.TargetStatus;
import io.althing.cli.Althing;
import io.althing.cli.FakeRegion;
import io.althing.cli.WholeAnswers;
import io.althing.client.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code model stop} says while ap-south has not confirmed an earlier stop. */
class ModelStopTest {
    private static final String SERVING = "GET /v1/models/m/serving";

    private final Path endpoints;
    @AutoClose
    private final FakeRegion us = new FakeRegion("us-east");

    ModelStopTest(@TempDir Path dir) throws IOException {
        endpoints = dir.resolve("endpoints.json");
        FakeRegion.endpoints(us).write(endpoints);
        us.answer("POST /v1/models/m/stop", 200, "{\"regions\": [\"us-east\"]}");
        // the refusal of the second read ends the wait early
        us.answer(SERVING, 401, "{}").answerOnce(SERVING, 200, """
                {"items": [{"region": "ap-south", "confirmed": false, "actual": {"stable": "v1"}},
                  {"region": "us-east", "confirmed": true}]}""");
    }

    private String said(String... options) {
        var said = new StringWriter();
        String[] words = Stream
                .concat(Stream.of("model", "stop", "m", "--reason=harm", "--token=secret", "--target=" + endpoints),
                        Stream.of(options))
                .toArray(String[]::new);
        int code = Althing.commandLine(List.of(), words).setOut(new PrintWriter(said)).execute(words);
        assertThat(code).isEqualTo(said.toString().contains("not confirmed") ? ExitCode.UNCONFIRMED : ExitCode.OK);
        return said.toString();
    }

    @Test
    void a_stop_everywhere_names_it() {
        assertThat(said()).contains("ap-south has not confirmed it yet and may still serve m");
    }

    @Test
    void a_stop_there_and_elsewhere_names_it() {
        assertThat(said("--regions=us-east,ap-south")).contains("ap-south has not confirmed it yet");
    }

    @Test
    void a_fault_from_before_the_stop_does_not_hide_that_users_may_still_get_the_model() {
        said();
        us.answerOnce(SERVING, 200,
                """
                        {"items": [{"region": "us-east", "confirmed": false, "fault": {"version": "v1", "why": "no file"}}]}""");
        assertThat(said()).contains("us-east has not confirmed it yet and may still serve m")
                .doesNotContain("To serve nothing");
    }

    @Test
    void model_show_tells_that_the_stop_is_not_confirmed_despite_a_fault_from_before() {
        var shown = new StringWriter();
        Views.targets(List.of(WholeAnswers.of(TargetStatus.class, """
                {"region": "us-east", "index": 9, "actual": {"index": 7, "stable": "v2"},
                  "fault": {"version": "v1", "why": "no file"}}""")), new PrintWriter(shown));
        assertThat(shown.toString()).contains("not yet");
    }

    @Test
    void model_show_tells_that_the_stop_is_confirmed_despite_a_fault_from_before() {
        var shown = new StringWriter();
        Views.targets(List.of(WholeAnswers.of(TargetStatus.class, """
                {"region": "us-east", "index": 9, "actual": {"index": 9},
                  "fault": {"version": "v1", "why": "no file"}}""")), new PrintWriter(shown));
        assertThat(shown.toString()).contains("yes; could not serve v1: no file");
    }

    @Test
    void a_region_that_has_confirmed_and_cannot_serve_its_version_is_not_said_to_serve_it() {
        said();
        us.answerOnce(SERVING, 200, """
                {"items": [{"region": "ap-south", "confirmed": true, "stable": "v1",
                  "fault": {"version": "v1", "why": "no file"}}]}""");
        assertThat(said("--regions=us-east")).contains("ap-south cannot serve v1: no file")
                .doesNotContain("serving v1 now");
    }

    @Test
    void a_stop_elsewhere_does_not_name_it() {
        assertThat(said("--regions=us-east")).contains("serving nothing now: us-east").doesNotContain("ap-south");
    }
}
