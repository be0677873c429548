package io.althing.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Cause;
import io.althing.registry.RollbackVote;
import io.althing.registry.ServingTarget;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WordsTest {
    @Test
    void a_regions_no_to_a_policy_does_not_read_like_a_yes() {
        var no = new PolicySet.PolicyVote(Town.EU, false,
                List.of(new PolicySet.Objection(Town.AP, "count", "0", "at least 1")), Town.signed(Town.EU));
        var yes = new PolicySet.PolicyVote(Town.US, true, List.of(), Town.signed(Town.US));

        assertThat(Words.of(List.of(new Event.CandidateVoted(7, no), new Event.CandidateVoted(7, yes))))
                .containsExactly("eu-west objects to policy set 7: count of ap-south is 0 (at least 1)",
                        "us-east accepts policy set 7");
    }

    @Test
    void an_abort_rolls_regions_back_only_if_the_rollout_had_begun() {
        Town town = Town.serving();
        town.does(Town.OPERATOR, new Command.AbortRollout(town.rollout(Town.V2), "not today"));
        assertThat(Words.ofEntry(town.last())).singleElement().asString().contains("rollout aborted", "not today");

        RolloutId begun = town.rollout(Town.V3);
        town.advance(begun, Town.AP);
        town.does(Town.OPERATOR, new Command.AbortRollout(begun, "slow"));
        assertThat(Words.ofEntry(town.last())).filteredOn(line -> line.contains(" rolled back")).singleElement()
                .asString().startsWith("ap-south");
    }

    @Test
    void a_version_without_users_is_not_said_to_serve() {
        assertThat(Words.of(reported(10_000))).contains("eu-west serves v2 (v1 stays loaded)");
        assertThat(Words.of(reported(9_500))).contains("eu-west serves v1 and v2 at 95 %");
        assertThat(Words.of(reported(0))).contains("eu-west serves v1 (v2 is loaded, and has no users)");
    }

    @Test
    void copies_of_requests_are_not_told_as_a_canary_with_users() {
        Town town = Town.serving(
                policy -> policy.withSteps(List.of(new Step.Mirror(1_000), new Step.SetWeight(10_000))),
                global -> global);
        town.advance(town.rollout(Town.V2), Town.AP);

        assertThat(Words.ofEntry(town.last())).filteredOn(line -> line.contains("10 %")).singleElement().asString()
                .contains("users get none of its answers");
    }

    private static Event reported(int share) {
        return new Event.ActualReported(Town.DIGITS, Town.EU,
                new ServingTarget.Actual(7, Optional.of(Town.V1), Optional.of(Town.V2), share, Instant.EPOCH),
                Town.signed(Town.EU));
    }

    @Test
    void rare_failures_do_not_look_like_none() {
        assertThat(Words.rate(40, 1_000_000)).isEqualTo("0.0040 %");
        assertThat(Words.rate(999_960, 1_000_000)).isEqualTo("99.9960 %");
        assertThat(Words.rate(0, 1_000_000)).isEqualTo("0.00 %");
    }

    @Test
    void tags_whose_values_end_alike_keep_them() {
        assertThat(Words.of(List.of(new Event.TagSet(Town.DIGITS, "bias", "checked: no"),
                new Event.TagSet(Town.DIGITS, "privacy", "checked: no"))))
                .allMatch(line -> line.endsWith("checked: no"));
    }

    @Test
    void a_removed_tag_is_named() {
        assertThat(Words.of(List.of(new Event.TagDeleted(Town.DIGITS, "risk"),
                new Event.VersionTagged(Town.DIGITS, Town.V1, List.of(), List.of("pii")))))
                .containsExactly("digits: tag risk removed", "digits v1 has lost the tags pii");
    }

    @Test
    void two_regions_that_do_the_same_have_a_sentence_each() {
        var rollout = new RolloutId("01JDEMXAMP0000000000000000");
        assertThat(Words.of(List.of(new Event.PauseLifted(rollout, Town.AP, 0, new Cause.Text("fine")),
                new Event.PauseLifted(rollout, Town.US, 0, new Cause.Text("fine")))))
                .containsExactly("ap-south: a person ended the pause: fine", "us-east: a person ended the pause");
    }

    @Test
    void a_watch_that_the_next_rollout_ends_says_nothing_of_the_users() {
        Town town = Town.serving();
        town.advance(town.rollout(Town.V2), Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        town.rollout(Town.V3);
        assertThat(Words.of(town.last())).contains("ap-south: not known whether users recovered");
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker")
    void each_of_two_votes_that_end_together_has_its_result() {
        Town town = Town.serving();
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.does(Town.OPERATOR, new Command.CallRollbackVote(rollout, "doubts"));
        while (town.last().stream().noneMatch(Event.RollbackVoteSettled.class::isInstance)) {
            town.passes(500);
        }
        assertThat(Words.of(Stream.concat(town.last().stream(), town.last().stream()).toList()))
                .filteredOn("rollback vote: undecided"::equals).hasSize(2);
    }

    @Test
    void a_vote_that_keeps_the_version_says_why() {
        String veto = "veto of eu-west, which votes to keep the version";
        var kept = new Event.RollbackVoteSettled(new RollbackVoteId("01JDEMXAMP0000000000000000"),
                RollbackVote.Result.KEEP,
                new RollbackVote.Counts(2, 1, 0, 0, 2, Optional.empty(), new Cause.Text(veto)));
        assertThat(Words.of(kept)).contains("rollback vote: keep: " + veto);
    }

    @Test
    void the_pass_that_allows_promotion_differs_from_the_pass_before_it() {
        Town town = Town.serving();
        RolloutId rollout = town.rollout(Town.V2);
        town.advance(rollout, Town.AP);
        town.passed(rollout, Town.AP, false);
        assertThat(Words.of(town.last())).containsExactly("ap-south passed this step");
        town.passed(rollout, Town.AP, true);
        assertThat(Words.of(town.last()))
                .containsExactly("ap-south passed this step, and promotion needs no more evidence");
    }

    @Test
    void the_history_names_the_person_for_whom_a_service_asked() {
        Town town = Town.serving();
        town.does(new Actor("ci", Actor.Kind.SERVICE, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.of("ada"), Optional.empty()),
                new Command.RequestRollout(new RolloutId("01J00000000000000000000ADA"), Town.DIGITS, Town.V2, List.of(),
                        ""));
        assertThat(Words.of(town.last())).anyMatch(line -> line.contains("v2 requested by ada by ci"));
    }

    @Test
    void almost_three_hours_do_not_read_as_two() {
        assertThat(Stream.of(119, 179, 7_200, 10_799).map(Duration::ofSeconds).map(Words::duration))
                .containsExactly("119 s", "2 min 59 s", "2 h", "2 h 59 min");
    }

    @Test
    void an_emergency_rollback_is_named_once_in_each_line() {
        Town town = Town.serving();
        town.advance(town.rollout(Town.V2), Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(town.last().stream().flatMap(event -> Words.of(event).stream()))
                .anyMatch(line -> line.startsWith("ap-south rolled back: "))
                .noneMatch(line -> line.contains("back: rolled back"));
    }

    @Test
    void an_objection_that_two_events_give_is_not_cut_within_its_brackets() {
        var objection = new PolicySet.Objection(Town.EU, "spec.strategy", "50 % at first", "maxFirstWeight: 25 %");
        var vote = new PolicySet.PolicyVote(Town.US, false, List.of(objection), Town.signed(Town.US));

        assertThat(Words.ofEntry(List.of(new Event.CandidateVoted(2, vote),
                new Event.CandidateRejected(2, new Cause.Objected(Town.US, objection)))))
                .hasSize(2).allMatch(line -> line.endsWith("(maxFirstWeight: 25 %)"));
    }
}
