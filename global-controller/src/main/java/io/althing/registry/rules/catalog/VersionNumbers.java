package io.althing.registry.rules.catalog;

import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Arrays;
import java.util.Optional;

/** Numbers rise in the order of registration. A name of digits is the number only if it continues the count, unlike a date or a commit's id. */
public final class VersionNumbers {
    /** The most by which a number exceeds the last; an export can leave such a gap in MLflow's server. */
    public static final int LONGEST_GAP = 1000;

    private VersionNumbers() {}

    /** The number of a new version whose name only looks like one. */
    static Optional<Long> inPlaceOfName(DecisionContext context, ModelName model, VersionId name) {
        RegistryState state = context.state();
        long last = state.get(Table.MODEL_DETAILS, model.value()).map(ModelDetails::lastNumber).orElse(0L);
        return name.number()
                .filter(number -> number > last + LONGEST_GAP || (number <= last && number <= highest(state, model)))
                .map(_ -> last + 1);
    }

    private static long highest(RegistryState state, ModelName model) {
        return Arrays.stream(DeclaredStage.values())
                .flatMap(stage -> state
                        .keys(Table.VERSIONS_BY_STAGE, VersionDetails.ofStage(model, stage), Optional.empty(), 1)
                        .stream())
                .mapToLong(VersionDetails::numberIn).max().orElse(0);
    }
}
