package io.althing.telemetry.count;

/** Both arms of a rollout over the same stretch of time. */
public record ArmWindows(ArmWindow stable, ArmWindow canary) {
    /** Nothing seen on either side. */
    public static final ArmWindows EMPTY = new ArmWindows(ArmWindow.EMPTY, ArmWindow.EMPTY);
    /** So many more must have failed than were answered: single failures are their version's own. */
    private static final int MAJORITY = 3;
    /** Versions that fail alike differ by so much in about one check of a thousand. */
    private static final double BEYOND_CHANCE = StrictMath.log(1_000);

    /**
     * Users whom both versions failed have no values, which makes any two versions look alike: their outcomes count for the size of a step alone.
     * The users of both decide together. Else a small canary would keep its lucky checks, and stable those in which the canary had nobody.
     */
    public ArmWindows withoutOutage() {
        long users = stable.outcomes().entered() + canary.outcomes().entered();
        long answered = stable.answered() + canary.answered();
        boolean mostFailed = users - 2 * answered >= MAJORITY;
        return mostFailed && fit(stable) + fit(canary) - fit(answered, users) < BEYOND_CHANCE
                ? new ArmWindows(stable.withoutOutcomes(), canary.withoutOutcomes())
                : this;
    }

    private static double fit(ArmWindow arm) {
        return fit(arm.answered(), arm.outcomes().entered());
    }

    /** ln of the likelihood of these counts at their own rate. */
    private static double fit(long answered, long users) {
        return answered == 0 || answered == users
                ? 0
                : answered * StrictMath.log(answered / (double) users)
                        + (users - answered) * StrictMath.log1p(-answered / (double) users);
    }
}
