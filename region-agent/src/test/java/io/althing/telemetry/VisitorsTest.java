package io.althing.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.count.Visits;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class VisitorsTest {
    private final Visitors visitors = new Visitors();

    private void turn(String user, boolean broken) {
        visitors.came(new RequestOutcome("id", user, TrafficSplit.Cause.BUCKET, broken, 1,
                Optional.of(new VersionId("v2")).filter(_ -> !broken), Optional.empty(), Optional.empty(),
                RequestMetrics.NONE,
                new RequestOutcome.Part(true, 0, Optional.empty(), false, false, false, OptionalLong.empty(), broken)),
                false);
    }

    @Test
    void a_stream_that_breaks_in_any_turn_fails_its_user_once() {
        turn("ann", false);
        turn("ann", true);
        turn("ann", true);
        turn("bob", true);
        turn("bob", true);
        turn("cy", false);

        assertThat(visitors.drain()).isEqualTo(new Visits.Count(3, 0, 0, 0, 2, 0));
    }
}
