package io.althing.resource.audit;

import io.althing.audit.json.Json;
import io.althing.history.History;
import io.althing.history.Markdown;
import io.althing.history.Names;
import io.althing.history.Period;
import io.althing.history.Postmortem;
import io.althing.history.RolloutRows;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.resource.paging.Pages;
import io.althing.store.Read;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What happened: in a rollout, in what regions served, and how often it went well. */
public final class HistoryResource implements Resource {
    private static final String MARKDOWN = "text/markdown";

    private final ApiContext api;
    private final History history;

    public HistoryResource(ApiContext api, History history) {
        this.api = api;
        this.history = history;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("getTimeline", call -> rollout(call, rows -> Answer.ok(items(call,
                history.timeline(rows.rollout())))));
        routes.operation("getPostmortem", call -> rollout(call, rows -> postmortem(call, history.postmortem(rows))));
        routes.operation("listHistory", this::periods);
        routes.operation("getNames", call -> {
            ModelName model = call.path("model", ModelName::new);
            return known(call, model)
                    .compose(read -> call.search(() -> call.answer(read, call.wire().json(history.names(model)))));
        });
        routes.operation("listSuccessRates", this::success);
    }

    private Future<Answer> rollout(Call call, Function<RolloutRows, Answer> answer) {
        RolloutId id = call.path("rollout", RolloutId::new);
        return call.read(state -> RolloutRows.of(state, id)).compose(read -> {
            RolloutRows rows = read.value().orElseThrow(() -> Problems.missing("rollout '" + id + "'").asException());
            return call.search(() -> answer.apply(rows)).map(done -> call.fresh(read, done));
        });
    }

    private static Answer postmortem(Call call, Postmortem postmortem) {
        return call.header("Accept").filter(accept -> accept.contains(MARKDOWN)).isPresent()
                ? Answer.bytes(MARKDOWN + "; charset=utf-8", Markdown.of(postmortem).getBytes(StandardCharsets.UTF_8))
                : Answer.ok(call.wire().json(postmortem));
    }

    private Future<Answer> periods(Call call) {
        ModelName model = call.path("model", ModelName::new);
        Optional<Instant> at = call.query("at", this::past);
        Pages.Wanted wanted = Pages.Wanted.of(call);
        return known(call, model).compose(read -> call.search(() -> {
            Names names = history.names(model);
            List<Period> periods = at.map(then -> history.periods(names, then))
                    .orElseGet(() -> history.periods(names, newest -> wanted.within(newest, HistoryResource::key)));
            return call.answer(read, Pages.items(wanted.cut(periods, HistoryResource::key), call.wire(), Wire::json));
        }));
    }

    private static String key(Period period) {
        return period.region() + "/" + period.version() + "/" + period.from();
    }

    private Future<Answer> success(Call call) {
        Optional<ModelName> model = call.query("model", ModelName::new);
        Instant since = call.query("since", this::past).orElseGet(() -> api.clock().instant().minus(History.USUAL));
        return model.map(name -> known(call, name)).orElseGet(() -> call.read(state -> true))
                .compose(read -> call.search(() -> call.answer(read, items(call,
                        model.map(name -> history.success(history.names(name), since))
                                .orElseGet(() -> history.success(model, since))))));
    }

    private Instant past(String text) {
        Instant instant = AuditResource.time(text);
        if (instant.isAfter(api.clock().instant())) {
            throw new IllegalArgumentException("it must be a time that has passed; it is " + api.clock().instant()
                    + " now");
        }
        return instant;
    }

    /** A deleted or renamed model keeps its history under the name that it had. */
    private static Future<Read<Boolean>> known(Call call, ModelName model) {
        return call.read(state -> state.get(Table.MODELS, model.value()).isPresent()
                || state.get(Table.LATEST_ROLLOUTS, model.value()).isPresent()).map(read -> {
                    if (!read.value()) {
                        throw Problems.missing("model '" + model + "'").asException();
                    }
                    return read;
                });
    }

    private static <T extends Record> Json items(Call call, List<T> records) {
        return Pages.whole(records.stream().map(call.wire()::json).toList());
    }
}
