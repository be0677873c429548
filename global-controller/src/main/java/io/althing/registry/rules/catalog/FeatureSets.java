package io.althing.registry.rules.catalog;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.Dependency;
import io.althing.registry.RegistryState;
import io.althing.registry.ServedFeatures;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.CommandScope;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.standing.Retention;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which versions of feature sets the regions' feature stores serve. The registry knows only what it is told. */
public final class FeatureSets {
    private FeatureSets() {}

    static boolean served(RegistryState state, Dependency features, Region region) {
        return state.get(Table.FEATURE_SETS, Table.key(features, region)).isPresent();
    }

    static Outcome serve(DecisionContext context, CatalogCommand.ServeFeatures command) {
        return unknownRegion(context, command).orElseGet(() -> DecisionContext
                .accept(new Event.FeaturesServed(command.features(), regions(context, command), context.actor().id())));
    }

    static Outcome withdraw(DecisionContext context, CatalogCommand.WithdrawFeatures command) {
        RegistryState state = context.state();
        List<Region> serving = regions(context, command).stream()
                .filter(region -> served(state, command.features(), region)).toList();
        return unknownRegion(context, command)
                .or(() -> command.reason().isBlank()
                        ? use(state, command.features(), serving).map(why -> DecisionContext.notNow("in-use",
                                CatalogRefusal.FEATURES_IN_USE, why))
                        : Optional.empty())
                .orElseGet(() -> serving.isEmpty()
                        ? DecisionContext.noSuch("served feature set", command.features())
                        : DecisionContext
                                .accept(new Event.FeaturesWithdrawn(command.features(), serving, command.reason())));
    }

    private static Optional<Cause> use(RegistryState state, Dependency features, List<Region> regions) {
        return TableScan.of(state, Table.TARGETS, "").filter(target -> regions.contains(target.region()))
                .flatMap(target -> Stream
                        .of(target.stable().stream(), target.canary().map(CanaryShare::version).stream(),
                                target.lingering().stream(), Retention.waysBack(state, target).stream().sorted())
                        .flatMap(versions -> versions)
                        .filter(version -> state.get(Table.VERSIONS, Table.key(target.model(), version))
                                .filter(found -> found.lineage().allFeatures().contains(features)).isPresent())
                        .<Cause>map(version -> Cause.Refused.of(
                                target.names(version) || target.lingering().contains(version)
                                        ? CatalogRefusal.FEATURES_SERVE
                                        : CatalogRefusal.FEATURES_MAY_RETURN,
                                target.model(), version, features, target.region())))
                .findFirst();
    }

    private static List<Region> regions(DecisionContext context, CommandScope.InRegions command) {
        return Presence.all(context.state()).stream()
                .filter(region -> command.regions().isEmpty() || command.regions().contains(region)).toList();
    }

    private static Optional<Outcome> unknownRegion(DecisionContext context, CommandScope.InRegions command) {
        return command.regions().stream().filter(region -> !Presence.all(context.state()).contains(region)).findFirst()
                .map(region -> DecisionContext.noSuch("region", region));
    }

    public static void declared(Draft draft, Event.FeaturesServed event, Applied at) {
        event.regions().stream().filter(region -> !served(draft, event.features(), region))
                .forEach(region -> draft.put(Table.FEATURE_SETS, Table.key(event.features(), region),
                        new ServedFeatures(event.features(), region, event.by(), at.time())));
    }

    public static void withdrawn(Draft draft, Event.FeaturesWithdrawn event) {
        event.regions().forEach(region -> draft.delete(Table.FEATURE_SETS, Table.key(event.features(), region)));
    }

    public static void removed(Draft draft, Region region) {
        draft.all(Table.FEATURE_SETS, "").stream().filter(served -> served.region().equals(region))
                .forEach(served -> draft.delete(Table.FEATURE_SETS, Table.key(served.features(), region)));
    }
}
