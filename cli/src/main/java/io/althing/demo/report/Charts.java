package io.althing.demo.report;

import io.althing.chart.Bars;
import io.althing.chart.Plot;
import io.althing.chart.Svg;
import io.althing.chart.Svg.Point;
import io.althing.demo.step.EvidenceLog;
import io.althing.registry.RollbackVote;
import io.althing.registry.evidence.LogWealth;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The charts of the rollback: what each version did, how the evidence grew, and how the vote was counted. */
final class Charts {
    private static final double LEAST_PERCENT = 5;

    private Charts() {}

    /** Percent of requests or answers that were harmful by one metric, check by check, in one region. */
    static String arms(List<EvidenceLog.Harm> harm) {
        double checks = harm.stream().mapToDouble(EvidenceLog.Harm::check).reduce(2, Math::max);
        double most = harm.stream().mapToDouble(h -> Math.max(h.canary(), h.stable())).max().orElse(0);
        var plot = new Plot(new Svg(900, 170), new Plot.Box(60, 14, 680, 116), new Point(0, 0),
                new Point(checks, Math.max(LEAST_PERCENT, most * 1.05))).grid("", " %").across("check");
        arm(plot, harm, "canary", Palette.version("v3"), EvidenceLog.Harm::canary);
        arm(plot, harm, "stable", Palette.version("v2"), EvidenceLog.Harm::stable);
        return plot.svg();
    }

    private static void arm(Plot plot, List<EvidenceLog.Harm> harm, String name, String color,
            ToDoubleFunction<EvidenceLog.Harm> of) {
        plot.dotted(harm.stream().map(h -> new Point((double) h.check(), of.applyAsDouble(h))).toList(), color)
                .legend(color, String.format(Locale.ROOT, "%s: %.1f %%", name, of.applyAsDouble(harm.getLast())));
    }

    /** The evidence of harm in each region, and the bound at which it decides. */
    static String evidence(Map<String, List<EvidenceLog.Point>> byRegion) {
        List<EvidenceLog.Point> all = byRegion.values().stream().flatMap(List::stream).toList();
        if (all.isEmpty()) {
            return "<p class='note'>No check was taken.</p>";
        }
        double checks = all.stream().mapToDouble(EvidenceLog.Point::check).reduce(2, Math::max);
        double bound = all.stream().mapToDouble(EvidenceLog.Point::bound).max().orElse(0);
        var harm = all.stream().mapToDouble(EvidenceLog.Point::logRollback).summaryStatistics();
        double top = Math.max(bound * 1.3, harm.getMax() * 1.05);
        var plot = new Plot(new Svg(960, 260), new Plot.Box(80, 20, 660, 200),
                new Point(0, Math.min(0, Math.max(-top / 2, harm.getMin()))), new Point(checks, Math.max(1, top)))
                .evidenceGrid().across("check").bound(bound, "1 in " + Math.round(Math.exp(bound)) + ": rolled back");
        int place = 0;
        for (var region : byRegion.entrySet()) {
            String color = Palette.region(place++);
            List<Point> line = region.getValue().stream().map(p -> new Point((double) p.check(), p.logRollback()))
                    .toList();
            plot.dotted(line, color).legend(color, region.getKey()
                    + (line.isEmpty() ? ": no check" : ": 1 in " + LogWealth.of(line.getLast().y()).oneIn()));
        }
        return plot.svg();
    }

    static String tally(RollbackVote.Counts counts) {
        int[] given = {counts.rollback(), counts.keep(), counts.abstain(), counts.silent()};
        List<String> choices = List.of("rollback", "keep", "abstain", "silent");
        List<String> colors = List.of("#d55e00", "#009e73", "#a3b8cc", "#dddddd");
        int needed = counts.needed();
        var bars = new Bars("votes", choices.size(), 110,
                Math.max(1, Math.max(needed, Arrays.stream(given).sum())));
        for (int i = 0; i < choices.size(); i++) {
            int votes = given[i];
            bars.bar(choices.get(i), votes, Integer.toString(votes), colors.get(i));
        }
        return bars.bound(needed, needed + " needed").svg();
    }
}
