package io.althing.chaos.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.chaos.sim.promise.Breaches;
import io.althing.chaos.sim.time.Agenda;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.FeedbackSink.Key.ByUnit;
import io.althing.serving.route.ActualWeights;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccountTest {
    private static final ModelName DIGITS = new ModelName("digits");
    private static final CanaryShare TENTH = new CanaryShare(new RolloutId("01JDQY6M4T3V8Z5K2N7P9R1WXA"),
            new VersionId("v2"), 1_000, "s");

    private final Agenda agenda = new Agenda();
    private final Breaches breaches = new Breaches(agenda);
    private CanaryShare share = TENTH;
    private final Account account = new Account(agenda, DIGITS, breaches,
            () -> Optional.of(new ActualWeights(DIGITS, 1, Optional.of(new VersionId("v1")), Optional.of(share),
                    Optional.empty())));

    private void buys(User user) {
        comes(user);
        account.told(account.begins(user),
                new Feedback(DIGITS, new ByUnit(user.name), Optional.empty(), Map.of("revenue", 1.0)), Fate.JOINED);
    }

    private void comes(User user) {
        account.ended(account.begins(user), new Call.Answer(200, Optional.of("v2"), Optional.of("canary"),
                Optional.empty(), Optional.empty(), 7));
    }

    private void answered(int times, int status, String arm, Optional<String> fallback) {
        for (int i = 0; i < times; i++) {
            account.ended(account.begins(new User(arm + i, true, false, 0)),
                    new Call.Answer(status, Optional.of("v1"), Optional.of(arm), fallback, Optional.empty(), 7));
        }
    }

    @Test
    void five_failures_in_a_row_may_eject_a_canary() {
        answered(5, 200, "canary", Optional.of("failed"));
        answered(1, 200, "canary", Optional.of("ejected"));
        assertThat(breaches.first()).isEmpty();
    }

    @Test
    void requests_that_stable_fails_as_well_may_not_eject_a_canary() {
        answered(5, 500, "canary", Optional.empty());
        answered(1, 200, "canary", Optional.of("ejected"));
        assertThat(breaches.first().orElseThrow().promise()).isEqualTo("only-its-own-failures-eject-a-canary");
    }

    @Test
    void whom_the_canary_had_no_time_for_is_an_arrival_only() {
        answered(10, 200, "canary", Optional.of("overloaded"));
        assertThat(account.seen(share)).isEqualTo(new Account.Seen(0, 0, 0, 0));
    }

    @Test
    void what_users_buy_who_came_in_an_earlier_step_need_not_be_evidence() {
        var ada = new User("ada", true, false, 0);
        comes(ada);
        share = TENTH.at(2_000);
        buys(ada);
        buys(new User("bob", true, false, 0));

        assertThat(account.seen(share).bought()).isEqualTo(1);
        assertThat(account.seen(share).now()).isEqualTo(2);
        assertThat(breaches.first()).isEmpty();
    }
}
