package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.route.TrafficSplit.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ArrivalOrderTest {
    private final List<String> counted = new ArrayList<>();
    private long now;
    private final ArrivalOrder order = new ArrivalOrder(() -> now);

    private ArmObserver begins(String unit) {
        return order.begins(unit, request -> counted.add(request.requestId()));
    }

    private static RequestOutcome answer(String id, String unit) {
        return new RequestOutcome(id, unit, Cause.BUCKET, false, 1, Optional.empty(), Optional.empty(),
                Optional.empty());
    }

    @Test
    void a_request_waits_for_the_earlier_ones_of_its_own_user_only() {
        ArmObserver first = begins("ann");
        begins("ann").answered(answer("second", "ann"));
        begins("bob").answered(answer("other", "bob"));
        first.answered(answer("first", "ann"));
        assertThat(counted).containsExactly("other", "first", "second");
    }

    @Test
    void a_request_that_is_not_counted_holds_up_no_other() {
        ArmObserver first = begins("ann");
        begins("ann").answered(answer("second", "ann"));
        first.dropped();
        assertThat(counted).containsExactly("second");
    }

    @Test
    void a_request_that_outlasts_every_time_limit_holds_up_no_other_and_still_counts() {
        ArmObserver first = begins("ann");
        now += Duration.ofMinutes(3).toNanos();
        begins("ann").answered(answer("second", "ann"));
        first.answered(answer("first", "ann"));
        assertThat(counted).containsExactly("second", "first");
    }

    @Test
    void only_a_bounded_number_of_requests_waits_and_none_is_lost() {
        ArmObserver first = begins("ann");
        for (int each = 0; each < 11_000; each++) {
            begins("ann").answered(answer("later", "ann"));
        }
        assertThat(counted).hasSizeGreaterThan(1_000);
        first.answered(answer("first", "ann"));
        assertThat(counted).hasSize(11_001);
    }
}
