package io.althing.console.layout;

import io.althing.catalog.Order;
import io.althing.catalog.Period;
import io.althing.catalog.SearchText;
import io.althing.http.Problems;
import io.althing.page.Moment;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a reader has entered into the form above a list.
 *
 * @param path of the list
 * @param wanted the fields that are not empty
 * @param from where the page begins; empty for the first
 * @param counted whether the reader has asked for the {@link Total}
 */
public record Search(String path, Map<String, String> wanted, Optional<String> from, boolean counted) {
    private static final Pattern ITEM = Pattern.compile("(?:\\\\.?|[^,\\\\])++");

    private static final Pattern BLANK = Pattern.compile("(?U)\\s");

    private static final Pattern COMMA_IN_VALUE = Pattern.compile("[<>=] *-?\\d+,\\d+ *(,|$)|= *[(\\[][^,)\\]\\\\]*,");

    public Search {
        wanted = Map.copyOf(wanted);
    }

    /** @param query gives a parameter of the address; empty if there is none */
    public static Search of(String path, List<String> fields, UnaryOperator<String> query) {
        Map<String, String> wanted = new TreeMap<>();
        fields.forEach(field -> wanted.put(field, query.apply(field).strip()));
        wanted.values().removeIf(String::isEmpty);
        return new Search(path, wanted, Optional.of(query.apply("from")).filter(from -> !from.isEmpty()),
                query.apply("count").equals("true"));
    }

    /** What the form shows in a field. */
    public String text(String field) {
        return wanted.getOrDefault(field, "");
    }

    public Optional<String> get(String field) {
        return Optional.ofNullable(wanted.get(field));
    }

    public <T> Optional<T> get(String field, Function<String, T> parser) {
        return get(field).map(text -> Problems.parse(field, text, parser));
    }

    /** Commas separate the values; a backslash before a comma or a backslash takes that as it is. */
    public <T> List<T> several(String field, Function<String, T> parser) {
        if (COMMA_IN_VALUE.matcher(text(field)).find()) {
            throw Problems.invalidField(field,
                    "a comma separates conditions; write numbers like 0.9 or 1000, and a comma within a value as \\,")
                    .asException();
        }
        return ITEM.matcher(text(field)).results().map(item -> item.group().replaceAll("\\\\([,\\\\])", "$1").strip())
                .filter(item -> !item.isEmpty()).map(item -> Problems.parse(field, item, parser)).toList();
    }

    /** Whether the list may come from a slip in a condition. One finds nothing, but after {@code !=} it finds too much. */
    public boolean needsHint(boolean found) {
        return Stream.of("tag", "parameter", "metric").map(this::text)
                .anyMatch(text -> found ? text.contains("!=") : !text.isEmpty());
    }

    /** The field as a {@link Moment}. */
    public Optional<Instant> time(String field, Instant now) {
        return get(field, text -> Moment.read(text, now).orElseThrow(() -> new IllegalArgumentException(
                "'" + text + "' is no time; write one like 14:27:40 or 2026-01-31 14:27:40")));
    }

    /** From the beginning of the day {@code since} to the end of the day {@code until}, in UTC. */
    public Period days() {
        Optional<Instant> first = get("since", Search::start);
        Optional<Instant> last = get("until", Search::start);
        if (first.flatMap(day -> last.filter(day::isAfter)).isPresent()) {
            throw Problems.invalidField("since", "the first day is after the last day; swap them").asException();
        }
        return new Period(first, last.map(day -> day.plus(Duration.ofDays(1))));
    }

    private static Instant start(String day) {
        try {
            return LocalDate.parse(day).atStartOfDay(ZoneOffset.UTC).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'" + day + "' is no day; write one like 2026-01-31", e);
        }
    }

    /** The choices of the field {@code sort}, with their words. */
    public Map<String, String> orders(List<String> metrics) {
        Map<String, String> orders = new LinkedHashMap<>();
        orders.put("newest", "newest first");
        orders.put("oldest", "oldest first");
        orders.put("name", "name, ascending");
        orders.put("name:desc", "name, descending");
        for (String metric : metrics) {
            orders.put("metric:" + metric + (metric.matches("(?s).*:(asc|desc)") ? ":desc" : ""), "highest " + metric);
            orders.put("metric:" + metric + ":asc", "lowest " + metric);
        }
        get("sort").ifPresent(chosen -> orders.putIfAbsent(chosen, chosen));
        return orders;
    }

    /** Where a page of a list in this order begins. */
    public Optional<String> position(Order order) {
        if (from.filter(position -> !order.gave(position)).isPresent()) {
            throw Problems.invalidField("from", "this address continues from a list in another order; press \"Search\"")
                    .asException();
        }
        return from;
    }

    /** Where a page of a list begins that follows the audit log. */
    public Optional<Long> fromIndex() {
        return from.map(text -> Problems.parse("from", text, Long::parseLong));
    }

    /** Whether each word of the field is part of one of the texts, in any case. */
    public boolean finds(String field, String... texts) {
        if (!wanted.containsKey(field)) {
            return true;
        }
        String all = SearchText.folded(String.join("\n", texts));
        for (String word : words(field)) {
            if (!all.contains(word)) {
                return false;
            }
        }
        return true;
    }

    public String[] words(String field) {
        return BLANK.split(SearchText.folded(text(field)), -1);
    }

    /** The address of the same search from another beginning. */
    public String next(Object start) {
        return with("from", start.toString());
    }

    /** The address of the same page with its total. */
    public String counting() {
        return with("count", "true") + from.map(start -> "&from=" + encoded(start)).orElse("");
    }

    /** The address of the same search with one more parameter. */
    public String with(String parameter, String text) {
        var address = new StringBuilder(path + '?' + parameter + '=' + encoded(text));
        new TreeMap<>(wanted).forEach((name, value) -> address.append('&' + name + '=' + encoded(value)));
        return address.toString();
    }

    public static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
