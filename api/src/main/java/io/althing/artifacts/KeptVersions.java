package io.althing.artifacts;

import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.Region;
import io.althing.registry.RegistryState;
import io.althing.registry.Sha256;
import io.althing.registry.Table;
import io.althing.registry.rules.Retention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The versions whose files a region is to keep. */
public final class KeptVersions {
    private static final int AT_ONCE = 256;

    private KeptVersions() {}

    /** Those of which a file is not among the held ones. */
    public static List<ModelVersion> lacking(RegistryState state, Region region, Instant now, Set<Sha256> held) {
        return where(state, region, now, version -> !isWhole(version, held));
    }

    /** Those that are lacking, or that the region has not confirmed. */
    static List<ModelVersion> unfinished(RegistryState state, Region region, Instant now, Set<Sha256> held) {
        return where(state, region, now, version -> !isWhole(version, held) || !version.verifiedIn().contains(region));
    }

    private static boolean isWhole(ModelVersion version, Set<Sha256> held) {
        return version.artifacts().stream().allMatch(artifact -> held.contains(artifact.digest()));
    }

    private static List<ModelVersion> where(RegistryState state, Region region, Instant now,
            Predicate<ModelVersion> wanted) {
        Map<ModelName, List<ModelVersion>> forgotten = new HashMap<>();
        List<ModelVersion> found = new ArrayList<>();
        Optional<String> after = Optional.empty();
        List<RegistryState.Row<ModelVersion>> rows;
        do {
            rows = state.range(Table.VERSIONS, "", after, AT_ONCE);
            for (RegistryState.Row<ModelVersion> row : rows) {
                after = Optional.of(row.key());
                ModelVersion version = row.value();
                if (wanted.test(version) && !forgotten
                        .computeIfAbsent(version.model(), model -> Retention.forgettable(state, region, model, now))
                        .contains(version)) {
                    found.add(version);
                }
            }
        } while (rows.size() == AT_ONCE);
        return found;
    }
}
