package io.althing.registry;

/**
 * The state of one region in one rollout. {@link RegionRollout} stores it, in the flat form that the API and the agents read.
 *
 * <p>A region goes from {@link Waiting} through steps of {@link Canary} and a {@link Monitoring} to {@link Promoted}, and may skip those between. From any of
 * them it may go to {@link Left}, which is final.
 */
public sealed interface Part {
    /** @param validated whether the version has shown what the policy requires before any traffic */
    record Waiting(boolean validated) implements Part {}

    /** The region serves the version, or is meant to. */
    sealed interface Serving extends Part {
        Step step();
    }

    record Canary(Step step) implements Serving {}

    /** The version has all traffic but the holdback, and may still fail. */
    record Monitoring(Step step) implements Serving {}

    /** The version is the region's stable one. */
    record Promoted(Step step) implements Serving {}

    /** @param gradual whether the version leaves the region in steps */
    record Left(Cause cause, boolean gradual, RegionRollout.Recovery recovery) implements Part {}

    /**
     * @param number index into the policy's steps
     * @param since agreed time at which the step was entered, milliseconds
     * @param passed whether the region's analysis allows the next step
     * @param lifted whether a person has ended the pause that has no duration
     */
    record Step(int number, int basisPoints, long since, boolean passed, boolean lifted) {
        /** One that has just been entered. */
        public Step(int number, int basisPoints, long since) {
            this(number, basisPoints, since, false, false);
        }
    }
}
