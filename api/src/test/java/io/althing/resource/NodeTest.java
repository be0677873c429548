package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.resource.cluster.Membership;
import io.althing.store.ColdStoreFault;
import io.althing.store.StoreFailure;
import io.althing.store.StoreStatus;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTest {
    private static FaultyStore faulty;
    @AutoClose
    private static TestRegion region;

    @BeforeAll
    static void start(@TempDir Path data) {
        var built = new AtomicReference<FaultyStore>();
        region = TestRegion.start(data, store -> {
            var seen = new FaultyStore(store);
            built.set(seen);
            return seen;
        }, Settings.on("127.0.0.1", 0));
        faulty = Objects.requireNonNull(built.get());
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
    }

    @BeforeEach
    void heal() {
        faulty.heal();
        region.membership().allow();
    }

    private static Reply write() {
        return region.as(Town.OPERATOR).with("Idempotency-Key", "key-1").put("/v1/models/digits/tags/n",
                "{\"value\": \"1\"}");
    }

    @Test
    void without_a_quorum_nothing_changed_and_the_caller_is_told_to_try_again() {
        faulty.fail(StoreFailure.Reason.NO_QUORUM);
        Reply refused = write();
        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.problem()).isEqualTo("no-quorum");
        assertThat(refused.header("Retry-After")).contains("1");
        assertThat(region.anyone().get("/v1/models").problem()).isEqualTo("no-quorum");
        assertThat(region.anyone().get("/v1/models?consistency=local").status()).isEqualTo(200);
    }

    @Test
    void an_unknown_outcome_comes_with_the_key_to_ask_again() {
        faulty.fail(StoreFailure.Reason.OUTCOME_UNKNOWN);
        Reply unknown = write();
        assertThat(unknown.status()).isEqualTo(504);
        assertThat(unknown.problem()).isEqualTo("outcome-unknown");
        assertThat(unknown.json().getString("idempotencyKey")).isEqualTo("key-1");
        faulty.heal();
        assertThat(write().status()).isEqualTo(200);
    }

    @Test
    void other_failures_have_their_status() {
        faulty.fail(StoreFailure.Reason.OVERLOADED);
        assertThat(write().status()).isEqualTo(429);
        faulty.fail(StoreFailure.Reason.NOT_LEADER);
        assertThat(write().status()).isEqualTo(503);
        faulty.fail(StoreFailure.Reason.STOPPED);
        assertThat(write().problem()).isEqualTo("stopped");
    }

    @Test
    void a_bug_is_answered_without_its_stack() {
        faulty.breakDown();
        Reply broken = write();
        assertThat(broken.status()).isEqualTo(500);
        assertThat(broken.problem()).isEqualTo("internal-error");
        assertThat(region.anyone().get("/v1/models").status()).isEqualTo(500);
    }

    @Test
    void a_missing_file_of_the_cold_store_is_named_and_no_bug() {
        faulty.fail(new ColdStoreFault("tile/entries/000 is not there"));
        Reply missing = write();
        assertThat(missing.status()).isEqualTo(503);
        assertThat(missing.problem()).isEqualTo("cold-store");
        assertThat(missing.body()).contains("tile/entries/000");
    }

    @Test
    void a_load_balancer_that_probes_by_options_learns_that_a_node_is_not_ready() {
        assertThat(region.anyone().send("OPTIONS", "/readyz", BodyPublishers.noBody()).status()).isEqualTo(200);
        faulty.silence(Duration.ofSeconds(60));
        assertThat(region.anyone().send("OPTIONS", "/readyz", BodyPublishers.noBody()).status()).isEqualTo(503);
        assertThat(region.anyone().send("OPTIONS", "/readyz/", BodyPublishers.noBody()).status()).isEqualTo(503);
    }

    @Test
    void a_node_that_hears_the_leader_and_applies_nothing_is_not_ready() {
        faulty.applyDelay(Duration.ofSeconds(60));
        Reply behind = region.anyone().get("/readyz");
        assertThat(behind.status()).isEqualTo(503);
        assertThat(behind.json().getString("detail")).contains("60000 ms behind the leader");
    }

    @Test
    void a_node_is_ready_unless_something_speaks_against_it() {
        assertThat(region.anyone().get("/readyz").status()).isEqualTo(200);
        faulty.silence(Duration.ofSeconds(60));
        Reply silent = region.anyone().get("/readyz");
        assertThat(silent.status()).isEqualTo(503);
        assertThat(silent.json().getString("detail")).contains("60000 ms");
        assertThat(region.anyone().get("/healthz").status()).isEqualTo(200);
    }

    @Test
    void a_node_that_hears_a_leader_again_is_not_ready_until_it_has_caught_up() {
        faulty.silence(Duration.ofSeconds(60));
        assertThat(region.anyone().get("/readyz").status()).isEqualTo(503);
        faulty.heal();
        faulty.fail(StoreFailure.Reason.TOO_FAR_BEHIND);
        Reply behind = region.anyone().get("/readyz");
        assertThat(behind.status()).isEqualTo(503);
        assertThat(behind.json().getString("detail")).contains("not caught up");
        faulty.heal();
        assertThat(region.anyone().get("/readyz").status()).isEqualTo(200);
    }

    @Test
    void a_node_that_stood_still_is_not_ready_until_it_has_caught_up(@TempDir Path data) {
        Settings usual = Settings.on("127.0.0.1", 0);
        var anyPauseIsLong = new Settings(usual.host(), 0, 1, usual.maxBodyBytes(), usual.deadline(), Duration.ZERO,
                usual.readyLag(), usual.heartbeat(), usual.anonymous(), Optional.empty(), Optional.empty());
        var store = new AtomicReference<FaultyStore>();
        try (var paused = TestRegion.start(data, sound -> store.updateAndGet(none -> new FaultyStore(sound)),
                anyPauseIsLong)) {
            assertThat(paused.anyone().get("/readyz").status()).isEqualTo(200);
            Objects.requireNonNull(store.get()).fail(StoreFailure.Reason.TOO_FAR_BEHIND);
            assertThat(paused.anyone().get("/readyz").status()).isEqualTo(503);
        }
    }

    @Test
    void a_ready_node_stays_so_while_reads_of_the_quorum_are_slow() {
        assertThat(region.anyone().get("/readyz").status()).isEqualTo(200);
        faulty.fail(StoreFailure.Reason.TOO_FAR_BEHIND);
        assertThat(region.anyone().get("/readyz").status()).isEqualTo(200);
    }

    @Test
    void a_node_is_not_ready_before_the_cluster_is_formed() {
        faulty.unform();
        Reply early = region.anyone().get("/readyz");
        assertThat(early.status()).isEqualTo(503);
        assertThat(early.json().getString("detail")).contains("not been formed yet");
        faulty.heal();
        assertThat(region.anyone().get("/readyz").status()).isEqualTo(200);
    }

    @Test
    void a_learner_with_the_name_of_a_member_moves_it_to_no_other_region_or_address() {
        Ask admin = region.as(Town.ADMIN);
        String learner = "{\"node\": \"node-eu-west\", \"region\": \"%s\", \"peer\": \"127.0.0.1:%d\"}";
        long entries = region.store().audit().size();

        assertThat(admin.post("/v1/cluster/learners", learner.formatted("us-east", 11)).status()).isEqualTo(409);
        assertThat(admin.post("/v1/cluster/learners", learner.formatted("eu-west", 9)).body())
                .contains("already-exists", "in eu-west at 127.0.0.1:11");
        assertThat(admin.post("/v1/cluster/learners", learner.formatted("eu-west", 11)).status()).isEqualTo(200);
        assertThat(region.store().audit().size()).isEqualTo(entries);
    }

    @Test
    void a_learner_that_was_added_and_not_recorded_is_recorded_only_with_its_own_region_and_address() {
        Ask admin = region.as(Town.ADMIN);
        String learner = "{\"node\": \"node-eu-6\", \"region\": \"%s\", \"peer\": \"127.0.0.1:%s\"}";
        faulty.members(new StoreStatus.MemberStatus(new NodeId("node-eu-6"), "node-eu-6.eu-west@127.0.0.1:8", false));
        region.membership().refuse(new Membership.Refused("refused", "node 'node-eu-6' is a member already"));
        long entries = region.store().audit().size();

        assertThat(admin.post("/v1/cluster/learners", learner.formatted("us-east", "8")).status()).isEqualTo(409);
        assertThat(admin.post("/v1/cluster/learners", learner.formatted("eu-west", "9")).body())
                .contains("already-exists", "in eu-west at 127.0.0.1:8");
        assertThat(region.store().audit().size()).isEqualTo(entries);

        assertThat(admin.post("/v1/cluster/learners", learner.formatted("eu-west", "08")).status()).isEqualTo(200);
        assertThat(admin.get("/v1/audit/entries?order=newest&limit=1").body()).contains("learner-added",
                "\"127.0.0.1:8\"");
    }

    @Test
    void a_refused_change_of_members_says_why() {
        region.membership().refuse(new Membership.Refused("not-caught-up", "node-x is behind; wait"));
        Reply refused = region.as(Town.ADMIN).post("/v1/cluster/transfer", "{\"node\": \"node-x\"}");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.json().getString("rule")).isEqualTo("not-caught-up");
        assertThat(region.as(Town.ADMIN).post("/v1/cluster/voters", "{\"node\": \"nobody\"}").status()).isEqualTo(404);
    }

    @Test
    void a_vote_that_was_given_and_not_recorded_is_recorded_once_when_it_is_asked_for_again() {
        Ask admin = region.as(Town.ADMIN);
        String node = "{\"node\": \"node-eu-4\"}";
        String learner = "{\"node\": \"node-eu-4\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1:8\"}";
        assertThat(admin.post("/v1/cluster/learners", learner).status()).isEqualTo(200);
        faulty.members(new StoreStatus.MemberStatus(new NodeId("node-eu-4"), "127.0.0.1:8", true));
        region.membership().refuse(new Membership.Refused("refused", "node 'node-eu-4' votes already"));

        assertThat(admin.post("/v1/cluster/voters", node).status()).isEqualTo(200);
        assertThat(admin.get("/v1/audit/entries?order=newest&limit=1").body()).contains("voter-made", "node-eu-4");
        assertThat(admin.post("/v1/cluster/voters", node).body()).contains("votes already");
    }

    @Test
    void a_removal_is_not_recorded_while_another_change_is_in_flight() {
        Ask admin = region.as(Town.ADMIN);
        String learner = "{\"node\": \"node-eu-5\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1:9\"}";
        assertThat(admin.post("/v1/cluster/learners", learner).status()).isEqualTo(200);

        region.membership().refuse(new Membership.Refused("membership-busy", "another change is in flight"));
        assertThat(admin.delete("/v1/cluster/members/node-eu-5").status()).isEqualTo(409);
        region.membership().refuse(new Membership.Refused("membership-refused", "node 'node-eu-5' is no member"));
        assertThat(admin.delete("/v1/cluster/members/node-eu-5").status()).isEqualTo(200);
    }

    @Test
    void an_unknown_outcome_of_a_change_of_members_comes_with_the_key_to_ask_again() {
        region.membership().refuse(new StoreFailure(StoreFailure.Reason.OUTCOME_UNKNOWN, "the leader stepped down"));
        Reply unknown = region.as(Town.ADMIN).with("Idempotency-Key", "key-2").post("/v1/cluster/learners",
                "{\"node\": \"node-eu-9\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1:7\"}");
        assertThat(unknown.status()).isEqualTo(504);
        assertThat(unknown.json().getString("idempotencyKey")).isEqualTo("key-2");
    }

    @Test
    void what_the_registry_would_refuse_changes_no_member() {
        Ask admin = region.as(Town.ADMIN);
        String learner = "{\"node\": \"node-eu-3\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1:9\"}";
        assertThat(admin.post("/v1/cluster/learners", learner).status()).isEqualTo(200);
        List<String> before = region.membership().done();
        String wordy = "?reason=" + "x".repeat(1200);
        assertThat(admin.post("/v1/cluster/voters" + wordy, "{\"node\": \"node-eu-3\"}").status()).isEqualTo(422);
        assertThat(admin.delete("/v1/cluster/members/node-eu-3" + wordy).status()).isEqualTo(422);
        Ask again = admin.with("Idempotency-Key", "a-tag");
        assertThat(again.post("/v1/models", "{\"model\": \"other\"}").status()).isEqualTo(201);
        assertThat(again.delete("/v1/cluster/members/node-eu-3").status()).isEqualTo(422);
        assertThat(region.membership().done()).isEqualTo(before);
    }

    @Test
    void an_admin_of_some_models_changes_nothing_that_belongs_to_the_whole_cluster() {
        String secret = "what only the admin of digits knows";
        assertThat(region.as(Town.ADMIN).put("/v1/tokens/" + Sha256.of(secret), """
                {"holder": "dora", "roles": ["admin"], "models": ["digits"]}""").status()).isEqualTo(201);
        Ask dora = region.anyone().with("Authorization", "Bearer " + secret);
        List<String> before = region.membership().done();
        String node = "{\"node\": \"" + TestRegion.NODE + "\"}";
        assertThat(Stream.of(dora.delete("/v1/cluster/members/" + TestRegion.NODE),
                dora.post("/v1/cluster/voters", node), dora.post("/v1/cluster/transfer", node),
                dora.post("/v1/cluster/snapshot", ""), dora.post("/v1/audit/archive", "{}"), dora.get("/v1/tokens"))
                .map(Reply::status)).containsOnly(403);
        assertThat(region.membership().done()).isEqualTo(before);
    }

    @Test
    void servers_that_scrape_at_the_same_time_each_find_every_series() throws Exception {
        Callable<String> scrape = () -> region.anyone().get("/metrics").body();
        try (ExecutorService servers = Executors.newFixedThreadPool(4)) {
            for (Future<String> text : servers.invokeAll(Collections.nCopies(60, scrape))) {
                assertThat(text.get()).contains("althing_region_on_hold{name=\"eu-west\"}");
            }
        }
    }

    @Test
    void prometheus_finds_the_figures() {
        write();
        String text = region.anyone().get("/metrics").body();
        for (String name : new String[]{"althing_raft_term 1.0", "althing_raft_is_leader 1.0",
                "althing_raft_applied_index ",
                "althing_applied_lag 0.0", "althing_commit_seconds_bucket{outcome=\"answered\"",
                "althing_open_rollback_votes 0.0",
                "althing_audit_size ", "vertx_http_server_response_time_seconds"}) {
            assertThat(text).contains(name);
        }
        assertThat(region.anyone().get("/metrics").body()).contains("route=\"/v1/models/:model/tags/:key\"");
    }

    @Test
    void rollouts_are_counted_by_the_states_they_reach() {
        assertThat(region.anyone().get("/metrics").body()).contains("althing_rollouts_total{state=\"aborted\"} 0.0");
        region.propose(Town.OPERATOR, Town.version(Town.V1));
        region.propose(Town.node(Town.AP), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.AP));
        region.propose(Town.node(Town.EU), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.EU));
        String id = region.as(Town.OPERATOR).post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v1\"}").json()
                .getString("id");
        assertThat(region.as(Town.OPERATOR).post("/v1/rollouts/" + id + "/abort", "{\"reason\": \"a trial\"}").status())
                .isEqualTo(200);
        assertThat(region.anyone().get("/metrics").body()).contains("althing_rollouts_total{state=\"aborted\"} 1.0");
    }

    @Test
    void the_document_and_its_page_are_served() {
        assertThat(region.anyone().get("/openapi.yaml").body()).startsWith("openapi: 3.1.0");
        assertThat(region.anyone().get("/docs").header("Content-Type")).contains("text/html; charset=utf-8");
    }

    @Test
    void a_learner_that_has_just_joined_does_not_stand_in_for_the_last_node_with_a_file() {
        var version = new VersionId("only-in-eu");
        region.propose(Town.OPERATOR, Town.version(version));
        region.propose(Town.node(Town.EU), new Command.ConfirmArtifacts(Town.DIGITS, version, Town.EU));
        Ask admin = region.as(Town.ADMIN);
        assertThat(admin.post("/v1/cluster/learners",
                "{\"node\": \"eu-empty\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1:7799\"}").status())
                .isEqualTo(200);

        assertThat(admin.delete("/v1/cluster/members/" + TestRegion.NODE).body()).contains("last-holder", "only-in-eu");
        assertThat(admin.delete("/v1/cluster/members/eu-empty").status()).isEqualTo(200);
    }

    @Test
    void a_second_removal_waits_until_the_first_has_ended() {
        Ask admin = region.as(Town.ADMIN);
        for (int port : List.of(7801, 7811)) {
            assertThat(admin.post("/v1/cluster/learners", """
                    {"node": "eu-%1$d", "region": "eu-west", "peer": "127.0.0.1:%1$d"}""".formatted(port)).status())
                    .isEqualTo(200);
        }
        var end = new CompletableFuture<Void>();
        CompletableFuture<Void> begun = region.membership().holdRemovals(end);
        var first = CompletableFuture.supplyAsync(() -> admin.delete("/v1/cluster/members/eu-7801"));
        try {
            CompletableFuture.anyOf(begun, first).join();
            assertThat(admin.delete("/v1/cluster/members/eu-7811").body()).contains("membership-busy");
        } finally {
            end.complete(null);
        }

        assertThat(first.join().status()).isEqualTo(200);
        assertThat(admin.delete("/v1/cluster/members/eu-7811").status()).isEqualTo(200);
    }

    @Test
    void a_node_whose_removal_is_not_recorded_yet_holds_no_files() {
        var version = new VersionId("in-us-and-ap");
        region.propose(Town.OPERATOR, Town.version(version));
        Stream.of(Town.US, Town.AP).forEach(holder -> region.propose(Town.node(holder),
                new Command.ConfirmArtifacts(Town.DIGITS, version, holder)));
        faulty.members(new StoreStatus.MemberStatus(TestRegion.NODE, "eu", true),
                new StoreStatus.MemberStatus(new NodeId("node-" + Town.US), "us", true));

        assertThat(region.as(Town.ADMIN).delete("/v1/cluster/members/node-" + Town.US).body()).contains("last-holder",
                "in-us-and-ap");
    }
}
