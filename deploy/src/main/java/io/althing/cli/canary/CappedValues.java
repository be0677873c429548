package io.althing.cli.canary;

import io.althing.canary.Arm;
import io.althing.canary.CanarySettings;
import io.althing.canary.MetricKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells what a mean's cap hides from the verdicts. Whether that is outliers or harm, only the reader knows. */
final class CappedValues {
    private static final MathContext DIGITS = new MathContext(5);

    /** @param above how many values exceed the cap */
    private record Sums(long count, long above, double whole, double capped) {
        Sums plus(Sums other) {
            return new Sums(count + other.count, above + other.above, whole + other.whole, capped + other.capped);
        }

        String words() {
            return plain(capped / count) + " in place of " + plain(whole / count) + " (" + above + " of " + count
                    + " values capped)";
        }
    }

    private record Mean(double cap, Map<Arm, Sums> arms) {}

    private final Map<String, Mean> means = new LinkedHashMap<>();

    CappedValues(CanarySettings settings) {
        settings.metrics().forEach(metric -> {
            if (metric.kind() instanceof MetricKind.Mean mean) {
                means.put(metric.name(), new Mean(mean.cap().doubleValue(), new EnumMap<>(Arm.class)));
            }
        });
    }

    /** A value that is judged. */
    void see(Arm arm, String metric, double value) {
        Mean mean = means.get(metric);
        if (mean != null) {
            mean.arms().merge(arm,
                    new Sums(1, value > mean.cap() ? 1 : 0, Math.max(0, value), Math.clamp(value, 0, mean.cap())),
                    Sums::plus);
        }
    }

    List<String> notes() {
        return means.entrySet().stream()
                .filter(each -> each.getValue().arms().values().stream().anyMatch(sums -> sums.above() > 0))
                .map(each -> each.getKey() + " has values above its cap, so the verdicts saw these means: "
                        + each.getValue().arms().entrySet().stream()
                                .map(arm -> arm.getKey().name().toLowerCase(Locale.ROOT) + " " + arm.getValue().words())
                                .collect(Collectors.joining(", "))
                        + ". If the part above the cap matters, raise the cap, or check the unit")
                .toList();
    }

    private static String plain(double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).round(DIGITS).stripTrailingZeros().toPlainString()
                : "infinity";
    }
}
