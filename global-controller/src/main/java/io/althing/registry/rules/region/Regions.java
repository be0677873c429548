package io.althing.registry.rules.region;

import io.althing.registry.CanaryShare;
import io.althing.registry.Conflict;
import io.althing.registry.Index;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.Served;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.rules.core.Leftovers;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How a region stands beside the others. */
public final class Regions {
    private Regions() {}

    /** For each model, the good version that most other regions serve and this one does not, unless it was taken back here. */
    public static List<Conflict> behind(RegistryState state, Region region) {
        return behind(state, region, TableScan.of(state, Table.TARGETS, "")
                .collect(Collectors.groupingBy(ServingTarget::model, TreeMap::new, Collectors.toList())));
    }

    /** The same among some models, each with its targets in all regions. */
    public static List<Conflict> behind(RegistryState state, Region region,
            SortedMap<ModelName, List<ServingTarget>> targets) {
        return targets.entrySet().stream().filter(model -> othersDiffer(region, model.getValue()))
                .map(Map.Entry::getKey).filter(model -> behind(state, region, model, Map.of()).isPresent())
                .flatMap(model -> behind(state, region, model, tried(state, region, model)).stream()).toList();
    }

    /** Whether another region's target names a version that is not the stable one here. */
    private static boolean othersDiffer(Region region, List<ServingTarget> targets) {
        Optional<VersionId> own = targets.stream().filter(target -> target.region().equals(region)).findFirst()
                .flatMap(ServingTarget::stable);
        return targets.stream().anyMatch(target -> !target.region().equals(region)
                && (target.canary().isPresent() || (target.stable().isPresent() && !target.stable().equals(own))));
    }

    /** The region's newest rollout of each version, by model and version. */
    private static Map<String, Rollout> tried(RegistryState state, Region region, ModelName model) {
        return Index.rollouts(state, model).filter(r -> r.scope().contains(region))
                .collect(Collectors.toMap(r -> Table.key(r.model(), r.version()), r -> r,
                        BinaryOperator.maxBy(Comparator.comparingLong(Rollout::revision))));
    }

    private static Optional<Conflict> behind(RegistryState state, Region region, ModelName model,
            Map<String, Rollout> tried) {
        Optional<ServingTarget> here = Targets.of(state, model, region);
        Optional<VersionId> own = here.flatMap(ServingTarget::stable);
        Optional<VersionId> monitored = here.flatMap(t -> monitored(state, t));
        Predicate<VersionId> good = v -> Standings.sound(state, model, v) && !takenBack(state, model, region, v)
                && Optional.ofNullable(tried.get(Table.key(model, v)))
                        .flatMap(r -> Rollouts.part(state, r, region))
                        .filter(p -> Rollouts.harmed(state, p)).isEmpty();
        SortedMap<VersionId, List<Region>> others = new TreeMap<>();
        for (ServingTarget target : Targets.all(state, model)) {
            monitored(state, target).filter(good).or(target::stable)
                    .filter(v -> !target.region().equals(region) && Presence.takesPart(state, target.region()))
                    .filter(v -> !own.equals(Optional.of(v)) && !monitored.equals(Optional.of(v))).filter(good)
                    .filter(v -> own.filter(mine -> ahead(state, region, mine, target, v)).isEmpty())
                    .ifPresent(v -> others.computeIfAbsent(v, first -> new ArrayList<>()).add(target.region()));
        }
        return others.entrySet().stream().max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(most -> new Conflict(model, own, most.getKey(), most.getValue()));
    }

    /** The version that the region has promoted and still monitors; its target names it as the canary. */
    private static Optional<VersionId> monitored(RegistryState state, ServingTarget target) {
        return target.canary()
                .filter(share -> state.get(Table.REGION_ROLLOUTS, Table.key(share.rollout(), target.region()))
                        .filter(RegionRollout::full).isPresent())
                .map(CanaryShare::version);
    }

    /** Whether the version did harm in the region, or people took it back there. */
    private static boolean takenBack(RegistryState state, ModelName model, Region region, VersionId version) {
        return state.get(Table.SERVED, Table.key(model, region, version)).filter(Served::retired).isPresent()
                || Rollouts.latest(state, model).filter(r -> r.version().equals(version))
                        .flatMap(r -> Rollouts.part(state, r, region))
                        .filter(p -> p.recovery() != RegionRollout.Recovery.NONE).isPresent();
    }

    /** Whether the region came to its version after the other came to its own, and the other never had that one or rolled it back. */
    private static boolean ahead(RegistryState state, Region region, VersionId mine, ServingTarget other,
            VersionId theirs) {
        ModelName model = other.model();
        return Standings.sound(state, model, mine)
                && state.get(Table.SERVED, Table.key(model, other.region(), mine)).filter(s -> !s.retired()).isEmpty()
                && since(state, model, region, mine) > since(state, model, other.region(), theirs);
    }

    /** When the region first confirmed the version, or else was told to serve it. */
    private static long since(RegistryState state, ModelName model, Region region, VersionId version) {
        return state.get(Table.SERVED, Table.key(model, region, version)).map(Served::firstIndex)
                .or(() -> Targets.of(state, model, region).map(ServingTarget::index)).orElse(0L);
    }

    /** Whether a rollout took its version from a region that served the model before, and had no way back for it. */
    public static boolean leftWithNothing(RegistryState state, ServingTarget target) {
        return target.stable().isEmpty() && (Leftovers.of(state, target.model(), target.region()).emptied()
                || Rollouts.latest(state, target.model())
                        .flatMap(r -> Rollouts.part(state, r, target.region()))
                        .filter(p -> Rollouts.leftWithNothing(target.model(), p)).isPresent());
    }

    /** What a person has to know or do about the region; empty if it takes part as usual. No rule uses it. */
    public static Optional<String> advice(RegistryState state, RegionRecord record) {
        return Stream.of(request(state, record).filter(_ -> !record.absent()),
                Presence.held(state, record).map(Sentences::of).or(() -> Silence.warning(state, record.region())))
                .flatMap(Optional::stream).reduce((one, other) -> one + ". " + other);
    }

    /** The registry's clock stands still while nothing waits, so the words say when the request was made. */
    private static Optional<String> request(RegistryState state, RegionRecord record) {
        Region region = record.region();
        return record.declaration()
                .filter(first -> StepGates.clock(state, first.at()).time()
                        .isBefore(first.at().plus(RegionDecisions.SECOND_PERSON)))
                .map(first -> first.by() + " asks to mark " + region + " absent (" + first.reason() + ") since "
                        + first.at()
                        + ". A second person confirms within an hour: althing region absent " + region
                        + " --reason TEXT; to withdraw it: althing region return " + region);
    }

    /** The regions that are absent or on hold, and were in more rollouts than one command could take them out of. */
    public static List<Region> departing(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().filter(record -> RegionExit.remaining(state, record))
                .map(RegionRecord::region).toList();
    }
}
