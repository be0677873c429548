package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Windows;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** In a closed window a region moves no users, unless a person said so since its last one and in that very window. */
final class WindowsHold implements Promise {
    private final Map<String, Instant> let = new HashMap<>();

    @Override
    public String name() {
        return "no-step-in-a-closed-window";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.WindowPassed.class,
                e -> let.put(Table.key(e.rollout(), e.region()), e.until().orElse(Instant.MAX)));
        moment.eachStep(e -> {
            String key = Table.key(e.rollout(), e.region());
            boolean closed = moment.state().get(Table.ROLLOUTS, e.rollout().value())
                    .flatMap(rollout -> moment.state().get(Table.REGION_ROLLOUTS, key)
                            .map(part -> RolloutPolicies.of(moment.state(), rollout, part)))
                    .flatMap(policy -> Windows.closed(policy.gates().windows(), moment.at())).isPresent();
            boolean passed = Optional.ofNullable(let.remove(key)).filter(moment.at()::isBefore).isPresent();
            if (!passed && !moment.urgent(e.rollout()) && closed && moment.movesUsers(e)) {
                wrong.accept(e.region() + " took a step in a closed window");
            }
        });
    }
}
