package io.althing.registry;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists versions by the value of each metric. It needs the part {@link Index#METRICS}, and gives the keys of versions. */
public record MetricIndex(RegistryState state) {

    private static final int MOST_METRICS = 20;
    /** Every JDK reads these alike, which does not hold for the digits of other scripts. */
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,30}(\\.[0-9]{1,60})?([eE][-+]?[0-9]{1,3})?");
    private static final String UNRANKED = "unranked/";
    private static final int RANK_DIGITS = 16;
    private static final int AT_ONCE = 128;

    /** Sorts as numbers do; very close ones share a rank. The bits of a double do so once the sign is flipped, and all bits of a negative one. */
    public static String rank(BigDecimal number) {
        return rank(number.doubleValue());
    }

    public static String rank(double number) {
        long bits = Double.doubleToLongBits(number);
        return HexFormat.of().toHexDigits(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
    }

    static List<String> places(Map<String, String> metrics) {
        List<String> places = new ArrayList<>();
        for (Map.Entry<String, String> each : metrics.entrySet()) {
            if (metrics.size() > MOST_METRICS || !NUMBER.matcher(each.getValue()).matches()) {
                return List.of(UNRANKED);
            }
            places.add(list(each.getKey()) + rank(new BigDecimal(each.getValue())));
        }
        return places;
    }

    private static String list(String metric) {
        return Table.key("metric", metric) + "/";
    }

    /** The versions under a prefix that are in no list, since they have many metrics or one that is no plain number. */
    public Stream<String> unranked(String prefix) {
        return TableScan.keys(state, Table.INDEX, UNRANKED + prefix, Optional.empty())
                .map(key -> key.substring(UNRANKED.length()));
    }

    /** The versions from one rank to another, both included. */
    public Stream<String> between(String metric, String lowest, String highest) {
        String list = list(metric);
        String end = list + highest + Character.MAX_VALUE;
        return TableScan.keys(state, Table.INDEX, list, Optional.of(list + lowest))
                .takeWhile(key -> key.compareTo(end) < 0)
                .map(key -> key.substring(list.length() + RANK_DIGITS));
    }

    /**
     * Hands on versions in the order of their ranks.
     *
     * @param wanted whether ranks with this beginning are still of interest
     * @return false as soon as {@code each} does
     */
    public boolean walk(String metric, boolean descending, Predicate<String> wanted, Predicate<String> each) {
        return walk(metric, "", descending, wanted, each);
    }

    /** The store reads only forwards, so a long list is split by the next digit until its parts can be reversed. */
    private boolean walk(String metric, String start, boolean descending, Predicate<String> wanted,
            Predicate<String> each) {
        if (start.length() == RANK_DIGITS) {
            return between(metric, start, start).allMatch(each);
        }
        String list = list(metric);
        int end = list.length() + RANK_DIGITS;
        List<String> keys = state.keys(Table.INDEX, list + start, Optional.empty(), AT_ONCE);
        if (keys.size() < AT_ONCE) {
            return (descending ? keys.reversed() : keys).stream()
                    .allMatch(key -> !wanted.test(key.substring(list.length(), end)) || each.test(key.substring(end)));
        }
        return (descending ? "fedcba9876543210" : "0123456789abcdef").chars().mapToObj(digit -> start + (char) digit)
                .allMatch(part -> !wanted.test(part) || walk(metric, part, descending, wanted, each));
    }
}
