package io.althing.agent;

import java.util.Optional;

/**
 * A step and its weight; unless an earlier build wrote it, how much of its pause is over, who has ceased to report and what holds it up.
 *
 * @param lostPass present if the step had passed before it was held up
 * @param waitedMillis how old the step is, if it still waits for the first user of a version
 * @param unanswered present if the canary has answered nobody in the step
 */
record RunningStep(int step, int weightBasisPoints, Optional<Long> watchedMillis, Optional<Absence.Gaps> absent,
        Optional<Hindrances.Kept> hindered, Optional<Boolean> lostPass, Optional<Long> waitedMillis,
        Optional<Boolean> unanswered) {}
