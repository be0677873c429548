package io.althing.telemetry;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values that units had when a restart lost their requests; the unit's next request begins with them. Else whoever has done what users do once would
 * count as 0, and the version that won more users would look worse. Not thread-safe; beyond {@value #MOST} values, further ones are lost.
 */
final class LostValues {
    private static final int MOST = 200_000;

    private final Map<String, Map<Long, Double>> byMetric = new TreeMap<>();
    private int size;

    /** A unit that is not judged yet, and its values so far. */
    record Awaited(String unit, Map<String, Double> values) {}

    void add(long unit, Map<String, Double> values) {
        values.forEach((metric, value) -> add(unit, metric, value));
    }

    private void add(long unit, String metric, double value) {
        if (size < MOST && byMetric.computeIfAbsent(metric, name -> new HashMap<>()).put(unit, value) == null) {
            size++;
        }
    }

    void addAll(LostValues other) {
        other.byMetric.forEach((metric, values) -> values.forEach((unit, value) -> add(unit, metric, value)));
    }

    /** Gives a unit's values, and forgets them. */
    Map<String, Double> take(long unit) {
        Map<String, Double> taken = new TreeMap<>();
        byMetric.forEach((metric, values) -> {
            Double value = values.remove(unit);
            if (value != null) {
                taken.put(metric, value);
            }
        });
        size -= taken.size();
        return taken;
    }

    void clear() {
        byMetric.clear();
        size = 0;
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
    }

    void load(DataInput in) throws IOException {
        for (int metrics = in.readInt(); metrics > 0; metrics--) {
            String metric = in.readUTF();
            for (int left = in.readInt(); left > 0; left--) {
                add(in.readLong(), metric, in.readDouble());
            }
        }
    }
}
