package io.althing.telemetry.count;

import java.util.Optional;

/**
 * Who came to each version between two checks, by the first request in that time: regular users count in every check. No evidence.
 *
 * @param canaryInStep the canary's users since the step began, each once, by the request that counts
 * @param canaryVisits the same users, once in each of the step's checks
 * @param unvalued those of them who are no evidence for business metrics, if they outnumber the rollout's users who are
 * @param crossed in this step
 * @param sinceRestart if the counts repeat visits from before a restart, the others alone
 */
public record Visits(Count stable, Count canary, Count canaryInStep, Count canaryVisits,
        Optional<Unvalued> unvalued, Crossed crossed, Optional<Visits> sinceRestart) {
    public static final Visits NONE = new Visits(Count.NONE, Count.NONE);

    /** Where nothing is known of the step. */
    public Visits(Count stable, Count canary) {
        this(stable, canary, Count.NONE, canary, Optional.empty(), new Crossed(0, 0, false), Optional.empty());
    }

    /**
     * So many users had a {@link HeadStart}.
     *
     * @param others the users of the same step who are evidence, of the version that has fewer
     */
    public record Unvalued(long users, long others) {}

    /**
     * Of so many users of one version, how many got the other one, too, from a router of the user's own.
     *
     * @param copies whether the step is mirrored; then it is of so many copies, how many were reported after stable's answer
     */
    public record Crossed(long users, long both, boolean copies) {}

    /**
     * Who came.
     *
     * @param unanswered how many of them their version did not answer though nobody blames it
     * @param replaced how many count although they had the other version's answer, since their own was late or failed
     * @param excused how many of the unanswered their version failed while the other had trouble, too
     * @param failed how many their version failed, and is to blame for it; a restart forgets them
     * @param lost how many of those had no version's answer from the agent's gateway
     */
    public record Count(long arrivals, long unanswered, long replaced, long excused, long failed, long lost) {
        public static final Count NONE = new Count(0, 0);

        /** A count that does not tell for whom the version is to blame. */
        public Count(long arrivals, long unanswered, long replaced, long excused) {
            this(arrivals, unanswered, replaced, excused, 0, 0);
        }

        /** A count in which no answer was late or failed. */
        public Count(long arrivals, long unanswered) {
            this(arrivals, unanswered, 0, 0);
        }

        public Count plus(Count other) {
            return new Count(arrivals + other.arrivals, Math.max(0, unanswered + other.unanswered),
                    replaced + other.replaced, excused + other.excused, failed + other.failed, lost + other.lost);
        }
    }

    /** Of those alone who came for the first time in their step. */
    public static Visits of(ArmWindows check) {
        return new Visits(count(check.stable()), count(check.canary()));
    }

    private static Count count(ArmWindow arm) {
        return new Count(arm.arrivals(), arm.arrivals() - arm.requests());
    }
}
