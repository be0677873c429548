package io.althing.resource.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.CanaryShare;
import io.althing.registry.Papers;
import io.althing.registry.RegionEvidence;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.JournalRef;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.resource.Ask;
import io.althing.resource.Reply;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is told afterwards of rollouts that really happened in a registry. */
class HistoryResourceTest {
    private static final String HISTORY = "/v1/models/digits/history";
    @AutoClose
    private TestRegion region;
    private int votes;

    @BeforeEach
    void v1_serves_everywhere(@TempDir Path data) {
        region = TestRegion.start(data);
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        List.of(Town.V1, Town.V2).forEach(this::register);
        region.propose(Town.ADMIN, Papers.global());
        Town.REGIONS.forEach(place -> region.propose(Town.agent(place), Papers.policy(policy(place))));
        region.propose(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(place -> region.propose(Town.agent(place), Papers.accept(place, 1, 1)));
        String first = rollout("v1", "the first");
        Town.REGIONS.forEach(place -> advance(first, place));
    }

    private void register(VersionId version) {
        region.propose(Town.OPERATOR, Town.version(version));
        List.of(Town.AP, Town.EU).forEach(place -> region.propose(Town.node(place),
                new Command.ConfirmArtifacts(Town.DIGITS, version, place)));
    }

    /** us-east does not look at accuracy. */
    private static RegionPolicy policy(Region place) {
        RegionPolicy p = Papers.regionPolicy(place);
        RegionPolicy.Analysis a = p.analysis();
        MetricRule m = a.metrics().getFirst();
        var errors = new MetricRule("error_rate", m.kind(), m.quantile(), MetricRule.Bad.INCREASE, m.rollbackBeyond(),
                m.promoteWithin(), Optional.of(new BigDecimal("0.02")), m.share(), Optional.empty(), m.mode());
        return place.equals(Town.US)
                ? new RegionPolicy(place, p.owner(), p.strategy(), p.steps(),
                        new RegionPolicy.Analysis(a.intervalMillis(), a.minSampleSize(), a.maxDurationMillis(),
                                a.alphaRollback(), a.alphaPromote(), a.onInconclusive(), a.onNoData(), List.of(errors)),
                        p.gates(), p.rollback(), p.partition(), p.accepts())
                : p;
    }

    private String rollout(String version, String reason) {
        Reply asked = region.as(Town.OPERATOR).post("/v1/rollouts", new JsonObject().put("model", "digits")
                .put("version", version).put("reason", reason).put("despiteQuarantine", !reason.isBlank()).encode());
        assertThat(asked.status()).as(asked.body()).isEqualTo(201);
        String id = asked.json().getString("id");
        if (asked.json().getString("state").equals("awaiting-approval")) {
            region.as(Town.APPROVER).with("If-Match", asked.etag()).post("/v1/rollouts/" + id + "/approve",
                    "{\"comment\": \"fine\"}");
        }
        return id;
    }

    /** The region takes its next step and says so. */
    private void advance(String rollout, Region place) {
        var id = new RolloutId(rollout);
        int step = region.store().read(new Consistency.Local(), state -> StepGates.nextStep(state, id, place)).join()
                .value().orElseThrow();
        region.propose(Town.CONTROLLER, new Command.AdvanceRegion(id, place, step));
        confirm(place);
    }

    private void confirm(Region place) {
        ServingTarget target = region.store().read(new Consistency.Local(),
                state -> state.get(Table.TARGETS, Table.key(Town.DIGITS, place))).join().value().orElseThrow();
        if (!target.confirmed()) {
            region.propose(Town.agent(place), new Command.ReportActual(Town.DIGITS, place, new ServingTarget.Actual(
                    target.index(), target.stable(), target.canary().map(CanaryShare::version),
                    target.canary().map(CanaryShare::weightBasisPoints).orElse(0), Instant.now()), "",
                    Town.signed(place)));
        }
    }

    /** The region passes every step. */
    private void promote(String rollout, Region place) {
        for (int step = 0; step <= 4; step += 2) {
            advance(rollout, place);
            if (step < 4) {
                region.propose(Town.agent(place), new Command.ReportStepPassed(new RolloutId(rollout), place, step,
                        Papers.evidence(step + 1, 0), true, Town.signed(place)));
                passes(2);
            }
        }
    }

    private void passes(int seconds) {
        IntStream.range(0, 2 * seconds).forEach(tick -> region.propose(Town.CONTROLLER, new Command.Tick(500)));
    }

    private RollbackVoteId findsHarm(String rollout, Region place) {
        return findsHarm(rollout, place, Papers.evidence(9, 4.7), "accuracy fell");
    }

    private RollbackVoteId findsHarm(String rollout, Region place, RegionEvidence evidence, String basis) {
        var vote = new RollbackVoteId("01JBBBBBBBBBBBBBBBBBBBBBB" + votes++);
        region.propose(Town.agent(place), new Command.OpenRollbackVote(vote, new RolloutId(rollout), place,
                evidence, basis, Blob.of("[]".getBytes(StandardCharsets.UTF_8)),
                new JournalRef("journal", votes), Town.signed(place)));
        return vote;
    }

    private void takeBack(String reason) {
        Reply back = region.as(Town.OPERATOR).post("/v1/models/digits/rollback",
                new JsonObject().put("version", "v2").put("reason", reason).encode());
        assertThat(back.status()).as(back.body()).isEqualTo(200);
        Town.REGIONS.forEach(this::confirm);
    }

    private List<JsonObject> items(String path) {
        Reply reply = region.anyone().get(path);
        assertThat(reply.status()).as(reply.body()).isEqualTo(200);
        return reply.json().getJsonArray("items").stream().map(JsonObject.class::cast).toList();
    }

    private static List<String> told(List<JsonObject> items, String... fields) {
        return items.stream().map(item -> String.join(" ", Stream.of(fields).map(field -> item.getValue(field, "-"))
                .map(Object::toString).toList())).toList();
    }

    private JsonObject postmortem(String rollout) {
        return region.anyone().get("/v1/rollouts/" + rollout + "/postmortem").json();
    }

    private static List<String> facts(JsonObject postmortem) {
        return postmortem.getJsonArray("suggestions").stream().map(s -> ((JsonObject) s).getString("fact")).toList();
    }

    @Test
    void a_version_that_left_and_came_back_served_in_three_periods_with_their_reasons() {
        String rollout = rollout("v2", "better");
        promote(rollout, Town.AP);
        Instant then = Instant.now();
        takeBack("wrong answers");

        List<JsonObject> periods = items(HISTORY).stream().filter(p -> p.getString("region").equals("ap-south"))
                .toList();
        assertThat(told(periods, "version", "why", "requestedBy", "approvedBy", "highestWeightBasisPoints"))
                .containsExactly("v1 rolled back: wrong answers (by olga) olga [] 10000",
                        "v2 better olga [\"anna\"] 10000", "v1 the first olga [\"anna\"] 10000");
        assertThat(periods.get(0).containsKey("to")).isFalse();
        assertThat(periods.get(1).getString("to")).isEqualTo(periods.get(0).getString("from"));
        assertThat(periods.get(1).getString("rollout")).isEqualTo(rollout);

        assertThat(told(items(HISTORY + "?at=" + then), "region", "version", "weightBasisPoints"))
                .containsExactly("ap-south v2 10000", "eu-west v1 10000", "us-east v1 10000");
        assertThat(items(HISTORY + "?at=2020-01-01T00:00:00Z")).isEmpty();
    }

    @Test
    void during_a_canary_both_versions_served_each_with_its_share() {
        advance(rollout("v2", "better"), Town.AP);
        assertThat(told(items(HISTORY + "?at=" + Instant.now()), "region", "version", "weightBasisPoints"))
                .containsExactly("ap-south v1 9000", "ap-south v2 1000", "eu-west v1 10000", "us-east v1 10000");
    }

    @Test
    void periods_come_in_pages_and_questions_that_cannot_be_answered_name_the_remedy() {
        Reply page = region.anyone().get(HISTORY + "?pageSize=2");
        assertThat(page.json().getJsonArray("items")).hasSize(2);
        assertThat(items(HISTORY + "?pageSize=2&pageToken=" + page.json().getString("nextPageToken"))).hasSize(1);
        assertThat(region.anyone().get(HISTORY + "?at=yesterday").body()).contains("at", "2026-01-31T12:00:00Z");
        assertThat(region.anyone().get(HISTORY + "?at=2999-01-01T00:00:00Z").body()).contains("has passed");
        assertThat(region.anyone().get("/v1/models/nobody/history").status()).isEqualTo(404);
        assertThat(region.anyone().get("/v1/rollouts/01JZZZZZZZZZZZZZZZZZZZZZZZ/postmortem").status()).isEqualTo(404);
        assertThat(region.anyone().get("/v1/success-rates?model=nobody").status()).isEqualTo(404);
    }

    @Test
    void a_postmortem_does_not_say_that_a_version_that_was_too_slow_failed_nobody() {
        String rollout = rollout("v2", "better");
        advance(rollout, Town.AP);
        RegionEvidence known = Papers.evidence(9, 4.7);
        RegionEvidence.Metric rate = known.metrics().getFirst();
        var uncounted = new RegionEvidence.ArmCounts(200, 0);
        var latency = new RegionEvidence.Metric("latency_p95", MetricRule.Kind.QUANTILE, "ratio 1.2", rate.share(),
                rate.components(), uncounted, uncounted);
        findsHarm(rollout, Town.AP, new RegionEvidence(9, known.rollback(), known.promote(), List.of(rate, latency)),
                "accuracy fell");

        assertThat(postmortem(rollout).getJsonArray("regions").getJsonObject(0).getJsonArray("metrics")
                .getJsonObject(1).getString("kind")).isEqualTo("quantile");
        assertThat(region.anyone().with("Accept", "text/markdown").get("/v1/rollouts/" + rollout + "/postmortem")
                .body()).contains("| accuracy |").doesNotContain("| latency_p95 |");
    }

    @Test
    void no_metric_is_advised_for_a_region_that_never_served_the_version() {
        String rollout = rollout("v2", "better");
        region.propose(Town.CONTROLLER, new Command.AdvanceRegion(new RolloutId(rollout), Town.US, 0));
        takeBack("the wrong version");

        assertThat(facts(postmortem(rollout))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"20, 60, slo too", "12, 15, slo decided", "80, 15, found harm at its first step"})
    void a_smaller_step_is_advised_only_if_the_canary_alone_misses_the_slo(int canary, int stable, String fact) {
        String rollout = rollout("v2", "better");
        advance(rollout, Town.US);
        RegionEvidence usual = Papers.evidence(9, 4.7);
        RegionEvidence.Metric m = usual.metrics().getFirst();
        var errors = new RegionEvidence.Metric("error_rate", m.kind(), m.boundary(), m.share(), m.components(),
                new RegionEvidence.ArmCounts(200, canary), new RegionEvidence.ArmCounts(600, stable));
        findsHarm(rollout, Town.US, new RegionEvidence(9, usual.rollback(), usual.promote(), List.of(errors)),
                "errors");
        assertThat(facts(postmortem(rollout))).singleElement().asString().contains(fact);
    }

    @Test
    void a_postmortem_says_how_harm_was_found_who_decided_and_what_to_do_better() {
        String rollout = rollout("v2", "better");
        advance(rollout, Town.AP);
        advance(rollout, Town.US);
        RollbackVoteId vote = findsHarm(rollout, Town.AP);
        assertThat(postmortem(rollout).getBoolean("ended")).isFalse();
        assertThat(postmortem(rollout).getJsonArray("summary").getString(1)).contains("has not ended", "known so far");
        region.propose(Town.agent(Town.US), Papers.vote(vote, Town.US, Vote.Choice.ROLLBACK, Papers.evidence(0, 0)));
        Town.REGIONS.forEach(this::confirm);
        List.of(Town.AP, Town.US).forEach(place -> region.propose(Town.agent(place),
                new Command.ReportRecovery(new RolloutId(rollout), place, true, "well again", Town.signed(place))));

        JsonObject told = postmortem(rollout);
        assertThat(told.getBoolean("ended")).isTrue();
        assertThat(told.getString("decidedBy")).contains("rollback vote", "2 of 3 votes");
        assertThat(told.getJsonObject("exposure").getInteger("highestWeightBasisPoints")).isEqualTo(1_000);
        assertThat(told.getJsonObject("exposure").containsKey("to")).isTrue();
        JsonObject ap = told.getJsonArray("regions").getJsonObject(0);
        assertThat(ap.getJsonArray("metrics").getJsonObject(0).getJsonObject("canary").getInteger("harmful"))
                .isEqualTo(80);
        assertThat(ap.getJsonObject("vote").getString("basis")).isEqualTo("accuracy fell");
        assertThat(told.getJsonObject("difference").getJsonArray("changes").getJsonObject(0).getString("field"))
                .isEqualTo("files.model.onnx");
        assertThat(facts(told)).containsExactly(
                "ap-south found harm at its first step, 10 % of its users: 200 users had got v2 by then",
                "accuracy was not among the metrics by which us-east judged v2: error_rate");
        assertThat(told(items("/v1/rollouts/" + rollout + "/timeline"), "region", "who", "what"))
                .startsWith("- olga [\"rollout of digits v2 requested by olga; it needs approval; reason: better\"]",
                        "- anna [\"approved by anna: fine\",\"rollout running: approved by anna\"]",
                        "ap-south controller [\"ap-south: canary at 10 %\"]",
                        "ap-south agent-ap-south [\"ap-south serves v1 and v2 at 10 %\"]");
    }

    @Test
    void a_vote_that_waited_for_a_silent_region_and_a_version_that_failed_twice_are_told() {
        String first = rollout("v2", "better");
        advance(first, Town.AP);
        advance(first, Town.US);
        findsHarm(first, Town.AP);
        passes(30);
        takeBack("harm");
        assertThat(facts(postmortem(first))).anyMatch(fact -> fact.contains("because eu-west, us-east did not vote"));

        String again = rollout("v2", "once more");
        advance(again, Town.AP);
        takeBack("the same again");
        assertThat(facts(postmortem(again))).anyMatch(fact -> fact.startsWith("v2 had failed before, at "));
        assertThat(postmortem(first).getJsonArray("summary").encode()).doesNotContain("the same again");
    }

    @Test
    void a_rollout_without_harm_has_nothing_to_improve_and_is_told_as_markdown_too() {
        String rollout = rollout("v2", "5 < 6 | <b>better</b>");
        promote(rollout, Town.AP);
        promote(rollout, Town.US);
        passes(1);
        promote(rollout, Town.EU);
        assertThat(facts(postmortem(rollout))).isEmpty();
        Reply text = region.anyone().with("Accept", "text/markdown").get("/v1/rollouts/" + rollout + "/postmortem");
        assertThat(text.header("Content-Type")).contains("text/markdown; charset=utf-8");
        assertThat(text.body()).contains("# Postmortem: digits v2", "\\<b\\>better", "as succeeded",
                "- Approved by anna: fine", "Nothing that was recorded suggests a change", "| files.model.onnx | ");
    }

    @Test
    void a_rollback_names_the_version_that_users_had_although_a_newer_one_was_refused() {
        String served = rollout("v2", "better");
        promote(served, Town.AP);
        promote(served, Town.US);
        passes(1);
        promote(served, Town.EU);
        register(Town.V3);
        Ask olga = region.as(Town.OPERATOR);
        String refused = olga.post("/v1/rollouts", "{\"model\": \"digits\", \"version\": \"v3\"}").json()
                .getString("id");
        assertThat(region.as(Town.APPROVER).with("If-Match", "*").post("/v1/rollouts/" + refused + "/approve",
                "{\"meaning\": \"reject\", \"comment\": \"no\"}").status()).isEqualTo(200);

        Reply back = olga.with("Idempotency-Key", "once").post("/v1/models/digits/rollback",
                "{\"reason\": \"wrong answers reported\"}");
        assertThat(back.json().getString("version")).isEqualTo("v2");
        assertThat(back.json().getJsonArray("regions")).containsExactly("ap-south", "eu-west", "us-east");
        assertThat(back.json().getJsonArray("remaining")).isEmpty();
        assertThat(back.json().getJsonArray("unchanged")).isEmpty();
    }

    @Test
    void a_canary_that_a_person_stopped_has_ended_once_every_region_confirmed_it() {
        String rollout = rollout("v2", "better");
        advance(rollout, Town.AP);
        region.as(Town.OPERATOR).post("/v1/models/digits/stop", "{\"reason\": \"the product is closed\"}");
        assertThat(told(items("/v1/rollouts?active=true"), "state")).containsExactly("rolling-back");
        Town.REGIONS.forEach(this::confirm);
        assertThat(items("/v1/rollouts?active=true")).isEmpty();
        assertThat(told(items("/v1/rollouts?active=false"), "state")).containsExactlyInAnyOrder("succeeded",
                "rolled-back");
        assertThat(postmortem(rollout).getBoolean("ended")).isTrue();
        assertThat(postmortem(rollout).getJsonArray("summary").getString(1)).contains("ended", "as rolled back");
        assertThat(said(items("/v1/success-rates").getFirst(), "rollouts")).isEqualTo("1 of 2 too-few 99.5");
    }

    @Test
    void success_is_counted_by_region_and_few_cases_are_no_bad_rate() {
        String rollout = rollout("v2", "better");
        promote(rollout, Town.AP);
        takeBack("harm");
        List<JsonObject> rates = items("/v1/success-rates?model=digits");
        assertThat(rates.stream().map(rate -> rate.getString("region", "all") + " " + said(rate, "rollouts") + ", "
                + said(rate, "rollbacks"))).containsExactly("all 1 of 1 too-few 99.5, 0 of 0 too-few 99.8",
                        "ap-south 1 of 1 too-few 99.5, 0 of 0 too-few 99.8",
                        "eu-west 1 of 1 too-few 99.5, 0 of 0 too-few 99.8",
                        "us-east 1 of 1 too-few 99.5, 0 of 0 too-few 99.8");
        region.propose(Town.agent(Town.AP), new Command.ReportRecovery(new RolloutId(rollout), Town.AP, true, "well",
                Town.signed(Town.AP)));
        assertThat(said(items("/v1/success-rates").getFirst(), "rollouts")).isEqualTo("1 of 2 too-few 99.5");
        assertThat(said(items("/v1/success-rates").getFirst(), "rollbacks")).isEqualTo("1 of 1 too-few 99.8");
        assertThat(items("/v1/success-rates?since=" + Instant.now())).isEmpty();
    }

    @Test
    void a_rollout_that_begins_while_a_rollback_is_watched_is_not_told_the_end_of_the_other() {
        register(Town.V3);
        String bad = rollout("v2", "better");
        advance(bad, Town.AP);
        takeBack("harm");
        String fix = rollout("v3", "mended");
        advance(fix, Town.AP);
        assertThat(postmortem(fix).containsKey("decidedBy")).isFalse();
        assertThat(postmortem(fix).getJsonArray("timeline").encode()).doesNotContain("escalated", "did not recover");
        assertThat(region.anyone().get("/console/rollouts/" + fix).body()).contains("canary at 10 %")
                .doesNotContain("escalated");
        assertThat(postmortem(bad).getJsonArray("timeline").encode()).contains("escalated").doesNotContain(" v3");
    }

    @Test
    void a_region_that_was_lost_serves_nothing_once_it_is_removed() {
        String rollout = rollout("v2", "better");
        advance(rollout, Town.AP);
        region.remove(Town.AP);
        assertThat(told(items(HISTORY + "?at=" + Instant.now()), "region")).containsExactly("eu-west", "us-east");
        assertThat(postmortem(rollout).getJsonObject("exposure").containsKey("to")).isTrue();
    }

    @Test
    void a_report_of_a_later_target_confirms_a_rollback() {
        String aborted = rollout("v2", "better");
        advance(aborted, Town.AP);
        region.propose(Town.OPERATOR, new Command.AbortRollout(new RolloutId(aborted), "wrong day"));
        region.propose(Town.ADMIN, new Command.RenewTargets(Town.DIGITS, "restored"));
        confirm(Town.AP);
        assertThat(said(items("/v1/success-rates").getFirst(), "rollbacks")).startsWith("1 of 1");
    }

    private static String said(JsonObject rate, String of) {
        JsonObject cases = rate.getJsonObject(of);
        return cases.getInteger("good") + " of " + cases.getInteger("all") + " " + cases.getString("verdict") + " "
                + cases.getString("aimPercent");
    }
}
