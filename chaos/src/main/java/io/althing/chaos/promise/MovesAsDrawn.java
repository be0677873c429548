package io.althing.chaos.promise;

import static io.althing.registry.Rollout.State.ABORTED;
import static io.althing.registry.Rollout.State.AWAITING_APPROVAL;
import static io.althing.registry.Rollout.State.MONITORING;
import static io.althing.registry.Rollout.State.PAUSED;
import static io.althing.registry.Rollout.State.RECOVERED;
import static io.althing.registry.Rollout.State.ROLLED_BACK;
import static io.althing.registry.Rollout.State.ROLLING_BACK;
import static io.althing.registry.Rollout.State.RUNNING;
import static io.althing.registry.Rollout.State.SUCCEEDED;
import static io.althing.registry.Rollout.State.SUCCEEDED_PARTLY;

import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A rollout changes its state only as docs/explain/rollouts.md says. */
public final class MovesAsDrawn implements Promise {
    private final Map<RolloutId, Rollout.State> states = new HashMap<>();

    /** The other states from which a rollout may come to this one. */
    public static List<Rollout.State> before(Rollout.State state) {
        return switch (state) {
            case AWAITING_APPROVAL -> List.of();
            case RUNNING -> List.of(AWAITING_APPROVAL, PAUSED);
            case PAUSED -> List.of(RUNNING, MONITORING);
            case MONITORING -> List.of(RUNNING, SUCCEEDED, SUCCEEDED_PARTLY);
            case SUCCEEDED, SUCCEEDED_PARTLY -> List.of(RUNNING, MONITORING);
            case ROLLING_BACK -> List.of(AWAITING_APPROVAL, RUNNING, PAUSED, MONITORING);
            case ROLLED_BACK -> List.of(ROLLING_BACK);
            case RECOVERED -> List.of(ROLLED_BACK);
            case ESCALATED ->
                List.of(RUNNING, MONITORING, SUCCEEDED, SUCCEEDED_PARTLY, ROLLING_BACK, ROLLED_BACK, RECOVERED,
                        ABORTED);
            case ABORTED -> List.of(AWAITING_APPROVAL, RUNNING, PAUSED, MONITORING, ROLLING_BACK);
        };
    }

    @Override
    public String name() {
        return "rollouts-move-as-drawn";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutRequested.class, e -> states.put(e.rollout(), e.state()));
        moment.each(Event.RolloutMoved.class, e -> {
            Rollout.State was = states.put(e.rollout(), e.state());
            // these may get a new cause
            boolean stays = was == e.state()
                    && List.of(PAUSED, ROLLING_BACK, ROLLED_BACK, Rollout.State.ESCALATED).contains(was);
            if (was != null && !stays && !before(e.state()).contains(was)) {
                wrong.accept("a rollout went from " + was + " to " + e.state());
            }
        });
    }
}
