package io.althing.chaos.fuzz;

import io.althing.registry.Command;
import io.althing.registry.Event;
import io.althing.registry.RollbackVote;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A rollback fails no version to which an earlier rollback had just returned, unless it or something newer was to be rolled out, or a person stopped the model, since. */
final class CondemnsWhatItNames implements Promise {
    private final FuzzTargets targets = new FuzzTargets();
    private final Map<String, Set<String>> refuges = new HashMap<>();

    @Override
    public String name() {
        return "a-rollback-fails-only-what-it-names";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionAdvanced.class, e -> moment.state().get(Table.ROLLOUTS, e.rollout().value())
                .ifPresent(r -> refuges.remove(r.model().value())));
        moment.each(Event.RolloutRequested.class, e -> refuges.getOrDefault(e.model().value(), new HashSet<>())
                .remove(e.version().value()));
        moment.each(Event.ServingStopped.class, e -> refuges.remove(e.model().value()));
        boolean unnamed = moment.command()
                .filter(c -> c instanceof Command.RollbackModel back && back.version().isEmpty()).isPresent();
        moment.each(Event.VersionQuarantined.class, e -> {
            if (unnamed && refuges.getOrDefault(e.model().value(), Set.of()).contains(e.version().value())) {
                wrong.accept(
                        "a second rollback failed " + e.model() + "/" + e.version() + ", to which the first returned");
            }
        });
        moment.each(Event.ModelRolledBack.class, back -> moment.each(Event.VersionQuarantined.class, e -> {
            if (!e.version().equals(back.version()) && !failedUndecided(moment, e)) {
                wrong.accept("a rollback of " + back.version() + " failed " + e.version());
            }
        }));
        boolean back = moment.events().stream().anyMatch(e -> e instanceof Event.VersionQuarantined);
        targets.changed(moment, (before, now) -> {
            if (back) {
                now.stable().filter(v -> !before.flatMap(ServingTarget::stable).equals(now.stable())
                        || before.flatMap(ServingTarget::canary).filter(c -> c.live() > 0).isPresent())
                        .ifPresent(
                                v -> refuges.computeIfAbsent(now.model().value(), m -> new HashSet<>()).add(v.value()));
            }
        });
    }

    /** Whether the version failed an analysis whose vote had no result: then the end of its rollout quarantines it. */
    private static boolean failedUndecided(Moment moment, Event.VersionQuarantined e) {
        return moment.state().all(Table.ROLLBACK_VOTES, "").stream()
                .anyMatch(vote -> vote.model().equals(e.model()) && vote.version().equals(e.version())
                        && vote.result() == RollbackVote.Result.UNDECIDED && vote.checkCounts().isPresent());
    }
}
