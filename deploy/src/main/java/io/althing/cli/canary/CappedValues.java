package io.althing.cli.canary;

import io.althing.canary.Arm;
import io.althing.canary.CanarySettings;
import io.althing.canary.MetricKind;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Tells how much of a mean its cap hides from the verdict, as when values have another unit. */
final class CappedValues {
    private static final double TOLERATED = 0.1;

    private record Series(String metric, Arm arm) {}

    /** @param above how many values exceed the cap, and {@code cut} by how much in all */
    private record Sums(double all, double cut, long above) {
        Sums plus(Sums other) {
            return new Sums(all + other.all, cut + other.cut, above + other.above);
        }
    }

    private final Map<String, BigDecimal> caps = new HashMap<>();
    private final Map<Series, Sums> sums = new LinkedHashMap<>();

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
            double cut = Math.max(0, row.value() - cap.doubleValue());
            sums.merge(new Series(row.metric(), row.arm()), new Sums(row.value(), cut, cut > 0 ? 1 : 0), Sums::plus);
        }
    }

    List<String> warnings() {
        return sums.entrySet().stream().filter(each -> each.getValue().cut() > TOLERATED * each.getValue().all())
                .map(each -> warning(each.getKey(), each.getValue())).toList();
    }

    private String warning(Series series, Sums its) {
        return String.format(Locale.ROOT,
                "warning: the cap of %s cuts off %.0f %% of the sum of %s in the %s arm (rows above it: %d), and no verdict sees that"
                        + " part; unless those are outliers, raise the cap or check the unit",
                caps.getOrDefault(series.metric(), BigDecimal.ZERO).stripTrailingZeros().toPlainString(),
                100 * its.cut() / its.all(),
                series.metric(), series.arm().name().toLowerCase(Locale.ROOT), its.above());
    }
}
