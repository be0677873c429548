package io.althing.registry.rules.core;

import io.althing.registry.CanaryShare;
import io.althing.registry.Leftover;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Keeps each region's {@link Leftover}. A row exists only while something is unsettled. */
public final class Leftovers {
    private Leftovers() {}

    public static Leftover of(RegistryState state, ModelName model, Region region) {
        return state.get(Table.LEFTOVERS, Table.key(model, region)).orElseGet(() -> Leftover.none(model, region));
    }

    /** @param before the target that the event replaces */
    public static void targetChanged(Draft draft, ServingTarget before, Event.TargetChanged event) {
        ServingTarget after = before.aimed(event.stable(), event.canary(), before.index());
        List<VersionId> unconfirmed = Stream
                .concat(before.stable().stream(), before.canary().map(CanaryShare::version).stream())
                .filter(v -> !before.confirmed() && before.fault().filter(f -> f.version().equals(v)).isEmpty())
                .filter(v -> before.actual().filter(actual -> actual.answersWith(v)).isEmpty()).toList();
        change(draft, event.model(), event.region(), was -> was
                .withUnconfirmed(Stream.concat(was.unconfirmed().stream(), unconfirmed.stream()).distinct()
                        .filter(v -> !after.names(v)).toList())
                .withKept(was.kept().filter(v -> event.stable().equals(Optional.of(v))))
                .withEmptied(was.emptied() && event.stable().isEmpty())
                .withSkipped(skipped(draft, before, after).map(fault -> was.skipped().orElse(fault))));
    }

    /** The fault for which the region gives up a way back: a version that it has served before, and was sent to again. */
    private static Optional<ServingTarget.Fault> skipped(Draft draft, ServingTarget before, ServingTarget after) {
        return before.fault()
                .filter(fault -> before.stable().equals(Optional.of(fault.version())) && !before.lingering().isEmpty())
                .filter(fault -> after.stable().isPresent() && !after.names(fault.version()))
                .filter(fault -> !promoted(draft, before))
                .filter(fault -> draft.get(Table.SERVED, Table.key(before.model(), before.region(), fault.version()))
                        .isPresent());
    }

    private static boolean promoted(Draft draft, ServingTarget before) {
        return before.canary()
                .flatMap(share -> draft.get(Table.REGION_ROLLOUTS, Table.key(share.rollout(), before.region())))
                .filter(part -> part.phase() == RegionRollout.Phase.PROMOTED).isPresent();
    }

    public static void confirmed(Draft draft, ModelName model, Region region) {
        change(draft, model, region, was -> was.withUnconfirmed(List.of()).withOwed(List.of()));
    }

    /** The version was stopped in the regions; those whose stable version it is keep it until their target changes. */
    public static void stopped(Draft draft, ModelName model, VersionId version, List<Region> regions) {
        regions.stream()
                .filter(region -> Targets.of(draft, model, region)
                        .filter(t -> t.stable().equals(Optional.of(version))).isPresent())
                .forEach(region -> change(draft, model, region, was -> was.withKept(Optional.of(version))));
    }

    /** A rollout that brings the version to the region again is a new decision about it. */
    public static void rolledOut(Draft draft, ModelName model, VersionId version, Region region) {
        change(draft, model, region, was -> was.withKept(was.kept().filter(v -> !v.equals(version))));
    }

    /** The rollouts that wait for the region to confirm a rollback for harm. Only a confirmation or an escalation ends that. */
    public static List<RolloutId> owed(RegistryState state, ModelName model, Region region) {
        return of(state, model, region).owed().orElse(List.of());
    }

    /** The region is to leave the rollout's version for harm. It owes nothing if it has confirmed a target without it. */
    public static void owes(Draft draft, Rollout rollout, Region region) {
        List<RolloutId> owed = Stream.concat(owed(draft, rollout.model(), region).stream(), Stream.of(rollout.id()))
                .distinct().toList();
        Targets.of(draft, rollout.model(), region)
                .filter(target -> target.names(rollout.version()) || !target.confirmed())
                .ifPresent(_ -> change(draft, rollout.model(), region, was -> was.withOwed(owed)));
    }

    /** People have been called. They are called again only for a later rollback. */
    public static void escalated(Draft draft, Rollout rollout) {
        Targets.all(draft, rollout.model())
                .forEach(target -> change(draft, rollout.model(), target.region(), was -> was.withOwed(
                        was.owed().stream().flatMap(List::stream).filter(id -> !id.equals(rollout.id())).toList())));
    }

    public static void emptied(Draft draft, ModelName model, Region region) {
        change(draft, model, region, was -> was.withEmptied(true));
    }

    private static void change(Draft draft, ModelName model, Region region, UnaryOperator<Leftover> change) {
        Leftover before = of(draft, model, region);
        Leftover after = change.apply(before);
        if (after.equals(before)) {
            return;
        }
        if (after.equals(Leftover.none(model, region))) {
            draft.delete(Table.LEFTOVERS, Table.key(model, region));
        } else {
            draft.put(Table.LEFTOVERS, Table.key(model, region), after);
        }
    }
}
