package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a seed decides of a life.
 *
 * @param strategy how the version comes into service
 * @param metrics by what the version is judged
 * @param policy the region's policy file
 * @param next what the new version is truly like
 */
record Plan(Policies.Strategy strategy, Policies.Metrics metrics, String policy, Nature next, Habits habits,
        List<Mishap> mishaps) {
    private static final double HARMLESS = 0.75;
    private static final double CONSTANT = 0.3;

    static Plan drawn(Dice dice) {
        var metrics = dice.pick(List.of(Policies.Metrics.STANDARD, Policies.Metrics.STANDARD,
                Policies.Metrics.ACCURACY, Policies.Metrics.REVENUE));
        var strategy = Policies.Strategy.drawn(dice.of("strategy"));
        Nature next = dice.chance(HARMLESS) ? Nature.GOOD : Nature.harmful(dice, metrics);
        boolean constant = !next.harmless() && metrics == Policies.Metrics.STANDARD
                && strategy != Policies.Strategy.BLUE_GREEN && dice.of("constant").chance(CONSTANT);
        return new Plan(strategy, metrics, Policies.text(dice.of("policy"), strategy, metrics),
                constant ? Nature.CONSTANT : next, Habits.drawn(dice.of("habits")),
                Mishap.drawn(dice.of("mishaps")));
    }

    /** The same with one more mishap. */
    Plan with(Mishap more) {
        return new Plan(strategy, metrics, policy, next, habits,
                Stream.concat(mishaps.stream(), Stream.of(more)).toList());
    }

    /** For people, in one line. */
    String words() {
        return "a version that is %s, %s, judged by %s; %s; %s".formatted(next.name(), strategy, metrics, habits,
                mishaps);
    }
}
