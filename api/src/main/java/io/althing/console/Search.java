package io.althing.console;

import io.althing.http.Problems;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a reader has entered into the form above a list.
 *
 * @param path of the list
 * @param wanted the fields that are not empty
 * @param from where the page begins; empty for the first
 */
public record Search(String path, Map<String, String> wanted, Optional<String> from) {
    public Search {
        wanted = Map.copyOf(wanted);
    }

    /** @param query gives a parameter of the address; empty if there is none */
    static Search of(String path, List<String> fields, UnaryOperator<String> query) {
        Map<String, String> wanted = new TreeMap<>();
        fields.forEach(field -> wanted.put(field, query.apply(field).strip()));
        wanted.values().removeIf(String::isEmpty);
        return new Search(path, wanted, Optional.of(query.apply("from")).filter(from -> !from.isEmpty()));
    }

    /** What the form shows in a field. */
    public String text(String field) {
        return wanted.getOrDefault(field, "");
    }

    Optional<String> get(String field) {
        return Optional.ofNullable(wanted.get(field));
    }

    <T> Optional<T> get(String field, Function<String, T> parser) {
        return get(field).map(text -> Problems.parse(field, text, parser));
    }

    /** Where a page of a list begins that follows the audit log. */
    Optional<Long> fromIndex() {
        return from.map(text -> Problems.parse("from", text, Long::parseLong));
    }

    /** Whether each word of the field is part of one of the texts, in any case. */
    boolean finds(String field, String... texts) {
        String all = String.join("\n", texts).toLowerCase(Locale.ROOT);
        return Stream.of(text(field).toLowerCase(Locale.ROOT).split("\\s+", -1)).allMatch(all::contains);
    }

    /** The address of the same search from another beginning. */
    String next(Object start) {
        var address = new StringBuilder(path + "?from=" + encoded(start.toString()));
        new TreeMap<>(wanted).forEach((name, value) -> address.append('&' + name + '=' + encoded(value)));
        return address.toString();
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
