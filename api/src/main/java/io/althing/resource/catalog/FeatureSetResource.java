package io.althing.resource.catalog;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Dependency;
import io.althing.registry.ServedFeatures;
import io.althing.registry.Table;
import io.althing.registry.command.CatalogCommand;
import io.althing.resource.paging.Pages;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** The feature sets that regions serve. */
public final class FeatureSetResource implements Resource {
    private static final String FEATURES = "features";
    private static final Json ALL = Json.array(List.of());

    @Override
    public void bind(Routes routes) {
        routes.operation("listFeatureSets", call -> call.read(state -> state.all(Table.FEATURE_SETS, ""))
                .map(read -> call.fresh(read, list(call, read.value()))));
        routes.operation("serveFeatures", call -> change(call,
                call.command(CatalogCommand.ServeFeatures.class, named(call), Map.of("regions", ALL))));
        routes.operation("withdrawFeatures", call -> change(call, call.command(CatalogCommand.WithdrawFeatures.class,
                named(call), Map.of("regions", ALL, "reason", Json.string("")))));
    }

    private static Map<String, String> named(Call call) {
        return Map.of(FEATURES, call.path(FEATURES, Dependency::new).value());
    }

    private static Future<Answer> change(Call call, CatalogCommand.OfFeatures command) {
        return call.propose(command)
                .compose(receipt -> call
                        .readBack(receipt, state -> state.all(Table.FEATURE_SETS, command.features() + "/"))
                        .map(read -> Call.written(receipt, list(call, read.value()))));
    }

    private static Answer list(Call call, List<ServedFeatures> served) {
        return Answer.ok(Pages.whole(served.stream().map(call.wire()::json).toList()));
    }
}
