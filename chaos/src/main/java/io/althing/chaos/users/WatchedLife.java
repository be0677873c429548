package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.Alarm.Metric;
import io.althing.watch.VersionWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** A stable version under the shipped watch, with returning users, a daily cycle, hiccups and late labels. */
final class WatchedLife {
    /** The policy's {@code slo} allows just as many wrong answers as the version gives at its worst hour. */
    static final double ALLOWED = 0.1;

    private static final long TICK = 5_000;
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final double HICCUPS_A_TICK = 3.0 * TICK / DAY;
    private static final List<Optional<String>> CLASSES = Stream.of("0123456789".split("")).map(Optional::of).toList();

    private final Dice dice;
    private final Visitors visitors;
    private final double perSecond;
    private final double cycle;
    private final double labelled;
    private final Delay delay;
    private final VersionWatch.Allowed allowed;
    private VersionWatch watch = new VersionWatch();
    private final Map<Long, List<Label>> awaited = new HashMap<>();
    private long now;
    private long requests;
    /** After so many requests an equal version takes over. */
    private long succession = Long.MAX_VALUE;

    /** When labels come. */
    private enum Delay {
        AT_ONCE, WITHIN_HOURS, WRONG_ONES_LATER, WRONG_ONES_SOONER, NIGHTLY_AND_SORTED
    }

    private record Label(String user, boolean wrong, long asked) {}

    /**
     * What a version is like on average; the day's cycle adds or takes up to a third.
     *
     * @param favourite the share of requests that get the commonest answer by itself
     */
    record Quality(double errors, double millis, double wrong, double favourite) {
        static final Quality USUAL = new Quality(0.004, 12, ALLOWED, 0.15);
    }

    /** With habits by the seed. */
    WatchedLife(Dice dice) {
        this(dice, dice.pick(List.of(0.2, 2.0, 20.0)), dice.pick(List.of(Delay.values())), dice.chance(0.5));
        this.succession = dice.of("succession").pick(List.of(300L, 3_000L, 15_000L, Long.MAX_VALUE));
    }

    private WatchedLife(Dice dice, double perSecond, Delay delay, boolean slo) {
        this.dice = dice;
        this.visitors = new Visitors(dice);
        this.perSecond = perSecond;
        this.cycle = dice.pick(List.of(0.0, 0.5, 0.9));
        this.labelled = dice.pick(List.of(0.05, 0.3, 1.0));
        this.delay = delay;
        this.allowed = slo
                ? new VersionWatch.Allowed(OptionalDouble.empty(), OptionalDouble.of(ALLOWED),
                        delay == Delay.WRONG_ONES_SOONER ? 2 * HOUR : MINUTE)
                : VersionWatch.Allowed.BY_PAST;
        this.now = 20_000 * DAY + dice.below(24) * HOUR;
    }

    /** Two requests a second, labels at once, and no {@code slo}. */
    static WatchedLife plain(Dice dice) {
        return new WatchedLife(dice, 2, Delay.AT_ONCE, false);
    }

    /** Serves so many requests more, or until there is an alarm, whose words it returns. */
    Optional<String> untilAlarm(Quality quality, long more) {
        long end = requests + more;
        while (requests < end && !alarmed()) {
            tick(quality);
        }
        return Stream.of(Metric.values()).flatMap(metric -> watch.alarm(metric).stream()).findFirst();
    }

    /** Serves at most so many requests more, and says whether all alarms have ended. */
    boolean untilWell(long more) {
        long end = requests + more;
        while (requests < end && alarmed()) {
            tick(Quality.USUAL);
        }
        return !alarmed();
    }

    private boolean alarmed() {
        return watch.degraded(Metric.ERRORS) || watch.degraded(Metric.LATENCY) || watch.degraded(Metric.ACCURACY)
                || watch.degraded(Metric.DRIFT);
    }

    private void tick(Quality quality) {
        if (requests >= succession) {
            succession = Long.MAX_VALUE;
            VersionWatch predecessor = watch;
            watch = new VersionWatch();
            watch.succeed(predecessor);
            awaited.clear();
        }
        double phase = cycle * StrictMath.sin(2 * Math.PI * (now % DAY) / DAY);
        double strain = 1 + phase / 3;
        boolean hiccup = dice.chance(HICCUPS_A_TICK);
        long count = (long) (perSecond * (1 + phase) * TICK / 1_000 + dice.share());
        for (long each = 0; each < count; each++) {
            Visitors.Visitor visitor = visitors.next();
            long asked = now + each * TICK / count;
            boolean failed = hiccup || visitor.luck().errors() < quality.errors() * strain;
            String user = visitor.name();
            watch.request(user, failed, quality.millis() * strain * (0.5 + dice.share() + dice.share() * dice.share()),
                    CLASSES.get(dice.chance(quality.favourite() * strain) ? 0 : dice.below(CLASSES.size())), asked);
            if (!failed && dice.chance(labelled)) {
                // answers are worst at night
                boolean wrong = visitor.luck().answer() < quality.wrong() * (1 - phase / 3) / (1 + cycle / 3);
                awaited.computeIfAbsent(arrival(wrong) / TICK, _ -> new ArrayList<>())
                        .add(new Label(user, wrong, asked));
            }
        }
        requests += count;
        now += TICK;
        Optional.ofNullable(awaited.remove(now / TICK)).ifPresent(this::send);
        watch.check(allowed, now);
    }

    private long arrival(boolean wrong) {
        return now + TICK + switch (delay) {
            case AT_ONCE -> 0;
            case WITHIN_HOURS -> dice.between(0, 6 * HOUR);
            case WRONG_ONES_LATER -> wrong ? dice.between(5 * HOUR, 6 * HOUR) : 0;
            case WRONG_ONES_SOONER -> wrong ? 0 : dice.between(HOUR / 2, HOUR);
            case NIGHTLY_AND_SORTED -> DAY - now % DAY;
        };
    }

    private void send(List<Label> labels) {
        if (delay == Delay.NIGHTLY_AND_SORTED) {
            labels.sort(Comparator.comparing(Label::wrong).reversed());
        }
        labels.forEach(label -> watch.label(Optional.of(label.user()), label.wrong(), label.asked(), now));
    }

    long requests() {
        return requests;
    }

    long seconds() {
        return now / 1_000;
    }

    @Override
    public String toString() {
        return "%s requests a second, a daily cycle of %s, %s; %s labelled %s; %s".formatted(perSecond, cycle, visitors,
                labelled, delay, allowed.wrong().isPresent() ? "with an slo" : "without an slo");
    }
}
