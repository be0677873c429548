package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.RecordJson;
import io.althing.registry.Alarm;
import io.althing.registry.Papers;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.Consistency;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.openapi.contract.Operation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A model's whole life over HTTP. Every answer is held against the OpenAPI document on the way. */
class EveryOperationTest {
    private static final String MODEL = "/v1/models/digits";
    private final RecordJson records = new RecordJson();
    @AutoClose
    private TestRegion region;

    @BeforeEach
    void start(@TempDir Path data) {
        region = TestRegion.start(data);
    }

    @Test
    void every_operation_of_the_document_answers_whom_it_is_for_and_nobody_else() {
        region.conformance().guard(TestRegion.CALLERS);
        registerAndServe();
        reject();
        String rollout = startCanary();
        rollBackByVote(rollout);
        pressTheRedButton();
        lookAround();
        useSegment();
        changeMembership();
        giveAndTakeTokens();
        changeRegions(rollout);
        tidyUp(rollout);
        List<String> all = region.conformance().contract().operations().stream().map(Operation::getOperationId).sorted()
                .toList();
        assertThat(region.conformance().answered()).containsAll(all);
        assertThat(region.conformance().guarded()).containsAll(region.conformance().contract().operations().stream()
                .filter(operation -> !operation.getHttpMethod().equals(HttpMethod.GET)).map(Operation::getOperationId)
                .toList());
    }

    private void tidyUp(String rollout) {
        ok(olga().post(MODEL + "/versions", body(Town.version(new VersionId("v4")), "model")), 201);
        ok(olga().patch(MODEL, "{\"owner\": \"vision\"}"), 200);
        ok(olga().patch(MODEL + "/versions/v4", "{\"tags\": {\"checked\": \"yes\"}}"), 200);
        ok(olga().put(MODEL + "/versions/v4/stage", "{\"stage\": \"staged\"}"), 200);
        ok(olga().post(MODEL + "/versions/v4/rename", "{\"to\": \"v5\"}"), 200);
        List.of("/v1/search/models", "/v1/search/versions", MODEL + "/versions/v1/children")
                .forEach(path -> ok(region.anyone().get(path), 200));
        ok(olga().delete(MODEL + "/versions/v5"), 204);
        Town.REGIONS.forEach(this::confirm);
        ok(region.as(Town.ADMIN).post(MODEL + "/rename", "{\"to\": \"numerals\"}"), 200);
        ok(olga().delete("/v1/models/numerals"), 204);

        assertThat(ok(region.anyone().get(MODEL + "/history"), 200).json().getJsonArray("items")).isNotEmpty();
        List.of("", "/timeline", "/postmortem")
                .forEach(part -> ok(region.anyone().get("/v1/rollouts/" + rollout + part), 200));
        List.of("/v1/regions/ap-south/view", "/v1/success-rates", "/v1/rollback-votes", "/metrics")
                .forEach(path -> ok(region.anyone().get(path), 200));
        assertThat(ok(region.anyone().get("/v1/regions"), 200).body()).doesNotContain("digits");
    }

    private void giveAndTakeTokens() {
        String token = "/v1/tokens/" + Sha256.of("a secret");
        ok(region.as(Town.ADMIN).put(token, "{\"holder\": \"ada\"}"), 201);
        assertThat(region.as(Town.ADMIN).get("/v1/tokens").json().getJsonArray("items")).hasSize(1);
        ok(region.as(Town.ADMIN).delete(token), 204);
        ok(region.as(Town.ADMIN).delete(token + "?holder=proxy"), 204);
        ok(region.as(Town.ADMIN).get("/v1/file-tokens"), 200);
        ok(region.as(Town.ADMIN).get("/v1/revoked-tokens"), 200);
        ok(region.as(Town.agent(Town.EU)).put("/v1/regions/eu-west/agent", "{\"region\": \"eu-west\"}"), 204);
        ok(region.as(Town.agent(Town.US)).put("/v1/regions/us-east/agent", "{}"), 204);
        assertThat(region.anyone().get("/v1/agents").json().getJsonArray("items")).hasSize(1);
        assertThat(region.anyone().get("/v1/agents").json().getJsonArray("guests")).hasSize(1);
        assertThat(region.anyone().get("/v1/cluster/peers").json().getJsonArray("peers")).isEmpty();
        ok(region.as(Town.ADMIN).put("/v1/regions/eu-west/keys",
                "{\"publicKeys\": [\"" + BadInputTest.KEY + "\", \"key of eu-west\"]}"),
                200);
    }

