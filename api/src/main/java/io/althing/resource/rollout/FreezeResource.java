package io.althing.resource.rollout;

import io.althing.audit.json.Json;
import io.althing.codec.AuditEntryCodec;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Ulids;
import io.althing.registry.Freeze;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.command.FreezeRollouts;
import io.althing.registry.command.UnfreezeRollouts;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.values.FreezeId;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.althing.store.Receipt;
import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Freezes: listed, begun and lifted. */
public final class FreezeResource implements Resource {
    private static final Json ALL = Json.array(List.of());

    private final ApiContext api;

    public FreezeResource(ApiContext api) {
        this.api = api;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("listFreezes",
                call -> call.read(FreezeResource::active).map(read -> call.fresh(read, list(call, read.value()))));
        routes.operation("freezeRollouts", this::freeze);
        routes.operation("unfreezeRollouts", FreezeResource::unfreeze);
    }

    private static List<Freeze> active(RegistryState state) {
        return Freeze.active(state, StepGates.clock(state, Instant.now()).time());
    }

    private static Answer list(Call call, List<Freeze> freezes) {
        return Answer.ok(Pages.whole(
                freezes.stream().sorted(Comparator.comparing(Freeze::since)).map(call.wire()::json).toList()));
    }

    private static Future<Answer> unfreeze(Call call) {
        UnfreezeRollouts command = call.command(UnfreezeRollouts.class,
                Map.of("freeze", call.path("freeze", FreezeId::new).value()),
                Map.of("models", ALL, "reason", Json.string("")));
        return call.propose(command).compose(receipt -> call.readBack(receipt, FreezeResource::active)
                .map(read -> Call.written(receipt, list(call, read.value()))));
    }

    private Future<Answer> freeze(Call call) {
        String id = Ulids.derived(call.actor().id() + "\n" + call.requestId());
        FreezeRollouts asked = call.command(FreezeRollouts.class, Map.of("freeze", id),
                Map.of("regions", ALL, "models", ALL));
        var command = new FreezeRollouts(asked.freeze(), asked.until().truncatedTo(ChronoUnit.MILLIS), asked.regions(),
                asked.models(), asked.reason());
        Row<Freeze> row = Row.of("freeze", Table.FREEZES, id, Freeze::revision);
        return call.propose(command)
                .compose(receipt -> row.after(call, receipt, 201, () -> call.aside(() -> begun(receipt))));
    }

    private Freeze begun(Receipt receipt) {
        byte[] entry = api.store().audit().entries(receipt.auditIndex().orElseThrow(), 1).getFirst();
        return new AuditEntryCodec().events(entry).stream()
                .filter(Event.RolloutsFrozen.class::isInstance).map(event -> ((Event.RolloutsFrozen) event).freeze())
                .findFirst().orElseThrow();
    }
}
