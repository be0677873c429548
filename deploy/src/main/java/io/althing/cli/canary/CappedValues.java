package io.althing.cli.canary;

import io.althing.canary.CanarySettings;
import io.althing.canary.MetricKind;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Notices a mean whose cap hides most values, as when they have another unit. */
final class CappedValues {
    private final Map<String, BigDecimal> caps = new TreeMap<>();
    private final Map<String, Long> all = new HashMap<>();
    private final Map<String, Long> above = new HashMap<>();

    CappedValues(CanarySettings settings) {
        settings.metrics().forEach(metric -> {
            if (metric.kind() instanceof MetricKind.Mean mean) {
                caps.put(metric.name(), mean.cap());
            }
        });
    }

    void see(Recording.Row row) {
        BigDecimal cap = caps.get(row.metric());
        if (cap != null) {
            all.merge(row.metric(), 1L, Long::sum);
            above.merge(row.metric(), row.value() > cap.doubleValue() ? 1L : 0L, Long::sum);
        }
    }

    List<String> warnings() {
        return caps.entrySet().stream()
                .filter(cap -> 2 * above.getOrDefault(cap.getKey(), 0L) > all.getOrDefault(cap.getKey(), 0L))
                .map(cap -> "warning: " + above.get(cap.getKey()) + " of " + all.get(cap.getKey()) + " values of "
                        + cap.getKey()
                        + " are above its cap of " + cap.getValue().stripTrailingZeros().toPlainString()
                        + " and count as that, so a much worse version can pass; raise the cap, or check the unit")
                .toList();
    }
}
