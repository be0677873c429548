package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.time.Duration;
import java.util.Optional;

/** What a metrics server's answers about one rollout are worth. It answers also when it gets no samples, and its samples lag. Not thread-safe. */
public final class Scrapes {
    private final Duration delay;
    private final boolean reported;
    private final Lag canary = new Lag();
    private final Lag stable = new Lag();
    private boolean hadRequests;
    private boolean hadSeries;
    private boolean gone;
    private boolean mixed;
    private long stepBegan;
    private Optional<AgentTime> firstOfStep = Optional.empty();

    /** Whether the server counts the answers that the agent sees of one version. */
    private final class Lag {
        private boolean grew;
        private boolean grewBefore;
        /** Whether the server has counted none since the agent restarted. */
        private boolean awaited;
        /** The first check with answers since the server last counted any. */
        private Optional<AgentTime> answeredAt = Optional.empty();
        private boolean overdue;

        void counted(long requests) {
            grew = requests > 0;
            awaited &= !grew;
        }

        void came(Visits.Count users, AgentTime now) {
            boolean mayBeCounted = reported && grewBefore;
            grewBefore = grew;
            if (grew) {
                answeredAt = Optional.empty();
            } else if (answeredAt.isEmpty() && !mayBeCounted && users.arrivals() > users.unanswered()) {
                answeredAt = Optional.of(now);
            }
            overdue = answeredAt.filter(at -> now.since(at.nanos()).compareTo(PrometheusSource.LATEST.plus(delay)) >= 0)
                    .isPresent();
        }
    }

    /**
     * @param delay how old the counters are that the server is asked for
     * @param reported whether the agent learns of answers from a router, which may report them a check after the server has counted them
     */
    public Scrapes(Duration delay, boolean reported) {
        this.delay = delay;
        this.reported = reported;
    }

    /** The canary had requests before the agent started. */
    void resumed() {
        canary.awaited = true;
        stable.awaited = true;
    }

    public void newStep(AgentTime now) {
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
    public ArmWindows counted(ArmWindows answer, boolean series, AgentTime askedAt) {
        canary.counted(answer.canary().requests());
        stable.counted(answer.stable().requests());
        hadRequests |= canary.grew;
        gone = hadRequests && !series;
        boolean scraped = series && (!hadSeries || canary.grew || stable.grew);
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

    /**
     * Takes in who came in a check, by the agent's own count; after {@link #counted}.
     *
     * @param canaryAlone whether the canary has all users, so that no request of the stable version can end a wait
     */
    void came(Visits visits, boolean canaryAlone, AgentTime now) {
        canary.came(visits.canary(), now);
        if (canaryAlone) {
            stable.answeredAt = Optional.empty();
        }
        stable.came(canaryAlone ? Visits.Count.NONE : visits.stable(), now);
    }

    /** Why a version may have had requests that were not counted; empty if nothing says so. */
    Optional<String> missing() {
        if (gone || canary.overdue || stable.overdue) {
            return Optional.of("Prometheus " + (gone ? "has no series of" : "has not counted")
                    + (gone || canary.overdue ? " the canary's" : " the stable version's")
                    + " latest requests; check that it still gets their samples");
        }
        return canary.awaited || (stable.awaited && stable.answeredAt.isPresent())
                ? Optional.of("Prometheus has counted no request of the "
                        + (canary.awaited ? "canary" : "stable version") + " since the agent started")
                : Optional.empty();
    }
}
