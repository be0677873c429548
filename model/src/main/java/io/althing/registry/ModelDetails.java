package io.althing.registry;

import io.althing.registry.catalog.Model;
import io.althing.registry.values.ModelName;
import java.time.Instant;
import java.util.Optional;

/**
 * What the catalog adds to a {@link Model}. Each model has it, and it outlasts a model that had a rollout.
 *
 * @param title what the model is called, if that is no {@link ModelName}
 * @param lastNumber the highest {@link VersionDetails#number} ever
 * @param updatedAt the last change of its name, description or owner, of which versions it has, or of their stages
 * @param edited log index of the last change of its description or owner, else 0. Rollbacks read the model's own revision, so edits leave that
 */
public record ModelDetails(ModelName model, Optional<String> title, long lastNumber, Instant updatedAt, long edited) {
    /** Names a model in an index. */
    public record Ref(ModelName model) {}

    /** A model's title. Only a name that {@link ModelName#of} can have made has one, so others cost no read. */
    public static Optional<String> titleOf(RegistryState state, ModelName model) {
        return ModelName.mayHaveTitle(model.value())
                ? state.get(Table.MODEL_DETAILS, model.value()).flatMap(ModelDetails::title)
                : Optional.empty();
    }

    /** The revision that callers see and compare. */
    public long revision(Model of) {
        return Math.max(of.revision(), edited);
    }

    /** The name by which the model was created. */
    public String called() {
        return title.orElse(model.value());
    }
}
