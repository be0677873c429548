package io.althing.mlflow;

import io.althing.artifacts.ArtifactStore;
import io.althing.audit.json.Json;
import io.althing.http.Call;
import io.althing.registry.ModelVersion;
import io.althing.registry.TagText;
import io.althing.registry.VersionDetails;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Operations on versions that exist. */
final class Versions {
    private Versions() {}

    static Future<Json> get(Exchange exchange) {
        return exchange.read(view -> show(view, view.version(exchange.fields())));
    }

    static Future<Json> location(Exchange exchange, ArtifactStore artifacts, TrustedSources sources) {
        return exchange.read(view -> {
            VersionDetails version = view.version(exchange.fields());
            if (view.row(version).artifacts().isEmpty()) {
                sources.requireToKeepTokens(view.location(version));
            }
            return Map.entry(view.location(version), view.row(version));
        }).compose(found -> held(exchange.call(), artifacts, found.getValue())
                .map(held -> new Message().text("artifact_uri", found.getKey())
                        .with("althing_unconfirmed", Json.bool(!held)).json()));
    }

    /** Whether a region vouches for the files or this node has them, as it does for stored files after retention has given the version up. */
    static Future<Boolean> held(Call call, ArtifactStore artifacts, ModelVersion version) {
        return version.artifacts().isEmpty() || !version.verifiedIn().isEmpty()
                ? Future.succeededFuture(true)
                : call.aside(
                        () -> version.artifacts().stream().allMatch(file -> artifacts.size(file.digest()).isPresent()));
    }

    static Future<Json> update(Exchange exchange) {
        return shown(exchange,
                edit(exchange, Optional.of(exchange.fields().text("description").orElse("")), List.of(), List.of()));
    }

    static Future<Json> delete(Exchange exchange) {
        return change(exchange, version -> new CatalogCommand.DeleteVersion(version.model(), version.version(), ""))
                .map(Message.EMPTY);
    }

    static Future<Json> transition(Exchange exchange) {
        DeclaredStage stage = Names.stage(exchange.fields().required("stage"));
        boolean archive = exchange.fields().flag("archive_existing_versions");
        if (archive && !stage.inUse()) {
            throw Refusals.invalid("archive_existing_versions is only for the stages Staging and Production.");
        }
        return shown(exchange, change(exchange,
                version -> new CatalogCommand.DeclareStage(version.model(), version.version(), stage, archive)));
    }

    static Future<Json> setTag(Exchange exchange) {
        return edit(exchange, Optional.empty(), List.of(exchange.fields().tag()), List.of()).map(Message.EMPTY);
    }

    static Future<Json> deleteTag(Exchange exchange) {
        return edit(exchange, Optional.empty(), List.of(), List.of(exchange.fields().required("key")))
                .map(Message.EMPTY);
    }

    private static Future<Receipt> edit(Exchange exchange, Optional<String> description, List<TagText> tags,
            List<String> untag) {
        if (untag.contains(MlflowResource.QUARANTINE)
                || tags.stream().anyMatch(tag -> tag.key().equals(MlflowResource.QUARANTINE))) {
            throw Refusals.invalid("The tag " + MlflowResource.QUARANTINE
                    + " shows a quarantine. It comes with althing rollback, and goes with althing version lift-quarantine.");
        }
        return change(exchange, version -> {
            Stream.concat(untag.stream().filter(key -> version.tags().containsKey(key)),
                    tags.stream().filter(tag -> !tag.value().equals(version.tags().get(tag.key()))).map(TagText::key))
                    .filter(Registrations.DEFINING::contains).findFirst().ifPresent(key -> {
                        throw Refusals.invalid("The tag " + key
                                + " counts only when a version is registered. Register a new one with it:"
                                + " mlflow.register_model(\"models:/NAME/" + version.number() + "\", NAME, tags=…).");
                    });
            return new CatalogCommand.EditVersion(version.model(), version.version(), description, tags, untag);
        });
    }

    private static Future<Receipt> change(Exchange exchange, Function<VersionDetails, Command> command) {
        return exchange.change(view -> command.apply(view.version(exchange.fields())));
    }

    private static Future<Json> shown(Exchange exchange, Future<Receipt> change) {
        return change
                .compose(receipt -> exchange.readBack(receipt, view -> show(view, view.version(exchange.fields()))));
    }

    static Json show(View view, VersionDetails version) {
        return Message.of("model_version", view.show(version));
    }
}
