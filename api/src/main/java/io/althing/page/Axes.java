package io.althing.page;

import io.althing.page.Svg.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A plot's frame: data to pixels, with grid lines and their labels.
 *
 * @param box where the plot is
 * @param fromX smallest and largest value of x, likewise of y
 */
public record Axes(Box box, double fromX, double toX, double fromY, double toY) {
    private static final int TICKS = 5;

    /** A rectangle of pixels. */
    public record Box(double left, double top, double width, double height) {
        /** Its right edge. */
        public double right() {
            return left + width;
        }

        /** Its lower edge. */
        public double bottom() {
            return top + height;
        }
    }

    /** Where a value lies; one beyond the ends lies at the end. */
    public Point at(double x, double y) {
        double clamped = Math.max(fromY, Math.min(toY, y));
        return new Point(box.left() + (x - fromX) / (toX - fromX) * box.width(),
                box.bottom() - (clamped - fromY) / (toY - fromY) * box.height());
    }

    /** Draws the grid; {@code unitX} and {@code unitY} follow the numbers. */
    public void draw(Svg svg, String unitX, String unitY) {
        ticks(fromY, toY).forEach(y -> level(svg, y, number(y) + unitY));
        drawX(svg, unitX, false);
    }

    /** Draws the grid for evidence: y is in nats, and its lines are labelled "1 in 10", "1 in 100" and so on. */
    public void drawEvidence(Svg svg) {
        int decades = (int) (toY / Math.log(10));
        for (int power = 0; power <= decades; power += Math.max(1, Math.ceilDiv(decades, TICKS))) {
            level(svg, power * Math.log(10), "1 in " + (power < 5 ? "1" + "0".repeat(power) : "1e" + power));
        }
        drawX(svg, "", true);
    }

    private void level(Svg svg, double y, String label) {
        svg.line(at(fromX, y), at(toX, y), "grid");
        Point left = at(fromX, y);
        svg.text(new Point(left.x() - 6, left.y() + 4), "tick end", label);
    }

    private void drawX(Svg svg, String unitX, boolean whole) {
        for (double x : ticks(fromX, toX).stream().filter(tick -> !whole || Math.abs(tick - Math.rint(tick)) < 1e-6)
                .toList()) {
            Point bottom = at(x, fromY);
            svg.text(new Point(bottom.x(), bottom.y() + 16), "tick middle", number(x) + unitX);
        }
    }

    /** Round numbers between the ends: steps of 1, 2, 2.5 or 5 times a power of ten, about as many as asked for. */
    private static List<Double> ticks(double from, double to) {
        double raw = (to - from) / TICKS;
        double power = Math.pow(10, Math.floor(Math.log10(raw)));
        double step = 10 * power;
        for (double nice : List.of(5.0, 2.5, 2.0, 1.0)) {
            step = nice * power >= raw ? nice * power : step;
        }
        List<Double> ticks = new ArrayList<>();
        for (double tick = Math.ceil(from / step) * step; tick <= to + step / 1000; tick += step) {
            ticks.add(tick);
        }
        return ticks;
    }

    private static String number(double value) {
        return Math.abs(value - Math.rint(value)) < 0.05
                ? Long.toString(Math.round(value))
                : String.format(Locale.ROOT, "%.1f", value);
    }
}
