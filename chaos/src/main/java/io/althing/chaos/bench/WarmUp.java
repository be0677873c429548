package io.althing.chaos.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * How servers were loaded before they were measured. All get the same turns, until no one's rates rise any more.
 *
 * @param each how long each was loaded
 * @param rising the servers whose rates still rose when the time was up
 */
record WarmUp(Duration each, List<String> rising) {
    /** The last turns, at least so many and so long, are compared with as many before them. */
    private static final int TURNS = 3;
    private static final Duration SPAN = Duration.ofSeconds(30);
    private static final double NOISE = 1.05;

    /** Gives a server each load once. */
    interface Turn<S> {
        /** @return each load's rate */
        List<Double> take(S server) throws IOException, InterruptedException;
    }

    /**
     * @param length how long one turn loads a server
     * @param most for each server; it gets one turn at least
     */
    static <S> WarmUp of(List<S> servers, Turn<S> turn, Duration length, Duration most, Consumer<String> progress)
            throws IOException, InterruptedException {
        Map<String, List<Double>> means = new LinkedHashMap<>();
        int compared = (int) Math.max(TURNS, SPAN.dividedBy(length));
        var done = new WarmUp(Duration.ZERO, List.of());
        do {
            for (S server : servers) {
                List<Double> rates = turn.take(server);
                progress.accept(server + " warms up: " + rates.stream().map(Math::round).toList() + " a second");
                means.computeIfAbsent(String.valueOf(server), _ -> new ArrayList<>())
                        .add(Math.exp(rates.stream().mapToDouble(Math::log).average().orElseThrow()));
            }
            done = new WarmUp(done.each.plus(length),
                    means.entrySet().stream().filter(each -> rises(each.getValue(), compared)).map(Map.Entry::getKey)
                            .toList());
        } while (!done.rising.isEmpty() && done.each.plus(length).compareTo(most) <= 0);
        return done;
    }

    /** Without answers nothing is known. */
    private static boolean rises(List<Double> turns, int compared) {
        int end = turns.size();
        return end < 2 * compared || median(turns.subList(end - compared, end)) >= NOISE
                * median(turns.subList(end - 2 * compared, end - compared));
    }

    private static double median(List<Double> turns) {
        return BenchFigures.Medians.of(turns.stream().mapToDouble(Double::doubleValue).toArray());
    }

    @Override
    public String toString() {
        return "Warm-up: " + each.toSeconds() + " s of load on each server; " + (rising.isEmpty()
                ? "the rates had settled."
                : "the rates of " + String.join(" and ", rising) + " had NOT settled. Give a longer --warm-up.");
    }
}
