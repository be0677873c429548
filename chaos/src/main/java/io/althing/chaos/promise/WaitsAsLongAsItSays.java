package io.althing.chaos.promise;

import io.althing.registry.Cause;
import io.althing.registry.Deadline;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A person is asked once the pause beside that question is over; the next wave waits for {@code bakeTime} from the last promotion of the one
 * before, no more and no less; and a silent region is waited for as long as {@code regionLostAfter} says, ten seconds at least, besides the time its own policy gives it.
 */
final class WaitsAsLongAsItSays implements Promise {
    private static final long LEAST_PATIENCE_MILLIS = 10_000;

    private final Map<String, Long> full = new HashMap<>();
    private final Map<String, Long> aimed = new HashMap<>();

    @Override
    public String name() {
        return "a-wait-lasts-as-long-as-the-policy-says";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionAdvanced.class, e -> {
            baked(moment, e, wrong);
            if (e.phase() != RegionRollout.Phase.CANARY) {
                full.putIfAbsent(Table.key(e.rollout(), e.region()), moment.agreed());
            }
            paused(moment, e, wrong);
        });
        moment.each(Event.RegionRolledBack.class, e -> full.remove(Table.key(e.rollout(), e.region())));
        moment.each(Event.TimePassed.class, e -> full.keySet().stream().map(key -> key.split("/", 2)[0]).distinct()
                .toList().forEach(rollout -> moment.state().get(Table.ROLLOUTS, rollout)
                        .ifPresent(r -> bakes(moment, r, wrong))));
        moment.each(Event.DeadlinePassed.class, e -> {
            if (e.deadline().kind() == Deadline.Kind.CONFIRMATION) {
                moment.past().rollout(new RolloutId(e.deadline().id()))
                        .ifPresent(r -> patient(moment, r, wrong));
            }
        });
        moment.each(Event.TargetChanged.class, e -> aimed.put(Table.key(e.model(), e.region()), moment.agreed()));
    }

    private static void paused(Moment moment, Event.RegionAdvanced e, Consumer<String> wrong) {
        if (e.phase() != RegionRollout.Phase.CANARY) {
            return;
        }
        Rollout rollout = moment.state().get(Table.ROLLOUTS, e.rollout().value()).orElseThrow();
        RegionRollout part = moment.state().get(Table.REGION_ROLLOUTS, Table.key(e.rollout(), e.region()))
                .orElseThrow();
        long pause = 0;
        RegionPolicy policy = RolloutPolicies.of(moment.state(), rollout, part);
        for (int i = e.step() + 1; i < policy.steps().size()
                && policy.steps().get(i) instanceof RegionPolicy.Step.Pause p; i++) {
            pause += p.durationMillis().orElse(0L);
        }
        if (pause > 0 && waits(moment, rollout, e.region()).equals(Optional.of("person"))) {
            wrong.accept("a person is asked before a pause of " + pause + " ms beside the question is over");
        }
    }

    private static Optional<String> waits(Moment moment, Rollout rollout, Region region) {
        return StepGates.next(moment.state(), rollout.id(), region, StepGates.clock(moment.state(), moment.at()))
                .map(Wait::rule);
    }

    /** How long ago the last region of the waves before got all traffic; empty if none had to. */
    private Optional<Long> since(Moment moment, Rollout rollout, Region region) {
        GlobalPolicy global = Policies.global(moment.state(), rollout.policySet());
        return global.barrier() == GlobalPolicy.Barrier.FREE
                ? Optional.empty()
                : global.waves().stream().takeWhile(wave -> !wave.contains(region)).flatMap(wave -> wave.stream())
                        .flatMap(r -> Optional.ofNullable(full.get(Table.key(rollout.id(), r))).stream())
                        .max(Long::compare).map(last -> moment.agreed() - last);
    }

    private void baked(Moment moment, Event.RegionAdvanced e, Consumer<String> wrong) {
        moment.past().rollout(e.rollout()).filter(r -> !moment.urgent(r.id())).ifPresent(rollout -> {
            long bake = Policies.global(moment.state(), rollout.policySet()).bakeMillis();
            boolean first = moment.past().part(e.rollout(), e.region())
                    .filter(p -> p.phase() == RegionRollout.Phase.WAITING && waits(moment, rollout, p)).isPresent();
            since(moment, rollout, e.region()).filter(gone -> first && gone < bake).ifPresent(gone -> wrong
                    .accept(e.region() + " began " + gone + " ms after the wave before, not " + bake));
        });
    }

    /** A region that serves the version already waits for nobody, and a model's first version goes everywhere at once. */
    private static boolean waits(Moment moment, Rollout rollout, RegionRollout part) {
        return part.previous().map(v -> !v.equals(rollout.version())).orElseGet(() -> RolloutPolicies
                .parts(moment.state(), rollout).stream().anyMatch(p -> p.previous().isPresent()));
    }

    private void bakes(Moment moment, Rollout rollout, Consumer<String> wrong) {
        if (!rollout.state().active()) {
            full.keySet().removeIf(key -> key.startsWith(rollout.id() + "/"));
            return;
        }
        long bake = Policies.global(moment.state(), rollout.policySet()).bakeMillis();
        if (bake == 0) {
            return;
        }
        for (RegionRollout part : RolloutPolicies.parts(moment.state(), rollout)) {
            if (part.phase() == RegionRollout.Phase.WAITING) {
                since(moment, rollout, part.region()).filter(gone -> gone >= bake)
                        .filter(gone -> waits(moment, rollout, part.region()).equals(Optional.of("bake")))
                        .ifPresent(gone -> wrong.accept(part.region() + " still waits for the wave before to bake, "
                                + gone + " ms after it; the policy says " + bake));
            }
        }
    }

    private void patient(Moment moment, Rollout rollout, Consumer<String> wrong) {
        List<Region> given = moment.events().stream().flatMap(e -> switch (e) {
            case Event.RolloutMoved m when m.rollout().equals(rollout.id()) -> m.cause().parts();
            case Event.RegionRolledBack b when b.rollout().equals(rollout.id()) -> b.cause().parts();
            default -> Stream.<Cause>empty();
        }).flatMap(cause -> switch (cause) {
            case Cause.NotConfirmedInTime late -> Stream.of(late.regions());
            case Cause.RollbackUnconfirmed late ->
                Stream.of(late.regions().stream().map(Cause.LateRegion::region).toList());
            default -> Stream.<List<Region>>empty();
        })
                .findFirst().orElse(List.of());
        long patience = Math.max(LEAST_PATIENCE_MILLIS,
                Policies.global(moment.state(), rollout.policySet()).regionLostAfterMillis());
        for (Region region : rollout.scope().stream().filter(given::contains).toList()) {
            Optional<ServingTarget> target = moment.past().target(rollout.model(), region).filter(t -> !t.confirmed());
            long told = moment.events().stream().anyMatch(e -> e instanceof Event.TargetChanged c
                    && c.region().equals(region)) && target.isEmpty()
                            ? moment.agreed()
                            : aimed.getOrDefault(Table.key(rollout.model(), region), 0L);
            boolean silent = target.isPresent() || told == moment.agreed();
            long allowed = patience + leaving(moment.state(), rollout, region);
            if (silent && moment.agreed() - told < allowed) {
                wrong.accept(region + " was given up " + (moment.agreed() - told) + " ms after it was told, not "
                        + allowed);
            }
        }
    }

    /** How long the region's policy lets the version take to leave: a check for each share above 0. */
    private static long leaving(RegistryState state, Rollout rollout, Region region) {
        return state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region)).filter(RegionRollout::gradual)
                .map(part -> RolloutPolicies.of(state, rollout, part))
                .map(p -> p.rollback().minor().stream().filter(share -> share > 0).count()
                        * p.analysis().intervalMillis())
                .orElse(0L);
    }
}
