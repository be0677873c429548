package io.althing.resource;

import io.althing.audit.json.Json;
import io.althing.catalog.VersionEntries;
import io.althing.catalog.VersionEntry;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Command;
import io.althing.registry.ModelName;
import io.althing.registry.Table;
import io.althing.registry.VersionId;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Set;

/** Versions of models. */
final class VersionResource implements Resource {
    @Override
    public void bind(Routes routes) {
        routes.operation("listVersions",
                call -> Pages.completed(call, Table.VERSIONS, call.path("model", ModelName::new) + "/",
                        state -> new VersionEntries(state)::of, Entries::version));
        routes.operation("registerVersion", this::register);
        routes.operation("getVersion",
                call -> Entries.row(call.path("model", ModelName::new), call.path("version", VersionId::new))
                        .get(call));
        routes.operation("confirmArtifacts", call -> change(call, Command.ConfirmArtifacts.class));
        routes.operation("liftQuarantine", call -> change(call, Command.LiftQuarantine.class));
    }

    private Future<Answer> register(Call call) {
        Json nothing = Json.object(Map.of());
        var command = call.command(Command.RegisterVersion.class, Map.of("model", call.path("model")),
                Map.of("description", Json.string(""), "lineage", nothing, "metrics", nothing));
        return call.propose(command)
                .compose(receipt -> Entries.row(command.model(), command.version())
                        .only(entry -> Set.copyOf(entry.version().artifacts()).equals(Set.copyOf(command.artifacts()))
                                && entry.version().metrics().equals(command.metrics())
                                && entry.version().lineage().run().equals(command.lineage().run()))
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
