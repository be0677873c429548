package io.althing.console.model;

import io.althing.chart.Svg;
import io.althing.chart.Svg.Point;
import io.althing.history.Happened;
import io.althing.page.Words;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What most users got, as SVG for wide windows and for phones; empty if nothing did.
 *
 * @param changes the newest beginnings of bands, newest first: a short band has no room for its name
 */
public record ServingChart(String wide, String narrow, List<Change> changes) {
    static final ServingChart NONE = new ServingChart("", "", List.of());
    private static final int LISTED = 30;
    private static final int HALF = 5_000;
    /** The width of a digit in the chart's labels, in pixels. */
    private static final double LETTER = 8.5;
    private static final List<String> COLORS = List.of("#0072b2", "#a85b00", "#00745a", "#a3457d", "#4a5fb0", "#b03a00",
            "#5f6b76");

    public ServingChart {
        changes = List.copyOf(changes);
    }

    /** @param version empty if the region served none from then on */
    public record Change(Instant at, String region, Optional<VersionId> version) {}

    /** A time in which most users of a region got one version, or a time in which the region served none. */
    private record Span(Instant from, Optional<VersionId> version) {}

    /** @param reports oldest first */
    static ServingChart of(List<Happened.Dated> reports, Instant now) {
        Map<String, List<Span>> regions = new TreeMap<>();
        for (Happened.Dated dated : reports) {
            if (dated.event() instanceof Event.ActualReported report
                    && (prevailing(report.actual()).isPresent() || regions.containsKey(report.region().value()))) {
                Optional<VersionId> version = prevailing(report.actual());
                List<Span> spans = regions.computeIfAbsent(report.region().value(), region -> new ArrayList<>());
                if (spans.isEmpty() || !spans.getLast().version().equals(version)) {
                    spans.add(new Span(dated.at(), version));
                }
            } else if (dated.event() instanceof Event.RegionRemoved removed) {
                Optional.ofNullable(regions.get(removed.region().value()))
                        .ifPresent(spans -> spans.add(new Span(dated.at(), Optional.empty())));
            }
        }
        return regions.isEmpty()
                ? NONE
                : new ServingChart(bands(regions, now, 590), bands(regions, now, 230), changes(regions));
    }

    private static List<Change> changes(Map<String, List<Span>> regions) {
        return regions.entrySet().stream()
                .flatMap(region -> region.getValue().reversed().stream()
                        .map(span -> new Change(span.from(), region.getKey(), span.version())))
                .sorted(Comparator.comparing(Change::at).reversed()).limit(LISTED).toList();
    }

    /** A version that is monitored has nearly all users for days, and is a canary all that time. */
    private static Optional<VersionId> prevailing(ServingTarget.Actual actual) {
        return actual.canary().filter(canary -> actual.weightBasisPoints() > HALF).or(actual::stable);
    }

    /** @param axis the width of the time axis, in pixels */
    private static String bands(Map<String, List<Span>> regions, Instant now, int axis) {
        Instant from = regions.values().stream().map(spans -> spans.getFirst().from()).min(Comparator.naturalOrder())
                .orElse(now);
        double whole = Math.max(1, Duration.between(from, now).toMillis());
        List<VersionId> known = regions.values().stream().flatMap(List::stream)
                .sorted(Comparator.comparing(Span::from)).flatMap(span -> span.version().stream()).distinct().toList();
        int margin = (int) Math.max(100,
                10 + LETTER * regions.keySet().stream().mapToInt(String::length).max().orElse(0));
        var svg = new Svg(margin + axis + 10, 34 * regions.size() + 22).named("Versions by region over time");
        int row = 0;
        for (Map.Entry<String, List<Span>> region : regions.entrySet()) {
            double top = row++ * 34.0;
            svg.text(new Svg.Point(0, top + 20), "title", region.getKey());
            List<Span> spans = region.getValue();
            for (int i = 0; i < spans.size(); i++) {
                if (spans.get(i).version().isEmpty()) {
                    continue;
                }
                VersionId version = spans.get(i).version().orElseThrow();
                Instant end = i + 1 < spans.size() ? spans.get(i + 1).from() : now;
                double left = margin + axis * Duration.between(from, spans.get(i).from()).toMillis() / whole;
                double width = axis * Duration.between(spans.get(i).from(), end).toMillis() / whole;
                svg.bar(new Svg.Point(left, top + 4), Math.max(2, width - 1), 24,
                        COLORS.get(known.indexOf(version) % COLORS.size()), "Version " + version);
                if (width > 30) {
                    svg.text(new Svg.Point(left + 6, top + 20), "on-color", fitted(version.value(), width - 4));
                }
            }
        }
        double foot = 34.0 * regions.size() + 16;
        svg.text(new Svg.Point(margin, foot), "tick", Words.time(from) + " UTC");
        svg.text(new Svg.Point(margin + axis, foot), "tick end", "now");
        return svg.toString();
    }

    /** Hashes differ at their beginning, and dates at their end. */
    private static String fitted(String name, double width) {
        int room = (int) (width / LETTER);
        return name.length() <= room
                ? name
                : name.substring(0, (room - 1) / 2) + "…" + name.substring(name.length() - room / 2);
    }
}
