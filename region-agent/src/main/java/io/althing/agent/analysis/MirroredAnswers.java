package io.althing.agent.analysis;

import io.althing.registry.policy.MetricNames;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.Measured;
import java.util.Optional;

/** Of the users whose first request was mirrored, how many got answers that agree, and how many did not. */
record MirroredAnswers(long agree, long differ) {
    static final MirroredAnswers NONE = new MirroredAnswers(0, 0);
    /** If 3 answers in 10 differ, chance ever gives them such a lead in 2 of 10,000 rollouts. */
    private static final int LEAD = 10;

    MirroredAnswers plus(ArmWindow copies) {
        Optional<Measured> seen = copies.values().stream()
                .filter(values -> values.name().equals(MetricNames.AGREEMENT)).findFirst();
        return seen.map(values -> new MirroredAnswers(agree + values.yes(), differ + values.n() - values.yes()))
                .orElse(this);
    }

    /** For people; empty unless most differ. */
    Optional<String> mostDiffer() {
        return differ - agree >= LEAD
                ? Optional.of("most mirrored answers differ from the stable version's: those of " + differ + " of "
                        + (agree + differ) + " users")
                : Optional.empty();
    }
}
