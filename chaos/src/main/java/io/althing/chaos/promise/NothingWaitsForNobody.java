package io.althing.chaos.promise;

import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A rollback ends though a region is silent, a file that cannot be is refused alone, and a pause is a pause. */
final class NothingWaitsForNobody implements Promise {
    /** How long a rollback may wait for a region that says nothing, milliseconds of agreed time. */
    private static final long PATIENCE = 900_000;

    private final Map<RolloutId, Long> goingBack = new LinkedHashMap<>();

    /** All that must have promoted before the region may begin. */
    private static Set<Region> requires(RegistryState state, long policySet, Region region, Set<Region> found) {
        for (Region needed : Policies.region(state, policySet, region).gates().requiresPromoted()) {
            if (found.add(needed)) {
                requires(state, policySet, needed, found);
            }
        }
        return found;
    }

    @Override
    public String name() {
        return "nothing-waits-for-nobody";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutMoved.class, e -> {
            if (e.state() == Rollout.State.ROLLING_BACK) {
                goingBack.putIfAbsent(e.rollout(), moment.agreed());
            } else {
                goingBack.remove(e.rollout());
            }
        });
        moment.each(Event.TimePassed.class, e -> goingBack.values().removeIf(since -> {
            boolean tooLong = e.agreedMillis() - since > PATIENCE;
            if (tooLong) {
                wrong.accept("a rollback has waited for a silent region for " + (e.agreedMillis() - since) + " ms");
            }
            return tooLong;
        }));
        moment.each(Event.PolicySetActivated.class, e -> moment.state().all(Table.REGIONS, "").forEach(region -> {
            if (requires(moment.state(), e.policySet(), region.region(), new HashSet<>()).contains(region.region())) {
                wrong.accept(region.region() + " waits for itself in policy set " + e.policySet());
            }
        }));
        boolean assembled = moment.has(Event.CandidateAssembled.class);
        moment.each(Event.CandidateRejected.class, e -> {
            if (assembled) {
                wrong.accept("one file keeps everybody's from changing: " + e.why());
            }
        });
        moment.each(Event.RegionPolicyProposed.class, e -> e.policy().steps().forEach(step -> {
            if (step instanceof RegionPolicy.Step.Pause pause
                    && pause.durationMillis().filter(ms -> ms < 0).isPresent()) {
                wrong.accept("a pause of " + pause.durationMillis().get() + " ms was accepted");
            }
        }));
    }
}
