package io.althing.chaos.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.check.CheckResult.Standing;
import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.chaos.history.RolloutLine;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BadVersionsTest {
    private static Line act(String type, String version) {
        return new RolloutLine.Act("a", 0, "1.0", type,
                new TreeMap<>(Map.of("rollout", "of-" + version, "version", version)));
    }

    private static Line alone(String version, boolean harmful) {
        return new RolloutLine.Act("a", 0, "1.0", "local-rollback-reported",
                new TreeMap<>(Map.of("rollout", "of-" + version, "harmful", Boolean.toString(harmful))));
    }

    private static Line vote(String version, String choice) {
        return new RolloutLine.Act("a", 0, "1.0", "vote-cast",
                new TreeMap<>(Map.of("rollout", "of-" + version, "choice", choice)));
    }

    private static Line served(String stable, String canary) {
        return new RolloutLine.Gateway("eu", 0, 0, stable, canary, 0);
    }

    private static Standing judged(Line... lines) {
        return BadVersions.caught(new History(List.of(lines))).standing();
    }

    @Test
    void a_bad_canary_that_only_the_drill_ended_is_no_pass() {
        assertThat(judged(act("rollout-requested", "bad-1"), served("good-0", "bad-1"),
                act("region-rolled-back", "bad-1"))).isEqualTo(Standing.UNKNOWN);
    }

    @Test
    void a_bad_canary_that_only_a_partition_ended_is_no_pass() {
        assertThat(judged(act("rollout-requested", "bad-1"), served("good-0", "bad-1"), alone("bad-1", false)))
                .isEqualTo(Standing.UNKNOWN);
    }

    @Test
    void a_vote_in_which_no_region_is_for_rollback_is_no_pass() {
        assertThat(judged(act("rollout-requested", "bad-1"), served("good-0", "bad-1"),
                act("rollback-vote-opened", "bad-1"), vote("bad-1", "abstain"))).isEqualTo(Standing.UNKNOWN);
    }

    @Test
    void a_bad_version_that_is_promoted_breaks_the_drill_even_if_another_was_caught() {
        assertThat(judged(act("rollout-requested", "bad-1"), vote("bad-1", "rollback"),
                act("rollout-requested", "bad-3"), served("bad-3", ""))).isEqualTo(Standing.BROKEN);
    }

    @Test
    void the_last_bad_version_may_be_cut_short_by_the_end() {
        assertThat(judged(act("rollout-requested", "bad-1"), alone("bad-1", true),
                act("rollout-requested", "bad-3"), served("good-2", "bad-3"))).isEqualTo(Standing.HELD);
    }

    @Test
    void a_bad_version_may_be_caught_after_its_promotion() {
        assertThat(judged(act("rollout-requested", "bad-1"), served("bad-1", ""), vote("bad-1", "rollback")))
                .isEqualTo(Standing.HELD);
    }

    @Test
    void good_versions_leave_nothing_to_judge() {
        assertThat(judged(act("rollout-requested", "good-1"), served("good-0", "good-1"),
                vote("good-1", "rollback"))).isEqualTo(Standing.SKIPPED);
    }
}
