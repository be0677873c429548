package io.althing.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.client.ApiClient;
import io.althing.demo.DigitsLife;
import io.althing.demo.digits.Digits;
import io.althing.demo.digits.DigitsModels;
import io.althing.demo.digits.TrainedVersion;
import io.althing.demo.step.RegisterVersions;
import io.althing.demo.step.Rollouts;
import io.althing.local.ClusterFiles;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpCommandTest {
    private static final String ROLLOUTS = "GET /v1/rollouts?model=digits";

    @Test
    void the_commands_it_suggests_name_the_cluster_unless_they_would_find_it_by_themselves() {
        assertThat(UpCommand.target(Path.of("althing-data"), false)).isEmpty();
        assertThat(UpCommand.target(Path.of("althing-data"), true)).isEqualTo(" --target althing-data/endpoints.json");
        assertThat(UpCommand.target(Path.of("/data/town"), false)).isEqualTo(" --target /data/town/endpoints.json");
    }

    @Test
    void a_shell_takes_a_directory_with_spaces_and_quotes_as_one_word() {
        assertThat(UpCommand.target(Path.of("/my data/it's"), false))
                .isEqualTo(" --target '/my data/it'\\''s/endpoints.json'");
    }

    @Test
    void a_mistake_in_a_policy_file_is_told_with_its_line(@TempDir Path dir) throws IOException {
        var files = new ClusterFiles(dir, UpCommand.ports(UpCommand.BASE_PORT));
        files.prepare("test", Path.of("..", "deploy", "policies"));
        Path file = files.policy(UpCommand.REGIONS.get(1));
        Files.writeString(file, Files.readString(file).replace("\nspec:", "\nspce:"));
        List<String> told = new ArrayList<>();

        UpCommand.tellFaultyPolicies(files, told::add);

        assertThat(told).singleElement().asString().contains("the agent of eu-west", "policy.yaml:", "spce");
    }

    @ParameterizedTest
    @CsvSource({"us-east.yaml, metadata.region is ap-south", "global.yaml, must be a RegionPolicy",
            "ap-south-rejected.yaml, eu-west objects: ap-south's"})
    void a_valid_file_that_the_regions_will_not_agree_on_is_told(String name, String words, @TempDir Path dir)
            throws IOException {
        var files = new ClusterFiles(dir, UpCommand.ports(UpCommand.BASE_PORT));
        files.prepare("test", Path.of("..", "deploy", "policies"));
        Files.write(files.policy(new Region("ap-south")),
                Files.readAllBytes(Path.of("..", "deploy", "policies", name)));
        List<String> told = new ArrayList<>();

        UpCommand.tellFaultyPolicies(files, told::add);

        assertThat(told).anySatisfy(line -> assertThat(line).contains(words));
    }

    /** The registry has forgotten the idempotency keys by then. */
    @Test
    @Tag("long")
    void the_demo_of_an_earlier_day_is_neither_registered_nor_rolled_out_again() throws IOException {
        List<TrainedVersion> versions = DigitsModels.train(Digits.load(), 1).all();
        try (var region = new FakeRegion("us-east")) {
            region.answer("GET /v1/models/digits", 200, RegisterVersions.model().toString())
                    .answer(ROLLOUTS, 200, "{\"items\": [{\"id\": \"R\", \"state\": \"succeeded\"}]}");
            versions.forEach(each -> region.answer("GET /v1/models/digits/versions/" + each.version(), 200, "{}"));

            RegisterVersions.whatIsMissing(client(region), versions);

            assertThat(Rollouts.first(client(region), client(region))).isEmpty();
            assertThat(region.asked).extracting(FakeRegion.Asked::line).allMatch(line -> line.startsWith("GET"));
        }
    }

    @Test
    @Tag("long")
    void a_later_start_does_not_wait_for_a_version_whose_files_retention_deleted() throws IOException {
        TrainedVersion v2 = DigitsModels.train(Digits.load(), 1).all().get(1);
        try (var region = new FakeRegion("us-east")) {
            region.answer("GET /v1/models/digits/versions/v2", 200, "{\"ready\": false}")
                    .answer(ROLLOUTS, 200, "{\"items\": []}");
            assertThat(DigitsLife.readyOrPastFirstStart(client(region), v2)).isFalse();

            region.answer(ROLLOUTS, 200, "{\"items\": [{\"id\": \"R\", \"state\": \"succeeded\"}]}");
            assertThat(DigitsLife.readyOrPastFirstStart(client(region), v2)).isTrue();
        }
    }

    @Test
    void the_regions_have_agreed_although_the_active_policy_set_is_not_on_the_first_page() throws IOException {
        try (var region = new FakeRegion("us-east")) {
            region.answer("GET /v1/policy-sets", 200,
                    "{\"items\": [{\"number\": 100, \"state\": \"superseded\"}], \"nextPageToken\": \"T\"}")
                    .answer("GET /v1/policy-sets/active", 200, "{\"policySet\": 0}");
            assertThat(DigitsLife.agreed(client(region))).isFalse();

            region.answer("GET /v1/policy-sets/active", 200, "{\"policySet\": 101}");
            assertThat(DigitsLife.agreed(client(region))).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"200", "403"})
    void a_demo_that_was_stopped_before_its_approval_goes_on_even_if_only_admins_may_approve(int status)
            throws IOException {
        try (var region = new FakeRegion("us-east")) {
            region.answer(ROLLOUTS, 200, "{\"items\": [{\"id\": \"R\", \"state\": \"awaiting-approval\"}]}")
                    .answer("POST /v1/rollouts/R/approve", status, "{\"id\": \"R\", \"status\": " + status + "}");

            assertThat(Rollouts.first(client(region), client(region)).map(WholeAnswers::shortIds)).hasValue("R");
            assertThat(region.asked).extracting(FakeRegion.Asked::line).contains("POST /v1/rollouts/R/approve");
        }
    }

    @Test
    void a_step_of_the_demo_fails_with_the_reason_if_only_admins_may_approve() throws IOException {
        try (var region = new FakeRegion("us-east")) {
            region.answer(ROLLOUTS, 200, "{\"items\": []}")
                    .answer("POST /v1/rollouts", 201, "{\"id\": \"R\", \"state\": \"awaiting-approval\"}")
                    .answer("POST /v1/rollouts/R/approve", 403, "{\"status\": 403, \"detail\": \"only admins\"}");

            assertThat(Rollouts.first(client(region), client(region)).map(WholeAnswers::shortIds)).hasValue("R");
            assertThatThrownBy(() -> Rollouts.start(client(region), client(region), "v2", "better"))
                    .hasMessageContaining("only admins");
        }
    }

    @Test
    void a_demo_that_waits_for_a_second_approver_is_not_approved_again() throws IOException {
        try (var region = new FakeRegion("us-east")) {
            region.answer(ROLLOUTS, 200, """
                    {"items": [{"id": "R", "state": "awaiting-approval", "approvals": [{"by": "approver-1"}]}]}""");

            assertThat(Rollouts.first(client(region), client(region)).map(WholeAnswers::shortIds)).hasValue("R");
            assertThat(region.asked).extracting(FakeRegion.Asked::line).containsOnly(ROLLOUTS);
        }
    }

    @ParameterizedTest
    @CsvSource({"awaiting-approval, approval, true", "running, window, true", "aborted, not-running, true",
            "running, unconfirmed, false"})
    void a_start_tells_what_holds_the_first_rollout_and_goes_on(String state, String rule, boolean held)
            throws IOException {
        try (var region = new FakeRegion("us-east")) {
            region.answer("GET /v1/rollouts/R", 200, """
                    {"rollout": {"state": "%s"}, "waits": {"us-east": {"rule": "%s", "detail": "why"}}}"""
                    .formatted(state, rule));
            List<String> told = new ArrayList<>();

            assertThat(DigitsLife.liveOrHeld(client(region), "digits", "R", told::add)).isEqualTo(held);
            assertThat(told).isEqualTo(held ? List.of("digits v1 is not live everywhere: why") : List.of());
        }
    }

    @Test
    void the_demo_suggests_the_next_version_only_if_no_rollout_is_in_its_way() throws IOException {
        try (var region = new FakeRegion("us-east")) {
            region.answer(ROLLOUTS + "&active=true", 200, "{\"items\": []}").answerOnce(ROLLOUTS + "&active=true", 200,
                    "{\"items\": [{\"id\": \"R\", \"state\": \"awaiting-approval\"}]}");

            assertThat(WholeAnswers.shortIds(UpCommand.nextInDemo(client(region)))).isEqualTo("rollout show R");
            assertThat(UpCommand.nextInDemo(client(region))).startsWith("rollout start digits v2");
        }
    }

    private static ApiClient client(FakeRegion region) {
        return new ApiClient(List.of(new ApiClient.Place(region.name, region.endpoint().api())), Optional.empty());
    }
}
