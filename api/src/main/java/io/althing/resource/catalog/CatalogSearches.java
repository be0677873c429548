package io.althing.resource.catalog;

import io.althing.catalog.Condition;
import io.althing.catalog.Found;
import io.althing.catalog.MadeOf;
import io.althing.catalog.ModelSearch;
import io.althing.catalog.Order;
import io.althing.catalog.Period;
import io.althing.catalog.Stage;
import io.althing.catalog.VersionSearch;
import io.althing.history.History;
import io.althing.history.RenamedVersions;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.Dependency;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.resource.audit.AuditResource;
import io.althing.resource.paging.Pages;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Searches of models and versions, and the list of a model's versions. */
public final class CatalogSearches implements Resource {
    private final History history;

    public CatalogSearches(History history) {
        this.history = history;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("listVersions", this::all);
        routes.operation("searchModels", CatalogSearches::models);
        routes.operation("searchVersions", this::versions);
        routes.operation("listChildren", this::children);
    }

    private Future<Answer> all(Call call) {
        ModelName model = call.path("model", ModelName::new);
        return Pages.completed(call, Table.VERSIONS, model + "/",
                state -> new RenamedVersions(state, history.names(state, model))::entry, Entries::version);
    }

    private static Future<Answer> models(Call call) {
        var search = new ModelSearch(call.query("name"), call.query("owner"), several(call, "tag", Condition::onTag),
                created(call), call.query("sort", Order::ofModels).orElse(Order.NEWEST_FIRST));
        Pages.Wanted wanted = Pages.Wanted.of(call, search.order()::gave);
        return call.list(state -> page(search.page(state, wanted.after(), wanted.size())),
                page -> Pages.items(page, call.wire(), Entries::model));
    }

    private Future<Answer> versions(Call call) {
        return answer(call, new VersionSearch(call.query("model", ModelName::new), call.query("name"),
                several(call, "tag", Condition::onTag), Set.copyOf(several(call, "stage", Stage::of)),
                several(call, "metric", Condition::onMetric), several(call, "parameter", Condition::onParameter),
                new MadeOf(call.query("parent", VersionId::new), call.query("run"),
                        call.query("dataset", MadeOf::digest),
                        call.query("code"), call.query("features", Dependency::new),
                        call.query("component", Dependency::new), call.query("base", VersionId::new)),
                created(call), call.query("sort", Order::of).orElse(Order.NEWEST_FIRST)));
    }

    private Future<Answer> children(Call call) {
        String key = Table.key(call.path("model", ModelName::new), call.path("version", VersionId::new));
        return call.read(state -> state.get(Table.VERSIONS, key)).compose(read -> answer(call, VersionSearch
                .childrenOf(read.value().orElseThrow(() -> Problems.notFound("version", key).asException()))));
    }

    private Future<Answer> answer(Call call, VersionSearch search) {
        Pages.Wanted wanted = Pages.Wanted.of(call, search.order()::gave);
        return call.list(
                state -> page(RenamedVersions.page(state, search, model -> history.names(state, model), wanted.after(),
                        wanted.size())),
                page -> Pages.items(page, call.wire(), Entries::version));
    }

    private static <T> Pages.Page<T> page(Found<T> found) {
        return new Pages.Page<>(found.items(), found.next());
    }

    private static Period created(Call call) {
        var period = new Period(call.query("since", AuditResource::time), call.query("until", AuditResource::time));
        if (period.since().flatMap(since -> period.until().filter(until -> !since.isBefore(until))).isPresent()) {
            throw Problems.invalidField("since", "since must be before until; swap them").asException();
        }
        return period;
    }

    /** Commas separate the values; a backslash takes the next character as it is. */
    private static <T> List<T> several(Call call, String name, Function<String, T> parser) {
        return call.query(name, text -> {
            List<T> values = new ArrayList<>();
            var value = new StringBuilder();
            for (int at = 0; at < text.length(); at++) {
                if (text.charAt(at) == ',') {
                    values.add(parser.apply(value.toString()));
                    value.setLength(0);
                } else {
                    value.append(text.charAt(text.charAt(at) == '\\' && at + 1 < text.length() ? ++at : at));
                }
            }
            values.add(parser.apply(value.toString()));
            return values;
        }).orElse(List.of());
    }
}
