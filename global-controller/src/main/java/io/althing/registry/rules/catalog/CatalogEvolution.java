package io.althing.registry.rules.catalog;

import io.althing.registry.Dependents;
import io.althing.registry.ModelDetails;
import io.althing.registry.ModelVersion;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.VersionRef;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.catalog.Model;
import io.althing.registry.command.Event;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What events change of models' and versions' details, and of their indexes. */
public final class CatalogEvolution {
    private CatalogEvolution() {}

    public static void created(Draft draft, ModelName model, Instant at) {
        draft.mover().arrive(model);
        draft.put(Table.MODEL_DETAILS, model.value(),
                new ModelDetails(model, Optional.empty(), lastNumber(draft, model), at, 0));
        draft.put(Table.MODELS_BY_TITLE, model.value(), new ModelDetails.Ref(model));
    }

    public static void registered(Draft draft, ModelVersion version, Optional<Long> given) {
        long number = given.or(() -> freeNumber(draft, version.model(), version.version()))
                .orElse(lastNumber(draft, version.model()) + 1);
        put(draft, new VersionDetails(version.model(), version.version(), number, DeclaredStage.NONE,
                new TreeMap<>(), Origin.NONE, version.lineage().run(), Optional.empty(), version.createdAt(),
                version.createdAt(), 0));
        touch(draft, version.model(), number, version.createdAt());
    }

    private static Optional<Long> freeNumber(Draft draft, ModelName model, VersionId name) {
        return name.number().filter(
                number -> number > lastNumber(draft, model) || VersionDetails.numbered(draft, model, number).isEmpty());
    }

    public static void titled(Draft draft, Event.ModelTitled event) {
        draft.delete(Table.MODELS_BY_TITLE, event.model().value());
        draft.put(Table.MODELS_BY_TITLE, event.title(), new ModelDetails.Ref(event.model()));
        draft.update(Table.MODEL_DETAILS, event.model().value(),
                old -> new ModelDetails(old.model(), Optional.of(event.title()), old.lastNumber(), old.updatedAt(),
                        old.edited()));
    }

    public static void edited(Draft draft, Event.ModelEdited event, Applied at) {
        draft.update(Table.MODELS, event.model().value(),
                old -> new Model(old.name(), event.description().orElse(old.description()),
                        event.owner().orElse(old.owner()), old.createdAt(), old.revision()));
        draft.update(Table.MODEL_DETAILS, event.model().value(),
                old -> new ModelDetails(old.model(), old.title(), old.lastNumber(), at.time(), at.index()));
    }

    public static void renamed(Draft draft, Event.ModelRenamed event, Applied at) {
        ModelName to = event.to();
        draft.get(Table.MODELS, event.model().value()).ifPresent(old -> draft.put(Table.MODELS, to.value(),
                new Model(to, old.description(), old.owner(), old.createdAt(), at.index())));
        draft.put(Table.MODEL_DETAILS, to.value(),
                new ModelDetails(to, Optional.empty(), lastNumber(draft, event.model()), at.time(), 0));
        draft.put(Table.MODELS_BY_TITLE, to.value(), new ModelDetails.Ref(to));
        left(draft, event.model(), Optional.of(to), at);
    }

    /** @param to the model's new name; empty if it is deleted */
    public static void left(Draft draft, ModelName model, Optional<ModelName> to, Applied at) {
        draft.mover().leave(model, to, at, Removals.hadRollout(draft, model));
        draft.delete(Table.MODELS, model.value());
        draft.get(Table.MODEL_DETAILS, model.value())
                .ifPresent(old -> draft.delete(Table.MODELS_BY_TITLE, old.called()));
        if (!Removals.hadRollout(draft, model)) {
            draft.delete(Table.MODEL_DETAILS, model.value());
        }
    }

    /** See {@link Backdating}. */
    public static void backdated(Draft draft, Event.Backdated event) {
        ModelName model = event.model();
        var times = new TreeSet<>(List.of(event.createdAt(), event.updatedAt()));
        event.version().map(version -> Table.key(model, version)).ifPresentOrElse(key -> {
            draft.update(Table.VERSIONS, key, old -> old.dated(event.createdAt()));
            draft.update(Table.VERSION_DETAILS, key, old -> old.dated(event.createdAt(), event.updatedAt()));
            draft.get(Table.MODELS, model.value()).map(Model::createdAt).ifPresent(times::add);
            draft.get(Table.MODEL_DETAILS, model.value()).map(ModelDetails::updatedAt).ifPresent(times::add);
        }, () -> {});
        draft.update(Table.MODELS, model.value(),
                old -> new Model(model, old.description(), old.owner(), times.first(), old.revision()));
        draft.update(Table.MODEL_DETAILS, model.value(),
                old -> new ModelDetails(model, old.title(), old.lastNumber(), times.last(), old.edited()));
    }

