package io.althing.agent;

import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The models that the agent plans for. A model gets attention when the view or the agent has news of it, and loses it once a plan has found it at rest and
 * the next pass has seen it so. Segments and their main models are planned together, so they are always shown. Only on the agent's own thread.
 */
final class Attention {
    private final Set<ModelName> awake = new HashSet<>();
    /** Those of them that the last plan found at rest. */
    private final Set<ModelName> resting = new HashSet<>();
    private Optional<RegionView> whole = Optional.empty();
    private Optional<Focus> focus = Optional.empty();

    /** @param view has these models alone */
    record Focus(Set<ModelName> models, RegionView view) {}

    void wake(ModelName model) {
        resting.remove(model);
        if (awake.add(model)) {
            focus = Optional.empty();
        }
    }

    /** What is to be looked at in the newest view. */
    @SuppressWarnings("ReferenceEquality") // spares the comparison, nothing else
    Focus on(RegionView view) {
        if (whole.filter(seen -> seen == view).isEmpty()) {
            whole.map(view::differences).orElseGet(() -> view.byModel().keySet()).forEach(this::wake);
            view.rollbackVotes().forEach(vote -> wake(vote.rollbackVote().model()));
            whole = Optional.of(view);
            focus = Optional.empty();
        }
        if (focus.isEmpty()) {
            Set<ModelName> models = new HashSet<>(awake);
            view.segments()
                    .forEach(seen -> Collections.addAll(models, seen.segment().model(), seen.segment().servedBy()));
            focus = Optional.of(new Focus(models, view.only(models)));
        }
        return focus.get();
    }

    /** @param found by the latest plan */
    void atRest(Set<ModelName> found) {
        resting.clear();
        resting.addAll(found);
    }

    /** Lets go of the models at rest. */
    void narrow() {
        if (awake.removeAll(resting)) {
            focus = Optional.empty();
        }
        resting.clear();
    }

    int size() {
        return awake.size();
    }
}
