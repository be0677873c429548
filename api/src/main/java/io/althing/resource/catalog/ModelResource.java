package io.althing.resource.catalog;

import io.althing.answer.AnswerJson;
import io.althing.answer.TakenBack;
import io.althing.answer.TargetStatus;
import io.althing.audit.json.Json;
import io.althing.catalog.ModelEntry;
import io.althing.codec.AuditEntryCodec;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.page.Words;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandScope;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.resource.paging.Pages;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Models, what regions serve of them, and how people take them back. */
public final class ModelResource implements Resource {
    private final ApiContext api;
    private final AuditEntryCodec codec = new AuditEntryCodec();

    public ModelResource(ApiContext api) {
        this.api = api;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("listModels", call -> Pages.completed(call, Table.MODELS, "",
                state -> model -> ModelEntry.of(state, model), Entries::model));
        routes.operation("createModel", this::create);
        routes.operation("getModel", call -> Entries.row(call.path("model", ModelName::new)).get(call));
        routes.operation("listServing", this::serving);
        routes.operation("rollbackModel", call -> takeBack(call, Command.RollbackModel.class));
        routes.operation("stopServing", call -> takeBack(call, Command.StopServing.class));
        new CatalogEdits().bind(routes);
    }

    private Future<Answer> create(Call call) {
        var command = call.command(Command.CreateModel.class, Map.of(),
                Map.of("description", Json.string(""), "owner", Json.string(call.actor().id())));
        return call.propose(command).compose(receipt -> Entries.row(command.model()).after(call, receipt, 201));
    }

    private Future<Answer> serving(Call call) {
        String prefix = call.path("model", ModelName::new) + "/";
        return Pages.completed(call, Table.TARGETS, prefix,
                state -> target -> TargetStatus.of(state, target), AnswerJson::write);
    }

    private <T extends Command & CommandScope.InRegions> Future<Answer> takeBack(Call call, Class<T> type) {
        T command = call.command(type, Map.of("model", call.path("model")),
                Map.of("regions", Json.array(List.of())));
        return call.propose(command).compose(receipt -> call
                .readBack(receipt, state -> state.all(Table.TARGETS, call.path("model") + "/").stream()
                        .filter(t -> command.regions().isEmpty() || command.regions().contains(t.region())).toList())
                .compose(targets -> call.urgently(
                        () -> Call.written(receipt,
                                Answer.ok(call.wire().json(
                                        takenBack(call.path("model", ModelName::new), receipt, targets.value())))))));
    }

    /**
     * What the audit entry of the change says was taken back.
     *
     * @param targets of the regions asked for; those that name the version still have nowhere else to go
     */
    private TakenBack takenBack(ModelName model, Receipt receipt, List<ServingTarget> targets) {
        List<Event> events = receipt.auditIndex().stream().flatMap(at -> api.store().audit().entries(at, 1).stream())
                .flatMap(entry -> codec.events(entry).stream()).toList();
        var segments = new TreeSet<ModelName>();
        List<Region> regions = List.of();
        Optional<Event.ModelRolledBack> rollback = Optional.empty();
        for (Event event : events) {
            if (event instanceof Event.ServingStopped stopped && stopped.model().equals(model)) {
                regions = stopped.regions();
            } else if (event instanceof Event.TargetChanged target && !target.model().equals(model)) {
                segments.add(target.model());
            } else if (event instanceof Event.ModelRolledBack back && back.model().equals(model)) {
                regions = back.regions();
                rollback = Optional.of(back);
            }
        }
        return new TakenBack(receipt.index(), receipt.auditIndex(), regions,
                Optional.of(List.copyOf(segments)).filter(any -> !any.isEmpty()),
                rollback.map(Event.ModelRolledBack::version), rollback.map(back -> displaced(back, events)),
                rollback.map(back -> back.regions().stream()
                        .filter(Predicate.not(Words.affected(back, events)::contains)).toList()),
                rollback.map(back -> targets.stream().filter(t -> t.names(back.version()))
                        // before a repeated request, the version may have been rolled out again
                        .filter(t -> t.index() <= receipt.index() || !back.regions().contains(t.region()))
                        .map(ServingTarget::region).toList()));
    }

    /** The rollouts of the model's other versions that regions left with a rollback. Blocks. */
    private List<TakenBack.Displaced> displaced(Event.ModelRolledBack back, List<Event> events) {
        Map<String, List<Region>> left = new TreeMap<>();
        for (Event event : events) {
            if (event instanceof Event.RegionRolledBack part) {
                left.computeIfAbsent(part.rollout().value(), id -> new ArrayList<>()).add(part.region());
            }
        }
        return api.store().read(new Consistency.Local(), state -> left.entrySet().stream()
                .flatMap(each -> state.get(Table.ROLLOUTS, each.getKey()).stream()
                        .filter(rollout -> rollout.model().equals(back.model())
                                && !rollout.version().equals(back.version()))
                        .map(rollout -> new TakenBack.Displaced(rollout.id(), rollout.version(),
                                each.getValue().stream().distinct().sorted().toList())))
                .toList()).join().value();
    }
}