    public static void originRecorded(Draft draft, Event.OriginRecorded event) {
        draft.update(Table.VERSION_DETAILS, Table.key(event.model(), event.version()),
                old -> old.from(event.origin(), event.by()));
        event.origin().request()
                .ifPresent(request -> draft.put(Table.VERSIONS_BY_REQUEST, Table.key(event.model(), request),
                        new VersionRef(event.model(), event.version())));
    }

    public static void described(Draft draft, Event.VersionDescribed event, Applied at) {
        String key = Table.key(event.model(), event.version());
        draft.update(Table.VERSIONS, key, old -> old.described(event.description()));
        draft.update(Table.VERSION_DETAILS, key, old -> old.staged(old.stage(), at));
    }

    public static void tagged(Draft draft, Event.VersionTagged event, Applied at) {
        draft.update(Table.VERSION_DETAILS, Table.key(event.model(), event.version()), old -> {
            var tags = new TreeMap<>(old.tags());
            event.tags().forEach(tag -> tags.put(tag.key(), tag.text(draft)));
            event.deleted().forEach(tags::remove);
            return old.tagged(tags, at);
        });
    }

    public static void declared(Draft draft, Event.StageDeclared event, Applied at) {
        event.archived().forEach(
                other -> restage(draft, event.model(), other, old -> old.staged(DeclaredStage.ARCHIVED, at)));
        restage(draft, event.model(), event.version(), old -> old.staged(event.stage(), at));
        touch(draft, event.model(), 0, at.time());
    }

    private static void restage(Draft draft, ModelName model, VersionId version, UnaryOperator<VersionDetails> change) {
        draft.get(Table.VERSION_DETAILS, Table.key(model, version)).ifPresent(old -> {
            draft.delete(Table.VERSIONS_BY_STAGE, old.stageKey());
            put(draft, change.apply(old));
        });
    }

    public static void renamed(Draft draft, Event.VersionRenamed event, Applied at) {
        draft.get(Table.VERSION_DETAILS, Table.key(event.model(), event.version())).ifPresent(old -> {
            copy(draft, old, old.named(event.model(), event.to(), at), at);
            remove(draft, old);
            touch(draft, event.model(), 0, at.time());
        });
    }

    public static void deleted(Draft draft, Event.VersionDeleted event, Applied at) {
        draft.get(Table.VERSION_DETAILS, Table.key(event.model(), event.version()))
                .ifPresent(old -> remove(draft, old));
        touch(draft, event.model(), 0, at.time());
    }

    private static void copy(Draft draft, VersionDetails from, VersionDetails to, Applied at) {
        draft.get(Table.VERSIONS, Table.key(from.model(), from.version())).ifPresent(old -> draft.put(Table.VERSIONS,
                Table.key(to.model(), to.version()), old.named(to.model(), to.version(), at.index())));
        put(draft, to);
    }

    private static void put(Draft draft, VersionDetails details) {
        var ref = new VersionRef(details.model(), details.version());
        draft.put(Table.VERSION_DETAILS, ref.key(), details);
        draft.put(Table.VERSIONS_BY_STAGE, details.stageKey(), ref);
        details.runKey().ifPresent(key -> draft.put(Table.VERSIONS_BY_RUN, key, ref));
        dependencyKeys(draft, ref).forEach(key -> draft.put(Table.DEPENDENTS, key, ref));
    }

    private static Stream<String> dependencyKeys(Draft draft, VersionRef ref) {
        return draft.get(Table.VERSIONS, ref.key()).stream().flatMap(Dependents::keys);
    }

    /** Regions remember by name what they served, so other files must never get the name. */
    private static void remove(Draft draft, VersionDetails details) {
        var ref = new VersionRef(details.model(), details.version());
        dependencyKeys(draft, ref).forEach(key -> draft.delete(Table.DEPENDENTS, key));
        draft.delete(Table.VERSIONS, ref.key());
        draft.delete(Table.VERSION_DETAILS, ref.key());
        draft.delete(Table.VERSIONS_BY_STAGE, details.stageKey());
        details.runKey().ifPresent(key -> draft.delete(Table.VERSIONS_BY_RUN, key));
        details.origin().request().map(request -> Table.key(details.model(), request))
                .filter(key -> draft.get(Table.VERSIONS_BY_REQUEST, key).equals(Optional.of(ref)))
                .ifPresent(key -> draft.delete(Table.VERSIONS_BY_REQUEST, key));
        if (Removals.hadRollout(draft, details.model())) {
            draft.put(Table.FORMER_VERSIONS, ref.key(), ref);
            draft.put(Table.FORMER_VERSIONS, Table.key(details.model(), details.number()), ref);
        }
    }

    private static long lastNumber(Draft draft, ModelName model) {
        return draft.get(Table.MODEL_DETAILS, model.value()).map(ModelDetails::lastNumber).orElse(0L);
    }

    private static void touch(Draft draft, ModelName model, long number, Instant at) {
        draft.update(Table.MODEL_DETAILS, model.value(),
                old -> new ModelDetails(model, old.title(), Math.max(old.lastNumber(), number),
                        at.isAfter(old.updatedAt()) ? at : old.updatedAt(), old.edited()));
    }
}
