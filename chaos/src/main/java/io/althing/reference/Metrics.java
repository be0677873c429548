package io.althing.reference;

import static io.althing.reference.Entry.code;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Meters and alerts. Most meters exist only in a running cluster with traffic, so they are read from the statements that register them. */
final class Metrics {
    private static final String TEXT = "\\s*(\"[^\"]*\"(?:\\s*\\+\\s*\"[^\"]*\")*)";
    private static final String NAME = "\"(althing\\.[a-z.]+)\"";
    private static final Pattern NAMED = Pattern.compile(NAME);
    private static final Pattern BUILT = Pattern
            .compile("(Gauge|Counter|Timer)\\s*\\.builder\\(\\s*" + NAME + "((?s).*?)\\.register\\(");
    /** A class's own helper, which takes the name and then the description. */
    private static final Pattern HELPED = Pattern.compile("\\b(gauge|counter)\\([^\";]*" + NAME + "," + TEXT);
    private static final Pattern DESCRIPTION = Pattern.compile("\\.description\\(" + TEXT);
    private static final Pattern UNIT = Pattern.compile("\\.baseUnit\\(" + TEXT);

    private Metrics() {}

    /** Named by their process, such as {@code node_raft_term}. A name in a file with meters that no known statement registers has no description. */
    static Source of(Checkout checkout) {
        var meters = new TreeMap<String, Entry>();
        for (Path file : checkout.java()) {
            String source = checkout.text(file);
            String process = Stream.of("region-agent", "gateway", "routers").anyMatch(file::startsWith)
                    ? "agent"
                    : "node";
            if (source.contains("import io.micrometer.")) {
                NAMED.matcher(source).results()
                        .forEach(found -> meters.putIfAbsent(found.group(1), Entry.row(found.group(1), "")));
                BUILT.matcher(source).results().forEach(found -> meters.put(found.group(2),
                        meter(process, found, first(UNIT, found.group(3)),
                                first(DESCRIPTION, found.group(3)).orElse(""))));
                HELPED.matcher(source).results().forEach(found -> meters.put(found.group(2),
                        meter(process, found, Optional.empty(), joined(found.group(3)))));
            }
        }
        return new Source(Entry.columns("metric", "type", "labels", "meaning"), List.copyOf(meters.values()));
    }

    private static Entry meter(String process, MatchResult statement, Optional<String> unit, String text) {
        String type = statement.group(1).toLowerCase(Locale.ROOT).replace("timer", "histogram");
        String name = statement.group(2).replace('.', '_') + unit.map(given -> "_" + given).orElse("") + switch (type) {
            case "counter" -> "_total";
            case "histogram" -> "_seconds";
            default -> "";
        };
        var description = new Description(text);
        return Entry.row(process + name.substring("althing".length()), code(name), type,
                description.fact("Labels").map(labels -> Entry.codes(Stream.of(labels.split(", ")))).orElse(""),
                description.meaning());
    }

    private static Optional<String> first(Pattern call, String statement) {
        return call.matcher(statement).results().map(found -> joined(found.group(1))).findFirst();
    }

    private static String joined(String literals) {
        return literals.replaceAll("\"\\s*\\+\\s*\"|\"", "");
    }

    static Source alerts(Checkout checkout) {
        return new Source(Entry.columns("alert", "severity", "after", "meaning"),
                checkout.yaml("deploy/monitoring/alerts.yml").path("groups")
                        .valueStream().flatMap(group -> group.path("rules").valueStream()).map(Metrics::alert)
                        .toList());
    }

    private static Entry alert(JsonNode rule) {
        String name = rule.path("alert").asText();
        String summary = Pattern.compile("\\{\\{ \\$(?:labels\\.)?(\\w+)[^}]*}}")
                .matcher(rule.at("/annotations/summary").asText())
                .replaceAll(value -> value.group(1).toUpperCase(Locale.ROOT));
        return Entry.row(name,
                "[" + name + "](" + rule.at("/annotations/runbook").asText().replaceFirst("^docs/", "../") + ")",
                rule.at("/labels/severity").asText(),
                rule.path("for").asText("at once"), summary);
    }
}
