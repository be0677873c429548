package io.althing.serving.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.Texts;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads {@code "values": {"revenue": 12.5, "converted": 1}}: business metrics by name; {@code true} is 1 and {@code false} is 0. Each may be in quotes, as tables export it. */
public final class BusinessValues {
    private static final int MOST = 32;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,63}");

    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)(e[+-]?\\d++)?");
    private static final int SHOWN = 40;

    private BusinessValues() {}

    /** @throws IllegalArgumentException if it is no such object; the message names the field */
    public static Map<String, Double> of(JsonNode values) {
        if (values.isMissingNode()) {
            return Map.of();
        }
        if (!values.isObject() || values.size() > MOST) {
            throw new IllegalArgumentException("'values' must be an object of at most " + MOST + " numbers by name");
        }
        Map<String, Double> read = new TreeMap<>();
        for (Map.Entry<String, JsonNode> value : values.properties()) {
            if (!NAME.matcher(value.getKey()).matches()) {
                throw new IllegalArgumentException("'values' has '" + value.getKey()
                        + "'; a metric's name is a lower-case letter, then up to 63 lower-case letters, digits or _");
            }
            double number = number(value.getValue());
            if (!Double.isFinite(number)) {
                throw new IllegalArgumentException("'values." + value.getKey() + "' must be a number such as 12.5, not "
                        + Texts.beginning(value.getValue().toString(), SHOWN) + "; leave out what is not known");
            }
            read.put(value.getKey(), number);
        }
        return read;
    }

    /** NaN if it is none. */
    private static double number(JsonNode value) {
        if (value.isNumber() || value.isBoolean()) {
            return value.asDouble();
        }
        String text = value.asText().strip().toLowerCase(Locale.ROOT);
        return switch (text) {
            case "true" -> 1;
            case "false" -> 0;
            default -> DECIMAL.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
        };
    }
}
