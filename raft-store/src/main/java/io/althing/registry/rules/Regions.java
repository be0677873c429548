package io.althing.registry.rules;

import io.althing.registry.Conflict;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.VersionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** How a region stands beside the others. */
public final class Regions {
    private Regions() {}

    /** For each model, the good version that most other regions serve and this one does not. */
    public static List<Conflict> behind(RegistryState state, Region region) {
        return state.all(Table.MODELS, "").stream().flatMap(model -> behind(state, region, model.name()).stream())
                .toList();
    }

    private static Optional<Conflict> behind(RegistryState state, Region region, ModelName model) {
        Optional<VersionId> own = state.get(Table.TARGETS, Table.key(model, region)).flatMap(ServingTarget::stable);
        SortedMap<VersionId, List<Region>> others = new TreeMap<>();
        for (ServingTarget target : state.all(Table.TARGETS, model + "/")) {
            target.stable().filter(v -> !target.region().equals(region) && takesPart(state, target.region()))
                    .filter(v -> !own.equals(Optional.of(v)) && WayBack.sound(state, model, v))
                    .ifPresent(v -> others.computeIfAbsent(v, first -> new ArrayList<>()).add(target.region()));
        }
        return others.entrySet().stream().max(Comparator.comparing(entry -> entry.getValue().size()))
                .map(most -> new Conflict(model, own, most.getKey(), most.getValue()));
    }

    /** What a person has to know or do about the region; empty if it takes part as usual. */
    public static Optional<String> advice(RegistryState state, RegionRecord record) {
        Region region = record.region();
        String why = record.why().orElse("");
        if (record.absent()) {
            String lingering = targets(state, region).stream()
                    .flatMap(t -> t.lingering().stream().map(v -> t.model() + " " + v)).limit(5)
                    .collect(Collectors.joining(", "));
            return Optional
                    .of(region + " is absent: " + why + (lingering.isEmpty() ? "" : ". It may still serve " + lingering)
                            + (record.declaration().isPresent()
                                    ? ". When it is back: althing region return " + region
                                    : ". It is back as soon as its agent reaches a quorum"));
        }
        return record.declaration().map(first -> first.by() + " asks to mark " + region + " absent (" + first.reason()
                + "). A second person confirms within an hour: althing region absent " + region
                + " --reason TEXT; to withdraw it: althing region return " + region)
                .or(() -> record.paused()
                        ? Optional.of(region + " is on hold: " + why
                                + ". To let it take part in rollouts: althing region release " + region)
                        : Silence.warning(state, region));
    }

    static boolean takesPart(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> !r.paused()).isPresent();
    }

    /** Neither absent nor removed. */
    static boolean present(RegistryState state, Region region) {
        return state.get(Table.REGIONS, region.value()).filter(r -> !r.absent()).isPresent();
    }

    static List<Region> all(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().map(RegionRecord::region).toList();
    }

    static List<ServingTarget> targets(RegistryState state, Region region) {
        return state.all(Table.TARGETS, "").stream().filter(t -> t.region().equals(region)).toList();
    }
}
