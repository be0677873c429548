package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * No rollback leads to a version that people aborted there or that failed there, nor to one that is compared with itself, nor to one whose
 * files no region can get.
 */
final class StoppedStaysAway implements Promise {
    private final Map<String, String> stopped = new HashMap<>();
    /** The parts of rollouts whose version was a rollback target before; {@link FailedStaysAway} holds for those. */
    private final Set<String> servedBefore = new HashSet<>();
    private final List<Region> allRegions;

    StoppedStaysAway(List<Region> allRegions) {
        this.allRegions = allRegions;
    }

    @Override
    public String name() {
        return "back-is-to-what-was-good";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutRequested.class, e -> e.scope()
                .forEach(region -> stopped.remove(Table.key(e.model(), region, e.version()))));
        moment.each(Event.RegionAdvanced.class, e -> moment.state().get(Table.ROLLOUTS, e.rollout().value())
                .flatMap(r -> moment.state().get(Table.SERVED, Table.key(r.model(), e.region(), r.version())))
                .filter(row -> !row.retired()).ifPresent(_ -> servedBefore.add(Table.key(e.rollout(), e.region()))));
        moment.each(Event.VersionCleared.class, e -> allRegions
                .forEach(region -> stopped.remove(Table.key(e.model(), region, e.version()))));
        boolean alone = moment.command().filter(c -> c instanceof Command.ReportFinding
                || c instanceof Command.ReportActual || c instanceof Command.ReportUnservable
                || c instanceof Command.OfPresence).isPresent();
        moment.each(Event.RegionRolledBack.class, e -> {
            if (!alone) {
                left(moment, e);
            }
        });
        moment.each(Event.TargetChanged.class, e -> {
            boolean forward = moment.events().stream().anyMatch(
                    other -> other instanceof Event.RegionAdvanced a && a.region().equals(e.region()));
            Optional<ServingTarget> before = moment.past().target(e.model(), e.region());
            // a region that had nothing else served it on, and may return to it
            before.flatMap(ServingTarget::stable).filter(v -> forward)
                    .ifPresent(v -> stopped.remove(Table.key(e.model(), e.region(), v)));
            e.stable().filter(v -> !forward && !before.flatMap(ServingTarget::stable).equals(Optional.of(v)))
                    .ifPresent(v -> judge(moment, e, v, wrong));
        });
    }

    private void left(Moment moment, Event.RegionRolledBack e) {
        Optional<RegionRollout> part = moment.past().part(e.rollout(), e.region());
        Optional<Rollout> rollout = moment.past().rollout(e.rollout());
        if (part.isPresent() && rollout.isPresent()) {
            ModelName model = rollout.get().model();
            VersionId version = rollout.get().version();
            boolean another = moment.events().stream().anyMatch(
                    other -> other instanceof Event.ModelRolledBack back && !back.version().equals(version));
            boolean everybody = moment.state().get(Table.TARGETS, Table.key(model, e.region()))
                    .flatMap(ServingTarget::stable).equals(Optional.of(version));
            boolean brought = !another && !everybody && !part.get().previous().equals(Optional.of(version))
                    && part.get().serves()
                    && !servedBefore.contains(Table.key(e.rollout(), e.region()));
            if (brought) {
                stopped.put(Table.key(model, e.region(), version), e.why());
            }
        }
    }

    private void judge(Moment moment, Event.TargetChanged e, VersionId version, Consumer<String> wrong) {
        Region region = e.region();
        boolean named = moment.command().filter(c -> c instanceof Command.RollbackModel back
                && back.to().equals(Optional.of(version))).isPresent();
        Optional<String> why = Optional.ofNullable(stopped.get(Table.key(e.model(), region, version)));
        why.filter(w -> !named).ifPresent(w -> wrong
                .accept(region + " goes back to a version that it had left (" + w + ")"));
        e.canary().filter(share -> share.version().equals(version))
                .ifPresent(share -> wrong.accept(region + " goes back to the version that it has in canary"));
        // a version whose files the nodes have lost stays ready, since agents keep their own copy of the way back
        moment.state().get(Table.VERSIONS, Table.key(e.model(), version)).filter(v -> !v.ready())
                .ifPresent(v -> wrong.accept(region + " goes back to a version whose files too few regions have"));
    }
}
