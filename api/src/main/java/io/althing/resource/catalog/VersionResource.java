package io.althing.resource.catalog;

import io.althing.audit.json.Json;
import io.althing.catalog.VersionEntry;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.TagText;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Versions of models. */
public final class VersionResource implements Resource {
    /** What a caller says who registers files or a reference. */
    record NewVersion(ModelName model, VersionId version, String description, List<Artifact> artifacts,
            Optional<String> reference, IoSchema ioSchema, Lineage lineage, SortedMap<String, String> metrics) {
        private Command command() {
            if (reference.isEmpty()) {
                return new Command.RegisterVersion(model, version, description, artifacts, ioSchema, lineage, metrics);
            }
            if (!artifacts.isEmpty() || reference.get().isBlank()) {
                throw Problems.invalidField("reference", artifacts.isEmpty()
                        ? "it is empty; name what the model's server knows the version by"
                        : "a version has artifacts or a reference, not both").asException();
            }
            return new CatalogCommand.AddVersion(model, Optional.of(version), description, List.of(), ioSchema, lineage,
                    metrics,
                    new Origin(reference, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                    List.of(new TagText(ModelVersion.REFERENCE, "true")));
        }

        private boolean isRegisteredAs(VersionEntry entry) {
            return Set.copyOf(entry.version().artifacts()).equals(Set.copyOf(artifacts))
                    && (reference.isEmpty() || reference.equals(entry.origin().source()))
                    && entry.version().metrics().equals(metrics)
                    && entry.version().lineage().run().equals(lineage.run());
        }
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("registerVersion", this::register);
        routes.operation("getVersion",
                call -> Entries.row(call.path("model", ModelName::new), call.path("version", VersionId::new))
                        .get(call));
        routes.operation("confirmArtifacts", call -> change(call, Command.ConfirmArtifacts.class));
        routes.operation("liftQuarantine", call -> change(call, Command.LiftQuarantine.class));
    }

    private Future<Answer> register(Call call) {
        Json nothing = Json.object(Map.of());
        NewVersion asked = call.wire().read(NewVersion.class, call.json(), Map.of("model", call.path("model")),
                Map.of("description", Json.string(""), "lineage", nothing, "metrics", nothing, "ioSchema",
                        call.wire().json(IoSchema.EMPTY)));
        return call.propose(asked.command())
                .compose(receipt -> Entries.row(asked.model(), asked.version()).only(asked::isRegisteredAs)
                        .after(call, receipt, 201));
    }

    private <T extends Command> Future<Answer> change(Call call, Class<T> type) {
        T command = call.command(type, Map.of("model", call.path("model"), "version", call.path("version")),
                Map.of());
        Row<VersionEntry> changed = Entries.row(call.path("model", ModelName::new),
                call.path("version", VersionId::new));
        return call.propose(command).compose(receipt -> changed.after(call, receipt, 200));
    }
}
