package io.althing.agent;

import io.althing.agent.plan.AnalysisState;
import io.althing.registry.rules.RegionView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Follows a step while it waits with its pass, or for a person's answer. Not thread-safe. */
final class StepWait {
    private Duration passedUntil = Duration.ZERO;
    private Duration stoodByUntil = Duration.ZERO;
    /** An agent that starts during a wait does not know what a person was told. */
    private Condition best = Condition.SOUND;
    /** An answer covers what the question said, also if that has gone and come again. */
    private boolean asked;
    /** The metrics that looked worse than allowed when the region asked. A region that was let go waits for no such metric. */
    private Set<String> doubtedBefore = Set.of();
    private boolean hadPass;
    private boolean lostPass;

    /** How the canary does, from good to bad. */
    enum Condition {
        SOUND, BLOCKED, OVERLOADED,
        /** It turns more than a tenth of its users away. */
        BADLY_OVERLOADED,
        /** It turns most of them away. */
        SWAMPED,
        /** It fails for most of its users. */
        FAILING;

        boolean overloaded() {
            return this == OVERLOADED || this == BADLY_OVERLOADED || this == SWAMPED;
        }
    }

    /** @param lostPass whether the step lost its pass before the agent started */
    StepWait(boolean lostPass) {
        this.hadPass = lostPass;
        this.lostPass = lostPass;
    }

    /** @param now empty if the agent cannot tell */
    void note(RegionView.Part part, boolean leads, Duration stepLasted, Supplier<Optional<Condition>> now,
            Set<String> doubted) {
        stoodByUntil = leads ? stoodByUntil : stepLasted;
        passedUntil = part.part().stepPassed() ? stepLasted : passedUntil;
        hadPass |= part.part().stepPassed();
        lostPass = hadPass && !part.part().stepPassed();
        boolean asks = !part.part().stepPassed() && part.waivable().isPresent();
        if (!part.part().stepPassed() && !asks) {
            best = Condition.FAILING;
        } else if (best != Condition.SOUND && !(asks && asked)) {
            // a question about missing numbers covers nothing else, and numbers that go missing later end no trouble
            best = Collections.min(List.of(best, now.get().orElse(asks ? Condition.SOUND : Condition.BLOCKED)));
        }
        asked = asks;
        doubtedBefore = asks ? doubtedBefore : doubted;
    }

    boolean hadPass() {
        return hadPass;
    }

    boolean lostPass() {
        return lostPass;
    }

    /** @param doubtful whether one of the doubted metrics would hold the step up */
    AnalysisState.Waiting state(Optional<Condition> known, Set<String> doubted, boolean doubtful) {
        Condition now = known.orElse(Condition.SOUND);
        boolean notAskedAbout = !doubtedBefore.containsAll(doubted) || (best == Condition.FAILING && now.overloaded());
        return new AnalysisState.Waiting(passedUntil, now != Condition.SOUND, doubtful,
                now.compareTo(best) > 0 || (asked && notAskedAbout), stoodByUntil);
    }
}
