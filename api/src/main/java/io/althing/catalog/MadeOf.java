package io.althing.catalog;

import io.althing.registry.Lineage;
import io.althing.registry.Sha256;
import io.althing.registry.VersionId;
import java.util.Optional;

/**
 * What a version's {@link Lineage} must name.
 *
 * @param code the beginning of a commit's id
 */
public record MadeOf(Optional<VersionId> parent, Optional<String> run, Optional<Sha256> dataset,
        Optional<String> code) {
    public static final MadeOf ANYTHING = new MadeOf(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty());

    boolean matches(Lineage lineage) {
        return (parent.isEmpty() || parent.equals(lineage.parent())) && (run.isEmpty() || run.equals(lineage.run()))
                && (dataset.isEmpty() || dataset.equals(lineage.dataset()))
                && code.map(start -> lineage.code().filter(commit -> commit.startsWith(start)).isPresent())
                        .orElse(true);
    }
}
