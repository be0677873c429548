package io.althing.console.rollout;

import io.althing.chart.Plot;
import io.althing.chart.Svg;
import io.althing.chart.Svg.Point;
import io.althing.history.LogEntry;
import io.althing.history.Periods;
import io.althing.history.RolloutRows;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * How much of a region's traffic a rollout's version had over time.
 *
 * @param region its name, and for a bandit that the chart has its ceiling
 * @param chart as SVG
 */
public record Shares(String region, String chart) {
    private static final int FULL = 100;
    /** The last share needs some width to be seen. */
    private static final double TAIL = 1.05;

    private record Change(Instant at, double percent) {}

    /**
     * A chart for each region that reported users of the version, from the rollout's first step up to its end and the confirmations of what was decided by then.
     *
     * @param story oldest first
     */
    public static List<Shares> of(RolloutRows rows, List<LogEntry> story, Instant now) {
        Rollout rollout = rows.rollout();
        Optional<LogEntry> ending = story.reversed().stream().filter(entry -> entry.events(Event.RolloutMoved.class)
                .anyMatch(moved -> moved.state().ended() || moved.state() == Rollout.State.ROLLED_BACK)).findFirst();
        long lastTarget = ending.map(entry -> entry.entry().at().index()).orElse(Long.MAX_VALUE);
        Instant from = story.stream()
                .filter(entry -> entry.events(Event.RegionAdvanced.class)
                        .anyMatch(e -> e.rollout().equals(rollout.id())))
                .findFirst().or(() -> story.stream().findFirst()).map(LogEntry::time).orElse(now);
        Map<Region, List<Change>> regions = new TreeMap<>();
        rows.hadBefore().forEach(region -> regions.put(region, new ArrayList<>(List.of(new Change(from, FULL)))));
        Map<Region, Event.TargetChanged> targets = new TreeMap<>();
        for (LogEntry entry : story) {
            entry.events(Event.ActualReported.class)
                    .filter(report -> report.model().equals(rollout.model())
                            && rollout.scope().contains(report.region()) && report.actual().index() <= lastTarget)
                    .forEach(report -> regions.computeIfAbsent(report.region(), region -> new ArrayList<>())
                            .add(new Change(entry.time(), Periods.most(rollout.version(), report.actual(),
                                    Optional.ofNullable(targets.get(report.region()))) / 100.0)));
            entry.events(Event.TargetChanged.class).forEach(target -> targets.put(target.region(), target));
        }
        regions.values().removeIf(changes -> changes.stream().allMatch(change -> change.percent() == 0));
        Instant to = regions.values().stream().map(changes -> changes.getLast().at())
                .reduce(ending.map(LogEntry::time).orElse(now), BinaryOperator.maxBy(Comparator.naturalOrder()));
        return regions.entrySet().stream()
                .map(region -> new Shares(
                        region.getKey() + (rows.bandit(region.getKey()).isPresent() ? " (the bandit's ceiling)" : ""),
                        chart(region.getValue(), from, to)))
                .toList();
    }

    private static String chart(List<Change> changes, Instant from, Instant to) {
        double seconds = TAIL * Math.max(1, Duration.between(from, to).toMillis() / 1000.0);
        double unit = seconds < 300 ? 1 : seconds < 18_000 ? 60 : 3600;
        List<Point> outline = new ArrayList<>(List.of(new Point(0, 0)));
        double before = 0;
        for (Change change : changes) {
            double x = Math.max(0, Duration.between(from, change.at()).toMillis()) / 1000.0 / unit;
            outline.add(new Point(x, before));
            outline.add(new Point(x, change.percent()));
            before = change.percent();
        }
        outline.add(new Point(seconds / unit, before));
        outline.add(new Point(seconds / unit, 0));
        return new Plot(new Svg(390, 112).named("Share of the traffic over time"), new Plot.Box(46, 8, 330, 80),
                new Point(0, 0), new Point(seconds / unit, FULL))
                .area(outline, "currentColor").grid(unit == 1 ? " s" : unit == 60 ? " min" : " h", " %").svg();
    }
}
