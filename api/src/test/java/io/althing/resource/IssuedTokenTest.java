package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Papers;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.resource.cluster.StateResource;
import io.althing.security.Authenticator;
import io.althing.security.Authenticator.Judgement;
import io.althing.security.ClusterTokens;
import io.althing.store.Consistency;
import io.althing.store.StoreFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IssuedTokenTest {
    private static final String SECRET = "what only ada knows";
    private static final String TOKEN = "/v1/tokens/" + Sha256.of(SECRET);
    private static final String ADMIN = "{\"holder\": \"ada\", \"roles\": [\"admin\"]}";

    private static Ask ada(TestRegion region) {
        return region.anyone().with("Authorization", "Bearer " + SECRET);
    }

    private static int tag(Ask as, String model) {
        return as.put("/v1/models/" + model + "/tags/team", "{\"value\": \"x\"}").status();
    }

    @Test
    void a_token_issued_by_the_registry_does_what_its_limits_allow_until_it_is_revoked(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("fraud-cards"), "", "olga"));
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            assertThat(tag(ada(region), "digits")).isEqualTo(401);

            Reply issued = region.as(Town.ADMIN).put(TOKEN, """
                    {"holder": "ada", "roles": ["operator"], "models": ["fraud-*"], "regions": ["eu-west"],
                     "expires": "2999-01-01T00:00:00Z"}""");
            assertThat(issued.status()).as(issued.body()).isEqualTo(201);
            assertThat(tag(ada(region), "fraud-cards")).isEqualTo(200);
            assertThat(tag(ada(region), "digits")).isEqualTo(403);
            Reply everywhere = ada(region).post("/v1/models/fraud-cards/stop", "{\"reason\": \"night\"}");
            assertThat(everywhere.status()).isEqualTo(403);
            assertThat(everywhere.body()).contains("the roles of 'ada' hold for fraud-* in eu-west only");
            assertThat(region.as(Town.ADMIN).get("/v1/tokens").body()).contains("lastUsedHere", "\"holder\":\"ada\"");

            assertThat(region.as(Town.ADMIN).delete(TOKEN).status()).isEqualTo(204);
            assertThat(tag(ada(region), "fraud-cards")).isEqualTo(401);
        }
    }

    @Test
    void a_limited_service_gains_nothing_by_naming_a_person(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("fraud-cards"), "", "olga"));
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            assertThat(region.as(Town.ADMIN).put(TOKEN, """
                    {"holder": "ci", "kind": "service", "roles": ["operator"], "models": ["fraud-*"]}""").status())
                    .isEqualTo(201);
            Ask forBob = ada(region).with("Althing-On-Behalf-Of", "bob");
            assertThat(tag(forBob, "fraud-cards")).isEqualTo(200);
            assertThat(tag(forBob, "digits")).isEqualTo(403);
        }
    }

    @Test
    void names_that_would_enter_the_log_as_addresses_or_as_a_second_person_get_no_token(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            for (String name : List.of("ada@example.com", "ada ", "")) {
                assertThat(region.as(Town.ADMIN).put(TOKEN, "{\"holder\": \"" + name + "\"}").body())
                        .contains("invalid-field", "a pseudonymous id of");
            }
        }
    }

    @Test
    void a_token_cannot_make_an_agent_nor_begin_in_the_past(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(region.as(Town.ADMIN).put(TOKEN, "{\"holder\": \"x\", \"roles\": [\"agent\"]}").body())
                    .contains("a token gives the roles");
            assertThat(region.as(Town.ADMIN)
                    .put(TOKEN, "{\"holder\": \"x\", \"expires\": \"2020-01-01T00:00:00Z\"}").body())
                    .contains("that is in the past");
        }
    }

    private static TestRegion withAdmin(Path data, List<FaultyStore> seen) {
        TestRegion region = TestRegion.closed(data, store -> {
            seen.add(new FaultyStore(store));
            return seen.getFirst();
        }, Settings.on("127.0.0.1", 0));
        assertThat(region.as(Town.ADMIN).put(TOKEN, ADMIN).status()).isEqualTo(201);
        return region;
    }

    @Test
    void a_node_that_has_not_heard_of_a_revocation_takes_no_change_and_gives_no_new_state(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen)) {
            seen.getFirst().fallBehind();
            region.propose(Town.ADMIN, new Command.RevokeToken(Sha256.of(SECRET)));
            long entries = region.store().audit().size();
            assertThat(ada(region).get("/v1/cluster").status()).as("the node still knows the token").isEqualTo(200);
            assertThat(List.of(ada(region).put("/v1/tokens/" + Sha256.of("another"), ADMIN),
                    ada(region).post("/v1/cluster/transfer", "{\"node\": \"node-us-east\"}"),
                    ada(region).get("/v1/models"), ada(region).get(StateResource.PATH)))
                    .extracting(Reply::status).containsOnly(401);
            assertThat(region.store().audit().size()).isEqualTo(entries);
        }
    }

    @Test
    void a_token_that_is_issued_anew_without_its_role_has_lost_it_at_a_node_that_is_behind(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen)) {
            seen.getFirst().fallBehind();
            region.as(Town.ADMIN).delete(TOKEN);
            region.as(Town.ADMIN).put(TOKEN, ADMIN);
            assertThat(ada(region).get("/v1/tokens").status()).as("with the same role").isEqualTo(200);

            region.as(Town.ADMIN).delete(TOKEN);
            region.as(Town.ADMIN).put(TOKEN, "{\"holder\": \"ada\"}");
            assertThat(List.of(ada(region).put("/v1/tokens/" + Sha256.of("another"), ADMIN),
                    ada(region).get("/v1/tokens"), ada(region).get(StateResource.PATH)))
                    .extracting(Reply::status).containsOnly(401);
        }
    }

    @Test
    void a_node_that_is_cut_off_goes_on_serving_local_reads_to_issued_tokens(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen)) {
            seen.getFirst().fail(StoreFailure.Reason.NO_QUORUM);
            assertThat(ada(region).get("/v1/models?consistency=local").status()).isEqualTo(200);
            assertThat(ada(region).get("/").status()).isEqualTo(200);
            assertThat(ada(region).delete(TOKEN).body()).contains("no-quorum", "nothing was changed");
        }
    }

    @Test
    void the_list_marks_the_token_that_asks_for_it(@TempDir Path data) {
        try (TestRegion region = withAdmin(data, new ArrayList<>())) {
            region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of("another"), ADMIN);
            assertThat(ada(region).get("/v1/tokens").body()).containsOnlyOnce("\"ofThisRequest\":true");
            assertThat(region.as(Town.ADMIN).get("/v1/tokens").body()).doesNotContain("ofThisRequest");
        }
    }

    @Test
    void a_token_for_a_region_that_does_not_exist_is_refused(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(region.as(Town.ADMIN).put(TOKEN, "{\"holder\": \"x\", \"regions\": [\"eu-wset\"]}").body())
                    .contains("there is no region 'eu-wset'", "eu-west");
        }
    }

    @Test
    void the_digest_of_a_variable_that_is_not_set_gives_no_token(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of(""), ADMIN).body())
                    .contains("invalid-field", "empty text");
        }
    }

    @Test
    void an_empty_password_opens_nothing_although_the_registry_has_its_digest(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            region.propose(Town.ADMIN, new Command.IssueToken(Sha256.of(""), "ci", Actor.Kind.SERVICE,
                    List.of(Actor.Role.ADMIN), Optional.empty(), Optional.empty()));

            assertThat(region.anyone().with("Authorization", "Basic eDo=").get("/v1/tokens").status()).isEqualTo(401);
        }
    }

    @Test
    void an_expiry_beyond_all_milliseconds_is_refused_by_name(@TempDir Path data) {
        try (TestRegion region = TestRegion.start(data)) {
            assertThat(region.as(Town.ADMIN)
                    .put(TOKEN, "{\"holder\": \"x\", \"expires\": \"+1000000000-12-31T23:59:59Z\"}").body())
                    .contains("invalid-field", "expires");
        }
    }

    @Test
    void a_node_that_has_answered_for_a_new_token_takes_it_at_once(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen)) {
            seen.getFirst().fallBehind();
            assertThat(ada(region).put("/v1/tokens/" + Sha256.of("another"), ADMIN).status()).isEqualTo(201);
            assertThat(region.anyone().with("Authorization", "Bearer another").get("/v1/models").status())
                    .isEqualTo(200);
        }
    }

    @Test
    void what_was_not_permitted_is_not_written_and_succeeds_under_the_same_key_with_a_wider_token(@TempDir Path data) {
        try (TestRegion region = withAdmin(data, new ArrayList<>())) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            ada(region).put("/v1/tokens/" + Sha256.of("viewer"), "{\"holder\": \"ada\"}");
            ada(region).put("/v1/tokens/" + Sha256.of("limited"),
                    "{\"holder\": \"ada\", \"roles\": [\"operator\"], \"models\": [\"fraud-*\"]}");
            long index = region.store().status().appliedIndex();
            Ask build = region.anyone().with("Idempotency-Key", "build-17");

            assertThat(tag(build.with("Authorization", "Bearer viewer"), "digits")).isEqualTo(403);
            assertThat(tag(build.with("Authorization", "Bearer limited"), "digits")).isEqualTo(403);

            assertThat(region.store().status().appliedIndex()).isEqualTo(index);
            assertThat(tag(build.with("Authorization", "Bearer " + SECRET), "digits")).isEqualTo(200);
        }
    }

    private static TestRegion longCutOff(Path data, List<FaultyStore> seen) {
        TestRegion region = TestRegion.closed(data, store -> {
            seen.add(new FaultyStore(store));
            seen.getFirst().silence(Duration.ofHours(2));
            return seen.getFirst();
        }, Settings.on("127.0.0.1", 0));
        assertThat(region.as(Town.ADMIN).put(TOKEN, ADMIN).status()).isEqualTo(201);
        return region;
    }

    @Test
    void a_node_that_was_long_cut_off_sends_issued_tokens_on_until_it_has_heard_a_leader(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = longCutOff(data, seen)) {
            assertThat(List.of(ada(region).get("/v1/models?consistency=local"),
                    ada(region).get(StateResource.PATH + "?consistency=local"),
                    ada(region).with("Althing-Part", "content").get("/")))
                    .extracting(Reply::status).containsOnly(503);
            assertThat(region.as(Town.ADMIN).get("/v1/models?consistency=local").status()).isEqualTo(200);
            seen.getFirst().heal();
            assertThat(ada(region).get("/v1/models?consistency=local").status()).isEqualTo(200);
        }
    }

    @Test
    void a_node_that_is_cut_off_shows_its_metrics_to_the_tokens_that_it_knows(@TempDir Path data) {
        try (TestRegion region = longCutOff(data, new ArrayList<>())) {
            assertThat(List.of(ada(region).get("/metrics"), ada(region).get("/v1/cluster"),
                    ada(region).get("/healthz"))).extracting(Reply::status).containsOnly(200);
            assertThat(region.anyone().with("Authorization", "Bearer other").get("/metrics").status()).isEqualTo(503);
        }
    }

    @Test
    void a_token_issued_during_an_outage_is_not_called_bad_by_the_node_that_is_cut_off(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = longCutOff(data, seen)) {
            Ask onCall = region.anyone().with("Authorization", "Bearer issued elsewhere");
            assertThat(onCall.get("/v1/models").body()).contains("\"status\":503", "ask another region");
            seen.getFirst().heal();
            assertThat(onCall.get("/v1/models").status()).isEqualTo(401);
        }
    }

    @Test
    void a_node_that_hears_a_leader_again_calls_no_token_bad_until_it_has_caught_up(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        var now = new AtomicReference<>(Town.NOON);
        Optional<String> unknown = Optional.of("Bearer issued elsewhere");
        try (TestRegion region = withAdmin(data, seen); var tokens = new ClusterTokens(seen.getFirst(), now::get)) {
            awaitReads(region);
            seen.getFirst().fail(StoreFailure.Reason.TOO_FAR_BEHIND);
            for (int second = 0; second < 10; second++) {
                now.updateAndGet(time -> time.plusSeconds(1));
                tokens.refresh();
            }
            assertThat(tokens.authenticate(unknown)).as("without an outage").isEqualTo(Judgement.Refused.UNKNOWN);

            now.updateAndGet(time -> time.plusSeconds(60));
            tokens.refresh();
            assertThat(tokens.authenticate(unknown)).isEqualTo(Judgement.Undecided.UNKNOWN);
            assertThat(tokens.authenticate(Optional.of("Bearer " + SECRET))).isInstanceOf(Judgement.Known.class);

            seen.getFirst().heal();
            tokens.refresh();
            awaitReads(region);
            assertThat(tokens.authenticate(unknown)).isEqualTo(Judgement.Refused.UNKNOWN);
        }
    }

    @Test
    void a_new_node_calls_no_token_bad_until_it_has_caught_up(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen)) {
            seen.getFirst().fail(StoreFailure.Reason.TOO_FAR_BEHIND);
            try (var tokens = new ClusterTokens(seen.getFirst(), InstantSource.system())) {
                tokens.refresh();
                assertThat(tokens.authenticate(Optional.of("Bearer issued before")))
                        .isEqualTo(Judgement.Undecided.UNKNOWN);
            }
        }
    }

    /** The store answers in order. */
    private static void awaitReads(TestRegion region) {
        region.store().read(new Consistency.Local(), state -> true).join();
    }

    @Test
    void a_node_that_is_cut_off_lets_issued_tokens_read_for_an_hour(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen);
                var tokens = new ClusterTokens(seen.getFirst(), InstantSource.system())) {
            seen.getFirst().fallBehind();
            tokens.refresh();
            seen.getFirst().silence(Duration.ofMinutes(59));
            tokens.refresh();
            assertThat(tokens.authenticate(Optional.of("Bearer " + SECRET))).isInstanceOf(Judgement.Known.class);
            seen.getFirst().silence(Duration.ofMinutes(61));
            assertThat(tokens.authenticate(Optional.of("Bearer " + SECRET))).isInstanceOf(Judgement.Undecided.class);
            assertThat(region.as(Town.ADMIN).get("/v1/models?consistency=local").status()).isEqualTo(200);
            var provider = new Judgement.Known(Town.OPERATOR);
            assertThat(
                    Authenticator.anyOf(List.of(tokens, header -> provider)).authenticate(Optional.of("Bearer a.b.c")))
                    .as("single sign-on goes on").isEqualTo(provider);
        }
    }

    @Test
    void snapshots_and_moves_to_the_cold_store_ask_a_quorum_about_an_issued_token(@TempDir Path data) {
        var seen = new ArrayList<FaultyStore>();
        try (TestRegion region = withAdmin(data, seen)) {
            seen.getFirst().fail(StoreFailure.Reason.NO_QUORUM);
            for (String path : List.of("/v1/cluster/snapshot", "/v1/audit/archive")) {
                assertThat(ada(region).post(path, "{}").status()).as(path).isEqualTo(503);
                assertThat(region.as(Town.ADMIN).post(path, "{}").status()).as(path).isEqualTo(200);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_approval_that_lacked_the_role_succeeds_under_the_same_key_with_a_wider_token(boolean anyRevision,
            @TempDir Path data) {
        try (TestRegion region = withAdmin(data, new ArrayList<>())) {
            region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
            region.propose(Town.OPERATOR, Town.version(Town.V1));
            List.of(Town.AP, Town.EU).forEach(place -> region.propose(Town.node(place),
                    new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, place)));
            region.propose(Town.ADMIN, Papers.global());
            Town.REGIONS.forEach(place -> region.propose(Town.agent(place), Papers.policy(Papers.regionPolicy(place))));
            region.propose(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
            Town.REGIONS.forEach(place -> region.propose(Town.agent(place), Papers.accept(place, 1, 1)));
            ada(region).put("/v1/tokens/" + Sha256.of("wider"), "{\"holder\": \"ada\", \"roles\": [\"approver\"]}");
            Reply asked = region.as(Town.OPERATOR).post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v1\"}");
            String path = "/v1/rollouts/" + asked.json().getString("id") + "/approve";
            Ask once = region.anyone().with("Idempotency-Key", "once").with("If-Match",
                    anyRevision ? "*" : asked.etag());

            assertThat(once.with("Authorization", "Bearer " + SECRET).post(path, "").status()).isEqualTo(403);
            assertThat(once.with("Authorization", "Bearer wider").post(path, "").status()).isEqualTo(200);
            assertThat(once.with("Authorization", "Bearer wider").post(path, "").status()).as("repeated")
                    .isEqualTo(200);
        }
    }
}
