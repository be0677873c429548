package io.althing.agent.analysis;

import io.althing.agent.blocker.Blocker;
import io.althing.agent.plan.AnalysisState;
import io.althing.registry.rules.RegionView;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows a step while it waits with its pass, or for a person's answer. Not thread-safe. */
final class StepWait {
    private Duration passedUntil = Duration.ZERO;
    /** The troubles that a person's answer covers. An agent that starts during a wait does not know what a person was told. */
    private Set<Blocker> covered = Set.of();
    private boolean waits = true;
    private boolean wasCurrent;
    /** Whether a question is open. Its answer covers what it said, also if that has gone and come again. */
    private boolean asked;
    /** The metrics that looked worse than allowed when the region asked. A region that was let go waits for no such metric. */
    private Set<String> doubtedBefore = Set.of();
    private boolean hadPass;
    private boolean lostPass;

    /** @param lostPass whether the step lost its pass before the agent started */
    StepWait(boolean lostPass) {
        this.hadPass = lostPass;
        this.lostPass = lostPass;
    }

    /** @param current false while the agent is cut off, and so cannot know whether its region has asked */
    void note(RegionView.Part part, boolean current, Duration stepLasted, Set<Blocker> troubles,
            Set<String> doubted) {
        passedUntil = part.part().stepPassed() ? stepLasted : passedUntil;
        hadPass |= part.part().stepPassed();
        lostPass = hadPass && !part.part().stepPassed();
        boolean asks = !part.part().stepPassed() && part.waivable().isPresent();
        if (!waits && part.part().stepPassed() && !wasCurrent) {
            covered = Set.of();
        } else if (!waits && current && (!asks || wasCurrent)) {
            covered = Set.copyOf(troubles);
        } else if (!(asks && asked)) {
            covered = covered.stream().filter(troubles::contains).collect(Collectors.toSet());
        }
        waits = asks || part.part().stepPassed();
        asked = asks;
        doubtedBefore = asks || !current ? doubtedBefore : doubted;
        wasCurrent = current;
    }

    boolean hadPass() {
        return hadPass;
    }

    boolean lostPass() {
        return lostPass;
    }

    /** @param doubtful whether one of the doubted metrics would hold the step up */
    AnalysisState.Waiting state(Set<Blocker> troubles, Set<String> doubted, boolean doubtful, AnalysisTime time) {
        return new AnalysisState.Waiting(passedUntil, !troubles.isEmpty(), doubtful,
                waits && (!covered.containsAll(troubles) || (asked && !doubtedBefore.containsAll(doubted))),
                time.waited(), time.awaitsFirstUser());
    }
}
