package io.althing.agent.analysis;

import io.althing.agent.plan.AgentTime;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.StepStart;
import io.althing.registry.policy.RegionPolicy;
import java.time.Duration;

/** The weight that the agent chooses by what the checks showed; in whole percents, since many routers know no finer. Not thread-safe. */
final class BanditWeight {
    private final CanaryAnalysis analysis;
    private final Duration interval;
    private int chosen = StepStart.FULL / 2;
    private long chosenAt;

    BanditWeight(CanaryAnalysis analysis, Duration interval) {
        this.analysis = analysis;
        this.interval = interval;
    }

    /** In basis points. */
    int chosen() {
        return chosen;
    }

    void choose(RegionPolicy.Step.Explore step, AgentTime now) {
        chosenAt = now.nanos();
        chosen = StepStart.FULL / 100 * (int) Math.round(100 * analysis.better(step.metric()));
    }

    void chooseIfDue(RegionPolicy.Step.Explore step, AgentTime now) {
        if (now.since(chosenAt).compareTo(interval) >= 0) {
            choose(step, now);
        }
    }
}
