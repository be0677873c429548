package io.althing.chaos.promise;

import io.althing.registry.Freeze;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.FreezeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** In a frozen region no step, no end of a monitoring and no next rollout moves users. */
final class FreezesHold implements Promise {
    private static final Set<String> FORWARD = Set.of("advanceregion", "reportsteppassed", "requestrollout",
            "approverollout");

    private final Map<FreezeId, Freeze> freezes = new HashMap<>();
    private final Map<FreezeId, List<String>> lifted = new HashMap<>();

    @Override
    public String name() {
        return "no-step-in-a-freeze";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutsFrozen.class, e -> {
            freezes.put(e.freeze().id(), e.freeze());
            lifted.put(e.freeze().id(), new ArrayList<>());
        });
        moment.each(Event.RolloutsUnfrozen.class, e -> lifted.computeIfAbsent(e.freeze(), id -> new ArrayList<>())
                .addAll(e.models().isEmpty() ? List.of("*") : e.models()));
        moment.each(Event.RegionAdvanced.class, e -> {
            String model = moment.state().get(Table.ROLLOUTS, e.rollout().value()).orElseThrow().model().value();
            boolean frozen = freezes.values().stream().anyMatch(freeze -> moment.at().isBefore(freeze.until())
                    && (freeze.regions().isEmpty() || freeze.regions().contains(e.region()))
                    && (freeze.models().isEmpty() || names(freeze.models(), model))
                    && !names(lifted.getOrDefault(freeze.id(), List.of()), model));
            if (frozen && moment.movesUsers(e)
                    && FORWARD.stream().anyMatch(moment.action().replace("-", "")::equalsIgnoreCase)) {
                wrong.accept(e.region() + " moved users during a freeze");
            }
        });
    }

    private static boolean names(List<String> names, String model) {
        return names.stream()
                .anyMatch(name -> name.endsWith("*") ? model.startsWith(name.replace("*", "")) : model.equals(name));
    }
}
