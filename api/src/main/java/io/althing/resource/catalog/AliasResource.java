package io.althing.resource.catalog;

import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.Table;
import io.althing.registry.catalog.Alias;
import io.althing.registry.command.Command;
import io.althing.registry.rules.catalog.Pointers;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.util.Map;

/** Movable names of versions. */
public final class AliasResource implements Resource {
    @Override
    public void bind(Routes routes) {
        routes.operation("listAliases", AliasResource::list);
        routes.operation("getAlias", call -> row(call).get(call));
        routes.operation("moveAlias", this::move);
        routes.operation("deleteAlias", this::delete);
    }

    private static Future<Answer> list(Call call) {
        String prefix = call.path("model", ModelName::new) + "/";
        Pages.Wanted wanted = Pages.Wanted.of(call, key -> key.startsWith(prefix));
        return call.list(state -> {
            Pages.Page<Alias> rows = wanted.read(state, Table.ALIASES, prefix, _ -> true);
            return new Pages.Page<>(
                    rows.items().stream().flatMap(alias -> Pointers.resolved(state, alias).stream()).toList(),
                    rows.next());
        }, page -> Pages.items(page, call.wire(), Wire::json));
    }

    /** What it leads to depends on quarantines, so its revision does not tell whether that has changed. */
    private static Row<Alias> row(Call call) {
        String key = Table.key(call.path("model", ModelName::new), call.path("alias", AliasName::new));
        return new Row<>("alias '" + key + "'",
                state -> state.get(Table.ALIASES, key).flatMap(alias -> Pointers.resolved(state, alias)), Wire::json,
                Alias::revision);
    }

    private Future<Answer> move(Call call) {
        var command = call.command(Command.MoveAlias.class,
                Map.of("model", call.path("model"), "alias", call.path("alias")), Map.of());
        return call.propose(command).compose(receipt -> row(call).after(call, receipt, 200, () -> Future
                .succeededFuture(new Alias(command.model(), command.alias(), command.version(), receipt.index()))));
    }

    private Future<Answer> delete(Call call) {
        var command = new Command.DeleteAlias(call.path("model", ModelName::new), call.path("alias", AliasName::new));
        return call.propose(command).map(receipt -> Call.written(receipt, TagResource.gone()));
    }
}
