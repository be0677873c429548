package io.althing.serving.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads {@code "values": {"revenue": 12.5, "converted": 1}}: business metrics by name; {@code true} is 1 and {@code false} is 0. */
final class BusinessValues {
    private static final int MOST = 32;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,63}");

    private BusinessValues() {}

    /** @throws IllegalArgumentException if it is no such object; the message names the field */
    static Map<String, Double> of(JsonNode values) {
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
            JsonNode number = value.getValue();
            if (!(number.isNumber() || number.isBoolean()) || !Double.isFinite(number.asDouble())) {
                throw new IllegalArgumentException("'values." + value.getKey() + "' must be a number");
            }
            read.put(value.getKey(), number.asDouble());
        }
        return read;
    }
}
