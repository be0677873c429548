package io.althing.registry.rules;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of the versions that a region serves, is to serve, or would return to. */
final class WantedFiles {
    private WantedFiles() {}

    static List<RegisteredFiles> of(RegistryState state, List<ServingTarget> targets, Map<ModelName, VersionId> back) {
        return targets.stream()
                .flatMap(target -> Stream
                        .of(target.stable(), target.canary().map(CanaryShare::version),
                                target.actual().flatMap(ServingTarget.Actual::stable),
                                Optional.ofNullable(back.get(target.model())))
                        .flatMap(Optional::stream).distinct()
                        .flatMap(version -> state.get(Table.VERSIONS, Table.key(target.model(), version)).stream()))
                .map(RegisteredFiles::of).toList();
    }
}
