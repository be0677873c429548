package io.althing.chaos.promise;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Who takes a version back, or the model out of service, and is told that this is done, or was done before, can go home: no region gets it by
 * a rollout of before, and none lets it leave in steps.
 */
final class AnsweredRollbackHolds implements Promise {
    /** What was taken back where, and which rollouts had been asked for by then. */
    private final Map<String, Integer> gone = new HashMap<>();
    private final Map<String, Integer> requests = new HashMap<>();
    private final Set<String> failed = new HashSet<>();
    private final ReachedUsers users = new ReachedUsers();
    private final Map<ModelName, VersionId> lastTaken = new HashMap<>();
    private final List<Region> allRegions;

    AnsweredRollbackHolds(List<Region> allRegions) {
        this.allRegions = allRegions;
    }

    @Override
    public String name() {
        return "a-rollback-holds-once-it-is-answered";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutRequested.class, e -> requests.put(e.rollout().value(), requests.size()));
        users.after(moment);
        moment.each(Event.RegionAdvanced.class, e -> moment.state().get(Table.ROLLOUTS, e.rollout().value())
                .filter(r -> !moment.past().target(r.model(), e.region()).flatMap(ServingTarget::stable)
                        .equals(Optional.of(r.version())))
                .filter(r -> requests.getOrDefault(r.id().value(), 0) < Math.max(
                        gone.getOrDefault(Table.key(r.model(), e.region(), r.version()), 0),
                        gone.getOrDefault(Table.key(r.model(), e.region()), 0)))
                .ifPresent(r -> wrong.accept(e.region() + " gets " + r.version()
                        + " by a rollout of before it was taken back, or serving was stopped, there")));
        moment.command().ifPresent(command -> judge(command, moment, wrong));
        moment.each(Event.ModelRolledBack.class, e -> lastTaken.put(e.model(), e.version()));
        moment.each(Event.VersionQuarantined.class, e -> failed.add(Table.key(e.model(), e.version())));
    }

    private void judge(Command command, Moment moment, Consumer<String> wrong) {
        answered(command, moment.state(), wrong);
        if (command instanceof Command.RollbackModel back && back.version().isEmpty()) {
            // a second person who names none means what the first one took back
            moment.each(Event.ModelRolledBack.class, e -> users.newest(e.model())
                    .filter(newest -> !newest.equals(e.version()) && !e.version().equals(lastTaken.get(e.model()))
                            && !failed.contains(Table.key(e.model(), e.version())))
                    .ifPresent(newest -> wrong.accept("a rollback"
                            + " without a version took " + e.version() + " back; the newest that users got is "
                            + newest)));
        }
        if (command instanceof Command.AbortRollout abort) {
            moment.state().get(Table.ROLLOUTS, abort.rollout().value())
                    .ifPresent(r -> leaving(moment.state(), r, List.of(), wrong));
        }
    }

    @Override
    public void refused(Refusal refusal, Consumer<String> wrong) {
        if (refusal.is("rolled-back-already") || refusal.is("not-served")) {
            answered(asAnswered(refusal), refusal.state(), wrong);
        }
    }

    /** A second person who names no version is told which one the first took back, and nothing about another. */
    private Command asAnswered(Refusal refusal) {
        if (refusal.command() instanceof Command.RollbackModel back && back.version().isEmpty()
                && refusal.why() instanceof Rejection.NotNow no
                && no.unmoved().map(Rejection.Unmoved::cause).orElse(no.why()) instanceof Cause.Refused said) {
            // the facts of these refusals begin with the model and the version
            var told = new VersionId(Sentences.of(said.facts().get(1)));
            if (failed.contains(Table.key(back.model(), told)) || allRegions.stream()
                    .anyMatch(region -> gone.containsKey(Table.key(back.model(), region, told)))) {
                return new Command.RollbackModel(back.model(), Optional.of(told), back.to(), back.regions(),
                        back.reason());
            }
        }
        return refusal.command();
    }

    private void answered(Command command, RegistryState state, Consumer<String> wrong) {
        if (command instanceof Command.StopServing stop) {
            note(stop.model(), Optional.empty(), stop.regions());
        } else if (command instanceof Command.RollbackModel back) {
            Optional<Rollout> latest = state.get(Table.LATEST_ROLLOUTS, back.model().value())
                    .flatMap(l -> state.get(Table.ROLLOUTS, l.rollout().value()));
            back.version()
                    .or(() -> users.newest(back.model()).or(() -> latest.map(Rollout::version)))
                    .ifPresent(version -> {
                        note(back.model(), Optional.of(version), back.regions());
                        latest.filter(r -> r.version().equals(version))
                                .ifPresent(r -> leaving(state, r, back.regions(), wrong));
                    });
        }
    }

    private void note(ModelName model, Optional<VersionId> version, List<Region> regions) {
        for (Region region : regions.isEmpty() ? allRegions : regions) {
            gone.put(version.map(v -> Table.key(model, region, v)).orElseGet(() -> Table.key(model, region)),
                    requests.size());
        }
    }

    /** Regions that let the version go by the shares that are for minor harm. */
    private static void leaving(RegistryState state, Rollout rollout, List<Region> regions, Consumer<String> wrong) {
        RolloutPolicies.parts(state, rollout).stream().filter(RegionRollout::gradual)
                .filter(p -> regions.isEmpty() || regions.contains(p.region()))
                .filter(p -> !RolloutPolicies.of(state, rollout, p).rollback().minor().isEmpty())
                .filter(p -> state.get(Table.TARGETS, Table.key(rollout.model(), p.region()))
                        .filter(t -> !t.confirmed()).isPresent())
                .forEach(p -> wrong.accept(
                        "a person takes " + rollout.version() + " back, and it leaves " + p.region() + " in steps"));
    }
}