    private void changeRegions(String rollout) {
        String eu = "/v1/regions/eu-west/";
        String reason = "{\"reason\": \"fire\"}";
        ok(olga().post(eu + "hold", reason), 200);
        assertThat(region.anyone().get("/metrics").body()).contains("althing_region_on_hold{name=\"eu-west\"} 1");
        assertThat(ok(olga().post(eu + "absent", reason), 200).json().getString("advice")).contains("second person");
        assertThat(ok(region.as(Town.ADMIN).post(eu + "absent", reason), 200).json().getBoolean("absent")).isTrue();
        ok(region.as(Town.ADMIN).post(eu + "return", ""), 200);
        ok(olga().post(eu + "release", ""), 200);
        ok(region.as(Town.agent(Town.EU)).post(eu + "heartbeat", ""), 204);
        ok(region.as(Town.agent(Town.EU)).post(eu + "roll-call", body(Papers.rollCall(Town.EU, "a", 1), "region")),
                204);
        var passed = new Command.ReportStepPassed(new RolloutId(rollout), Town.EU, 0, Papers.evidence(1, 0), false,
                Town.signed(Town.EU));
        assertThat(region.as(Town.agent(Town.EU)).with("If-Match", "\"1\"")
                .post("/v1/rollouts/" + rollout + "/regions/eu-west/passed", body(passed, "rollout", "region")).json()
                .encode()).contains("lease-lost");
        ok(olga().post(eu + "forget-agent", "{\"name\": \"a\"}"), 204);
        var alone = new LocalRollback(new JournalRef("journal", 1), new RolloutId(rollout), false, "no quorum");
        ok(region.as(Town.agent(Town.EU)).post(eu + "local-rollbacks",
                body(new Command.ReportLocalRollback(Town.EU, alone, Town.signed(Town.EU)), "region")), 204);
        ok(region.as(Town.ADMIN).post("/v1/regions",
                "{\"region\": \"sa-east\", \"publicKey\": \"" + BadInputTest.KEY + "\"}"), 201);
        ok(region.as(Town.ADMIN).post("/v1/regions/sa-east/remove", ""), 204);
    }

    private void registerAndServe() {
        ok(olga().post("/v1/models", "{\"model\": \"digits\"}"), 201);
        for (VersionId version : List.of(Town.V1, Town.V2, Town.V3)) {
            ok(olga().post(MODEL + "/versions", body(Town.version(version), "model")), 201);
            for (Region place : List.of(Town.AP, Town.EU)) {
                ok(region.as(Town.node(place)).post(MODEL + "/versions/" + version + "/confirm",
                        "{\"region\": \"" + place + "\"}"), 200);
            }
        }
        assertThat(region.anyone().get(MODEL + "/versions/v1").json().getBoolean("ready")).isTrue();
        ok(olga().put(MODEL + "/tags/team", "{\"value\": \"vision\"}"), 200);
        ok(olga().with("If-Match", "\"0\"").put(MODEL + "/aliases/champion", "{\"version\": \"v1\"}"), 200);
        agreeOnPolicies();
        String first = request("v1");
        Town.REGIONS.forEach(place -> advance(first, place));
        Town.REGIONS.forEach(this::confirm);
        assertThat(region.anyone().get("/v1/rollouts/" + first).json().getJsonObject("rollout").getString("state"))
                .isEqualTo("succeeded");
    }

