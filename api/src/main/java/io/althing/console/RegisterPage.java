package io.althing.console;

import io.althing.codec.RecordJson;
import io.althing.history.Difference;
import io.althing.registry.IoSchema;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.Table;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The form for a new version of a model.
 *
 * @param created when the model was made, in epoch milliseconds; another model may take its name
 * @param served the version whose callers the new one will get
 */
public record RegisterPage(PageLayout layout, ModelName model, long created, Optional<ModelVersion> served) {
    private static final RecordJson JSON = new RecordJson();

    static Optional<RegisterPage> of(RegistryState state, ModelName name, PageLayout layout) {
        return state.get(Table.MODELS, name.value())
                .map(model -> new RegisterPage(layout.about(state, name), name, model.createdAt().toEpochMilli(),
                        predecessor(state, name)));
    }

    /** The newest version that is served, else the one that was served last; for a segment without either, the main model's. */
    static Optional<ModelVersion> predecessor(RegistryState state, ModelName name) {
        return latest(state, name).or(() -> latest(state, Segment.mainModel(state, name)));
    }

    private static Optional<ModelVersion> latest(RegistryState state, ModelName name) {
        return present(state, name).max(Comparator.comparing(ModelVersion::createdAt))
                .or(() -> state.all(Table.SERVED, name + "/").stream().max(Comparator.comparingLong(Served::lastIndex))
                        .flatMap(last -> state.get(Table.VERSIONS, Table.key(name, last.version()))));
    }

    /** What each region has as its stable version, or monitors. */
    static Stream<ModelVersion> present(RegistryState state, ModelName name) {
        return state.all(Table.TARGETS, name + "/").stream()
                .flatMap(target -> Difference.toBeReplaced(state, target).stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(name, version)).stream());
    }

    /** With the version's model if that is the segment's main one. */
    static String name(ModelVersion version, ModelName from) {
        return (version.model().equals(from) ? "" : version.model() + " ") + version.version();
    }

    /** Empty if none was ever served. */
    public String servedName() {
        return served.map(version -> name(version, model)).orElse("");
    }

    /** The inputs and outputs of the served version, as JSON; empty if none was ever served. */
    public String servedSchema() {
        return served.map(version -> new String(JSON.write(IoSchema.class, version.ioSchema()), StandardCharsets.UTF_8))
                .orElse("");
    }
}
