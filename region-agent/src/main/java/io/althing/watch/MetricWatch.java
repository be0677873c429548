package io.althing.watch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The signals of one metric, and its alarm. An alarm ends with a block of observations whose loss is allowed, and which is as long as the stretch that
 * raised it. Nothing is learned meanwhile.
 */
final class MetricWatch {
    /** Ten million observations, one false alarm in a hundred, and five tests: labels have two, and the other metrics one each. */
    private static final double EVIDENCE = 10_000_000 * 100.0 * 5;
    private static final int SHORTEST_BLOCK = 30;
    private static final int LONGEST_BLOCK = 5_000;
    private static final int MOST_FORMER = 8;

    private final List<Signal> signals = new ArrayList<>();
    /** One for each acceptance in force, the oldest first. */
    private final List<FormerPast> former = new ArrayList<>();
    /** Whether the past overrides the {@code slo} where it allows more. */
    private boolean aboveSlo;
    private @Nullable Change change;
    private Share block = Share.NONE;
    private long observations;
    private long accepted;

    /**
     * Why the alarm was raised.
     *
     * @param seen the observations that raised it
     * @param bySlo whether the allowed loss is the policy's
     */
    record Change(int signal, Share seen, double allowed, boolean bySlo) {}

    /**
     * The loss that is no change.
     *
     * @param tests how many signals share the metric's part of the false alarms
     */
    record Limit(double allowed, boolean bySlo, int tests) {}

    /** @param slack loss that is too small to matter */
    Limit limit(int signal, double slack, OptionalDouble slo, int tests) {
        return limit(signal(signal), aboveSlo, slack, slo, tests);
    }

    private static Limit limit(Signal signal, boolean aboveSlo, double slack, OptionalDouble slo, int tests) {
        double own = Math.min(1, signal.past().tolerated() + slack);
        return slo.isPresent() && (!aboveSlo || slo.getAsDouble() >= own)
                ? new Limit(slo.getAsDouble(), true, tests)
                : new Limit(own, false, tests);
    }

    /** Takes an observation of a signal, unless there is an alarm. */
    void judge(int signal, double loss, Limit limit, Share lesson, long at) {
        if (change == null && signal(signal).add(loss, limit.allowed(), lesson, at) >= EVIDENCE * limit.tests()) {
            change = new Change(signal, signal(signal).suspect(), limit.allowed(), limit.bySlo());
            signals.forEach(Signal::reset);
        }
    }

    /** Takes observations that come too late to be evidence, unless there is an alarm. */
    void amend(int signal, Share missed) {
        if (change == null) {
            signal(signal).past().amend(missed);
        }
    }

    /** Counts an observation of the metric, and ends the alarm if the version is well again. Says whether it completes a block. */
    boolean recover(double loss, Limit limit) {
        observations++;
        if (change == null) {
            return false;
        }
        block = block.plus(new Share(loss, 1));
        if (block.count() < Math.clamp(change.seen().count(), SHORTEST_BLOCK, LONGEST_BLOCK)) {
            return false;
        }
        if (block.mean() <= limit.allowed()) {
            change = null;
        }
        block = Share.NONE;
        return true;
    }

    /**
     * Puts the past aside and learns anew what is normal, unless it has done so for that acceptance.
     *
     * @param signal tells when the trouble is over
     */
    void accept(long acceptance, int signal) {
        if (acceptance == 0 || acceptance == accepted) {
            return;
        }
        accepted = acceptance;
        Share suspect = signal(signal).suspect();
        Share trouble = change().map(Change::seen).orElse(suspect);
        calm();
        if (former.size() == MOST_FORMER) {
            former.removeFirst();
        }
        former.add(new FormerPast(List.copyOf(signals), aboveSlo, signal, trouble, Share.NONE));
        signals.clear();
        aboveSlo = true;
    }

    /** The signal that has raised the alarm, or else is nearest to one. */
    int worst() {
        return change().map(Change::signal).or(() -> IntStream.range(0, signals.size()).boxed()
                .max(Comparator.comparingDouble(signal -> signal(signal).excess()))).orElse(0);
    }

    /** Takes an observation of each signal, and goes back to the oldest past by which the version is well again. */
    void reconsider(IntToDoubleFunction loss, double slack, OptionalDouble slo) {
        former.replaceAll(past -> past.after(loss.applyAsDouble(past.signal()),
                limit(past.signals().get(past.signal()), past.aboveSlo(), slack, slo, 1).allowed()));
        for (int age = 0; age < former.size(); age++) {
            FormerPast past = former.get(age);
            if (past.returns()) {
                learned(past.signals(), past.aboveSlo());
                former.subList(age, former.size()).clear();
            }
        }
    }

    /** Begins with the predecessor's past, unless the version knows as much of its own. */
    void inherit(MetricWatch predecessor) {
        List<Signal> theirs = Signal.inherited(predecessor.signals);
        if (former.isEmpty() && !theirs.isEmpty()
                && signal(0).past().observations() < theirs.getFirst().past().observations()) {
            learned(theirs, false);
            predecessor.former.stream().map(FormerPast::inherited).forEach(former::add);
        }
    }

    private void learned(List<Signal> others, boolean overrides) {
        signals.clear();
        signals.addAll(others);
        aboveSlo = overrides;
    }

    /** Forgets the alarm, and what might have led to one. */
    void calm() {
        signals.forEach(Signal::reset);
        change = null;
        block = Share.NONE;
    }

    Optional<Change> change() {
        return Optional.ofNullable(change);
    }

    /** Whether there is no alarm, and that is not for want of observations. */
    boolean well() {
        return change == null && observations >= SHORTEST_BLOCK;
    }

    private Signal signal(int number) {
        while (signals.size() <= number) {
            signals.add(new Signal());
        }
        return signals.get(number);
    }
}
