package io.althing.cli.canary;

import io.althing.canary.Arm;
import io.althing.canary.CanarySettings;
import io.althing.canary.MetricKind;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Notices a mean whose cap hides most of a version's values, as when they have another unit. Users who buy nothing say nothing about that. */
final class CappedValues {
    private record Series(String metric, Arm arm) {}

    private final Map<String, BigDecimal> caps = new TreeMap<>();
    /** The values above the cap, less the other values above 0. */
    private final Map<Series, Long> lead = new HashMap<>();

    CappedValues(CanarySettings settings) {
        settings.metrics().forEach(metric -> {
            if (metric.kind() instanceof MetricKind.Mean mean) {
                caps.put(metric.name(), mean.cap());
            }
        });
    }

    void see(Recording.Row row) {
        BigDecimal cap = caps.get(row.metric());
        if (cap != null && row.value() > 0) {
            lead.merge(new Series(row.metric(), row.arm()), row.value() > cap.doubleValue() ? 1L : -1L, Long::sum);
        }
    }

    List<String> warnings() {
        return caps.entrySet().stream()
                .filter(cap -> Stream.of(Arm.values())
                        .anyMatch(arm -> lead.getOrDefault(new Series(cap.getKey(), arm), 0L) > 0))
                .map(cap -> "warning: apart from zeros, most of a version's values of " + cap.getKey()
                        + " are above its cap of "
                        + cap.getValue().stripTrailingZeros().toPlainString()
                        + " and count as that, so a much worse version can pass; raise the cap, or check the unit")
                .toList();
    }
}
