package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.telemetry.count.ArmWindows;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is judged of the users who give up while their version works on their request, or find no room. */
class PausedVersionsTest {
    private static final Duration PAUSE = Duration.ofSeconds(4);

    private final JudgedUsers users = new JudgedUsers(
            "{canary: {steps: [{setWeight: 10}, {pause: {}}, {setWeight: 100}]}}",
            "{name: value, kind: mean, cap: 10, bad: decrease, labelWindow: 1m}");
    private int named;

    PausedVersionsTest() {
        users.step(0, 1_000);
    }

    private List<String> of(boolean canary, int count) {
        return Stream.generate(() -> "user-" + named++).filter(user -> users.onCanary(user) == canary).limit(count)
                .toList();
    }

    private void giveUp(List<String> some, boolean queued) {
        some.forEach(user -> users.givesUp(user, PAUSE, queued));
    }

    private List<Long> judgedOfStableAndCanary() {
        ArmWindows counted = users.counted();
        return List.of(counted.stable().outcomes().entered(), counted.canary().outcomes().entered());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_pause_that_only_stable_has_a_queue_in_counts_against_neither_version(boolean queueEndsFirst) {
        giveUp(of(false, queueEndsFirst ? 116 : 0), true);
        giveUp(of(false, 64), false);
        giveUp(of(true, 20), false);
        giveUp(of(false, queueEndsFirst ? 0 : 116), true);

        assertThat(judgedOfStableAndCanary()).containsExactly(0L, 0L);
    }

    @Test
    void a_canary_that_loses_more_than_twice_the_share_of_stable_in_a_pause_answers_for_the_rest() {
        giveUp(of(true, 20), false);
        giveUp(of(false, 46), true);

        assertThat(judgedOfStableAndCanary()).containsExactly(0L, 10L);
    }

    @Test
    void who_finds_a_version_too_slow_is_judged_although_stable_has_a_queue_before_and_afterwards() {
        giveUp(of(false, 100), true);
        users.passes(PAUSE.multipliedBy(2));
        giveUp(of(false, 9), false);
        giveUp(of(true, 2), false);
        users.passes(PAUSE.multipliedBy(2));
        giveUp(of(false, 100), true);

        assertThat(judgedOfStableAndCanary()).containsExactly(9L, 2L);
    }

    @Test
    void a_slow_request_counts_for_either_version_although_callers_give_up_behind_it() {
        for (boolean canary : List.of(false, true)) {
            users.passes(PAUSE.multipliedBy(2));
            giveUp(of(canary, 1), false);
            of(canary, canary ? 1 : 9).forEach(user -> users.givesUp(user, PAUSE.dividedBy(2), true));
        }

        assertThat(judgedOfStableAndCanary()).containsExactly(1L, 1L);
    }

    @Test
    void a_rate_limit_that_turns_a_few_away_hides_no_canary_that_is_too_slow_more_often() {
        for (int second = 0; second < 70; second++) {
            users.passes(Duration.ofSeconds(1));
            users.askInVain(of(false, 1).getFirst(), false);
            users.passes(Duration.ofMillis(1));
            giveUp(of(false, 9), false);
            giveUp(of(true, 2), false);
        }

        assertThat(judgedOfStableAndCanary()).satisfies(judged -> {
            assertThat(judged.getFirst()).isEqualTo(9 * 70);
            assertThat(judged.getLast()).isGreaterThan(2 * 70 - 10);
        });
    }

    @Test
    void who_is_held_before_a_long_queue_forms_counts_against_neither_version() {
        giveUp(of(false, 64), false);
        giveUp(of(true, 7), false);
        of(false, 64).forEach(user -> users.givesUp(user, PAUSE.dividedBy(2), true));

        assertThat(judgedOfStableAndCanary()).containsExactly(0L, 0L);
    }

    @Test
    void a_pause_that_gives_a_large_canary_the_longer_queue_costs_neither_version_labels() {
        users.step(2, 9_000);
        giveUp(of(false, 8), false);
        giveUp(of(true, 8), false);
        of(true, 100).forEach(user -> users.givesUp(user, PAUSE.dividedBy(2), true));
        of(false, 4).forEach(user -> users.givesUp(user, PAUSE.dividedBy(2), true));

        ArmWindows counted = users.counted();
        assertThat(List.of(counted.stable().labels().entered(), counted.canary().labels().entered()))
                .containsExactly(0L, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void who_signed_up_while_stable_turned_others_away_does_not_count_against_the_canary(boolean returnInNextStep) {
        List<String> stable = of(false, 18);
        List<String> canary = of(true, 2);
        stable.forEach(user -> users.askInVain(user, false));
        canary.forEach(user -> users.value(users.ask(user), 1));
        users.counted();
        if (returnInNextStep) {
            users.step(2, 1_000);
        }

        stable.forEach(user -> users.value(users.ask(user), 1));
        canary.forEach(users::ask);

        assertThat(judgedOfStableAndCanary()).containsExactly(0L, 0L);
    }

    @Test
    void who_had_an_answer_while_only_the_canary_was_busy_is_judged_by_the_next_visit() {
        List<String> both = Stream.concat(of(true, 2).stream(), of(false, 18).stream()).toList();
        both.forEach(user -> users.ask(user, 10, !users.onCanary(user)));
        users.counted();

        both.forEach(users::ask);

        assertThat(judgedOfStableAndCanary()).containsExactly(18L, 2L);
    }

    @Test
    void users_who_prove_nothing_new_take_no_excuse_from_those_who_do() {
        List<String> regulars = of(true, 40);
        regulars.forEach(users::ask);
        users.counted();
        users.step(2, 2_500);

        giveUp(of(true, 10), true);
        giveUp(regulars, true);
        of(false, 30).forEach(user -> users.askInVain(user, false));

        assertThat(judgedOfStableAndCanary()).containsExactly(0L, 0L);
    }
}
