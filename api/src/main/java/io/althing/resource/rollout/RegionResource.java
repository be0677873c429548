package io.althing.resource.rollout;

import io.althing.answer.AnswerJson;
import io.althing.answer.RegionStatus;
import io.althing.answer.TargetStatus;
import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.keys.VerifyingKey;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.ViewFeed;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Region;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Regions, what they serve, and what their agents act upon. */
public final class RegionResource implements Resource {
    private static final Map<String, Json> NO_REASON = Map.of("reason", Json.string(""));

    private final ApiContext api;
    private final Map<Region, ViewFeed> feeds = new ConcurrentHashMap<>();

    public RegionResource(ApiContext api) {
        this.api = api;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("listRegions", this::list);
        routes.operation("getRegion", this::get);
        routes.operation("setRegionKeys", this::setKeys);
        routes.operation("getRegionView", this::view);
        bindPresence(routes);
        routes.operation("reportEffective", call -> {
            var command = call.command(Command.ReportActual.class, Map.of("region", call.path("region")), Map.of());
            return report(call, command, Table.key(command.model(), command.region()));
        });
        routes.operation("reportUnservable", call -> {
            var command = call.command(Command.ReportUnservable.class, Map.of("region", call.path("region")),
                    Map.of());
            return report(call, command, Table.key(command.model(), command.region()));
        });
    }

    /** A key that the region has already may stay, whatever it is: it is sent again when it is replaced. */
    private Future<Answer> setKeys(Call call) {
        var command = call.command(Command.SetRegionKeys.class, Map.of("region", call.path("region")), Map.of());
        return call.read(state -> state.get(Table.REGIONS, command.region().value())).compose(read -> {
            read.value().ifPresent(region -> command.publicKeys().stream()
                    .filter(key -> !region.publicKeys().contains(key)).forEach(key -> requireKey("publicKeys", key)));
            return call.propose(command);
        }).compose(receipt -> row(command.region()).after(call, receipt, 200));
    }

    private Future<Answer> add(Call call) {
        var command = call.command(Command.AddRegion.class, Map.of(), NO_REASON);
        requireKey("publicKey", command.publicKey());
        return change(call, command, 201);
    }

    private static void requireKey(String field, String key) {
        try {
            var _ = new VerifyingKey(Base64.getDecoder().decode(key));
        } catch (IllegalArgumentException e) {
            throw Problems.invalidField(field, "a region's key is the 32 bytes of a public Ed25519 key in base64; with"
                    + " anything else nothing that its agent signs would be taken").asException();
        }
    }

    private void bindPresence(Routes routes) {
        routes.operation("addRegion", this::add);
        routes.operation("declareRegionAbsent",
                call -> change(call, command(call, Command.DeclareRegionAbsent.class), 200));
        routes.operation("returnRegion", call -> change(call, command(call, Command.ReturnRegion.class), 200));
        routes.operation("holdRegion", call -> change(call, command(call, Command.HoldRegion.class), 200));
        routes.operation("releaseRegion", call -> change(call, command(call, Command.ReleaseRegion.class), 200));
        routes.operation("removeRegion", call -> done(call, command(call, Command.RemoveRegion.class)));
        routes.operation("reportAgent", call -> done(call,
                call.command(Command.ReportAgent.class, Map.of("region", call.path("region")), Map.of())));
        routes.operation("forgetAgent", call -> done(call,
                call.command(Command.ForgetAgent.class, Map.of("region", call.path("region")), Map.of())));
        routes.operation("sendHeartbeat",
                call -> done(call, new Command.SendHeartbeat(call.path("region", Region::new))));
        routes.operation("reportLocalRollback", call -> done(call,
                call.command(Command.ReportLocalRollback.class, Map.of("region", call.path("region")), Map.of())));
    }

    private static <T extends Command> T command(Call call, Class<T> type) {
        return call.command(type, Map.of("region", call.path("region")), NO_REASON);
    }

    private Future<Answer> change(Call call, Command.OfPresence command, int status) {
        return call.propose(command).compose(receipt -> row(command.region()).after(call, receipt, status));
    }

    private static Future<Answer> done(Call call, Command command) {
        return call.propose(command)
                .map(receipt -> Call.written(receipt, new Answer(204, "", Buffer.buffer(), Map.of())));
    }

    private Future<Answer> list(Call call) {
        var wanted = RegionStatuses.of(call, api.store());
        Function<List<RegionStatus>, Json> show = regions -> Pages
                .whole(regions.stream().map(region -> AnswerJson.write(call.wire(), region)).toList());
        // a rollback asks for no models, and waits behind no list
        return wanted.models().isPresent()
                ? call.read(wanted::all).map(read -> call.answer(read, show.apply(read.value())))
                : call.list(wanted::all, show);
    }

    private Future<Answer> get(Call call) {
        return row(call.path("region", Region::new), RegionStatuses.of(call, api.store())).get(call);
    }

    private Row<RegionStatus> row(Region region) {
        return row(region, RegionStatuses.whole(api.store()));
    }

    private static Row<RegionStatus> row(Region region, RegionStatuses wanted) {
        return new Row<>("region '" + region + "'", state -> wanted.find(state, region), AnswerJson::write,
                status -> status.row().revision());
    }

    private Future<Answer> view(Call call) {
        Region region = call.path("region", Region::new);
        Optional<String> cursors = call.header("Althing-Changes-After");
        return call.read(state -> state.get(Table.REGIONS, region.value())
                .map(_ -> cursors.flatMap(known -> feed(region).after(state, known))
                        .orElseGet(() -> RegionView.of(state, region, 0))))
                .map(read -> {
                    RegionView view = read.value()
                            .orElseThrow(() -> Problems.notFound("region", region.value()).asException());
                    return call.answer(read, call.wire().json(view.at(Math.max(view.index(), read.index()))));
                });
    }

    private ViewFeed feed(Region region) {
        return feeds.computeIfAbsent(region,
                _ -> new ViewFeed(UUID.randomUUID().toString(), region, ViewFeed.USUAL_PAGE));
    }

    private static Future<Answer> report(Call call, Command command, String key) {
        Row<ServingTarget> row = new Row<>("target '" + key + "'", state -> state.get(Table.TARGETS, key),
                (wire, target) -> AnswerJson.write(wire,
                        new TargetStatus(target, target.confirmed(), Optional.empty(), Optional.empty())),
                ServingTarget::index);
        return call.propose(command).compose(receipt -> row.after(call, receipt, 200));
    }
}
