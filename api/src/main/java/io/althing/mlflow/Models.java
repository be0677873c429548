package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.catalog.Prompts;
import io.althing.http.Problem;
import io.althing.registry.TagText;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Operations on registered models. */
final class Models {
    private Models() {}

    static Future<Json> create(Exchange exchange) {
        Fields fields = exchange.fields();
        String name = fields.required("name");
        refuseJob(fields);
        var command = new CatalogCommand.AddModel(ModelName.of(name), Names.title(name),
                fields.text("description").orElse(""),
                exchange.call().actor().id(), fields.tags());
        return shown(exchange, name, exchange.change(view -> unlessTaken(view, name, fields.marksPrompt(), command)));
    }

    private static void refuseJob(Fields fields) {
        if (fields.text("deployment_job_id").isPresent()) {
            throw Refusals.invalid("Althing runs no deployment jobs; leave out deployment_job_id.");
        }
    }

    private static Command unlessTaken(View view, String name, boolean forPrompt, Command command) {
        view.find(name).ifPresent(taken -> {
            boolean prompt = Prompts.is(view.state(), taken.model());
            // clients rewrite the words "registered model" in what they say of a prompt
            throw Problem.of("already-exists", 409, prompt == forPrompt
                    ? (prompt ? "Prompt" : "Registered Model") + " (name=" + name + ") already exists."
                    : "The name '" + name + "' is already taken by a " + (prompt ? "prompt" : "model")
                            + ". A model and a prompt cannot have the same name.")
                    .asException();
        });
        return command;
    }

    static Future<Json> get(Exchange exchange) {
        return exchange.read(view -> show(view, exchange.fields().required("name")));
    }

    static Future<Json> rename(Exchange exchange) {
        String to = exchange.fields().required("new_name");
        return to.equals(exchange.fields().required("name"))
                ? exchange.read(view -> {
                    exchange.requireRight(view,
                            new CatalogCommand.RenameModel(named(exchange, view), ModelName.of(to), Names.title(to)));
                    return show(view, to);
                })
                : shown(exchange, to, exchange.change(view -> unlessTaken(view, to,
                        Prompts.is(view.state(), named(exchange, view)),
                        new CatalogCommand.RenameModel(named(exchange, view), ModelName.of(to), Names.title(to)))));
    }

    static Future<Json> update(Exchange exchange) {
        Fields fields = exchange.fields();
        refuseJob(fields);
        return shown(exchange, fields.required("name"),
                edit(exchange, Optional.of(fields.text("description").orElse("")), List.of(), List.of()));
    }

    static Future<Json> delete(Exchange exchange) {
        return exchange.change(view -> new CatalogCommand.DeleteModel(named(exchange, view), "")).map(Message.EMPTY);
    }

    static Future<Json> setTag(Exchange exchange) {
        return edit(exchange, Optional.empty(), List.of(exchange.fields().tag()), List.of()).map(Message.EMPTY);
    }

    static Future<Json> deleteTag(Exchange exchange) {
        return edit(exchange, Optional.empty(), List.of(), List.of(exchange.fields().required("key")))
                .map(Message.EMPTY);
    }

    /** For {@code althing import}. */
    static Future<Json> backdate(Exchange exchange) {
        Fields fields = exchange.fields();
        return exchange.change(view -> new CatalogCommand.Backdate(named(exchange, view),
                fields.text("version").map(any -> view.version(fields).version()),
                Instant.ofEpochMilli(fields.number(Ranking.CREATED)),
                Instant.ofEpochMilli(fields.number(Ranking.UPDATED)))).map(Message.EMPTY);
    }

    static Future<Json> latest(Exchange exchange) {
        List<DeclaredStage> stages = exchange.fields().texts("stages").stream().map(Names::stage).toList();
        return exchange.read(view -> new Message()
                .list("model_versions", view.latest(named(exchange, view), stages).stream().map(view::show)).json());
    }

    private static Future<Receipt> edit(Exchange exchange, Optional<String> description, List<TagText> tags,
            List<String> untag) {
        return exchange.change(view -> new CatalogCommand.EditModel(named(exchange, view), description,
                Optional.empty(), tags, untag));
    }

    static ModelName named(Exchange exchange, View view) {
        return view.existing(exchange.fields().required("name"));
    }

    private static Future<Json> shown(Exchange exchange, String name, Future<Receipt> change) {
        return change.compose(receipt -> exchange.readBack(receipt, view -> show(view, name)));
    }

    private static Json show(View view, String name) {
        return Message.of("registered_model", view.show(view.model(name)));
    }
}