    private void agreeOnPolicies() {
        ok(region.as(Town.ADMIN).put("/v1/policies/global", body(Papers.global())), 200);
        for (Region place : Town.REGIONS) {
            ok(region.as(Town.agent(place)).put("/v1/policies/" + place, body(Papers.policy(policy(place)))), 200);
        }
        region.propose(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        for (Region place : Town.REGIONS) {
            ok(region.as(Town.agent(place)).post("/v1/policy-sets/1/votes",
                    body(Papers.accept(place, 1, 1), "policySet")), 200);
        }
        assertThat(region.anyone().get("/v1/policy-sets/1").json().getString("state")).isEqualTo("active");
    }

    /** The usual policy, with a pause until a person promotes after the first step. */
    private static RegionPolicy policy(Region place) {
        RegionPolicy usual = Papers.regionPolicy(place);
        List<RegionPolicy.Step> steps = List.of(new RegionPolicy.Step.SetWeight(1_000),
                new RegionPolicy.Step.Pause(Optional.empty()), new RegionPolicy.Step.SetWeight(10_000));
        return new RegionPolicy(place, usual.owner(), usual.strategy(), steps, usual.analysis(), usual.gates(),
                usual.rollback(), usual.partition(), usual.accepts());
    }

    private String request(String version) {
        Reply asked = ok(olga().post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"" + version
                + "\", \"reason\": \"better\"}"), 201);
        String id = asked.json().getString("id");
        if (asked.json().getString("state").equals("awaiting-approval")) {
            ok(region.as(Town.APPROVER).with("If-Match", asked.etag()).post("/v1/rollouts/" + id + "/approve", ""),
                    200);
        }
        return id;
    }

    private String startCanary() {
        String id = request("v2");
        advance(id, Town.AP);
        ok(region.as(Town.agent(Town.US)).post("/v1/regions/us-east/alarms", body(new ReportAlarm(Town.DIGITS, Town.US,
                Town.V1, Alarm.Metric.ACCURACY, true, 0, "12 of 12 labels are wrong", Town.signed(Town.US)), "region")),
                200);
        assertThat(ok(olga().get("/v1/needs"), 200).body()).contains("has degraded");
        assertThat(ok(olga().get(MODEL + "/names"), 200).json().getString("model")).isEqualTo("digits");
        assertThat(ok(olga().get("/v1/alarms"), 200).json().getJsonArray("items")).hasSize(1);
        assertThat(ok(olga().post(MODEL + "/alarms/accept", "{\"reason\": \"new users\"}"), 200).json()
                .getJsonArray("items")).isEmpty();
        ok(olga().post("/v1/feature-sets/clicks:12/serve", "{}"), 200);
        ok(olga().post("/v1/feature-sets/clicks:12/withdraw", "{\"regions\": [\"eu-west\"]}"), 200);
        assertThat(ok(olga().get("/v1/feature-sets"), 200).json().getJsonArray("items")).hasSize(2);
        Reply frozen = ok(olga().post("/v1/freezes",
                "{\"until\": \"" + Instant.now().plus(Duration.ofDays(3)) + "\", \"reason\": \"weekend\"}"), 201);
        assertThat(ok(olga().get("/v1/freezes"), 200).json().getJsonArray("items")).hasSize(1);
        assertThat(ok(olga().post("/v1/freezes/" + frozen.json().getString("id") + "/lift", "{}"), 200).json()
                .getJsonArray("items")).isEmpty();
        Reply paused = ok(olga().post("/v1/rollouts/" + id + "/pause", "{\"reason\": \"lunch\"}"), 200);
        Reply resumed = ok(olga().with("If-Match", paused.etag()).post("/v1/rollouts/" + id + "/resume", "{}"), 200);
        ok(olga().with("If-Match", resumed.etag()).post("/v1/rollouts/" + id + "/promote", "{}"), 200);
        ok(region.as(Town.agent(Town.AP)).post("/v1/rollouts/" + id + "/regions/ap-south/finding",
                body(new Command.ReportFinding(new RolloutId(id), Town.AP, Finding.NO_DATA, "nobody asked",
                        Town.signed(Town.AP)), "rollout", "region")),
                200);
        ok(region.as(Town.agent(Town.AP)).post("/v1/rollouts/" + id + "/regions/ap-south/passed",
                body(new Command.ReportStepPassed(new RolloutId(id), Town.AP, 0, Papers.evidence(1, 0), false,
                        Town.signed(Town.AP)), "rollout", "region")),
                200);
        return id;
    }

