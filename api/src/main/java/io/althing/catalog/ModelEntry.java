package io.althing.catalog;

import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.catalog.Model;
import io.althing.registry.values.ModelName;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A model with all that describes it.
 *
 * @param details empty below {@link FeatureLevel#CATALOG}
 */
public record ModelEntry(Model model, Optional<ModelDetails> details, SortedMap<String, String> tags) {
    /** The model of that name, if there is one. */
    public static Optional<ModelEntry> find(RegistryState state, ModelName name) {
        return state.get(Table.MODELS, name.value()).map(model -> of(state, model));
    }

    /** Adds the rest to a row. */
    public static ModelEntry of(RegistryState state, Model model) {
        var tags = new TreeMap<String, String>();
        state.all(Table.TAGS, model.name() + "/").forEach(tag -> tags.put(tag.key(), tag.value()));
        return new ModelEntry(model, state.get(Table.MODEL_DETAILS, model.name().value()),
                Collections.unmodifiableSortedMap(tags));
    }

    /** What the model is called, if that is not its name. */
    public Optional<String> title() {
        return details.flatMap(ModelDetails::title);
    }

    public Instant updatedAt() {
        return details.map(ModelDetails::updatedAt).orElse(model.createdAt());
    }

    /** The revision that callers see and compare. */
    public long revision() {
        return details.map(known -> known.revision(model)).orElse(model.revision());
    }
}
