package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Window;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Policies that say anything a policy can say, with times that a few ticks are enough for. One thread. */
final class DrawnPolicies {
    private static final int FULL = 10_000;
    static final RegionPolicy.Validation VALIDATION = new RegionPolicy.Validation(
            Papers.text("recorded requests").digest(),
            List.of(new RegionPolicy.Requirement("accuracy", true, new BigDecimal("0.9"))));

    private final Dice dice;
    private final int approvals;

    /** @param approvals that each region asks for */
    DrawnPolicies(Dice dice, int approvals) {
        this.dice = dice;
        this.approvals = approvals;
    }

    /** A region's policy for all models, now and then with others for some of them. */
    RegionPolicy region(Region region) {
        List<RegionPolicy> others = dice.chance(0.2)
                ? List.of(one(region, dice.chance(0.5)
                        ? new RegionPolicy.Selector(List.of("model-0"), List.of())
                        : new RegionPolicy.Selector(List.of(), List.of("tag" + dice.below(3)))))
                : List.of();
        return one(region, RegionPolicy.Selector.ALL).with(others);
    }

    private <T> Optional<T> maybe(double chance, T value) {
        return dice.chance(chance) ? Optional.of(value) : Optional.empty();
    }

    private RegionPolicy one(Region region, RegionPolicy.Selector selector) {
        var analysis = new RegionPolicy.Analysis(500, 100, 60_000, new BigDecimal("0.01"), new BigDecimal("0.05"),
                dice.pick(List.of(RegionPolicy.OnInconclusive.values())),
                dice.pick(List.of(RegionPolicy.OnNoData.values())), List.of(accuracy()));
        var rollback = new RegionPolicy.Rollback(2_000, dice.chance(0.3) ? List.of(5_000, 0) : List.of());
        return new RegionPolicy(region, "team-" + dice.below(1_000), RegionPolicy.Strategy.CANARY, steps(), analysis,
                gates(region), rollback, new RegionPolicy.Partition(RegionPolicy.OnPartition.ROLLBACK, 60_000),
                new RegionPolicy.Accepts(Optional.empty(), Optional.empty(), Optional.empty(), List.of(), false),
                maybe(0.2, VALIDATION),
                List.of(), maybe(0.4, new RegionPolicy.Monitoring(dice.below(3) * 1_000, 5_000)), Optional.empty(),
                signals(), selector, List.of());
    }

    private MetricRule accuracy() {
        return new MetricRule("accuracy", MetricRule.Kind.RATE, Optional.empty(), MetricRule.Bad.DECREASE,
                Optional.of(new Boundary.Absolute(new BigDecimal("0.01"))),
                maybe(0.3, new Boundary.Absolute(new BigDecimal("0.05"))), Optional.empty(), BigDecimal.ONE,
                Optional.of(1_000L), MetricRule.Mode.CRITICAL);
    }

    private List<Step> steps() {
        var steps = new ArrayList<Step>();
        if (dice.chance(0.2)) {
            steps.add(new Step.Mirror(5_000));
            steps.add(pause());
        }
        for (int weight : dice.pick(List.of(List.of(1_000), List.of(500, 2_500), List.<Integer>of()))) {
            steps.add(dice.chance(0.1) ? new Step.Explore(100, weight, "accuracy") : new Step.SetWeight(weight));
            steps.add(pause());
        }
        steps.add(new Step.SetWeight(FULL));
        return steps;
    }

    private Step pause() {
        return new Step.Pause(dice.chance(0.1) ? Optional.empty() : Optional.of(dice.between(0, 1_500)));
    }

    private RegionPolicy.Gates gates(Region region) {
        List<Region> others = Callers.REGIONS.stream().filter(r -> !r.equals(region)).toList();
        Region needed = dice.pick(others);
        int which = dice.below(10);
        return new RegionPolicy.Gates(approvals, 30_000, which == 0 ? List.of(needed) : List.of(),
                dice.chance(0.1) ? Actor.Role.ADMIN : Actor.Role.APPROVER, which == 1 ? List.of(needed) : List.of(),
                maybe(0.15, 1), windows());
    }

    private List<Window> windows() {
        boolean allows = dice.chance(0.3);
        return !dice.chance(0.2)
                ? List.of()
                : List.of(new Window(allows ? Window.Kind.ALLOW : Window.Kind.DENY, "*/30 * * * *",
                        Duration.ofMinutes(dice.between(5, 25)).toMillis(), "UTC", "", List.of()));
    }

    private List<RegionPolicy.SignalRule> signals() {
        return Stream.of(Finding.values()).filter(f -> f.signal() && dice.chance(0.5))
                .map(f -> new RegionPolicy.SignalRule(f, dice.pick(List.of(RegionPolicy.Reaction.values())))).toList();
    }

    /** @param rollouts how many may run at once */
    GlobalPolicy global(int rollouts) {
        var votes = new TreeMap<Region, Integer>();
        if (dice.chance(0.2)) {
            votes.put(dice.pick(Callers.REGIONS), dice.below(3));
        }
        var rollbackVote = new GlobalPolicy.RollbackVoteRules(dice.pick(List.of(GlobalPolicy.QuorumRule.values())),
                votes, dice.chance(0.1) ? List.of(dice.pick(Callers.REGIONS)) : List.of(), new BigDecimal("0.001"),
                new BigDecimal("0.1"), dice.between(1, 8) * 1_000,
                dice.pick(List.of(GlobalPolicy.OnSilence.values())), dice.below(2), maybe(0.3, 1 + dice.below(2)),
                dice.pick(List.of(GlobalPolicy.AbortScope.values())));
        List<List<Region>> waves = dice.chance(0.5)
                ? List.of(Callers.REGIONS)
                : List.of(Callers.REGIONS.subList(0, 2), Callers.REGIONS.subList(2, 3));
        return new GlobalPolicy(waves, dice.pick(List.of(GlobalPolicy.Barrier.values())), dice.below(2) * 500L,
                rollouts, dice.pick(List.of(GlobalPolicy.QuorumRule.MAJORITY, GlobalPolicy.QuorumRule.ALL)),
                rollbackVote, "", dice.pick(List.of(5_000L, GlobalPolicy.REGION_LOST_AFTER)));
    }
}
