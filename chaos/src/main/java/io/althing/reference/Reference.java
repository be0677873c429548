package io.althing.reference;

import io.althing.node.config.AgentConfig;
import io.althing.node.config.NodeConfig;
import io.althing.policy.PolicySchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Fills the pages between {@code <!-- generated SOURCE NAME... -->} and {@code <!-- end -->}. A name selects the entry of that name and those
 * below it, unless a longer name elsewhere does. A marker without names takes the rest of its source.
 */
final class Reference {
    private static final Pattern BLOCK = Pattern.compile("(?s)(<!-- generated (\\S+) (.*?)-->\n).*?(?=<!-- end -->)");

    private final Map<Path, String> pages;
    private final Map<String, Source> sources;
    private final List<MatchResult> markers;

    Reference(Map<Path, String> pages, Map<String, Source> sources) {
        this.pages = new TreeMap<>(pages);
        this.sources = new TreeMap<>(sources);
        this.markers = pages.values().stream().flatMap(page -> BLOCK.matcher(page).results()).toList();
    }

    static Reference of(Path root) {
        var checkout = new Checkout(root);
        var sources = new TreeMap<String, Source>();
        sources.putAll(new Commands().sources());
        sources.put("region-policy", PolicyFields.of(PolicySchema.region()));
        sources.put("global-policy", PolicyFields.of(PolicySchema.global()));
        sources.put("rollout-file", PolicyFields.of(PolicySchema.rollout()));
        sources.put("profiles", PolicyFields.profiles(checkout));
        sources.put("node", ConfigFields.of(NodeConfig.class, checkout));
        sources.put("agent", ConfigFields.of(AgentConfig.class, checkout));
        sources.put("metrics", Metrics.of(checkout));
        sources.put("alerts", Metrics.alerts(checkout));
        sources.putAll(new Operations(checkout.yaml("api/src/main/resources/openapi.yaml")).sources());
        sources.putAll(PythonNames.sources(checkout));
        return new Reference(
                checkout.list("docs/reference").stream().collect(Collectors.toMap(page -> page, checkout::text)),
                sources);
    }

    /** The pages that differ from their sources, with their new text. */
    Map<Path, String> stale() {
        var stale = new TreeMap<Path, String>();
        pages.forEach((file, text) -> {
            String fresh = BLOCK.matcher(text)
                    .replaceAll(marker -> Matcher.quoteReplacement(marker.group(1) + block(marker)));
            if (!fresh.equals(text)) {
                stale.put(file, fresh);
            }
        });
        return stale;
    }

    /** What rewriting the pages does not mend. */
    List<String> faults() {
        var faults = new ArrayList<String>();
        sources.forEach((name, source) -> source.entries().forEach(entry -> {
            entry.undescribed().forEach(part -> faults.add(name + ": " + part + " has no description"));
            if (place(name, entry).isEmpty()) {
                faults.add(name + ": " + entry.name() + " is on no page; name it in a marker <!-- generated " + name
                        + " ... -->");
            }
        }));
        markers.forEach(marker -> names(marker).stream().filter(name -> selected(marker.group(2), name).isEmpty())
                .forEach(name -> faults.add(marker.group(2) + ": the marker's name '" + name + "' selects nothing")));
        return faults;
    }

    private String block(MatchResult marker) {
        String entries = names(marker).stream().map(name -> selected(marker.group(2), name)).flatMap(Collection::stream)
                .map(Entry::text).collect(Collectors.joining());
        return "\n" + (source(marker.group(2)).columns() + entries).strip() + "\n\n";
    }

    private List<Entry> selected(String source, String name) {
        return source(source).entries().stream().filter(entry -> place(source, entry).equals(Optional.of(name)))
                .toList();
    }

    private Source source(String name) {
        return sources.getOrDefault(name, new Source("", List.of()));
    }

    private Optional<String> place(String source, Entry entry) {
        return markers.stream().filter(marker -> marker.group(2).equals(source))
                .flatMap(marker -> names(marker).stream())
                .filter(name -> selects(name, entry.name())).max(Comparator.comparingInt(String::length));
    }

    private static boolean selects(String name, String entry) {
        return entry.startsWith(name)
                && (name.isEmpty() || entry.equals(name) || !Character.isLetterOrDigit(entry.charAt(name.length())));
    }

    private static List<String> names(MatchResult marker) {
        return List.of(marker.group(3).strip().split(" "));
    }
}
