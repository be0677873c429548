package io.althing.console.action;

import io.althing.registry.CanaryShare;
import io.althing.registry.Dependents;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The served versions that need a model as a component, in words for its dialogs. */
record Ensembles(RegistryState state, ModelName component) {

    private static final int MOST = 5;

    /** Those that would lack it after the change. */
    Optional<String> brokenBy(Outcome.Accepted change) {
        List<ServingTarget> targets = targets().toList();
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        RegistryState after = Registry.after(state, change, Instant.now());
        return names(targets.stream()
                .filter(target -> Dependencies.unmet(after, target).size() > Dependencies.unmet(state, target).size()))
                .map(names -> "This takes a component from " + names + ".");
    }

    /** Those that need one version of it in these regions. */
    Optional<String> servedIn(List<Region> regions) {
        return names(targets().filter(target -> regions.contains(target.region())))
                .map(names -> "A particular version of " + component + " is a component of " + names
                        + "; check that this rollout does not replace it.");
    }

    private Stream<ServingTarget> targets() {
        if (Dependents.OF_COMPONENT.of(state, component).findAny().isEmpty()) {
            return Stream.empty();
        }
        return state.all(Table.TARGETS, "").stream()
                .filter(target -> Stream
                        .concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                        .flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)).stream())
                        .flatMap(version -> version.lineage().allComponents().stream())
                        .anyMatch(needed -> needed.ref().model().equals(component)));
    }

    private static Optional<String> names(Stream<ServingTarget> targets) {
        List<String> all = targets.map(target -> target.model().value()).distinct().toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of("the served " + (all.size() == 1 ? "model " : "models ")
                        + String.join(", ", all.subList(0, Math.min(MOST, all.size())))
                        + (all.size() > MOST ? " and " + (all.size() - MOST) + " more" : ""));
    }
}
