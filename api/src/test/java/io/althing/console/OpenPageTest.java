package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.http.Routes;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Sha256;
import io.althing.resource.Ask;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** What a browser gets that keeps a page as it is now. */
class OpenPageTest {
    @Test
    void an_open_page_tells_of_an_agents_trouble_although_nothing_happens_in_the_log(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            Ask browser = region.as(Town.OPERATOR).with("Althing-Part", "content");
            Reply page = browser.get("/");
            assertThat(page.body()).doesNotContain("no quorum");
            region.as(Town.agent(Town.EU)).put("/v1/regions/eu-west/agent",
                    "{\"link\": {\"up\": false, \"trouble\": \"cut off\"}}");
            Ask again = browser.with("If-None-Match", page.header("ETag").orElseThrow());
            RaftTestCluster.await("the page tells it",
                    () -> again.get("/").body().contains("its agent has no quorum: cut off"));
        }
    }

    @Test
    void readers_with_the_same_role_and_other_limits_do_not_share_a_page(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            for (String models : List.of("digits", "fraud")) {
                region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of(models),
                        "{\"holder\": \"ben\", \"roles\": [\"operator\"], \"models\": [\"" + models + "\"]}");
            }
            assertThat(Stream.of("digits", "fraud")
                    .map(token -> region.anyone().with("Authorization", "Bearer " + token)
                            .with("Althing-Part", "content").get("/console/models/digits").body()
                            .contains(">Emergency rollback<")))
                    .containsExactly(true, false);
        }
    }

    @Test
    void an_approver_has_the_button_while_the_requester_with_the_same_roles_has_the_page_open(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);
            Moves.agreeOnPoliciesThatAskForApproval(region);
            List<Ask> tabs = Stream.of("ben", "cleo").map(holder -> {
                region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of(holder),
                        "{\"holder\": \"" + holder + "\", \"roles\": [\"operator\", \"approver\"]}");
                return region.anyone().with("Authorization", "Bearer " + holder).with("Althing-Part", "content");
            }).toList();
            String page = "/console/rollouts/" + tabs.getFirst()
                    .post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v1\"}").json().getString("id");
            Reply requesters = tabs.getFirst().get(page);
            assertThat(requesters.body()).doesNotContain(">Approve<")
                    .contains("Approval needs the role approver").doesNotContain("Steering");
            assertThat(tabs.getLast().with("If-None-Match", requesters.header("ETag").orElseThrow()).get(page).body())
                    .contains(">Approve<").doesNotContain("needs the role");
            assertThat(region.as(Town.APPROVER).get(page).body())
                    .contains("Steering this rollout needs the role operator", "in at least one region");
            assertThat(region.as(Town.APPROVER).get("/console/models/digits").body())
                    .contains("needs the role operator", "in at least one region");
        }
    }

    @Test
    void the_page_of_a_rollout_that_succeeded_tells_that_its_version_was_taken_away_later(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);
            Moves.agreeOnPoliciesThatAskForApproval(region);
            String page = Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);
            region.as(Town.OPERATOR).post("/v1/models/digits/stop", "{\"reason\": \"wrong answers\"}");
            assertThat(region.as(Town.OPERATOR).get(page).body())
                    .contains("digits is no longer served in ap-south: wrong answers");
            assertThat(region.as(Town.APPROVER).get(page).body()).contains("in at least one region")
                    .doesNotContain("Steering");
        }
    }

    @Test
    void whoever_shortens_an_address_to_the_console_comes_to_the_overview(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(Stream.of("/console", "/console/").map(path -> region.anyone().get(path).header("Location")))
                    .allSatisfy(to -> assertThat(to).contains("/"));
        }
    }

    @ParameterizedTest
    @CsvSource({"POST, /console/signin", "GET, /console/audit"})
    void a_wrong_token_at_the_console_is_logged(String method, String path, @TempDir Path data) throws Exception {
        var lines = new ListAppender<ILoggingEvent>();
        var log = (Logger) LoggerFactory.getLogger(Routes.class);
        lines.start();
        log.addAppender(lines);
        try (TestRegion region = TestRegion.start(data)) {
            region.anyone().client()
                    .send(HttpRequest.newBuilder(region.base().resolve(path)).header("Authorization", "Bearer wrong")
                            .method(method, HttpRequest.BodyPublishers.noBody()).build(),
                            HttpResponse.BodyHandlers.discarding());
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).anyMatch(line -> line.getFormattedMessage().startsWith("denied " + method + " " + path));
    }

    @Test
    void the_pages_of_a_model_and_of_its_version_name_an_alias(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            Moves.register(region, Town.V1);
            Ask operator = region.as(Town.OPERATOR);
            operator.with("If-Match", "\"0\"").put("/v1/models/digits/aliases/champion", "{\"version\": \"v1\"}");

            assertThat(operator.get("/console/models/digits").body()).contains("champion=v1");
            assertThat(operator.get("/console/models/digits/versions/v1").body()).contains("champion");
        }
    }

    @Test
    void the_editor_says_that_its_region_has_a_faulty_file_on_disk(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.as(Town.agent(Town.EU)).put("/v1/regions/eu-west/agent", "{\"policyFaults\": [\"policy.yaml:55\"]}");
            Ask browser = region.as(Town.OPERATOR);

            assertThat(browser.get("/console/policies/edit?region=eu-west").body()).contains("policy.yaml:55",
                    "loses its changes");
            assertThat(browser.get("/console/policies/edit?region=us-east").body()).doesNotContain("policy.yaml:55");
        }
    }
}
