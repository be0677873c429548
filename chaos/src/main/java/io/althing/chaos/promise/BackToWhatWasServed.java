package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A region goes back only to a version that a rollout had brought into service there, or anywhere if a person names it. */
final class BackToWhatWasServed implements Promise {
    private final TargetChanges targets = new TargetChanges();
    private final Set<String> promoted = new HashSet<>();
    private final Set<String> anywhere = new HashSet<>();

    @Override
    public String name() {
        return "back-is-where-a-region-was";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionAdvanced.class, e -> {
            if (e.promoted()) {
                moment.state().get(Table.ROLLOUTS, e.rollout().value())
                        .ifPresent(r -> {
                            promoted.add(Table.key(e.region(), r.model(), r.version()));
                            anywhere.add(Table.key(r.model(), r.version()));
                        });
            }
        });
        moment.each(Event.TargetChanged.class, e -> e.stable()
                .filter(v -> moment.has(Event.ModelRolledBack.class) && anywhere.contains(Table.key(e.model(), v)))
                .filter(v -> moment.command().stream()
                        .allMatch(c -> c instanceof Command.RollbackModel back && back.to().equals(Optional.of(v))))
                .ifPresent(v -> promoted.add(Table.key(e.region(), e.model(), v))));
        moment.each(Event.ActualReported.class, e -> e.actual().stable()
                .filter(v -> !promoted.contains(Table.key(e.region(), e.model(), v))).ifPresent(v -> wrong.accept(
                        e.region() + " was believed to serve " + v + ", which was never rolled out there")));
        targets.changed(moment, (before, now) -> now.stable()
                .filter(v -> !promoted.contains(Table.key(now.region(), now.model(), v))).ifPresent(v -> wrong.accept(
                        now.region() + " is to serve " + v + " of " + now.model()
                                + ", which was never rolled out there")));
    }
}
