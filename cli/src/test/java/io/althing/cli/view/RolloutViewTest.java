package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.answer.RolloutStatus;
import io.althing.cli.WholeAnswers;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutViewTest {
    @Test
    void whoever_decides_after_an_undecided_vote_sees_the_signal_that_opened_it() {
        RolloutStatus paused = WholeAnswers.of(RolloutStatus.class, """
                {"rollout": {"id": "R", "model": "digits", "version": "v2", "state": "paused"}, "parts": [
                  {"region": "ap-south", "phase": "canary", "findings": ["valid", "drift", "early-warning"]},
                  {"region": "eu-west", "phase": "canary", "findings": ["valid"]}]}""");
        var out = new StringWriter();

        Views.rollout(paused, new RolloutShares(paused.rollout(), List.of()), new PrintWriter(out));

        assertThat(out.toString().lines().filter(line -> line.startsWith("signals")))
                .containsExactly("signals of ap-south: drift, early-warning");
    }

    @Test
    void the_reason_for_a_pause_stands_once() {
        RolloutStatus paused = WholeAnswers.of(RolloutStatus.class,
                """
                        {"rollout": {"id": "R", "model": "digits", "version": "v2", "state": "paused", "why": "too few users"},
                         "parts": [{"region": "eu-west", "phase": "canary"}],
                         "waits": {"eu-west": {"rule": "not-running", "detail": "the rollout is paused: too few users; to go on: resume",
                                   "brief": "the rollout is paused; to go on: resume"}}}""");
        var out = new StringWriter();

        Views.rollout(paused, new RolloutShares(paused.rollout(), List.of()), new PrintWriter(out));

        assertThat(out.toString()).containsOnlyOnce("too few users").contains("is paused; to go on: resume");
    }

    @Test
    void a_region_that_never_began_has_no_step() {
        RolloutStatus waiting = WholeAnswers.of(RolloutStatus.class, """
                {"rollout": {"id": "R", "model": "digits", "version": "v2", "state": "running"},
                 "parts": [{"region": "eu-west", "phase": "waiting", "step": -1, "passed": -1}]}""");
        var out = new StringWriter();

        Views.rollout(waiting, new RolloutShares(waiting.rollout(), List.of()), new PrintWriter(out));

        assertThat(out.toString()).contains("eu-west").doesNotContain("-1");
    }

    @Test
    void an_open_vote_is_named_when_no_region_has_steps_left() {
        RolloutStatus voting = WholeAnswers.of(RolloutStatus.class, """
                {"rollout": {"id": "R", "model": "digits", "version": "v2", "state": "monitoring"},
                 "parts": [{"region": "eu-west", "phase": "promoted"}],
                 "waits": {"eu-west": {"rule": "open-rollback-vote", "detail": "rollback vote V is open"}}}""");
        var out = new StringWriter();

        Views.rollout(voting, new RolloutShares(voting.rollout(), List.of()), new PrintWriter(out));

        assertThat(out.toString()).contains("rollback vote V is open");
    }
}
