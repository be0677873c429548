package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.telemetry.ArmWindows;
import io.althing.telemetry.Visits;
import java.time.Duration;
import java.util.Optional;

/** What a metrics server's answers about one rollout are worth. It answers also when it gets no samples, and its samples lag. Not thread-safe. */
final class Scrapes {
    /** More than Prometheus' default time between two scrapes. */
    static final Duration LATEST = Duration.ofSeconds(90);

    private final Duration delay;
    private boolean hadRequests;
    private boolean hadSeries;
    private boolean awaited;
    private boolean gone;
    private boolean grew;
    /** The first check with answers of the canary since the server last counted any. */
    private Optional<AgentTime> answeredAt = Optional.empty();
    private boolean overdue;
    private boolean mixed;
    private long stepBegan;
    private Optional<AgentTime> firstOfStep = Optional.empty();

    /** @param delay how old the counters are that the server is asked for */
    Scrapes(Duration delay) {
        this.delay = delay;
    }

    /** The canary had requests before the agent started. */
    void resumed() {
        awaited = true;
    }

    void newStep(AgentTime now) {
        stepBegan = now.nanos();
        mixed = true;
        firstOfStep = Optional.empty();
    }

    /**
     * Takes in an answer, and gives what counts of it. Requests of two weights are left out: a fault of both versions under one weight would count
     * against the version that had the larger share then. Before the first step the weight was 0.
     *
     * @param series whether the answer had any series of the canary's requests
     */
    ArmWindows counted(ArmWindows answer, boolean series, AgentTime askedAt) {
        grew = answer.canary().requests() > 0;
        hadRequests |= grew;
        awaited &= !grew;
        gone = hadRequests && !series;
        boolean scraped = series && (!hadSeries || grew || answer.stable().requests() > 0);
        hadSeries |= series;
        if (!mixed) {
            return answer;
        }
        if (askedAt.since(stepBegan).isNegative()) {
            return ArmWindows.EMPTY;
        }
        AgentTime first = firstOfStep.orElse(askedAt);
        firstOfStep = Optional.of(first);
        mixed = askedAt.since(first.nanos()).compareTo(delay) < 0 || !scraped;
        return ArmWindows.EMPTY;
    }

    /** Takes in who came to the canary in a check, by the agent's own count; after {@link #counted}. */
    void came(Visits.Count canary, AgentTime now) {
        if (grew) {
            answeredAt = Optional.empty();
        } else if (answeredAt.isEmpty() && canary.arrivals() > canary.unanswered()) {
            answeredAt = Optional.of(now);
        }
        overdue = answeredAt.filter(at -> now.since(at.nanos()).compareTo(LATEST.plus(delay)) >= 0).isPresent();
    }

    /** Why the canary may have had requests that were not counted; empty if nothing says so. */
    Optional<String> missing() {
        if (gone || overdue) {
            return Optional.of("Prometheus " + (gone ? "has no series of" : "has not counted")
                    + " the canary's latest requests; check that it still gets their samples");
        }
        return awaited
                ? Optional.of("Prometheus has counted no request of the canary since the agent started")
                : Optional.empty();
    }
}
