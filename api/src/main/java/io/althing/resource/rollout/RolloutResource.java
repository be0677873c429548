package io.althing.resource.rollout;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Ulids;
import io.althing.http.Wire;
import io.althing.registry.CanaryShare;
import io.althing.registry.Clock;
import io.althing.registry.Index;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutOutcome;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RolloutOutcomes;
import io.althing.registry.rules.ToldWaits;
import io.althing.registry.rules.core.ModelValues;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Rollouts: asked for, watched, approved, moved, stopped; and what regions report of their part. */
public final class RolloutResource implements Resource {
    private static final Map<String, Json> NO_REASON = Map.of("reason", Json.string(""));

    private final ModelValues<List<Rollout>> underWay = new ModelValues<>((state, model) -> Optional
            .of(Rollout.current(state, model).filter(rollout -> !rollout.ended(state)).toList())
            .filter(rollouts -> !rollouts.isEmpty()));

    /** What a caller says who resumes a rollout. */
    public record Resumption(RolloutId rollout, String reason, boolean withoutEvidence) {}

    /** What a caller says who promotes a rollout. */
    record Promotion(RolloutId rollout, String reason, boolean full, boolean despiteQuarantine) {}

    private record Whole(Rollout rollout, List<RegionRollout> parts, Map<Region, ToldWaits.ToldWait> waits,
            List<Region> bandits, List<Region> mirrors, List<Region> waivable, List<Region> waived,
            List<Region> onProbation, RolloutOutcome outcome) {}

    @Override
    public void bind(Routes routes) {
        routes.operation("listRollouts", this::list);
        routes.operation("requestRollout", this::request);
        routes.operation("getRollout", call -> whole(call.path("rollout", RolloutId::new)).get(call));
        routes.operation("approveRollout", call -> act(call, Command.ApproveRollout.class,
                Map.of("meaning", Json.string("approve"), "comment", Json.string(""))));
        routes.operation("pauseRollout", call -> act(call, Command.PauseRollout.class, NO_REASON));
        routes.operation("resumeRollout", this::resume);
        routes.operation("promoteRollout", this::promote);
        routes.operation("abortRollout", call -> act(call, Command.AbortRollout.class, NO_REASON));
        routes.operation("reportStepPassed", call -> report(call, Command.ReportStepPassed.class));
        routes.operation("reportFinding", call -> report(call, Command.ReportFinding.class));
        routes.operation("reportRecovery", call -> report(call, Command.ReportRecovery.class));
    }

    private Future<Answer> list(Call call) {
        Optional<ModelName> model = call.query("model", ModelName::new);
        Optional<Boolean> active = call.query("active", RolloutResource::flag);
        boolean onlyActive = active.orElse(false);
        BiPredicate<RegistryState, Rollout> filter = (state, rollout) -> active.filter(a -> a == rollout.ended(state))
                .isEmpty();
        if (model.isEmpty() && !onlyActive) {
            return Pages.of(call, Table.ROLLOUTS, "", filter, Wire::json);
        }
        Pages.Wanted wanted = Pages.Wanted.of(call);
        return call.list(state -> wanted.byKey(model
                .map(name -> (onlyActive ? Rollout.current(state, name) : Index.rollouts(state, name))
                        .filter(rollout -> filter.test(state, rollout)))
                .orElseGet(() -> underWay.in(state).stream().flatMap(List::stream)), rollout -> rollout.id().value()),
                page -> Pages.items(page, call.wire(), Wire::json));
    }

