package io.althing.chaos.promise;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** In lockstep no region of a wave gives a version more traffic while another of the wave gives it less than that region did. */
final class LockstepHolds implements Promise {
    private final Map<String, Integer> before = new HashMap<>();

    @Override
    public String name() {
        return "no-region-gets-ahead-in-lockstep";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.eachStep(e -> moment.state().get(Table.ROLLOUTS, e.rollout().value()).ifPresent(rollout -> {
            GlobalPolicy global = Policies.global(moment.state(), rollout.policySet());
            int had = before.getOrDefault(Table.key(e.rollout(), e.region()), 0);
            if (global.barrier() == GlobalPolicy.Barrier.LOCKSTEP && rollout.state().active() && !rollout.urgent()) {
                behind(moment, rollout, wave(global, e.region()), had)
                        .forEach(other -> wrong.accept(e.region() + " left " + had / 100 + " % while " + other
                                + " had less"));
            }
            before.put(Table.key(e.rollout(), e.region()), live(moment, rollout, e.region()));
        }));
    }

    private static List<Region> wave(GlobalPolicy global, Region region) {
        return global.waves().stream().filter(wave -> wave.contains(region)).findFirst().orElse(List.of(region));
    }

    /** Regions of the wave that compare the version with another and are on their way with less traffic. */
    private static List<Region> behind(Moment moment, Rollout rollout, List<Region> wave, int had) {
        return RolloutPolicies.parts(moment.state(), rollout).stream().filter(p -> wave.contains(p.region()))
                .filter(p -> p.phase() == RegionRollout.Phase.WAITING || p.phase() == RegionRollout.Phase.CANARY)
                .filter(p -> p.previous().filter(v -> !v.equals(rollout.version())).isPresent())
                .map(RegionRollout::region).filter(region -> live(moment, rollout, region) < had).toList();
    }

    /** The share of callers who get answers of the rollout's canary. */
    private static int live(Moment moment, Rollout rollout, Region region) {
        return moment.state().get(Table.TARGETS, Table.key(rollout.model(), region)).flatMap(ServingTarget::canary)
                .filter(share -> share.rollout().equals(rollout.id()) && !share.mirrored())
                .map(CanaryShare::weightBasisPoints).orElse(0);
    }
}
