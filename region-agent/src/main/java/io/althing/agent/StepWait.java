package io.althing.agent;

import io.althing.agent.plan.AnalysisState.AnalysisResult;
import io.althing.agent.plan.AnalysisState.Health;
import io.althing.agent.plan.AnalysisState;
import io.althing.registry.rules.RegionView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Follows a step while it waits with its pass, or for a person's answer. Not thread-safe. */
final class StepWait {
    private Duration passedUntil = Duration.ZERO;
    private Condition best = Condition.FAILING;

    /** From good to bad. */
    private enum Condition {
        SOUND, BLOCKED, FAILING;

        static Condition of(AnalysisResult result, Health health) {
            if (health.compareTo(Health.SUSPECTED) >= 0) {
                return FAILING;
            }
            return result == AnalysisResult.PARTIAL ? BLOCKED : SOUND;
        }
    }

    void note(RegionView.Part part, Duration stepLasted, Supplier<AnalysisResult> result, Health health) {
        passedUntil = part.part().stepPassed() ? stepLasted : passedUntil;
        if (!part.part().stepPassed() && part.asked().isEmpty()) {
            best = Condition.FAILING;
        } else if (best != Condition.SOUND && result.get() != AnalysisResult.NONE) {
            best = Collections.min(List.of(best, Condition.of(result.get(), health)));
        }
    }

    AnalysisState.Waiting state(AnalysisResult result, Health health) {
        Condition now = Condition.of(result, health);
        return new AnalysisState.Waiting(passedUntil, now != Condition.SOUND, now.compareTo(best) > 0);
    }
}
