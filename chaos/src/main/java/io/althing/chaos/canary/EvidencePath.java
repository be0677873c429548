package io.althing.chaos.canary;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.metric.CanarySettings;
import io.althing.chaos.canary.Setup.Traffic;
import io.althing.chart.Plot;
import io.althing.chart.Svg;
import io.althing.chart.Svg.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The rollback evidence of one canary after each check.
 *
 * @param title
 *            what kind of canary
 * @param logEvidence
 *            ln E per check
 */
record EvidencePath(String title, List<Double> logEvidence) {

    private static final int CHECKS = 100;
    private static final double BOUND = Math.log(100);
    private static final List<String> COLORS = List.of("#009e73", "#d55e00");

    static EvidencePath of(String title, double canaryRate, long seed) {
        CanaryAnalysis analysis = Setup.rateAnalysis(CanarySettings.of(Setup.rate(Setup.anyHarm())), 0.01);
        Draws draws = new Draws(seed);
        List<Double> path = new ArrayList<>();
        for (int check = 0; check < CHECKS; check++) {
            path.add(Setup.check(analysis, draws, Traffic.usual(canaryRate, 0.01)).evidence().rollback().toDouble());
        }
        return new EvidencePath(title, path);
    }

    /** The paths with the bound at alpha 0.01; each ends where it leaves the chart at the top. */
    static String chart(List<EvidencePath> paths) {
        double top = paths.stream().flatMap(p -> p.logEvidence().stream()).mapToDouble(Double::doubleValue).max()
                .orElse(1);
        double high = Math.min(Math.max(top, BOUND * 1.3), BOUND * 3);
        var plot = new Plot(new Svg(900, 300), new Plot.Box(60, 20, 560, 250), new Point(1, -BOUND),
                new Point(CHECKS, high))
                .grid("", "").bound(BOUND, "rolled back from here on (alpha 0.01)");
        for (int p = 0; p < paths.size(); p++) {
            List<Double> logs = paths.get(p).logEvidence();
            String color = COLORS.get(p % COLORS.size());
            plot.legend(color, paths.get(p).title()).line(IntStream.range(0, logs.size())
                    .takeWhile(i -> i == 0 || logs.get(i - 1) < high).mapToObj(i -> new Point(i + 1, logs.get(i)))
                    .toList(), color);
        }
        return plot.svg();
    }
}
