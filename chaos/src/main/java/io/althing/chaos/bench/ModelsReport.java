package io.althing.chaos.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * What {@link ModelsBench} measured, and which goals that meets.
 *
 * @param mlflow its version, if it took part
 * @param figures by a name that ends with the unit
 * @param warmUps before the reads, and before the writes
 */
record ModelsReport(Population population, Optional<String> mlflow, List<Row> rows, Map<String, Double> figures,
        List<WarmUp> warmUps) {
    /** Of the large model's median against a small one's; the rest is noise. */
    private static final double MOST_GROWTH = 1.5;

    /** One server's passes of a load together; latencies in nanoseconds. */
    record Passes(double seconds, Histogram latencies, long failed) {
        Passes and(Passes other) {
            var both = new Histogram(3);
            both.add(latencies);
            both.add(other.latencies);
            return new Passes(seconds + other.seconds, both, failed + other.failed);
        }

        double perSecond() {
            return latencies.getTotalCount() / seconds;
        }

        double millis(double percentile) {
            return latencies.getValueAtPercentile(percentile) / 1e6;
        }

        private void into(ObjectNode json) {
            json.put("answers", latencies.getTotalCount()).put("failed", failed).put("perSecond", perSecond())
                    .put("p50Millis", millis(50)).put("p99Millis", millis(99));
        }

        private String text() {
            return String.format(Locale.ROOT, "%8.1f %8.2f %8.2f", perSecond(), millis(50), millis(99))
                    + (failed == 0 ? "" : " (" + failed + " failed)");
        }
    }

    record Row(Query query, int connections, Passes althing, Optional<Passes> mlflow) {}

    record Goal(String name, double measured, String required, boolean met) {}

    List<Goal> goals() {
        List<Goal> goals = new ArrayList<>();
        for (Query query : rows.stream().map(Row::query).distinct().toList()) {
            String name = query.name();
            if (query.goal() > 0 && mlflow.isPresent()) {
                double ratio = best(named(name).map(Row::althing))
                        / best(named(name).flatMap(row -> row.mlflow().stream()));
                goals.add(new Goal(name + ": best rate against mlflow's best", ratio, "at least " + query.goal(),
                        ratio >= query.goal()));
            }
            String small = name.replace(Query.OF_LARGE, Query.OF_SMALL);
            if (name.endsWith(Query.OF_LARGE) && named(small).findAny().isPresent()) {
                double ratio = median(name) / median(small);
                goals.add(new Goal(name + ": p50 against a small one's", ratio, "at most " + MOST_GROWTH,
                        ratio <= MOST_GROWTH));
            }
        }
        double failed = rows.stream().mapToDouble(row -> (double) row.althing().failed()).sum();
        goals.add(new Goal("requests that failed at althing", failed, "0", failed == 0));
        return goals;
    }

    private Stream<Row> named(String name) {
        return rows.stream().filter(row -> row.query().name().equals(name));
    }

    private static double best(Stream<Passes> loads) {
        return loads.mapToDouble(Passes::perSecond).max().orElseThrow();
    }

    private double median(String name) {
        return named(name).findFirst().orElseThrow().althing().millis(50);
    }

    boolean met() {
        return goals().stream().allMatch(Goal::met);
    }

    ObjectNode json() {
        ObjectNode json = JsonNodes.object().put("models", population.models()).put("versions", population.versions())
                .put("large", population.large());
        mlflow.ifPresent(version -> json.put("mlflow", version));
        for (Row row : rows) {
            ObjectNode load = json.withArrayProperty("loads").addObject().put("name", row.query().name())
                    .put("connections", row.connections());
            row.althing().into(load.putObject("althing"));
            row.mlflow().ifPresent(passes -> passes.into(load.putObject("mlflow")));
        }
        json.put("settled", warmUps.stream().allMatch(warmUp -> warmUp.rising().isEmpty()));
        figures.forEach(json.putObject("figures")::put);
        goals().forEach(goal -> json.withArrayProperty("goals").addObject().put("name", goal.name())
                .put("measured", goal.measured())
                .put("required", goal.required()).put("met", goal.met()));
        return json;
    }

    void print(PrintWriter out) {
        out.println(population + mlflow.map(version -> "; beside MLflow " + version + " on SQLite").orElse(""));
        var loads = new TextTable("LOAD", "CALLERS", "ALTHING/s  p50 ms   p99 ms",
                mlflow.isPresent() ? "MLFLOW/s   p50 ms   p99 ms" : "");
        rows.forEach(row -> loads.row(row.query().name(), row.connections(), row.althing().text(),
                row.mlflow().map(Passes::text).orElse("")));
        loads.print(out, "");
        out.println();
        figures.forEach((name, value) -> out.printf(Locale.ROOT, "%s: %.1f%n", name, value));
        warmUps.forEach(out::println);
        out.println();
        var table = new TextTable("GOAL", "MEASURED", "REQUIRED", "");
        goals().forEach(goal -> table.row(goal.name(), String.format(Locale.ROOT, "%.1f", goal.measured()),
                goal.required(), goal.met() ? "met" : "MISSED"));
        table.print(out, "");
    }
}
