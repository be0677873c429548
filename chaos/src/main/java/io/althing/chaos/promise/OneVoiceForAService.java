package io.althing.chaos.promise;

import io.althing.registry.command.Event;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A service that requested or approved in its own name cannot do so for somebody in the same rollout, nor the reverse (SECURITY.md). */
final class OneVoiceForAService implements Promise {
    private final Map<Hand, Boolean> named = new HashMap<>();

    private record Hand(RolloutId rollout, String caller) {}

    @Override
    public String name() {
        return "a-service-acts-for-itself-or-for-people";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutRequested.class, e -> acts(moment.actor(), e.rollout(), wrong));
        moment.each(Event.RolloutApproved.class, e -> acts(moment.actor(), e.rollout(), wrong));
    }

    private void acts(Actor actor, RolloutId rollout, Consumer<String> wrong) {
        boolean names = actor.onBehalfOf().isPresent();
        if (named.computeIfAbsent(new Hand(rollout, actor.id()), first -> names) != names) {
            wrong.accept(actor.id() + " acted in its own name and in a person's in one rollout");
        }
    }
}
