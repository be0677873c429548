package io.althing.console.model;

import io.althing.codec.RecordJson;
import io.althing.console.layout.PageLayout;
import io.althing.history.Difference;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Served;
import io.althing.registry.Table;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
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

    public static Optional<RegisterPage> of(RegistryState state, ModelName name, PageLayout layout) {
        return state.get(Table.MODELS, name.value())
                .map(model -> new RegisterPage(layout.about(state, name), name, model.createdAt().toEpochMilli(),
                        predecessor(state, name)));
    }

    /** The newest version that is served, by the model or else by its main model; without one, the newest that was served last. */
    static Optional<ModelVersion> predecessor(RegistryState state, ModelName name) {
        ModelName main = Segment.mainModel(state, name);
        return newest(present(state, name)).or(() -> newest(present(state, main)))
                .or(() -> newest(stopped(state, name))).or(() -> newest(stopped(state, main)));
    }

    private static Optional<ModelVersion> newest(Stream<ModelVersion> versions) {
        return versions.max(Comparator.comparing(ModelVersion::createdAt));
    }

    /** Of each region that serves nothing now: its last stable version, and that of the last rollout if it had users there until the stop. */
    static Stream<ModelVersion> stopped(RegistryState state, ModelName name) {
        Optional<Rollout> last = state.get(Table.LATEST_ROLLOUTS, name.value())
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()));
        return state.all(Table.TARGETS, name + "/").stream().filter(target -> target.stable().isEmpty())
                .flatMap(target -> Stream.concat(
                        state.all(Table.SERVED, Table.key(name, target.region()) + "/").stream()
                                .max(Comparator.comparingLong(Served::lastIndex)).map(Served::version).stream(),
                        last.filter(
                                rollout -> state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), target.region()))
                                        .filter(part -> part.step() >= 0 && part.revision() >= target.index()
                                                && part.recovery() == RegionRollout.Recovery.NONE)
                                        .isPresent())
                                .map(Rollout::version).stream()))
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(name, version)).stream());
    }

    /** What each region has as its stable version, or monitors. */
    static Stream<ModelVersion> present(RegistryState state, ModelName name) {
        return state.all(Table.TARGETS, name + "/").stream()
                .flatMap(target -> Difference.toBeReplaced(state, target).stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(name, version)).stream());
    }

    /** The served version, with its model if that is the segment's main one; empty if none was ever served. */
    public String servedName() {
        return served.map(version -> (version.model().equals(model) ? "" : version.model() + " ") + version.version())
                .orElse("");
    }

    /** The inputs and outputs of the served version, as JSON; empty if none was ever served. */
    public String servedSchema() {
        return served.map(version -> new String(JSON.write(IoSchema.class, version.ioSchema()), StandardCharsets.UTF_8))
                .orElse("");
    }
}
