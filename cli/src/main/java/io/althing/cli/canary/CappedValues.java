package io.althing.cli.canary;

import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.MetricKind;
import io.althing.serving.evidence.Arm;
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
    private static final MathContext DIGITS = new MathContext(3);

    /** @param above how many values exceed the cap, and {@code cut} by how much in all */
    private record Sums(long count, long above, double cut) {
        Sums plus(Sums other) {
            return new Sums(count + other.count, above + other.above, cut + other.cut);
        }

        String words(Arm arm) {
            return "by " + plain(cut / count) + " in the " + arm.name().toLowerCase(Locale.ROOT) + " arm (" + above
                    + " of " + count + " values capped)";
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
            mean.arms().merge(arm, new Sums(1, value > mean.cap() ? 1 : 0, Math.max(0, value - mean.cap())),
                    Sums::plus);
        }
    }

    List<String> notes() {
        return means.entrySet().stream()
                .filter(each -> each.getValue().arms().values().stream().anyMatch(sums -> sums.above() > 0))
                .map(each -> "over all checks, the cap of " + each.getKey() + " lowered its mean "
                        + each.getValue().arms().entrySet().stream().map(arm -> arm.getValue().words(arm.getKey()))
                                .collect(Collectors.joining(" and "))
                        + ". No verdict saw that part; if it matters, raise the cap, or check the unit")
                .toList();
    }

    private static String plain(double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).round(DIGITS).stripTrailingZeros().toPlainString()
                : "infinity";
    }
}
