package io.althing.chaos.promise;

import io.althing.registry.Cause;
import io.althing.registry.RollbackVote;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** A rollback fails no version to which an earlier rollback returned within ten minutes, unless it or something newer was to be rolled out, or a person stopped the model, since. */
final class CondemnsWhatItNames implements Promise {
    private static final Duration JUST = Duration.ofMinutes(10);

    private final TargetChanges targets = new TargetChanges();
    /** Per model, the versions that a rollback returned to, and when. */
    private final Map<String, Map<String, Instant>> refuges = new HashMap<>();

    @Override
    public String name() {
        return "a-rollback-fails-only-what-it-names";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionAdvanced.class, e -> moment.state().get(Table.ROLLOUTS, e.rollout().value())
                .ifPresent(r -> refuges.remove(r.model().value())));
        moment.each(Event.RolloutRequested.class, e -> refuges.getOrDefault(e.model().value(), new HashMap<>())
                .remove(e.version().value()));
        moment.each(Event.ServingStopped.class, e -> refuges.remove(e.model().value()));
        boolean unnamed = moment.command()
                .filter(c -> c instanceof Command.RollbackModel back && back.version().isEmpty()).isPresent();
        moment.each(Event.VersionQuarantined.class, e -> {
            if (unnamed && refuges.getOrDefault(e.model().value(), Map.of())
                    .getOrDefault(e.version().value(), Instant.MIN).isAfter(moment.at().minus(JUST))) {
                wrong.accept(
                        "a second rollback failed " + e.model() + "/" + e.version() + ", to which the first returned");
            }
        });
        moment.each(Event.ModelRolledBack.class, back -> moment.each(Event.VersionQuarantined.class, e -> {
            if (!e.version().equals(back.version()) && !(back.cause() instanceof Cause.MainModelWentBack)
                    && !failedUndecided(moment, e)) {
                wrong.accept("a rollback of " + back.version() + " failed " + e.version());
            }
        }));
        boolean back = moment.has(Event.VersionQuarantined.class);
        targets.changed(moment, (before, now) -> {
            if (back) {
                now.stable().filter(v -> !before.flatMap(ServingTarget::stable).equals(now.stable())
                        || before.flatMap(ServingTarget::canary).filter(c -> c.live() > 0).isPresent())
                        .ifPresent(
                                v -> refuges.computeIfAbsent(now.model().value(), m -> new HashMap<>()).put(v.value(),
                                        moment.at()));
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
