package io.althing.chaos.promise;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Every version that a region serves, is to serve or may get from a rollout is in the registry, under that name. */
final class NeededVersionsStay implements Promise {
    @Override
    public String name() {
        return "what-is-served-stays-registered";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.VersionDeleted.class, e -> check(moment.state(), e.model(), wrong));
        moment.each(Event.VersionRenamed.class, e -> check(moment.state(), e.model(), wrong));
        moment.each(Event.ModelDeleted.class, e -> check(moment.state(), e.model(), wrong));
        moment.each(Event.ModelRenamed.class, e -> check(moment.state(), e.model(), wrong));
        moment.each(Event.TargetChanged.class, e -> check(moment.state(), e.model(), wrong));
    }

    private static void check(RegistryState state, ModelName model, Consumer<String> wrong) {
        Predicate<VersionId> gone = version -> state.get(Table.VERSIONS, Table.key(model, version)).isEmpty();
        for (ServingTarget target : state.all(Table.TARGETS, model + "/")) {
            Stream.of(target.stable(), target.canary().map(CanaryShare::version),
                    target.actual().flatMap(ServingTarget.Actual::stable),
                    target.actual().flatMap(ServingTarget.Actual::canary))
                    .flatMap(Optional::stream).filter(gone)
                    .forEach(version -> wrong
                            .accept(target.region() + " serves or is to serve " + version + ", which is gone"));
        }
        state.get(Table.ACTIVE_ROLLOUTS, model.value())
                .flatMap(active -> state.get(Table.ROLLOUTS, active.rollout().value()))
                .map(Rollout::version).filter(gone)
                .ifPresent(version -> wrong.accept("a rollout goes on with " + version + ", which is gone"));
    }
}
