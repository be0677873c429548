package io.althing.console.action;

import io.althing.registry.CanaryShare;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Outcome;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.values.ModelName;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who answers the users of a segment that is left without a version, in words for its dialogs. */
record SegmentFallback(RegistryState state, ModelName model) {

    /** A warning if they may get the same files from the main model or another segment. */
    Optional<String> undoing(Outcome.Accepted change) {
        return Segment.heldBy(state, model).map(Segment::model).flatMap(main -> {
            RegistryState after = Registry.after(state, change, Instant.now());
            String names = state.all(Table.TARGETS, model + "/").stream()
                    .filter(before -> after.get(Table.TARGETS, Table.key(model, before.region()))
                            .flatMap(ServingTarget::stable).isEmpty())
                    .flatMap(before -> twins(after, main, before))
                    .map(twin -> twin.model() + " " + twin.version()).distinct().collect(Collectors.joining(" or "));
            return Optional.of("Its users may then get " + names
                    + ", which has the same files; to take those back, roll back " + names + " too.")
                    .filter(words -> !names.isEmpty());
        });
    }

    private Stream<ModelVersion> twins(RegistryState after, ModelName main, ServingTarget before) {
        return Stream.concat(Stream.of(main), Segment.of(state, main).stream().map(Segment::servedBy))
                .flatMap(other -> after.get(Table.TARGETS, Table.key(other, before.region())).stream())
                .flatMap(this::versions)
                .filter(other -> versions(before).anyMatch(own -> Segments.sameFiles(own, other)));
    }

    private Stream<ModelVersion> versions(ServingTarget target) {
        return Stream.concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)).stream());
    }
}
