package io.althing.catalog;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Tags, metrics or parameters in eight bytes each: enough to rule most versions out. */
final class ValueSketch {
    private static final ValueSketch NONE = new ValueSketch(Map.of());
    /** No number's bits have all of these. Alone, they stand for a value of which nothing is known. */
    private static final int TEXT = Float.floatToIntBits(Float.NaN);

    private static final int SHORT_NAME = 32;

    private final String[] names;
    private final int[] codes;

    private ValueSketch(Map<String, String> values) {
        names = values.keySet().stream().map(String::intern).toArray(String[]::new);
        codes = values.values().stream().mapToInt(ValueSketch::code).toArray();
    }

    static ValueSketch of(Map<String, String> values) {
        return values.isEmpty() ? NONE : new ValueSketch(values);
    }

    /** The bits of the nearest float, or a text's hash. Equal values have equal codes. */
    private static int code(String value) {
        return Condition.number(value).map(number -> Float.floatToIntBits(number.floatValue() + 0f))
                .orElseGet(() -> value.equals(value.strip()) ? TEXT | value.hashCode() : TEXT);
    }

    /** Passes at least the values that meet the conditions. */
    static Predicate<ValueSketch> mayMeet(List<Condition> conditions) {
        return conditions.stream().map(ValueSketch::mayMeet).reduce(Predicate::and).orElse(values -> true);
    }

    private static Predicate<ValueSketch> mayMeet(Condition condition) {
        String name = condition.name().intern();
        IntPredicate fits = codes(condition);
        return values -> {
            int at = values.indexOf(name);
            return at >= 0 && (values.codes[at] == TEXT || fits.test(values.codes[at]));
        };
    }

    private static IntPredicate codes(Condition condition) {
        if (condition.onlyValue().isPresent()) {
            int wanted = code(condition.onlyValue().get());
            return code -> code == wanted;
        }
        float lowest = condition.lowest().map(BigDecimal::floatValue).orElse(Float.NEGATIVE_INFINITY);
        float highest = condition.highest().map(BigDecimal::floatValue).orElse(Float.POSITIVE_INFINITY);
        return condition.lowest().isEmpty() && condition.highest().isEmpty()
                ? code -> true
                : code -> lowest <= Float.intBitsToFloat(code) && Float.intBitsToFloat(code) <= highest;
    }

    /** The nearest float; NaN if the value is missing or no number. */
    float number(String name) {
        int at = indexOf(name);
        return at < 0 ? Float.NaN : Float.intBitsToFloat(codes[at]);
    }

    private int indexOf(String name) {
        for (int at = 0; at < names.length; at++) {
            if (names[at].equals(name)) {
                return at;
            }
        }
        return -1;
    }

    /** Short names repeat among versions, and share their memory. */
    int bytes() {
        return names.length == 0
                ? 0
                : 64 + Arrays.stream(names).mapToInt(name -> name.length() <= SHORT_NAME ? 8 : 64 + name.length())
                        .sum();
    }
}
