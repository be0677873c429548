package io.althing.cli.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.PolicyCommandsSetUp;
import io.althing.client.ExitCode;
import io.althing.policy.PolicyFile;
import io.althing.registry.rules.policy.ActivePolicies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ModelForkTest extends PolicyCommandsSetUp {
    private static final String OLD = "/v1/models/digits";
    private static final String NEW = "/v1/models/digits-2";
    private static final String VERSION = "{\"version\": \"v2\", \"ready\": true}";

    ModelForkTest() throws IOException {}

    @BeforeEach
    void models() {
        us.answer("GET " + OLD, 200, "{}").answer("GET " + OLD + "/versions/v2", 200, VERSION)
                .answer("GET " + OLD + "/tags", 200, "{\"items\": [{\"key\": \"risk\", \"value\": \"high\"}]}")
                .answer("POST /v1/models", 201, "{}").answer("PATCH " + NEW, 200, "{}")
                .answer("POST " + NEW + "/versions", 201, VERSION);
    }

    private int forkUnder(String selector) throws IOException {
        String usual = Files.readString(POLICIES.resolve("us-east.yaml"));
        Path file = Files.writeString(dir.resolve("us-east.yaml"), usual + "---\n"
                + usual.replace("spec:", "spec:\n  selector: " + selector).replace("count: 1", "count: 2"));
        isActive(new ActivePolicies(1, global(),
                List.of(((PolicyFile.Result.ForRegion) PolicyFile.read(file)).policy())));
        return ask("model", "fork", "digits", "v2", "digits-2", "--token", "t");
    }

    private List<String> changes() {
        return us.asked.stream().map(asked -> asked.line()).filter(line -> !line.startsWith("GET")).toList();
    }

    @Test
    void the_new_model_has_its_tags_before_it_has_a_version() throws IOException {
        assertThat(forkUnder("{tags: [risk=high]}")).as(err.toString()).isZero();
        assertThat(changes()).containsExactly("POST /v1/models", "PATCH " + NEW, "POST " + NEW + "/versions");
    }

    @Test
    void a_name_that_needs_less_approval_is_refused() throws IOException {
        assertThat(forkUnder("{models: [digits]}")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("digits-2 would need less approval than digits in us-east");
        assertThat(changes()).isEmpty();
    }

    @Test
    void a_segment_begins_with_a_copy_of_the_stable_version() {
        us.answer("GET " + OLD + "/serving", 200, "{\"items\": [{\"stable\": \"v2\"}, {}]}")
                .answer("PATCH " + OLD + ".pro", 200, "{}")
                .answer("POST " + OLD + ".pro/versions", 201, VERSION).answer("POST " + OLD + "/segments", 201, "{}");
        assertThat(ask("segment", "create", "digits", "pro", "--when", "plan=a b", "--token", "t"))
                .isEqualTo(ExitCode.USAGE);
        assertThat(ask("segment", "create", "digits", "pro", "--when", "plan=pro", "--token", "t")).as(err.toString())
                .isZero();
        assertThat(changes()).containsExactly("POST /v1/models", "PATCH " + OLD + ".pro",
                "POST " + OLD + ".pro/versions", "POST " + OLD + "/segments");
        assertThat(out.toString()).contains("althing rollout start digits.pro v2");
    }

    @Test
    void another_model_is_left_alone() throws IOException {
        us.answer("GET " + NEW, 200, "{}").answer("GET " + NEW + "/tags", 200, "{\"items\": []}")
                .answer("GET " + NEW + "/versions?pageSize=1", 200, "{\"items\": [{}]}");

        assertThat(forkUnder("{models: ['digits*']}")).isEqualTo(ExitCode.REFUSED);
        assertThat(err.toString()).contains("is no fork of digits");
        assertThat(changes()).isEmpty();
    }
}
