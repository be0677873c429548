package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.Cli;
import io.althing.cli.FakeRegion;
import io.althing.client.ApiClient;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of the kind Rollout while eu-west is on hold or absent. */
class IdleRegionFilesTest {
    private static final String START = "POST /v1/rollouts";
    private static final String ROLLOUTS = "GET /v1/rollouts?consistency=linearizable&model=digits";
    private static final String EU = "GET /v1/regions/eu-west";

    private final Path dir;
    @AutoClose
    private final FakeRegion us;
    private final Endpoints endpoints;
    private final StringWriter told = new StringWriter();

    IdleRegionFilesTest(@TempDir Path dir) throws IOException {
        this.dir = dir;
        us = new FakeRegion("us-east").answer(START, 201, "{\"id\":\"01JAAAAAAAAAAAAAAAAAAAAAAA\"}")
                .answer(ROLLOUTS, 200, "{\"items\":[]}").answer(EU, 200, "{\"paused\":true}");
        Endpoints.RegionEndpoint one = us.endpoint();
        endpoints = new Endpoints("test",
                List.of(one, new Endpoints.RegionEndpoint("eu-west", one.api(), one.gateway(), Optional.empty(), 0, 0)),
                Optional.empty(), Optional.empty());
    }

    private void stoppedInEurope() {
        us.answer("GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000", 200, """
                {"items": [{"region": "eu-west", "index": 14}, {"region": "us-east", "index": 3, "stable": "v1"}]}""");
    }

    private Path write(String fields) throws IOException {
        return Files.writeString(dir.resolve("digits.yaml"), """
                apiVersion: althing.io/v1
                kind: Rollout
                metadata: {name: digits}
                spec: {model: digits, version: v2, %s}
                """.formatted(fields));
    }

    private int start(Path file, String... more) throws IOException {
        Path target = dir.resolve("endpoints.json");
        endpoints.write(target);
        String[] all = {"rollout", "start", "--target", target.toString(), "--token", "secret", "-f", file.toString()};
        return Cli.run(told, Stream.concat(Stream.of(all), Stream.of(more)).toArray(String[]::new));
    }

    private PolicyWatch watch() {
        ApiClient client = ApiClient.of(endpoints, Optional.of("secret"));
        return new PolicyWatch(dir, () -> client, InstantSource.system(), told::append);
    }

    private static void look(PolicyWatch watch, int times) {
        for (int i = 0; i < times; i++) {
            watch.look();
        }
    }

    private long requests() {
        return us.asked.stream().filter(asked -> asked.line().equals(START)).count();
    }

    @ParameterizedTest
    @CsvSource({"paused, true, 2", "absent, true, 2", "paused, false, 0"})
    void a_drained_region_keeps_no_version_from_the_others(String flag, boolean set, int requests) throws IOException {
        stoppedInEurope();
        us.answer(EU, 200, "{\"%s\":%s}".formatted(flag, set));
        Path file = write("reason: nightly");

        look(watch(), 3);
        start(file);

        assertThat(requests()).as(told.toString()).isEqualTo(requests);
    }

    @ParameterizedTest
    @CsvSource({"true, null, 0", "false, null, 1", "true, \"v1\", 1",
            "true, 'null, \"actual\": {\"stable\": \"v2\"}', 1"})
    void the_watch_of_a_file_does_not_fail_for_a_region_that_was_drained_since(boolean held, String stable, int exit)
            throws IOException {
        us.answer("GET /v1/models/digits/serving?consistency=linearizable&pageSize=1000", 200, "{\"items\": []}")
                .answer("GET /v1/events?tags=false", 200, "").answer(EU, 200, "{\"paused\": " + held + "}")
                .answer("GET /v1/rollouts/01JAAAAAAAAAAAAAAAAAAAAAAA", 200,
                        """
                                {"rollout": {"model": "digits", "version": "v2", "state": "succeeded"},
                                 "parts": [{"region": "eu-west", "phase": "promoted"}, {"region": "us-east", "phase": "promoted"}]}""")
                .answer("GET /v1/models/digits/serving", 200,
                        """
                                {"items": [{"region": "eu-west", "stable": %s}, {"region": "us-east", "stable": "v2", "confirmed": true}]}"""
                                .formatted(stable));

        assertThat(start(write("reason: nightly"), "--watch")).as(told.toString()).isEqualTo(exit);
    }

    @Test
    void a_file_that_names_a_drained_region_starts_nothing() throws IOException {
        stoppedInEurope();

        assertThat(start(write("reason: nightly, regions: [eu-west]"))).isEqualTo(ExitCode.REFUSED);
        assertThat(told.toString()).contains("no longer served in eu-west");
    }

    @Test
    void a_reason_that_is_newer_than_the_drain_still_counts_after_the_release() throws IOException {
        stoppedInEurope();
        PolicyWatch watch = watch();
        write("reason: nightly, regions: [eu-west]");
        look(watch, 3);
        us.answerOnce(START, 409, "{\"rule\":\"rollout-in-flight\"}");
        write("reason: Europe is back");
        look(watch, 3);

        us.answer(EU, 200, "{}");
        look(watch, 30);

        assertThat(told.toString()).contains("started rollout");
    }

    private void regions(boolean held) {
        us.answer("GET /v1/regions", 200,
                "{\"items\": [{\"region\": \"us-east\"}, {\"region\": \"eu-west\", \"paused\": %s}]}".formatted(held));
    }

    private void startedByHandInAmerica() {
        us.answer(ROLLOUTS, 200, """
                {"items": [{"id": "HAND", "version": "v2", "reason": "nightly", "scope": ["us-east"],
                            "state": "aborted", "requestedAt": "2027-01-04T10:00:00Z"}]}""");
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void a_rollout_that_left_out_only_a_held_region_counts_as_the_file_s(boolean held, int requests)
            throws IOException {
        regions(held);
        startedByHandInAmerica();

        start(write("reason: nightly"));

        assertThat(requests()).as(told.toString()).isEqualTo(requests);
    }

    @ParameterizedTest
    @CsvSource({"region-released, eu-west, 0", "region-returned, eu-west, 0", "region-added, eu-west, 0",
            "region-released, us-east, 1"})
    void a_region_that_joins_later_does_not_make_a_file_start_again(String event, String region, int requests)
            throws IOException {
        regions(false);
        startedByHandInAmerica();
        us.answer("GET /v1/audit/entries?consistency=linearizable&event=" + event + "&since=2027-01-04T10:00:00Z", 200,
                "{\"items\": [{\"entry\": {\"events\": [{\"type\": \"%s\", \"region\": \"%s\"}]}}]}".formatted(event,
                        region));

        start(write("reason: nightly"));

        assertThat(requests()).as(told.toString()).isEqualTo(requests);
    }

    @Test
    void a_file_starts_nothing_while_the_cluster_does_not_tell_its_regions() throws IOException {
        us.answer("GET /v1/regions", 403, "{}");
        startedByHandInAmerica();

        assertThat(start(write("reason: nightly"))).isNotZero();
        assertThat(requests()).isZero();
    }

    @Test
    void a_file_s_rollout_warns_of_the_region_that_it_leaves_out() throws IOException {
        regions(true);

        start(write("reason: nightly"));

        assertThat(told.toString()).contains("eu-west is absent or on hold, so the rollout leaves it out");
    }
}
