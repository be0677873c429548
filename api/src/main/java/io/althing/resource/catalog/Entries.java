package io.althing.resource.catalog;

import io.althing.answer.AnswerJson;
import io.althing.answer.ModelStatus;
import io.althing.answer.VersionStatus;
import io.althing.audit.json.Json;
import io.althing.catalog.ModelEntry;
import io.althing.catalog.VersionEntry;
import io.althing.http.Answer;
import io.althing.http.Wire;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.artifact.Origin;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.resource.paging.Row;
import java.util.Optional;
import java.util.TreeMap;

/** Models and versions as the API shows them: the fields of their rows, and those of the catalog beside them. */
final class Entries {
    private Entries() {}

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
        return AnswerJson.write(wire,
                new ModelStatus(entry.model(), entry.title(), entry.tags(), entry.updatedAt(), entry.revision()));
    }

    static Json version(Wire wire, VersionEntry entry) {
        return AnswerJson.write(wire,
                new VersionStatus(entry.version(), entry.stages().overall(), new TreeMap<>(entry.stages().regions()),
                        entry.declaredStage(),
                        entry.details().map(VersionDetails::number), entry.tags(),
                        Optional.of(entry.origin()).filter(origin -> !origin.equals(Origin.NONE)),
                        entry.details().flatMap(VersionDetails::registeredBy),
                        Optional.of(true).filter(_ -> entry.hasDependents()), entry.quarantine(), entry.updatedAt(),
                        entry.revision()));
    }
}
