package io.althing.chaos.promise;

import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** No region gets more of a version while the regions vote on its rollback, nor while a person has yet to decide. */
final class NoStepWhileHalted implements Promise {
    private final Map<RollbackVoteId, RolloutId> open = new HashMap<>();
    private final Set<RolloutId> paused = new HashSet<>();

    @Override
    public String name() {
        return "no-step-while-a-vote-is-open-or-a-person-decides";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        for (Event event : moment.events()) {
            if (event instanceof Event.RollbackVoteOpened e) {
                open.put(e.rollbackVote(), e.rollout());
            } else if (event instanceof Event.RollbackVoteSettled e) {
                open.remove(e.rollbackVote());
            } else if (event instanceof Event.RolloutMoved e) {
                paused.remove(e.rollout());
                if (e.state() == Rollout.State.PAUSED || e.state() == Rollout.State.AWAITING_APPROVAL) {
                    paused.add(e.rollout());
                }
            } else if (event instanceof Event.RegionAdvanced e
                    && (open.containsValue(e.rollout()) || paused.contains(e.rollout()))) {
                wrong.accept(e.region() + " went on by " + moment.action() + " while "
                        + (paused.contains(e.rollout()) ? "the rollout was paused" : "a rollback vote was open"));
            }
        }
    }
}
