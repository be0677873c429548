package io.althing.console.rollout;

import io.althing.page.Words;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.StepGates;
import java.time.Instant;
import java.util.List;

/**
 * A rollout with the word for its state. The registry calls it running while a freeze holds it, and succeeded after its version was rolled back.
 *
 * @param label that word
 */
public record Labelled(Rollout rollout, String label) {
    public static Labelled of(RegistryState state, Rollout rollout) {
        boolean succeeded = rollout.state() == Rollout.State.SUCCEEDED
                || rollout.state() == Rollout.State.SUCCEEDED_PARTLY;
        if (succeeded && RolloutList.quarantine(state, rollout).isPresent() && !Targets.named(state, rollout)) {
            return new Labelled(rollout, Words.of(Rollout.State.ROLLED_BACK));
        }
        if (rollout.state() != Rollout.State.RUNNING) {
            return new Labelled(rollout, Words.of(rollout.state()));
        }
        List<Freeze> freezes = Freeze.active(state, StepGates.clock(state, Instant.now()).time());
        return new Labelled(rollout, Words.state(rollout.state(), Rollouts.regions(state, rollout, RegionRollout::open),
                region -> freezes.stream().anyMatch(freeze -> freeze.holds(state, rollout.model(), region))));
    }
}
