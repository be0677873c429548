package io.althing.chaos.promise;

import io.althing.registry.Freeze;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** No rollout that runs waits for a silent region much longer than {@code regionLostAfter}. Time in a freeze does not count. */
final class SilenceEnds implements Promise {
    private static final long SHORTEST = 10_000;

    /** Agreed time for which each region has held up a rollout since its last heartbeat. */
    private final Map<String, Long> waited = new HashMap<>();
    private final long tickMillis;

    SilenceEnds(long tickMillis) {
        this.tickMillis = tickMillis;
    }

    @Override
    public String name() {
        return "no-wait-without-an-end";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionHeard.class, e -> waited.keySet().removeIf(key -> key.endsWith("/" + e.region())));
        // a new policy set may shorten the limit, so every region gets all of it anew
        moment.each(Event.PolicySetActivated.class, e -> waited.clear());
        moment.each(Event.TimePassed.class, e -> tick(moment, wrong));
    }

    private void tick(Moment moment, Consumer<String> wrong) {
        RegistryState state = moment.state();
        long active = state.get(Table.POLICY_STATE, Table.ONLY).map(PolicyState::active).orElse(0L);
        long limit = Math.max(SHORTEST, Policies.global(state, active).regionLostAfterMillis());
        state.all(Table.LATEST_ROLLOUTS, "").stream()
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()).stream())
                .filter(r -> r.state() == Rollout.State.RUNNING || r.state() == Rollout.State.MONITORING)
                .flatMap(
                        r -> RolloutPolicies.parts(state, r).stream().filter(part -> !frozen(moment, r, part.region())))
                .filter(part -> part.open() || part.compares())
                .forEach(part -> {
                    if (waited.merge(Table.key(part.rollout(), part.region()), tickMillis, Long::sum) > limit
                            + tickMillis) {
                        wrong.accept(
                                "a rollout waits for the silent " + part.region() + " longer than " + limit + " ms");
                    }
                });
    }

    private static boolean frozen(Moment moment, Rollout rollout, Region region) {
        return Freeze.active(moment.state(), moment.at()).stream()
                .anyMatch(freeze -> freeze.holds(moment.state(), rollout.model(), region));
    }
}
