package io.althing.catalog;

import io.althing.registry.Index;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a tag, a metric or a parameter must be: {@code team=risk}, {@code accuracy>=0.9}, or {@code team} for any value. It never holds if the name
 * is missing.
 */
public final class Condition {
    private static final Pattern SHAPE = Pattern.compile("([^=!<>]+)(?:(==?|!=|<=?|>=?)(.*))?", Pattern.DOTALL);
    private static final int LONGEST_NUMBER = 400;

    private final String name;
    private final String operator;
    private final String value;
    private final Optional<BigDecimal> number;

    private Condition(String text, boolean numbersAreEqualByValue) {
        Matcher parts = SHAPE.matcher(text);
        if (!parts.matches() || parts.group(1).isBlank()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a condition: a name, alone or with =, !=, <, <=, > or >= and a value");
        }
        name = parts.group(1).strip();
        operator = Objects.requireNonNullElse(parts.group(2), "");
        value = Objects.requireNonNullElse(parts.group(3), "").strip();
        boolean ordering = operator.startsWith("<") || operator.startsWith(">");
        number = ordering || numbersAreEqualByValue ? number(value) : Optional.empty();
        if (ordering && number.isEmpty()) {
            throw noNumber(text);
        }
    }

    /**
     * A condition on a tag, for which {@code 1.10} is not {@code 1.1}.
     *
     * @throws IllegalArgumentException if the text is no condition; the message is for people
     */
    public static Condition onTag(String text) {
        return new Condition(text, false);
    }

    /** Like {@link #onTag}, but {@code 1e-3} equals {@code 0.001}. */
    public static Condition onParameter(String text) {
        return new Condition(text, true);
    }

    /** Like {@link #onParameter}, and the value must be a number. */
    public static Condition onMetric(String text) {
        var condition = new Condition(text, true);
        if (!condition.operator.isEmpty() && condition.number.isEmpty()) {
            throw condition.noNumber(text);
        }
        return condition;
    }

    private IllegalArgumentException noNumber(String text) {
        return new IllegalArgumentException("'" + text + (value.indexOf('<') > 0 || value.indexOf('>') > 0
                ? "' has two comparisons; write a range as two conditions, each with the name first"
                : "' needs a number after " + operator + ", such as " + name + operator + "0.9"));
    }

    public static Optional<BigDecimal> number(String text) {
        try {
            return text.length() > LONGEST_NUMBER || text.isEmpty() || Character.isLetter(text.charAt(0))
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    String name() {
        return name;
    }

    /** The value that it must equal. */
    Optional<String> onlyValue() {
        return Optional.of(value).filter(text -> operator.startsWith("="));
    }

    /** The only value for which it holds, if the {@link Index} lists tags with that. */
    Optional<String> listedValue() {
        return onlyValue().filter(text -> number.isEmpty() && Index.lists(text));
    }

    /** It holds for no number below this one. */
    Optional<BigDecimal> lowest() {
        return number.filter(bound -> operator.startsWith(">") || operator.startsWith("="));
    }

    /** It holds for no number above this one. */
    Optional<BigDecimal> highest() {
        return number.filter(bound -> operator.startsWith("<") || operator.startsWith("="));
    }

    static boolean all(List<Condition> conditions, Map<String, String> values) {
        return conditions.stream().allMatch(condition -> Optional.ofNullable(values.get(condition.name))
                .filter(condition::holds).isPresent());
    }

    private boolean holds(String found) {
        Optional<Integer> sign = number.flatMap(wanted -> number(found).map(is -> is.compareTo(wanted)));
        boolean equal = sign.map(s -> s == 0).orElseGet(() -> found.strip().equals(value));
        return switch (operator) {
            case "" -> true;
            case "!=" -> !equal;
            case "<" -> sign.filter(s -> s < 0).isPresent();
            case "<=" -> sign.filter(s -> s <= 0).isPresent();
            case ">" -> sign.filter(s -> s > 0).isPresent();
            case ">=" -> sign.filter(s -> s >= 0).isPresent();
            default -> equal;
        };
    }
}
