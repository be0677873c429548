package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.users.WatchedLife.Quality;
import io.althing.registry.Alarm.Metric;
import io.althing.watch.VersionWatch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;

/** What befalls a version after its rollout, and how soon each is to be found. */
final class Harms {
    /** The delay of a harm that is not found. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int HEALTHY_LABELS = 2_000;
    private static final int MOST_LABELS = 50_000;
    private static final long LABELS_APART = 10_000;
    /** Four hours at two requests a second. */
    private static final int REQUESTS = 28_800;
    private static final double MARGIN = 1.5;
    private static final long HOUR = 3_600;

    private Harms() {}

    /**
     * @param promised the most that the median delay may be
     * @param delay in the unit
     */
    record Harm(String words, String unit, double promised, ToLongFunction<Dice> delay) {}

    /** The promises with an {@code slo} are half again what a plain mixture of eight bets needs for one metric of independent users. */
    static List<Harm> all() {
        Quality usual = Quality.USUAL;
        return List.of(probation(0.1, 600), probation(0.4, 120),
                new Harm("15 % wrong, slo 10 %", "labels", MARGIN * 1_365, dice -> labels(dice, 0.15)),
                new Harm("30 % wrong, slo 10 %", "labels", MARGIN * 117, dice -> labels(dice, 0.3)),
                new Harm("all wrong, slo 10 %", "labels", MARGIN * 11, dice -> labels(dice, 1)),
                own("half wrong", new Quality(usual.errors(), usual.millis(), 0.5, usual.favourite())),
                own("a fifth fails", new Quality(0.2, usual.millis(), usual.wrong(), usual.favourite())),
                own("three times as slow",
                        new Quality(usual.errors(), 3 * usual.millis(), usual.wrong(), usual.favourite())),
                own("one answer for all", new Quality(usual.errors(), usual.millis(), usual.wrong(), 2)));
    }

    private static Harm probation(double more, long promised) {
        return new Harm(Math.round(100 * more) + " % more fail on probation", "seconds", promised,
                dice -> PairedHour.rolledBack(dice, more).orElse(NEVER));
    }

    private static long labels(Dice dice, double wrong) {
        var watch = new VersionWatch();
        var allowed = new VersionWatch.Allowed(OptionalDouble.empty(), OptionalDouble.of(WatchedLife.ALLOWED), 0);
        for (int label = 1; label <= MOST_LABELS; label++) {
            long now = label * LABELS_APART;
            watch.label(Optional.of("user " + label),
                    dice.chance(label > HEALTHY_LABELS ? wrong : WatchedLife.ALLOWED / 2), now, now);
            watch.check(allowed, now + LABELS_APART / 2);
            if (watch.degraded(Metric.ACCURACY)) {
                return (long) label - HEALTHY_LABELS;
            }
        }
        return NEVER;
    }

    /** By the version's own past. The alarm must also end once the harm has. */
    private static Harm own(String words, Quality harmed) {
        return new Harm(words + ", no slo", "seconds", HOUR, dice -> {
            WatchedLife life = WatchedLife.plain(dice);
            life.untilAlarm(Quality.USUAL, REQUESTS);
            long began = life.seconds();
            boolean found = life.untilAlarm(harmed, REQUESTS).isPresent();
            long delay = life.seconds() - began;
            return found && life.untilWell(2 * REQUESTS) ? delay : NEVER;
        });
    }
}
