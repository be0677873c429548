package io.althing.console.model;

import io.althing.console.layout.Pairs;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The metrics that fit into a table of versions.
 *
 * @param more whether the versions have others
 */
public record MetricColumns(List<String> names, boolean more) {

    private static final int MOST = 5;
    private static final int DIGITS = 5;
    private static final int LONGEST_TEXT = 12;
    private static final Pattern COUNTER = Pattern.compile("\\d+");
    private static final Pattern HELD_OUT = Pattern
            .compile("(?i)(^|[-_./ ])(e?val|valid(ation)?|test|holdout)($|[-_./ ])");
    /** Small enough to calculate with at once. */
    static final Pattern NUMBER = Pattern.compile("[-+]?(\\d{1,20}(\\.\\d{0,40})?|\\.\\d{1,40})([eE][-+]?\\d{1,3})?");

    public MetricColumns {
        names = List.copyOf(names);
    }

    /** @param all the name of each metric of each version */
    static MetricColumns of(Stream<String> all) {
        Map<String, Long> counts = all.collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        Map<String, Long> families = counts.keySet().stream()
                .collect(Collectors.groupingBy(MetricColumns::family, Collectors.counting()));
        Comparator<String> order = Comparator.comparing((String name) -> families.getOrDefault(family(name), 0L) > MOST)
                .thenComparingLong(name -> -counts.getOrDefault(name, 0L))
                .thenComparing(name -> !HELD_OUT.matcher(name).find())
                .thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());
        return new MetricColumns(counts.keySet().stream().sorted(order).limit(MOST).sorted().toList(),
                counts.size() > MOST);
    }

    /** The same for the metrics of all classes or epochs. */
    private static String family(String name) {
        return COUNTER.matcher(name).replaceAll("0");
    }

    /** A value that fits into a column. A number keeps the digits before its point if they fit. */
    public static String brief(String value) {
        if (!NUMBER.matcher(value).matches()) {
            return Pairs.brief(value, LONGEST_TEXT);
        }
        var exact = new BigDecimal(value);
        int whole = exact.precision() - exact.scale();
        BigDecimal rounded = exact.round(new MathContext(whole > LONGEST_TEXT ? DIGITS : Math.max(DIGITS, whole)));
        if (rounded.precision() == exact.precision()) {
            return value;
        }
        return whole > 0 && whole <= LONGEST_TEXT ? rounded.toPlainString() : rounded.toString();
    }
}
