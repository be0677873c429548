package io.althing.catalog;

import io.althing.registry.Dependency;
import io.althing.registry.Dependents;
import io.althing.registry.Lineage;
import io.althing.registry.RegistryState;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a version's {@link Lineage} must name.
 *
 * @param dataset as {@link #digest} gives it
 * @param code the beginning of a commit's id
 */
public record MadeOf(Optional<VersionId> parent, Optional<String> run, Optional<String> dataset,
        Optional<String> code, Optional<Dependency> features, Optional<Dependency> component,
        Optional<VersionId> base) {
    private static final int DIGITS = 64;
    private static final Pattern DIGEST = Pattern.compile("(?:sha256:)?([0-9a-f]{6,64})…?");
    public static final MadeOf ANYTHING = new MadeOf(Optional.empty(), Optional.empty(), Optional.empty(),
            Optional.empty());

    /** Whatever the version needs. */
    public MadeOf(Optional<VersionId> parent, Optional<String> run, Optional<String> dataset, Optional<String> code) {
        this(parent, run, dataset, code, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /**
     * A SHA-256 or its beginning, as pages and commands show it.
     *
     * @throws IllegalArgumentException if it is neither
     */
    public static String digest(String text) {
        Matcher digits = DIGEST.matcher(text.toLowerCase(Locale.ROOT));
        if (!digits.matches()) {
            throw new IllegalArgumentException("give a SHA-256 in hexadecimal, or at least its first 6 digits");
        }
        return digits.group(1);
    }

    MadeOf withAnyParent() {
        return new MadeOf(Optional.empty(), run, dataset, code, features, component, base);
    }

    /** The dataset, if all its digits are given. */
    Optional<Sha256> wholeDataset() {
        return dataset.filter(digits -> digits.length() == DIGITS).map(Sha256::new);
    }

    boolean matches(Lineage lineage) {
        return (parent.isEmpty() || parent.equals(lineage.parent())) && (run.isEmpty() || run.equals(lineage.run()))
                && (base.isEmpty() || base.equals(lineage.base()))
                && dataset.map(start -> lineage.allDatasets().stream().anyMatch(one -> one.value().startsWith(start)))
                        .orElse(true)
                && features.map(lineage.allFeatures()::contains).orElse(true)
                && component.map(lineage.allComponents()::contains).orElse(true)
                && code.map(start -> lineage.code().filter(commit -> commit.startsWith(start)).isPresent())
                        .orElse(true);
    }

    /** The versions of the model, or of all models, among which all matches are; empty if no index tells. */
    Optional<Stream<VersionRef>> dependents(RegistryState state, Optional<ModelName> model) {
        return model.flatMap(one -> base.map(full -> Dependents.OF_BASE.of(state, Dependency.on(one, full))))
                .or(() -> component.map(one -> Dependents.OF_COMPONENT.of(state, one)))
                .or(() -> features.map(one -> Dependents.OF_FEATURES.of(state, one)))
                .map(all -> all.filter(ref -> model.map(ref.model()::equals).orElse(true)));
    }
}
