package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Where the policy wants a version tried with recorded requests, it gets no traffic before it has passed. */
final class TriedBeforeTraffic implements Promise {
    private final Set<String> valid = new HashSet<>();

    @Override
    public String name() {
        return "no-traffic-before-validation";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.FindingReported.class, e -> {
            if (e.finding() == Finding.VALID) {
                valid.add(Table.key(e.rollout(), e.region()));
            }
        });
        moment.each(Event.RegionAdvanced.class, e -> {
            String key = Table.key(e.rollout(), e.region());
            boolean wanted = moment.state().get(Table.ROLLOUTS, e.rollout().value())
                    .flatMap(rollout -> moment.state().get(Table.REGION_ROLLOUTS, key)
                            .flatMap(part -> RolloutPolicies.of(moment.state(), rollout, part).validation()))
                    .isPresent();
            if (wanted && !valid.contains(key) && moment.movesUsers(e)) {
                wrong.accept(e.region() + " gives a version traffic that it has not tried");
            }
        });
    }
}
