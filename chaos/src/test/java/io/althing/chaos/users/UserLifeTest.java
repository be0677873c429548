package io.althing.chaos.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.QuietLogs;
import io.althing.registry.Rollout;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UserLifeTest {
    @BeforeAll
    static void quiet() {
        QuietLogs.logs();
    }

    @Test
    void a_seed_is_one_life_in_which_users_get_what_they_were_promised() {
        UserLife.Outcome life = UserLife.of(2, new Library());

        assertThat(life.breach()).as(life.plan().words()).isEmpty();
        assertThat(life.end()).isEqualTo(Rollout.State.SUCCEEDED);
        assertThat(UserLife.of(2, new Library())).isEqualTo(life);
    }

    @Test
    @Tag("long")
    void a_weight_that_changes_during_an_outage_of_both_versions_does_not_eject_the_canary() {
        UserLife.Outcome life = UserLife.of(921_000_063, new Library());

        assertThat(life.breach()).as(life.plan().words()).isEmpty();
    }

    @Test
    void a_canary_is_not_blamed_for_an_outage_of_both_versions_that_the_queue_of_stable_outlasts() {
        UserLife.Outcome life = UserLife.of(921_000_048, new Library());

        assertThat(life.end()).as(life.plan().words()).isEqualTo(Rollout.State.SUCCEEDED);
    }

    @Test
    @Tag("long")
    void users_who_ask_again_after_a_failure_do_not_make_a_canary_look_worse_in_a_surge() {
        UserLife.Outcome life = UserLife.of(940_000_184, new Library());

        assertThat(life.end()).as("the operator ends it: %s", life.plan().words()).isEqualTo(Rollout.State.ABORTED);
    }
}
