package io.althing.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.FakeRegion;
import io.althing.client.ApiClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only a reason that is newer than a quarantine or a stop overrules it. */
class ReasonsAgeTest {
    @TempDir
    Path dir = Path.of("");
    @AutoClose
    private final FakeRegion us;
    private final List<String> told = new ArrayList<>();
    private Optional<PolicyWatch> watch = Optional.empty();

    /** What keeps v3 from starting, as the registry tells it. */
    enum Hindrance {
        QUARANTINE("versions/v3", "{\"quarantine\":\"wrong answers\"}"), STOP(
                "serving?consistency=linearizable&pageSize=1000", "{\"items\":[{\"region\":\"us-east\",\"index\":7}]}");

        private final String path;
        private final String answer;

        Hindrance(String path, String answer) {
            this.path = path;
            this.answer = answer;
        }
    }

    ReasonsAgeTest() throws IOException {
        us = new FakeRegion("us-east").answer("POST /v1/rollouts", 201, "{\"id\":\"01JAAAAAAAAAAAAAAAAAAAAAAA\"}")
                .answer("GET /v1/rollouts?consistency=linearizable&model=digits", 200, "{\"items\":[]}");
    }

    @BeforeEach
    void a_file_has_started_v2() throws IOException {
        ApiClient client = ApiClient.of(
                FakeRegion.endpoints(us),
                Optional.of("secret"));
        watch = Optional.of(new PolicyWatch(dir, () -> client, InstantSource.system(), told::add));
        assertThat(save("v2", "weekly retraining")).contains("started rollout");
        us.answer("POST /v1/rollouts", 201, "{\"id\":\"01JBBBBBBBBBBBBBBBBBBBBBBB\"}");
    }

    /** What the watch says last. */
    private String save(String version, String reason) throws IOException {
        told.clear();
        Files.writeString(dir.resolve("digits.yaml"), """
                apiVersion: althing.io/v1
                kind: Rollout
                metadata: {name: digits}
                spec:
                  model: digits
                  version: %s
                  despiteQuarantine: true
                  reason: %s
                """.formatted(version, reason));
        for (int i = 0; i < 8; i++) {
            watch.orElseThrow().look();
        }
        return told.getLast();
    }

    @ParameterizedTest
    @EnumSource
    void another_version_makes_no_reason_new(Hindrance hindrance) throws IOException {
        us.answer("GET /v1/models/digits/" + hindrance.path, 200, hindrance.answer);

        assertThat(save("v3", "weekly retraining")).contains("starts nothing", "give the file a new reason");
        assertThat(save("v3", "the alarm was false")).contains("started rollout");
    }

    @ParameterizedTest
    @EnumSource
    void a_new_reason_counts_on_several_lines_too(Hindrance hindrance) throws IOException {
        us.answer("GET /v1/models/digits/" + hindrance.path, 200, hindrance.answer);

        assertThat(save("v3", ">\n    the alarm was false,\n    see ticket 12")).contains("started rollout");
    }
}
