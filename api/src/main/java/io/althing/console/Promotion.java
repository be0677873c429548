package io.althing.console;

import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.rules.ModelPolicies;
import io.althing.registry.rules.Policies;
import io.althing.registry.rules.StepGates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a person's promotion of a rollout passes. With a reason it passes closed windows, so only a button that names them may send one.
 *
 * @param pauses whether a region is in a pause that a person ends
 * @param windows whether a region with steps to take has windows, which may close while a person reads the page
 * @param closed the regions whose windows are closed now
 */
public record Promotion(boolean pauses, boolean windows, List<Region> closed) {
    public Promotion {
        closed = List.copyOf(closed);
    }

    static Promotion of(RegistryState state, Rollout rollout, Instant now) {
        boolean pauses = false;
        boolean windows = false;
        List<Region> closed = new ArrayList<>();
        for (RegionRollout part : state.all(Table.REGION_ROLLOUTS, rollout.id() + "/")) {
            if (part.open()) {
                RegionPolicy policy = ModelPolicies.of(state, rollout, part);
                pauses |= part.phase() == RegionRollout.Phase.CANARY && part.lifted() < part.step()
                        && Policies.waitsForPerson(policy, part.step());
                windows |= !policy.gates().windows().isEmpty();
                if (StepGates.closed(state, rollout, part, now)) {
                    closed.add(part.region());
                }
            }
        }
        return new Promotion(pauses, windows, closed);
    }

    List<RolloutPage.Action> actions(String path, boolean allowed) {
        var end = new RolloutPage.Action("End pauses", path, allowed, windows ? "" : "reason", "{}", "");
        if (closed.isEmpty()) {
            return pauses ? List.of(end) : List.of();
        }
        var pass = new RolloutPage.Action((pauses ? "End pauses and go" : "Go") + " on outside the windows of "
                + closed.stream().map(Region::value).collect(Collectors.joining(", ")), path, allowed, "reason", "{}",
                "");
        return pauses ? List.of(end, pass) : List.of(pass);
    }
}
