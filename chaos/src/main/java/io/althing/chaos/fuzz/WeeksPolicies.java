package io.althing.chaos.fuzz;

import io.althing.chaos.promise.WallClock;
import io.althing.chaos.sim.time.Dice;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Window;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@link DrawnPolicies} with what is in people's files besides: retention, bounds for others, rules for some models, long pauses, time zones. */
final class WeeksPolicies {
    private static final int FULL = 10_000;
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final List<String> ZONES = List.of("UTC", "Europe/Dublin", "Europe/Berlin", "Asia/Kolkata");

    private final Dice dice;
    private final Dice haste;
    private final Theme theme;

    WeeksPolicies(Dice dice, Theme theme) {
        this.theme = theme;
        this.dice = dice;
        this.haste = dice.of("haste");
    }

    GlobalPolicy global() {
        GlobalPolicy drawn = new DrawnPolicies(dice, 0).global(dice.pick(List.of(1, 5)));
        GlobalPolicy baked = Tampering.with(drawn, "bakeMillis", dice.pick(List.of(0L, 0L, 4_000L)));
        long lostAfter = dice.pick(List.of(5_000L, 5_000L, 20_000L));
        GlobalPolicy policy = Tampering.with(baked, "regionLostAfterMillis", lostAfter);
        return theme != Theme.VOTES
                ? policy
                : Tampering.with(policy, "rollbackVote", Tampering.with(
                        Tampering.with(policy.rollbackVote(), "onSilence", GlobalPolicy.OnSilence.ROLLBACK),
                        "deadlineMillis", lostAfter - 100));
    }

    RegionPolicy region(Region region) {
        RegionPolicy all = own(
                new DrawnPolicies(dice, theme == Theme.PLAIN ? dice.below(3) : dice.below(2)).region(region));
        List<RegionPolicy> others = dice.chance(0.15)
                ? List.of(Tampering.with(own(all.with(List.of())), "selector",
                        new RegionPolicy.Selector(List.of(dice.pick(List.of("a*", "model-*", "model-1",
                                "*a*a*a*a*a*b"))), List.of())))
                : all.forModels();
        return (dice.chance(0.03)
                ? Tampering.with(all, "selector", new RegionPolicy.Selector(List.of("beta-*"), List.of()))
                : all).with(others);
    }

    private RegionPolicy own(RegionPolicy drawn) {
        RegionPolicy policy = dice.chance(0.4) ? drawn.withSteps(steps()) : drawn;
        policy = Tampering.with(policy, "monitoring", dice.chance(0.5)
                ? Optional.of(new RegionPolicy.Monitoring(dice.pick(List.of(0, 500, 2_000)), 5_000))
                : Optional.empty());
        policy = Tampering.with(policy, "retention", theme == Theme.HISTORY || dice.chance(0.4)
                ? Optional.of(new RegionPolicy.Retention(1 + dice.below(2), 0))
                : Optional.empty());
        policy = Tampering.with(policy, "rollback", new RegionPolicy.Rollback(2_000,
                dice.chance(0.4) ? List.of(5_000, 2_500, 0) : List.of()));
        policy = Tampering.with(policy, "analysis",
                Tampering.with(policy.analysis(), "intervalMillis", dice.pick(List.of(500L, 4_000L))));
        policy = Tampering.with(policy, "analysis", Tampering.with(policy.analysis(), "metrics",
                Stream.concat(policy.analysis().metrics().stream().filter(m -> !m.name().equals(Papers.LATENCY.name())),
                        Stream.of(Papers.LATENCY)).toList()));
        policy = policy
                .with(new RegionPolicy.Safeguards(policy.probation().toMillis(), policy.onAlarm(), haste.chance(0.85)));
        policy = Tampering.with(policy, "gates", Tampering.with(policy.gates(), "windows", windows()));
        if (theme == Theme.FEW_USERS) {
            policy = Tampering.with(policy, "analysis",
                    Tampering.with(policy.analysis(), "onInconclusive", RegionPolicy.OnInconclusive.PAUSE));
        }
        if (theme == Theme.SECOND_CHANCE) {
            policy = Tampering.with(policy, "validation", Optional.of(DrawnPolicies.VALIDATION));
        }
        if (theme == Theme.REGIONS && policy.region().equals(Callers.REGIONS.getLast()) && dice.chance(0.6)) {
            policy = Tampering.with(policy, "gates",
                    Tampering.with(policy.gates(), "requiresPromoted", Callers.REGIONS.subList(0, 2)));
        }
        return Tampering.with(policy, "accepts", dice.chance(0.8)
                ? policy.accepts()
                : new RegionPolicy.Accepts(maybe(2_500), maybe(500L), Optional.empty(),
                        dice.chance(0.3) ? List.of(RegionPolicy.Strategy.ALL_AT_ONCE) : List.of(), false));
    }

    private <T> Optional<T> maybe(T value) {
        return dice.chance(0.5) ? Optional.of(value) : Optional.empty();
    }

    private List<Step> steps() {
        var steps = new ArrayList<Step>();
        for (int copies = dice.below(3); copies > 0; copies--) {
            steps.add(new Step.Mirror(5_000));
            steps.addAll(pauses());
        }
        for (int weight : dice.pick(List.of(List.of(1_000), List.of(500, 2_500, 5_000), List.<Integer>of()))) {
            steps.add(new Step.SetWeight(weight));
            steps.addAll(pauses());
        }
        if (dice.chance(0.02)) {
            steps.addAll(Collections.nCopies(2, new Step.Pause(Optional.of(16 * DAY))));
        }
        steps.add(new Step.SetWeight(FULL));
        return steps;
    }

    private List<Step> pauses() {
        Step timed = new Step.Pause(Optional.of(dice.between(0, 3_000)));
        Step person = new Step.Pause(Optional.empty());
        return dice.pick(List.of(List.of(timed), List.of(timed), List.of(person), List.of(timed, person)));
    }

    private List<Window> windows() {
        if (!dice.chance(0.3)) {
            return List.of();
        }
        ZoneId zone = ZoneId.of(dice.pick(ZONES));
        boolean daily = dice.chance(0.3);
        return List.of(new Window(dice.chance(0.3) ? Window.Kind.ALLOW : Window.Kind.DENY,
                daily ? dice.pick(List.of("30 1 * * *", "0 2 * * *", "0 18 * * 5")) : "*/30 * * * *",
                Duration.ofMinutes(daily ? dice.between(20, 600) : dice.between(5, 25)).toMillis(), zone.getId(), "",
                WallClock.offsets(zone)));
    }
}
