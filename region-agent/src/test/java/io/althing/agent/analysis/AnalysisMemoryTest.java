package io.althing.agent.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.agent.AnalysisSetUp;
import io.althing.agent.JudgedUsers;
import io.althing.agent.blocker.LabelTrust;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentStatus;
import io.althing.canary.CheckCounts;
import io.althing.codec.RecordJson;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.values.RolloutId;
import io.althing.telemetry.count.ArmWindows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnalysisMemoryTest extends AnalysisSetUp {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_memory_goes_on_where_it_stopped_and_ends_the_same(boolean ofEarlierBuild) {
        var whole = new RolloutAnalysis(SUBJECT, 0);
        whole.enter(0, 2_500, at(0));
        var first = new RolloutAnalysis(SUBJECT, 0);
        first.enter(0, 2_500, at(0));
        whole.check(HARM, at(500));
        first.check(HARM, at(500));
        byte[] today = json.write(AnalysisMemory.class, first.memory());
        byte[] written = new String(today, StandardCharsets.UTF_8)
                .replaceAll(ofEarlierBuild ? "\"watchedMillis\":\\d+," : "^", "").getBytes(StandardCharsets.UTF_8);
        assertThat(written.length < today.length).isEqualTo(ofEarlierBuild);
        RolloutAnalysis second = RolloutAnalysis.resume(SUBJECT,
                json.read(AnalysisMemory.class, written, RecordJson.Reading.EXACT));
        second.check(HARM, at(1_000));
        whole.check(HARM, at(1_000));

        assertThat(second.state().evidence().rollback()).isEqualTo(whole.state().evidence().rollback());
        assertThat(checks(second)).isEqualTo(checks(whole));
        assertThat(second.path()).isEqualTo(whole.path());
    }

    @Test
    void an_analysis_of_days_takes_no_more_memory_than_one_of_hours_and_goes_on_after_a_restart() {
        var whole = new RolloutAnalysis(SUBJECT, 0);
        whole.enter(0, 1_000, at(0));
        for (int check = 1; check <= 3_000; check++) {
            whole.check(WELL, at(500L * check));
        }
        byte[] written = json.write(AnalysisMemory.class, whole.memory());
        RolloutAnalysis second = RolloutAnalysis.resume(SUBJECT,
                json.read(AnalysisMemory.class, written, RecordJson.Reading.EXACT));

        assertThat(written).hasSizeLessThan(1 << 18);
        for (RolloutAnalysis each : List.of(whole, second)) {
            assertThat(each.path()).as("of the status page").hasSizeLessThanOrEqualTo(500).last()
                    .extracting(AgentStatus.Point::check).isEqualTo(3_000L);
            assertThat(each.totals()).as("nobody is forgotten").first().extracting(seen -> seen.stable().n())
                    .isEqualTo(3_000 * WELL.stable().requests());
        }
        assertThat(second.path().getLast()).isEqualTo(whole.path().getLast());
        second.check(HARM, at(2_000_000));
        whole.check(HARM, at(2_000_000));
        assertThat(second.state().evidence()).isEqualTo(whole.state().evidence());
    }

    @Test
    void a_restart_draws_no_more_evidence_than_there_was_though_joined_checks_had_different_shares() {
        var bandit = JudgedUsers.subject("{bandit: {metric: accuracy, duration: 12h}}",
                "{name: accuracy, kind: rate, bad: decrease, labelWindow: 1s}", "30s");
        var whole = new RolloutAnalysis(bandit, 0);
        whole.enter(0, 9_500, at(0));
        for (int check = 1; check <= 1_000; check++) {
            boolean badSpell = check < 60 && check % 2 == 0;
            whole.routed(badSpell ? 9_000 : 1_000);
            whole.check(badSpell
                    ? new ArmWindows(arm(200, 100), arm(1_800, 900))
                    : new ArmWindows(arm(1_800, 1_620), arm(200, 180)), at(30_000L * check));
        }

        assertThat(whole.path()).allMatch(point -> point.logRollback() < point.bound());
        assertThat(RolloutAnalysis.resume(bandit, whole.memory()).path()).hasSameSizeAs(whole.path())
                .allMatch(point -> point.logRollback() < point.bound());
    }

    @Test
    void a_memory_that_an_earlier_build_wrote_goes_on() throws IOException {
        byte[] written = Files.readAllBytes(Path.of("src", "test", "resources", "memories", "analysis-of-0.1.json"));
        RolloutAnalysis second = RolloutAnalysis.resume(SUBJECT,
                json.read(AnalysisMemory.class, written, RecordJson.Reading.EXACT));
        second.check(HARM, at(1_000));

        assertThat(second.state().evidence().rollback()).isEqualTo(new LogWealth(6_746_093_909L));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SUSPECTED | "breakdown":"the version failed for 12 of its last 15 users","why":"no room"
            SUSPECTED | "breakdown":"the version failed for 12 of its last 15 requests","why":"no room"
            SILENT    | "failures":{"bad":0,"cells":[],"n":0},"why":"the version answered none of a check's users, and has not recovered since"
            UNKNOWN   | "why":"no room"
            """)
    void what_blocked_a_step_of_the_last_release_goes_on_blocking_it(AnalysisState.Health health, String stored) {
        var first = new RolloutAnalysis(SUBJECT, 0);
        first.enter(0, 1_000, at(0));
        first.check(WELL, at(500));
        String written = new String(json.write(AnalysisMemory.class, first.memory()), StandardCharsets.UTF_8)
                .replace("\"running\":{", "\"running\":{\"hindered\":{" + stored + "},");

        RolloutAnalysis resumed = RolloutAnalysis.resume(SUBJECT,
                json.read(AnalysisMemory.class, written.getBytes(StandardCharsets.UTF_8), RecordJson.Reading.EXACT));
        resumed.enter(0, 1_000, at(700));

        assertThat(resumed.state().health()).isEqualTo(health);
        assertThat(stored).endsWith("\"why\":\"" + resumed.lacking().orElseThrow() + "\"");
        assertThat(resumed.memory().running().orElseThrow().hindered()).isEmpty();
    }

    @Test
    void after_a_restart_the_step_still_knows_its_users() {
        var first = new RolloutAnalysis(SUBJECT, 0);
        first.enter(0, 1_000, at(0));
        first.check(WELL, at(500));
        RolloutAnalysis second = RolloutAnalysis.resume(SUBJECT, first.memory());
        assertThat(second.interruptedIn(0, 1_000)).isTrue();
        assertThat(second.interruptedIn(0, 2_500)).isFalse();
        second.enter(0, 1_000, at(700));
        second.check(WELL, at(1_200));

        assertThat(second.state().stepCanary()).isEqualTo(40);
        assertThat(checks(second)).extracting(CheckCounts::step).containsExactly(0, 0);
    }

    @Test
    void a_memory_of_another_rollout_is_refused() {
        var other = new AnalysisMemory(1, new RolloutId("01JBBBBBBBBBBBBBBBBBBBBBBB"),
                new RolloutAnalysis(SUBJECT, 0).memory().analysis(), List.of(), 0,
                Optional.empty(),
                LabelTrust.NONE, Optional.empty(), Optional.empty(), Optional.empty());
        assertThatThrownBy(() -> RolloutAnalysis.resume(SUBJECT, other)).isInstanceOf(IllegalArgumentException.class);
    }
}
