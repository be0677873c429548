package io.althing.pool;

import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.route.ArmKey;

/** What a gateway tells its observer, as data. A {@code request} is the number with which it began, or {@link #UNNUMBERED}. */
sealed interface Observed {
    /** Of a request outside rollouts, whose beginning nobody is told. */
    long UNNUMBERED = 0;

    /** @param weight the canary's at that gateway, in basis points */
    record Began(long request, ArmKey arm, String unit, int weight) implements Observed {}

    record Expected(long request, ArmKey arm, TrafficObserver.Expected open) implements Observed {}

    record Answered(long request, ArmKey arm, RequestOutcome outcome) implements Observed {}

    record Dropped(long request) implements Observed {}

    record Labelled(FeedbackSink.Feedback feedback) implements Observed {}
}
