package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.earlywarning.RequestWatch;
import io.althing.serving.oip.RequestMetrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The columns of a reference profile that no agent will compare with requests, as far as the version's schema tells. */
final class UncomparedColumns {
    private static final int MOST_NAMED = 5;

    private UncomparedColumns() {}

    /** One warning for each reason. */
    static List<String> warnings(List<String> columns, JsonNode schema) {
        List<String> inputs = schema.path("inputs").findValuesAsText("name");
        List<String> unknown = new ArrayList<>();
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (String column : columns) {
            if (column.equals(RequestWatch.SCORE) || inputs.contains(input(column))) {
                reason(column, schema.path("inputs").path(0), schema.path("outputs").path(0))
                        .ifPresent(why -> byReason.computeIfAbsent(why, first -> new ArrayList<>()).add(column));
            } else if (!unknown.contains(input(column))) {
                unknown.add(input(column));
            }
        }
        List<String> warnings = new ArrayList<>();
        if (!unknown.isEmpty() && !inputs.isEmpty()) {
            warnings.add("warning: the reference profile names " + String.join(", ", unknown)
                    + ", but the model reads " + String.join(", ", inputs) + ", so no drift will be found there;"
                    + " name the table's columns after the model's input, such as " + inputs.getFirst() + "[0]");
        }
        byReason.forEach((why, some) -> warnings.add("warning: no drift will be found in " + named(some) + ": " + why));
        return warnings;
    }

    private static String input(String column) {
        return column.replaceFirst("\\[\\d+]$", "");
    }

    private static Optional<String> reason(String column, JsonNode input, JsonNode output) {
        String name = input.path("name").asText();
        JsonNode shape = input.path("shape");
        List<Long> row = IntStream.range(shape.size() > 1 ? 1 : 0, shape.size()).mapToObj(i -> shape.get(i).asLong())
                .toList();
        double fewest = row.stream().mapToDouble(Math::abs).reduce(1, (a, b) -> a * b);
        if (input.path("datatype").asText().equals("BYTES")) {
            return Optional.of("the model's first input, " + name + ", holds texts");
        }
        if (fewest > RequestMetrics.MOST_FEATURES) {
            return Optional
                    .of("the model's first input, " + name + ", has more than " + RequestMetrics.MOST_FEATURES
                            + " numbers");
        }
        if (column.equals(RequestWatch.SCORE)) {
            return output.path("datatype").asText("FP32").matches("(FP|BF).*")
                    ? Optional.empty()
                    : Optional.of("the model's first output, " + output.path("name").asText() + ", holds no fractions");
        }
        if (!input(column).equals(name)) {
            return Optional.of("only a request's first input is compared, and the model's first is " + name);
        }
        boolean fixed = !row.isEmpty() && !row.contains(-1L);
        return fixed && IntStream.range(0, (int) fewest).noneMatch(place -> column.equals(name + "[" + place + "]"))
                ? Optional.of(name + " ends with " + name + "[" + ((int) fewest - 1) + "]")
                : Optional.empty();
    }

    private static String named(List<String> columns) {
        return columns.size() <= MOST_NAMED
                ? String.join(", ", columns)
                : String.join(", ", columns.subList(0, MOST_NAMED)) + " and " + (columns.size() - MOST_NAMED) + " more";
    }
}
