package io.althing.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.check.CheckResult.Standing;
import io.althing.chaos.history.Line;
import io.althing.chaos.history.RolloutLine;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegionChecksTest {

    private static RolloutRuns reported(int... sequences) {
        var runs = new RolloutRuns();
        for (int sequence : sequences) {
            runs.act(1, "local-rollback-reported",
                    Map.of("region", "eu", "rollout", "r", "journal", "j", "sequence", Integer.toString(sequence)));
        }
        return runs;
    }

    private static Standing withEntriesOneAndThree(RolloutRuns runs) {
        List.of(1, 3).forEach(n -> runs.and(new RolloutLine.LocalAct("eu", "j", n, "r", "v2", "partition", true)));
        return new ReportedRollbacks().check(runs.history()).standing();
    }

    @Test
    void a_local_rollback_is_in_the_log_exactly_once_and_in_order() {
        assertThat(withEntriesOneAndThree(reported(1, 3))).isEqualTo(Standing.HELD);
        assertThat(List.of(reported(3), reported(3, 1), reported(1, 1, 3), reported(1, 2, 3)))
                .map(RegionChecksTest::withEntriesOneAndThree).containsOnly(Standing.BROKEN);
    }

    @Test
    void what_the_drill_cannot_see_is_skipped() {
        var runs = reported(1, 3).act(2, "rollback-vote-opened", Map.of("journal", "j"))
                .and(new Line.Unseen(HistoryChecks.JOURNALS, "far away"));
        assertThat(HistoryChecks.judge(runs.history())).contains(CheckResult.skipped("local-acts", "far away"));
        assertThat(new ReportedRollbacks().check(runs.history()).standing()).isEqualTo(Standing.HELD);
    }

    private static Standing lost(String events) {
        var runs = new RolloutRuns().and(new Line.FaultSpan("lost-region", "eu", List.of(), Line.Span.of(0, 9)));
        for (String event : events.split(" ", -1)) {
            if (event.equals("finished")) {
                runs.act(1, "rollout-moved", Map.of("state", "succeeded-partly"));
            } else {
                runs.act(1, "region-" + event, Map.of("region", "eu", "conflict", "v2"));
            }
        }
        return new AbsentRegions().check(runs.history()).standing();
    }

    @Test
    void a_silent_region_is_given_up_and_takes_no_step_before_its_release() {
        assertThat(lost("absent finished returned released advanced")).isEqualTo(Standing.HELD);
        assertThat(List.of("finished", "absent returned finished released", "absent finished returned",
                "absent finished returned advanced released")).map(RegionChecksTest::lost)
                .containsOnly(Standing.BROKEN);
    }
}
