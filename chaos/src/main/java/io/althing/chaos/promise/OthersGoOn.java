package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A region's absence takes no other region out of a rollout. A hold does not lift what others require of it; an urgent rollout does. */
final class OthersGoOn implements Promise {
    private final Set<String> lifted = new HashSet<>();

    @Override
    public String name() {
        return "only-absence-lifts-what-others-wait-for";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionExcused.class, e -> {
            if (moment.command().filter(Command.HoldRegion.class::isInstance).isEmpty()) {
                lifted.add(Table.key(e.rollout(), e.region()));
            }
        });
        moment.eachStep(e -> waiting(moment, e.rollout(), e.region()).filter(_ -> !moment.urgent(e.rollout()))
                .ifPresent(rollout -> RolloutPolicies
                        .of(moment.state(), rollout, moment.past().part(e.rollout(), e.region()).orElseThrow()).gates()
                        .requires().stream()
                        .filter(other -> !lifted.contains(Table.key(e.rollout(), other)))
                        .filter(other -> moment.state().get(Table.REGION_ROLLOUTS, Table.key(e.rollout(), other))
                                .filter(part -> part.previous().isPresent() && !part.full()).isPresent())
                        .forEach(other -> wrong
                                .accept(e.region() + " begins, though it requires " + other
                                        + ", which has not promoted and is not absent"))));
        if (moment.events().stream().noneMatch(Event.RollbackVoteSettled.class::isInstance)) {
            moment.each(Event.RegionAbsent.class, absent -> moment.each(Event.RegionRolledBack.class,
                    e -> waiting(moment, e.rollout(), e.region())
                            .filter(rollout -> !e.region().equals(absent.region()) && everybody(moment, rollout))
                            .ifPresent(rollout -> wrong.accept(
                                    e.region() + " leaves a rollout because " + absent.region() + " is absent"))));
        }
    }

    /** The rollout, if the region has not begun it and has another version to compare with. */
    private static Optional<Rollout> waiting(Moment moment, RolloutId id, Region region) {
        return moment.past().rollout(id).filter(rollout -> moment.past().part(id, region)
                .filter(part -> part.phase() == RegionRollout.Phase.WAITING && !part.unjudged(rollout.version()))
                .isPresent());
    }

    /** Whether all that serve the model still took part, so that nothing else could stop a region. */
    private static boolean everybody(Moment moment, Rollout rollout) {
        return Stream
                .concat(rollout.scope().stream(),
                        moment.state().all(Table.TARGETS, rollout.model() + "/").stream().map(ServingTarget::region))
                .allMatch(region -> moment.past().part(rollout.id(), region)
                        .filter(part -> part.phase() != RegionRollout.Phase.ROLLED_BACK).isPresent());
    }
}