    /** Any word but the two is refused, and both are named. */
    private void reject() {
        Reply asked = ok(olga().post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v2\"}"), 201);
        String path = "/v1/rollouts/" + asked.json().getString("id") + "/approve";
        Ask anna = region.as(Town.APPROVER).with("If-Match", asked.etag());
        Reply refused = anna.post(path, "{\"meaning\": \"rejected\"}");
        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.body()).contains("approve", "reject");
        Reply rejected = ok(anna.post(path, "{\"meaning\": \"reject\", \"comment\": \"stale data\"}"), 200);
        assertThat(rejected.json().getString("state")).isEqualTo("aborted");
        assertThat(rejected.json().getString("why")).isEqualTo("rejected by anna: stale data");
    }

    private void rollBackByVote(String rollout) {
        var rollbackVote = new RollbackVoteId("01JBBBBBBBBBBBBBBBBBBBBBBB");
        var failedAnalysis = new Command.OpenRollbackVote(rollbackVote, new RolloutId(rollout), Town.AP,
                Papers.evidence(9, 4.7),
                "accuracy fell", Blob.of("[]".getBytes(StandardCharsets.UTF_8)), new JournalRef("journal", 1),
                Town.signed(Town.AP));
        Reply opened = ok(region.as(Town.agent(Town.AP)).post("/v1/rollback-votes", body(failedAnalysis)), 201);
        assertThat(opened.json().getJsonObject("rollbackVote").getString("result")).isEqualTo("open");
        Reply settled = ok(region.as(Town.agent(Town.US)).post("/v1/rollback-votes/" + rollbackVote + "/votes",
                body(Papers.vote(rollbackVote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(0, 0)), "rollbackVote")),
                200);
        assertThat(settled.json().getJsonObject("rollbackVote").getString("result")).isEqualTo("rollback");
        Town.REGIONS.forEach(this::confirm);
        ok(region.as(Town.agent(Town.AP)).post("/v1/rollouts/" + rollout + "/regions/ap-south/recovery",
                body(new Command.ReportRecovery(new RolloutId(rollout), Town.AP, true, "accuracy is back",
                        Town.signed(Town.AP)), "rollout", "region")),
                200);
        assertThat(region.anyone().get("/v1/rollouts/" + rollout).json().getJsonObject("rollout").getString("state"))
                .isEqualTo("recovered");
        ok(region.anyone().get("/v1/rollouts/" + rollout + "/timeline"), 200);
        ok(region.anyone().get("/v1/rollouts/" + rollout + "/postmortem"), 200);
    }

    private void pressTheRedButton() {
        String id = request("v3");
        advance(id, Town.US);
        assertThat(ok(olga().post("/v1/rollouts/" + id + "/vote", "{\"reason\": \"complaints\"}"), 201).json()
                .getJsonObject("rollbackVote").getString("calledBy")).isEqualTo("olga");
        ok(olga().post("/v1/rollouts/" + id + "/abort", "{}"), 200);
        ok(olga().post(MODEL + "/versions/v2/lift-quarantine", "{\"reason\": \"it was the network\"}"), 200);
        String again = request("v3");
        advance(again, Town.US);
        Reply back = ok(olga().post(MODEL + "/rollback", "{\"reason\": \"it smells\"}"), 200);
        assertThat(back.json().getJsonArray("regions")).contains("us-east");
        assertThat(back.json().getLong("auditIndex")).isPositive();
        Town.REGIONS.forEach(this::confirm);
        cannotServe(request("v2"));
        Reply stopped = ok(olga().post(MODEL + "/stop", "{\"reason\": \"retired\"}"), 200);
        assertThat(stopped.json().getJsonArray("regions")).hasSize(3);
    }

    private void cannotServe(String rollout) {
        advance(rollout, Town.US);
        long index = target(Town.US).index();
        Reply said = ok(region.as(Town.agent(Town.US)).post("/v1/regions/us-east/unservable", body(
                new Command.ReportUnservable(Town.DIGITS, Town.US, index, Town.V2, "it is a text file",
                        Town.signed(Town.US)),
                "region")),
                200);
        assertThat(said.json().getString("stable")).isEqualTo("v1");
        assertThat(region.anyone().get("/v1/rollouts/" + rollout).body()).contains("it is a text file");
    }

    private void lookAround() {
        ok(region.anyone().get("/v1/audit/archive"), 200);
        ok(region.as(Town.ADMIN).post("/v1/audit/archive", "{\"keep\": 100}"), 200);
        List.of("/v1/models", MODEL, MODEL + "/tags", MODEL + "/tags/team", MODEL + "/versions", MODEL + "/versions/v2",
                MODEL + "/aliases", MODEL + "/aliases/champion", MODEL + "/serving", MODEL + "/history",
                "/v1/success-rates", "/v1/regions",
                "/v1/regions/eu-west", "/v1/regions/ap-south/view", "/v1/policies", "/v1/policies/global",
                "/v1/policies/us-east", "/v1/policy-sets", "/v1/policy-sets/active",
                "/v1/rollouts?model=digits&active=false",
                "/v1/rollback-votes",
                "/v1/rollback-votes/01JBBBBBBBBBBBBBBBBBBBBBBB", "/v1/audit/entries?from=3&limit=5", "/v1/cluster",
                "/healthz",
                "/readyz").forEach(path -> ok(region.anyone().get(path), 200));
        String revision = region.anyone().get(MODEL + "/aliases/champion").etag();
        ok(olga().with("If-Match", revision).delete(MODEL + "/aliases/champion"), 204);
        ok(olga().delete(MODEL + "/tags/team"), 204);
        JsonArray items = region.anyone().get("/v1/audit/entries?from=3&limit=5").json().getJsonArray("items");
        assertThat(items).hasSize(5);
        assertThat(items.getJsonObject(0).getLong("auditIndex")).isEqualTo(3);
    }

    private void useSegment() {
        ok(olga().post("/v1/models", "{\"model\": \"digits.pro\"}"), 201);
        ok(olga().post(MODEL + "/segments", "{\"name\": \"pro\", \"attribute\": \"plan\", \"values\": [\"pro\"]}"),
                201);
        assertThat(region.anyone().get(MODEL + "/segments/pro").json().getString("servedBy")).isEqualTo("digits.pro");
        ok(olga().delete(MODEL + "/segments/pro"), 204);
        assertThat(region.anyone().get(MODEL + "/segments").json().getJsonArray("items")).isEmpty();
    }

    private void changeMembership() {
        Ask admin = region.as(Town.ADMIN);
        ok(admin.post("/v1/cluster/learners",
                "{\"node\": \"node-eu-2\", \"region\": \"eu-west\", \"peer\": \"127.0.0.1:9\"}"), 200);
        ok(admin.post("/v1/cluster/voters", "{\"node\": \"node-eu-2\"}"), 200);
        ok(admin.post("/v1/cluster/transfer", "{\"node\": \"node-eu-2\"}"), 200);
        ok(admin.post("/v1/cluster/snapshot", ""), 200);
        ok(admin.delete("/v1/cluster/members/node-eu-2"), 200);
        assertThat(region.membership().done()).containsExactly("learner node-eu-2 127.0.0.1:9", "voter node-eu-2",
                "transfer node-eu-2", "snapshot", "remove node-eu-2");
        JsonArray last = region.anyone().get("/v1/audit/entries?from=" + (region.store().audit().size() - 1)).json()
                .getJsonArray("items");
        assertThat(last.getJsonObject(0).getJsonObject("entry").getString("action")).isEqualTo("record-membership");
    }

    private Ask olga() {
        return region.as(Town.OPERATOR);
    }

    private void advance(String rollout, Region place) {
        var id = new RolloutId(rollout);
        int step = region.store().read(new Consistency.Local(), state -> StepGates.nextStep(state, id, place)).join()
                .value()
                .orElseThrow();
        region.propose(Town.CONTROLLER, new Command.AdvanceRegion(id, place, step));
    }

    private ServingTarget target(Region place) {
        return region.store().read(new Consistency.Local(),
                state -> state.get(Table.TARGETS, Table.key(Town.DIGITS, place))).join().value().orElseThrow();
    }

    private void confirm(Region place) {
        ServingTarget target = target(place);
        if (target.confirmed()) {
            return;
        }
        var actual = new ServingTarget.Actual(target.index(), target.stable(), Optional.empty(), 0,
                Instant.parse("2026-01-01T00:00:00Z"));
        Reply said = ok(region.as(Town.agent(place)).post("/v1/regions/" + place + "/actual",
                body(new Command.ReportActual(Town.DIGITS, place, actual, "", Town.signed(place)), "region")), 200);
        assertThat(said.json().getBoolean("confirmed")).isTrue();
    }

    /** A command as a body: its components without those in the path. */
    private <T extends Record> String body(T command, String... inPath) {
        @SuppressWarnings("unchecked")
        Class<T> type = (Class<T>) command.getClass();
        var json = new JsonObject(new String(records.write(type, command), StandardCharsets.UTF_8));
        List.of(inPath).forEach(json::remove);
        return json.encode();
    }

    private static Reply ok(Reply reply, int status) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(status);
        return reply;
    }
}
