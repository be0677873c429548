package io.althing.resource;

import io.althing.audit.json.Json;
import io.althing.catalog.ModelEntry;
import io.althing.catalog.Stage;
import io.althing.catalog.VersionEntry;
import io.althing.http.Answer;
import io.althing.http.Wire;
import io.althing.registry.DeclaredStage;
import io.althing.registry.ModelName;
import io.althing.registry.Origin;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.VersionId;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Models and versions as the API shows them: the fields of their rows, and those of the catalog beside them. */
final class Entries {
    private Entries() {}

    /** What is shown beside a {@link Model}. */
    record OfModel(Optional<String> title, SortedMap<String, String> tags, Instant updatedAt, long revision) {}

    /** What is shown beside a {@link ModelVersion}. */
    record OfVersion(Stage stage, SortedMap<String, Stage> stages, DeclaredStage declaredStage, Optional<Long> number,
            SortedMap<String, String> tags, Optional<Origin> origin, Optional<String> registeredBy,
            Optional<Boolean> hasDependents, Instant updatedAt,
            long revision) {}

    static Row<ModelEntry> row(ModelName model) {
        return new Row<>("model '" + model + "'", state -> ModelEntry.find(state, model), Entries::model,
                ModelEntry::revision, Optional.of(Answer.ONLY_WHEN_ASKED));
    }

    static Row<VersionEntry> row(ModelName model, VersionId version) {
        return new Row<>("version '" + Table.key(model, version) + "'",
                state -> VersionEntry.find(state, model, version), Entries::version, VersionEntry::revision,
                Optional.of(Answer.ONLY_WHEN_ASKED));
    }

    static Json model(Wire wire, ModelEntry entry) {
        return both(wire, entry.model(), new OfModel(entry.title(), entry.tags(), entry.updatedAt(), entry.revision()));
    }

    static Json version(Wire wire, VersionEntry entry) {
        var stages = new TreeMap<String, Stage>();
        entry.stages().regions().forEach((region, stage) -> stages.put(region.value(), stage));
        Json shown = both(wire, entry.version(),
                new OfVersion(entry.stages().overall(), stages, entry.declaredStage(),
                        entry.details().map(VersionDetails::number),
                        entry.tags(), Optional.of(entry.origin()).filter(origin -> !origin.equals(Origin.NONE)),
                        entry.details().flatMap(VersionDetails::registeredBy),
                        Optional.of(true).filter(yes -> entry.hasDependents()), entry.updatedAt(), entry.revision()));
        return entry.quarantine().<Json>map(why -> Wire.with(shown, "quarantine", Json.string(why))).orElse(shown);
    }

    private static Json both(Wire wire, Record row, Record beside) {
        var fields = new TreeMap<>(((Json.JObject) wire.json(row)).fields());
        fields.putAll(((Json.JObject) wire.json(beside)).fields());
        return Json.object(fields);
    }
}