    private static boolean flag(String text) {
        return switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("it must be true or false");
        };
    }

    private Future<Answer> request(Call call) {
        var command = call.command(Command.RequestRollout.class, Map.of(),
                Map.of("rollout", Json.string(Ulids.derived(call.actor().id() + "\n" + call.requestId())),
                        "regions", Json.array(List.of()), "reason", Json.string("")));
        return call.propose(command).compose(receipt -> row(command.rollout()).after(call, receipt, 201));
    }

    private Future<Answer> resume(Call call) {
        RolloutId id = call.path("rollout", RolloutId::new);
        Resumption wanted = call.wire().read(Resumption.class, call.json(), Map.of("rollout", id.value()),
                Map.of("reason", Json.string(""), "withoutEvidence", Json.bool(false)));
        return call.propose(wanted.withoutEvidence()
                ? new Command.ResumeWithoutEvidence(id, wanted.reason())
                : new Command.ResumeRollout(id, wanted.reason())).compose(receipt -> row(id).after(call, receipt, 200));
    }

    private Future<Answer> promote(Call call) {
        RolloutId id = call.path("rollout", RolloutId::new);
        Promotion wanted = call.wire().read(Promotion.class, call.json(), Map.of("rollout", id.value()),
                Map.of("reason", Json.string(""), "full", Json.bool(false), "despiteQuarantine", Json.bool(false)));
        if (wanted.despiteQuarantine() && !wanted.full()) {
            throw Problems.invalidField("despiteQuarantine", "only a full promotion takes 'despiteQuarantine'")
                    .asException();
        }
        return call.propose(wanted.full()
                ? new Command.PromoteFully(id, wanted.reason(), wanted.despiteQuarantine())
                : new Command.PromoteRollout(id, wanted.reason()))
                .compose(receipt -> row(id).after(call, receipt, 200));
    }

    private <T extends Command> Future<Answer> act(Call call, Class<T> type, Map<String, Json> defaults) {
        RolloutId id = call.path("rollout", RolloutId::new);
        T command = call.command(type, Map.of("rollout", id.value()), defaults);
        return call.propose(command).compose(receipt -> row(id).after(call, receipt, 200));
    }

    private <T extends Command> Future<Answer> report(Call call, Class<T> type) {
        String key = Table.key(call.path("rollout", RolloutId::new), call.path("region", Region::new));
        T command = call.command(type, Map.of("rollout", call.path("rollout"), "region", call.path("region")),
                Map.of());
        return call.propose(command).compose(receipt -> Row
                .of("rollout", Table.REGION_ROLLOUTS, key, RegionRollout::revision).after(call, receipt, 200));
    }

    private static Row<Rollout> row(RolloutId id) {
        return Row.of("rollout", Table.ROLLOUTS, id.value(), Rollout::revision);
    }

    private static Row<Whole> whole(RolloutId id) {
        return new Row<>("rollout '" + id + "'",
                state -> state.get(Table.ROLLOUTS, id.value()).map(rollout -> whole(state, rollout)),
                RolloutResource::show, whole -> whole.rollout().revision());
    }

    private static Whole whole(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = state.all(Table.REGION_ROLLOUTS, rollout.id() + "/");
        Clock now = StepGates.clock(state, Instant.now());
        Map<Region, ToldWaits.ToldWait> waits = new TreeMap<>();
        parts.forEach(part -> ToldWaits.of(state, rollout.id(), part.region(), now)
                .ifPresent(wait -> waits.put(part.region(), wait)));
        return new Whole(rollout, parts, waits, rollout.scope().stream()
                .filter(region -> ModelPolicies.bandit(state, rollout.id(), region).isPresent()).toList(),
                parts.stream().filter(part -> mirrors(state, rollout, part)).map(RegionRollout::region).toList(),
                InconclusiveDecisions.waivable(state, rollout, now.time()),
                InconclusiveDecisions.waived(state, rollout),
                rollout.scope().stream().filter(region -> state.get(Table.TARGETS, Table.key(rollout.model(), region))
                        .flatMap(ServingTarget::probation)
                        .filter(own -> own.rollout().equals(rollout.id()) && own.runs(now.time())).isPresent())
                        .toList(),
                RolloutOutcomes.of(state, rollout));
    }

    private static boolean mirrors(RegistryState state, Rollout rollout, RegionRollout part) {
        return part.compares() && state.get(Table.TARGETS, Table.key(rollout.model(), part.region()))
                .flatMap(ServingTarget::canary).filter(CanaryShare::mirrored).isPresent();
    }

    private static Json show(Wire wire, Whole whole) {
        Map<String, Json> waits = new TreeMap<>();
        whole.waits().forEach((region, wait) -> waits.put(region.value(), wire.json(wait)));
        Json shown = Json.object(Map.of("rollout", wire.json(whole.rollout()), "parts",
                Json.array(whole.parts().stream().map(wire::json).toList()), "waits", Json.object(waits)));
        if (wire.json(whole.outcome()) instanceof Json.JObject outcome) {
            for (Map.Entry<String, Json> field : outcome.fields().entrySet()) {
                shown = Wire.with(shown, field.getKey(), field.getValue());
            }
        }
        if (whole.rollout().state() == Rollout.State.PAUSED) {
            shown = Wire.with(shown, "waivable", names(whole.waivable()));
        }
        if (!whole.waived().isEmpty()) {
            shown = Wire.with(shown, "waived", names(whole.waived()));
        }
        if (!whole.onProbation().isEmpty()) {
            shown = Wire.with(shown, "onProbation", names(whole.onProbation()));
        }
        if (!whole.mirrors().isEmpty()) {
            shown = Wire.with(shown, "mirrors", names(whole.mirrors()));
        }
        return whole.bandits().isEmpty()
                ? shown
                : Wire.with(shown, "bandits",
                        names(whole.bandits()));
    }

    private static Json names(List<Region> regions) {
        return Json.array(regions.stream().map(region -> Json.string(region.value())).toList());
    }
}
