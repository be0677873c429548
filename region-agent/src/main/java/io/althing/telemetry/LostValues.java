package io.althing.telemetry;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The values that units had when a restart lost their requests; the unit's next request begins with them. Else whoever has done what users do once would
 * count as 0, and the version that won more users would look worse. Not thread-safe; beyond {@value #MOST} values, further ones are lost.
 */
final class LostValues {
    private static final int MOST = 200_000;
    /** Standard deviations. */
    private static final double BEYOND_CHANCE = 3;

    private final Map<String, Map<Long, Double>> byMetric = new TreeMap<>();
    /** For each metric, how many units had a value above 0 at the restart. */
    private final Map<String, Integer> atRestart = new TreeMap<>();
    /** How many of these have come back. */
    private final Map<String, Integer> came = new TreeMap<>();
    private int size;
    /** Units that were evidence, with or without values. */
    private int lost;
    private int returned;
    private boolean overflowed;

    /** A unit that is not judged yet, and its values so far. */
    record Awaited(String unit, boolean evidence, Map<String, Double> values) {}

    void add(long unit, Map<String, Double> values) {
        lost++;
        values.forEach((metric, value) -> add(unit, metric, value));
    }

    private void add(long unit, String metric, double value) {
        if (size >= MOST) {
            overflowed |= value > 0;
        } else if (byMetric.computeIfAbsent(metric, name -> new HashMap<>()).put(unit, value) == null) {
            size++;
        }
    }

    void addAll(LostValues other) {
        lost += Math.max(0, other.lost - other.returned);
        other.byMetric.forEach((metric, values) -> values.forEach((unit, value) -> add(unit, metric, value)));
    }

    /** A unit has come back: gives its values, and forgets them. */
    Map<String, Double> take(long unit) {
        Map<String, Double> taken = new TreeMap<>();
        byMetric.forEach((metric, values) -> {
            Double value = values.remove(unit);
            if (value != null) {
                taken.put(metric, value);
                came.merge(metric, value > 0 ? 1 : 0, Integer::sum);
            }
        });
        size -= taken.size();
        returned++;
        return taken;
    }

    /** Whether units with a value above 0 come back clearly less or more often than all. Among those who come, the versions then differ otherwise than they do. */
    boolean uneven(Predicate<String> metrics) {
        return atRestart.entrySet().stream().filter(metric -> metrics.test(metric.getKey())).anyMatch(metric -> {
            double share = metric.getValue() / (double) Math.max(lost, metric.getValue());
            double excess = came.getOrDefault(metric.getKey(), 0) - returned * share;
            return Math.abs(excess) > BEYOND_CHANCE * Math.sqrt(returned * share * (1 - share));
        });
    }

    /** Whether a value above 0 found no room. */
    boolean overflowed() {
        return overflowed;
    }

    Map<String, Integer> atRestart() {
        return Map.copyOf(atRestart);
    }

    void clear() {
        byMetric.clear();
        atRestart.clear();
        came.clear();
        size = 0;
        lost = 0;
        returned = 0;
        overflowed = false;
    }

    void save(DataOutput out) throws IOException {
        out.writeInt(byMetric.size());
        for (Map.Entry<String, Map<Long, Double>> metric : byMetric.entrySet()) {
            out.writeUTF(metric.getKey());
            out.writeInt(metric.getValue().size());
            for (Map.Entry<Long, Double> value : metric.getValue().entrySet()) {
                out.writeLong(value.getKey());
                out.writeDouble(value.getValue());
            }
        }
        out.writeInt(lost);
    }

    /** @param units how many were lost, if the snapshot does not say it */
    void load(DataInputStream in, int units) throws IOException {
        for (int metrics = in.readInt(); metrics > 0; metrics--) {
            String metric = in.readUTF();
            for (int left = in.readInt(); left > 0; left--) {
                add(in.readLong(), metric, in.readDouble());
            }
        }
        lost = in.available() > 0 ? in.readInt() : units;
        byMetric.forEach((metric, values) -> values.values().stream().filter(value -> value > 0)
                .forEach(value -> atRestart.merge(metric, 1, Integer::sum)));
    }
}
