package io.althing.agent;

import io.althing.agent.plan.AnalysisState;
import io.althing.registry.rules.RegionView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Follows a step while it waits with its pass, or for a person's answer. Not thread-safe. */
final class StepWait {
    private Duration passedUntil = Duration.ZERO;
    private Duration stoodByUntil = Duration.ZERO;
    /** An agent that starts during a wait does not know what a person was told. */
    private Condition best = Condition.SOUND;
    /** An answer covers what the question said, also if that has gone and come again. */
    private boolean asked;
    private boolean hadPass;
    private boolean lostPass;

    /** How the canary does, from good to bad. */
    enum Condition {
        SOUND,
        /** A metric looks worse than allowed. That outdates a question, while a region that was let go does not wait for it. */
        DOUBTED, BLOCKED, OVERLOADED,
        /** It turns more than a tenth of its users away. */
        BADLY_OVERLOADED,
        /** It fails for most of its users, or turns them away. */
        FAILING
    }

    /** @param lostPass whether the step lost its pass before the agent started */
    StepWait(boolean lostPass) {
        this.hadPass = lostPass;
        this.lostPass = lostPass;
    }

    /** @param now empty if the agent cannot tell */
    void note(RegionView.Part part, boolean leads, Duration stepLasted, Supplier<Optional<Condition>> now) {
        stoodByUntil = leads ? stoodByUntil : stepLasted;
        passedUntil = part.part().stepPassed() ? stepLasted : passedUntil;
        hadPass |= part.part().stepPassed();
        lostPass = hadPass && !part.part().stepPassed();
        boolean asks = !part.part().stepPassed() && part.waivable().isPresent();
        if (!part.part().stepPassed() && !asks) {
            best = Condition.FAILING;
        } else if (best != Condition.SOUND && !(asks && asked)) {
            best = Collections.min(List.of(best, now.get().orElse(Condition.BLOCKED)));
        }
        asked = asks;
    }

    boolean hadPass() {
        return hadPass;
    }

    boolean lostPass() {
        return lostPass;
    }

    AnalysisState.Waiting state(Optional<Condition> known) {
        Condition now = known.orElse(Condition.SOUND);
        boolean blocked = now.compareTo(Condition.BLOCKED) >= 0;
        return new AnalysisState.Waiting(passedUntil, blocked, now.compareTo(best) > 0 && (blocked || asked),
                stoodByUntil);
    }
}
