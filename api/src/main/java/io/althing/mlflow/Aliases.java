package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.http.ApiContext;
import io.althing.http.Problem;
import io.althing.http.ProblemException;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.catalog.Alias;
import io.althing.registry.command.Command;
import io.althing.registry.rules.catalog.GovernedAlias;
import io.althing.registry.rules.catalog.Pointers;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.RolloutId;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Operations on aliases. The last write wins, as clients name no revision. */
final class Aliases {
    /** A version that is not ready after so long is not just being copied. */
    static final Duration COPYING = Duration.ofMinutes(2);

    private final ApiContext api;

    /** A write that was decided in a read, to be made on the event loop. */
    private interface Step extends Supplier<Future<?>> {
        Step NONE = Future::succeededFuture;
    }

    Aliases(ApiContext api) {
        this.api = api;
    }

    static Future<Json> get(Exchange exchange) {
        Fields fields = exchange.fields();
        return exchange
                .read(view -> Versions.show(view, view.aliased(fields.required("name"), fields.required("alias"))));
    }

    Future<Json> set(Exchange exchange) {
        AliasName alias = Names.newAlias(exchange.fields().required("alias"));
        return take(exchange, view -> {
            ModelVersion version = view.row(view.version(exchange.fields()));
            var move = new Command.MoveAlias(version.model(), alias, version.version());
            exchange.requireRight(view, move);
            if (GovernedAlias.of(view.state(), version.model()).equals(Optional.of(alias))) {
                return rollOut(exchange, view.state(), version, alias);
            }
            long revision = view.state().get(Table.ALIASES, Table.key(version.model(), alias))
                    .flatMap(row -> Pointers.resolved(view.state(), row)).map(Alias::revision).orElse(0L);
            return () -> exchange.write(move, revision);
        });
    }

    private Step rollOut(Exchange exchange, RegistryState state, ModelVersion version, AliasName alias) {
        if (underWay(state, version)) {
            return Step.NONE;
        }
        if (version.quarantine().isPresent()) {
            throw Problem.of("not-now", 409,
                    version.model() + " " + version.version() + " is quarantined (" + version.quarantine().get()
                            + "). To try it again: althing rollout start " + version.model() + " " + version.version()
                            + " --despite-quarantine --reason TEXT")
                    .asException();
        }
        if (version.lacksSignature()) {
            throw Refusals.invalid("Version " + version.version()
                    + " cannot be rolled out: its inputs and outputs are not known."
                    + " Register a version whose signature has both, as columns or tensors, or one with the tag althing.io-schema.");
        }
        if (!version.ready() && !version.artifacts().isEmpty()
                && version.createdAt().plus(COPYING).isAfter(api.clock().instant())) {
            throw Refusals.later("The version's files are still being copied to the regions.");
        }
        var request = new Command.RequestRollout(new RolloutId(api.ids().get()), version.model(), version.version(),
                List.of(), "");
        // the tag makes the alias catch up, if it stayed for a region that has since been put on hold
        var again = new Command.SetTag(version.model(), GovernedAlias.TAG, alias.value());
        return () -> exchange.write(request)
                .recover(failure -> failure instanceof ProblemException refused
                        && "already-serving".equals(refused.problem().more().get("rule"))
                                ? exchange.write(again)
                                : Future.failedFuture(failure));
    }

    private static boolean underWay(RegistryState state, ModelVersion version) {
        return Stream.of(Table.ACTIVE_ROLLOUTS, Table.LATEST_ROLLOUTS)
                .flatMap(table -> state.get(table, version.model().value()).stream())
                .flatMap(named -> state.get(Table.ROLLOUTS, named.rollout().value()).stream()).limit(1)
                .anyMatch(rollout -> rollout.version().equals(version.version()) && reachesAll(state, rollout)
                        && switch (rollout.state()) {
                            case AWAITING_APPROVAL, RUNNING, PAUSED, MONITORING -> true;
                            case ROLLING_BACK, ROLLED_BACK, RECOVERED, ESCALATED, ABORTED, SUCCEEDED,
                                    SUCCEEDED_PARTLY ->
                                false;
                        });
    }

    /** A rollout in some regions would not move the alias. */
    private static boolean reachesAll(RegistryState state, Rollout rollout) {
        return state.all(Table.TARGETS, rollout.model() + "/").stream()
                .filter(target -> target.stable().isPresent() && !target.names(rollout.version())
                        && !rollout.scope().contains(target.region()))
                .flatMap(target -> state.get(Table.REGIONS, target.region().value()).stream())
                .allMatch(region -> region.absent() || region.paused());
    }

    static Future<Json> delete(Exchange exchange) {
        AliasName alias = Names.alias(exchange.fields().required("alias"));
        return take(exchange, view -> {
            var command = new Command.DeleteAlias(Models.named(exchange, view), alias);
            exchange.requireRight(view, command);
            return view.state().get(Table.ALIASES, Table.key(command.model(), alias))
                    .<Step>map(present -> () -> exchange.write(command, present.revision()).<Void>mapEmpty()
                            .recover(failure -> Refusals.is(failure, "not-found")
                                    ? Future.succeededFuture()
                                    : Future.failedFuture(failure)))
                    .orElse(Step.NONE);
        });
    }

    private static Future<Json> take(Exchange exchange, Function<View, Step> plan) {
        return exchange.untilCurrent(() -> exchange.read(plan).compose(step -> step.get().map(Message.EMPTY)));
    }
}
