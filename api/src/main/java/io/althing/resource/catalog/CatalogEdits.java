package io.althing.resource.catalog;

import io.althing.catalog.VersionEntry;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.TagText;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** People describe, tag, rename and delete models and versions. */
public final class CatalogEdits implements Resource {
    public record ModelEdit(Optional<String> description, Optional<String> owner, SortedMap<String, String> tags,
            List<String> untag) {}

    public record VersionEdit(Optional<String> description, SortedMap<String, String> tags, List<String> untag) {}

    public record ModelRenaming(ModelName to) {}

    public record Staging(Settable stage) {}

    /** The stages that do not follow from what is served. */
    enum Settable {
        TRAINING, STAGED
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("editModel", CatalogEdits::editModel);
        routes.operation("renameModel", CatalogEdits::renameModel);
        routes.operation("deleteModel",
                call -> delete(call, new CatalogCommand.DeleteModel(model(call), reason(call))));
        routes.operation("editVersion", CatalogEdits::editVersion);
        routes.operation("stageVersion", CatalogEdits::stage);
        routes.operation("renameVersion", CatalogEdits::renameVersion);
        routes.operation("deleteVersion",
                call -> delete(call, new CatalogCommand.DeleteVersion(model(call), version(call), reason(call))));
    }

    private static Future<Answer> editModel(Call call) {
        ModelEdit edit = call.body(ModelEdit.class);
        if (edit.description().isEmpty() && edit.owner().isEmpty() && edit.tags().isEmpty() && edit.untag().isEmpty()) {
            throw nothing("description, owner, tags or untag");
        }
        if (edit.owner().filter(String::isBlank).isPresent()) {
            throw Problems.invalidField("owner", "it is empty; name a person or a team").asException();
        }
        return change(call, new CatalogCommand.EditModel(model(call), edit.description(), edit.owner(),
                texts(edit.tags()), edit.untag()), Entries.row(model(call)));
    }

    private static Future<Answer> editVersion(Call call) {
        VersionEdit edit = call.body(VersionEdit.class);
        if (edit.description().isEmpty() && edit.tags().isEmpty() && edit.untag().isEmpty()) {
            throw nothing("description, tags or untag");
        }
        return change(call, new CatalogCommand.EditVersion(model(call), version(call), edit.description(),
                texts(edit.tags()), edit.untag()), Entries.row(model(call), version(call)));
    }

    private static ProblemException nothing(String fields) {
        return Problems.invalidField("body", "the body changes nothing; give " + fields).asException();
    }

    private static List<TagText> texts(SortedMap<String, String> tags) {
        return tags.entrySet().stream().map(tag -> new TagText(tag.getKey(), tag.getValue())).toList();
    }

    private static Future<Answer> renameModel(Call call) {
        ModelName to = call.body(ModelRenaming.class).to();
        return change(call, new CatalogCommand.RenameModel(model(call), to, Optional.empty()), Entries.row(to));
    }

    private static Future<Answer> renameVersion(Call call) {
        var command = call.command(CatalogCommand.RenameVersion.class,
                Map.of("model", call.path("model"), "version", call.path("version")), Map.of());
        return change(call, command, Entries.row(command.model(), command.to()));
    }

    /** A request that took effect before gets its answer again, although the version may be served by now. */
    private static Future<Answer> stage(Call call) {
        var command = new CatalogCommand.DeclareStage(model(call), version(call),
                call.body(Staging.class).stage() == Settable.STAGED ? DeclaredStage.STAGING : DeclaredStage.NONE,
                false);
        Row<VersionEntry> row = Entries.row(command.model(), command.version());
        return call.read(row.find()).compose(read -> read.value().flatMap(CatalogEdits::notSettable)
                .map(refusal -> call.foresee(command).<Void>compose(repeated -> repeated
                        ? Future.succeededFuture()
                        : Future.failedFuture(refusal.asException())))
                .orElseGet(Future::succeededFuture)).compose(settable -> change(call, command, row));
    }

    private static Optional<Problem> notSettable(VersionEntry entry) {
        String name = entry.version().model() + " " + entry.version().version();
        if (!entry.stages().regions().isEmpty() || entry.quarantine().isPresent()) {
            return Optional.of(Problem.of("not-now", 409, name + " was rolled out, so its stage ("
                    + entry.stages().overall()
                    + ") follows from what regions serve; a rollout or a rollback changes it")
                    .with("rule", "rolled-out"));
        }
        return Optional.of(entry).filter(it -> it.declaredStage() == DeclaredStage.PRODUCTION)
                .map(it -> Problem.of("not-now", 409, name + " is staged, and MLflow's clients load it as their stage"
                        + " Production; change that stage with an MLflow client").with("rule", "declared-production"));
    }

    private static Future<Answer> change(Call call, Command command, Row<?> changed) {
        return call.propose(command).compose(receipt -> changed.after(call, receipt, 200));
    }

    private static Future<Answer> delete(Call call, Command command) {
        return call.propose(command).map(receipt -> Call.written(receipt, TagResource.gone()));
    }

    private static ModelName model(Call call) {
        return call.path("model", ModelName::new);
    }

    private static VersionId version(Call call) {
        return call.path("version", VersionId::new);
    }

    private static String reason(Call call) {
        return call.query("reason").orElse("");
    }
}
