package io.althing.demo.report;

import io.althing.chart.Plot;
import io.althing.chart.Svg;
import io.althing.chart.Svg.Point;
import io.althing.demo.traffic.Sample;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which version answered what share of a region's users, over time; and how often each version was right. */
final class ShareChart {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 190;
    private static final long SLICE_MILLIS = 500;
    private static final long ACCURACY_MILLIS = 2000;
    private static final int FEW = 10;

    private final List<Sample> samples;
    private final Instant from;
    private final double seconds;

    ShareChart(List<Sample> samples, Instant from, Instant to) {
        this.samples = samples;
        this.from = from;
        this.seconds = Math.max(1, Duration.between(from, to).toMillis() / 1000.0);
    }

    private static final class Slice {
        final Map<String, int[]> answers = new TreeMap<>();

        void add(Sample sample) {
            int[] counts = answers.computeIfAbsent(sample.version(), v -> new int[2]);
            counts[0]++;
            counts[1] += sample.correct() ? 1 : 0;
        }

        int all() {
            return answers.values().stream().mapToInt(c -> c[0]).sum();
        }

        double share(String version) {
            int[] counts = answers.getOrDefault(version, new int[2]);
            return all() == 0 ? 0 : 100.0 * counts[0] / all();
        }
    }

    private static Map<Long, Slice> slices(List<Sample> samples, Instant from, long millis) {
        Map<Long, Slice> slices = new TreeMap<>();
        samples.stream().filter(s -> !s.failed()).forEach(s -> slices
                .computeIfAbsent(Duration.between(from, s.answeredAt()).toMillis() / millis, k -> new Slice()).add(s));
        return slices;
    }

    /** A stacked area for one region. */
    String share(Region region) {
        Map<Long, Slice> slices = slices(samples.stream().filter(s -> s.region().equals(region)).toList(), from,
                SLICE_MILLIS);
        Plot plot = plot(region.value(), HEIGHT);
        Map<Long, Double> below = new TreeMap<>();
        for (String version : Palette.VERSIONS) {
            List<Point> top = new ArrayList<>();
            List<Point> bottom = new ArrayList<>();
            slices.forEach((slice, counts) -> {
                double x = slice * SLICE_MILLIS / 1000.0;
                double start = below.getOrDefault(slice, 0.0);
                bottom.addFirst(new Point(x, start));
                top.add(new Point(x, start + counts.share(version)));
                below.put(slice, start + counts.share(version));
            });
            top.addAll(bottom);
            plot.area(top, Palette.version(version));
        }
        return plot.grid(" s", " %").svg();
    }

    /** One line for each version, all regions together. */
    String accuracy() {
        Plot plot = plot("", HEIGHT + 40).grid(" s", " %");
        Map<Long, Slice> slices = slices(samples, from, ACCURACY_MILLIS);
        for (String version : Palette.VERSIONS) {
            List<Point> line = new ArrayList<>();
            slices.forEach((slice, counts) -> {
                int[] answers = counts.answers.getOrDefault(version, new int[2]);
                if (answers[0] >= FEW) {
                    line.add(new Point((slice + 0.5) * ACCURACY_MILLIS / 1000.0, 100.0 * answers[1] / answers[0]));
                }
            });
            plot.dotted(line, Palette.version(version));
        }
        return plot.svg();
    }

    private Plot plot(String title, int height) {
        return new Plot(new Svg(WIDTH, height).text(new Point(60, 14), "title", title),
                new Plot.Box(60, 24, 820, height - 60), new Point(0, 0), new Point(seconds, 100));
    }
}
