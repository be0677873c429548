package io.althing.agent.analysis;

import io.althing.agent.blocker.FirstKept;
import io.althing.agent.blocker.StepBlockers;
import java.util.Optional;

/**
 * A step and its weight; unless an earlier build wrote it, how much of its pause is over, who has ceased to report and what holds it up.
 *
 * @param hindered takes the place of {@code blocked} in the files of release 0.1.0
 * @param lostPass present if the step had passed before it was held up
 * @param waitedMillis how old the step is, if it still waits for the first user of a version
 * @param unanswered present if the canary has answered nobody in the step
 */
record RunningStep(int step, int weightBasisPoints, Optional<Long> watchedMillis, Optional<Absence.Gaps> absent,
        Optional<StepBlockers.Kept> blocked, Optional<FirstKept> hindered, Optional<Boolean> lostPass,
        Optional<Long> waitedMillis,
        Optional<Boolean> unanswered) {
    Optional<StepBlockers.Kept> blockers() {
        return blocked.or(() -> hindered.map(FirstKept::converted));
    }
}
