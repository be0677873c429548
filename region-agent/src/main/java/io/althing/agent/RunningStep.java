package io.althing.agent;

import java.util.Optional;

/** A step and its weight; unless an earlier build wrote it, how much of its pause is over, who has ceased to report, what holds it up and whether it has lost its pass. */
record RunningStep(int step, int weightBasisPoints, Optional<Long> watchedMillis, Optional<Absence.Gaps> absent,
        Optional<Hindrances.Kept> hindered, Optional<Boolean> lostPass) {}
