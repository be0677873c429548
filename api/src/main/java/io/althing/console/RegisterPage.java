package io.althing.console;

import io.althing.codec.RecordJson;
import io.althing.history.Difference;
import io.althing.registry.IoSchema;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.Table;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;

/**
 * The form for a new version of a model.
 *
 * @param created when the model was made, in epoch milliseconds; another model may take its name
 * @param served the newest version that a region has as its stable one, or monitors, else the main model's; only a version with compatible inputs and outputs can follow it
 */
public record RegisterPage(PageLayout layout, ModelName model, long created, Optional<ModelVersion> served) {
    private static final RecordJson JSON = new RecordJson();

    static Optional<RegisterPage> of(RegistryState state, ModelName name, PageLayout layout) {
        return state.get(Table.MODELS, name.value())
                .map(model -> new RegisterPage(layout.about(state, name), name, model.createdAt().toEpochMilli(),
                        served(state, name).or(() -> served(state, Segment.mainModel(state, name)))));
    }

    private static Optional<ModelVersion> served(RegistryState state, ModelName name) {
        return state.all(Table.TARGETS, name + "/").stream()
                .flatMap(target -> Difference.toBeReplaced(state, target).stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(name, version)).stream())
                .max(Comparator.comparing(ModelVersion::createdAt));
    }

    /** The served version, with its model if that is the segment's main one; empty if none is served. */
    public String servedName() {
        return served.map(version -> (version.model().equals(model) ? "" : version.model() + " ") + version.version())
                .orElse("");
    }

    /** The inputs and outputs of the served version, as JSON; empty if none is served. */
    public String servedSchema() {
        return served.map(version -> new String(JSON.write(IoSchema.class, version.ioSchema()), StandardCharsets.UTF_8))
                .orElse("");
    }
}
