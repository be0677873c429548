package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.registry.Index;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the places of the first page of what it is offered. A page's token is its last place, so writes do not shift the next page. */
final class Ranking {
    static final String NAME = "name";
    static final String UPDATED = "last_updated_timestamp";
    static final String CREATED = "creation_timestamp";

    private static final Pattern TERM = Pattern
            .compile("(?i)\\s*(?:attr(?:ibutes?)?\\.)?[`\"']?(\\w+)[`\"']?(?:\\s+(ASC|DESC))?\\s*");
    /** By code points, as the store orders its keys. */
    private static final Comparator<Place> BY_NAME = (one, other) -> one.name().equals(other.name())
            ? 0
            : Arrays.compareUnsigned(one.name().getBytes(StandardCharsets.UTF_8),
                    other.name().getBytes(StandardCharsets.UTF_8));

    /** For each key, whether it is descending. */
    private final LinkedHashMap<String, Boolean> keys = new LinkedHashMap<>();
    private final Comparator<Place> order;
    private final Optional<Place> after;
    private final int size;
    private final TreeSet<Place> first;

    /** All that a model or version can be ordered by; times in milliseconds. */
    record Place(String name, long number, long created, long updated) {
        long at(Index.Time time) {
            return time == Index.Time.CREATED ? created : updated;
        }
    }

    /** @param terms the request's {@code order_by}, each one of the allowed keys */
    Ranking(List<String> terms, List<String> allowed, Optional<String> token, int size) {
        for (String text : terms) {
            Matcher term = TERM.matcher(text);
            String key = term.matches()
                    ? term.group(1).toLowerCase(Locale.ROOT).replaceFirst("^timestamp$", UPDATED)
                    : "";
            if (!allowed.contains(key) || keys.containsKey(key)) {
                throw Refusals.invalid("Invalid order_by clause '" + text + "'. Name each of "
                        + String.join(", ", allowed) + " at most once, with ASC or DESC.");
            }
            keys.put(key, "DESC".equalsIgnoreCase(term.group(2)));
        }
        keys.putIfAbsent(NAME, false);
        keys.putIfAbsent(Clause.NUMBER, true);
        this.order = keys.entrySet().stream()
                .map(key -> key.getValue() ? by(key.getKey()).reversed() : by(key.getKey()))
                .reduce(Comparator::thenComparing).orElseThrow();
        this.after = token.map(Ranking::place);
        this.size = size;
        this.first = new TreeSet<>(order);
    }

    private static Comparator<Place> by(String key) {
        return switch (key) {
            case NAME -> BY_NAME;
            case CREATED -> Comparator.comparingLong(Place::created);
            case UPDATED -> Comparator.comparingLong(Place::updated);
            default -> Comparator.comparingLong(Place::number);
        };
    }

    /** Whether names ascend before anything else counts. */
    boolean byName() {
        return keys.firstEntry().equals(Map.entry(NAME, false));
    }

    /** Whether nothing of this name can be on the page any more. */
    boolean passed(String name) {
        var place = new Place(name, 0, 0, 0);
        return byName() && ((full() && BY_NAME.compare(place, first.last()) > 0)
                || after.filter(last -> BY_NAME.compare(place, last) < 0).isPresent());
    }

    /** Whether one model's versions come with the highest number first. */
    boolean byNumber() {
        return keys.entrySet().stream().filter(key -> !key.getKey().equals(NAME)).limit(1)
                .anyMatch(Map.entry(Clause.NUMBER, true)::equals);
    }

    /** The time by which the newest come first before anything else counts, if that is the order. */
    Optional<Index.Time> newestFirst() {
        return Optional.of(keys.firstEntry()).filter(Map.Entry::getValue)
                .map(key -> Map.of(CREATED, Index.Time.CREATED, UPDATED, Index.Time.UPDATED).get(key.getKey()));
    }

    /** The last millisecond that an item of the page can have as this time. */
    long newest(Index.Time time) {
        return after.filter(last -> newestFirst().equals(Optional.of(time))).map(last -> last.at(time))
                .orElse(Long.MAX_VALUE);
    }

    /** The keys of a list of the index, as long as an item of their time or an earlier one can belong on the page. */
    Stream<String> wanted(Stream<Index.Dated> list) {
        Optional<Index.Time> time = newestFirst();
        return list.takeWhile(entry -> time.isEmpty() || !full() || entry.millis() >= first.last().at(time.get()))
                .map(Index.Dated::key);
    }

    Comparator<Place> order() {
        return order;
    }

    int size() {
        return size;
    }

    Optional<Place> after() {
        return after;
    }

    /** Whether it has a page, and an item that shows that another follows. */
    boolean full() {
        return first.size() > size;
    }

    /**
     * @param matches asked only if the place belongs on the page
     * @return false if the place is behind a full page
     */
    boolean offer(Place place, BooleanSupplier matches) {
        if (full() && order.compare(place, first.last()) > 0) {
            return false;
        }
        if (after.filter(last -> order.compare(place, last) <= 0).isEmpty() && matches.getAsBoolean()
                && first.add(place) && first.size() > size + 1) {
            first.pollLast();
        }
        return true;
    }

    /** The answer. It ends early, with a token, once its items have so many bytes. */
    Json page(String field, Function<Place, Json> show, long bytes) {
        List<Place> places = List.copyOf(first);
        List<Json> items = new ArrayList<>();
        for (long left = bytes; left > 0
                && items.size() < Math.min(size, places.size()); left -= length(items.getLast())) {
            items.add(show.apply(places.get(items.size())));
        }
        return new Message().list(field, items.stream())
                .text("next_page_token",
                        items.size() < places.size()
                                ? Optional.of(token(places.get(items.size() - 1)))
                                : Optional.empty())
                .json();
    }

    private static long length(Iterable<Json> all) {
        long sum = 0;
        for (Json each : all) {
            sum += length(each);
        }
        return sum;
    }

    private static long length(Json json) {
        return 16 + switch (json) {
            case Json.JObject object -> length(object.fields().values());
            case Json.JArray array -> length(array.items());
            case Json.JString text -> text.value().chars().map(c -> c < ' ' ? 6 : c < 0x80 ? 1 : 3).sum();
            case Json.JNumber number -> 0;
            case Json.JBool bool -> 0;
        };
    }

    private static String token(Place place) {
        return Base64.getUrlEncoder().withoutPadding()
                .encodeToString((place.number() + " " + place.created() + " " + place.updated() + " " + place.name())
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static Place place(String token) {
        try {
            String[] parts = new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8).split(" ", 4);
            return new Place(parts[3], Math.max(0, Long.parseLong(parts[0])), Long.parseLong(parts[1]),
                    Long.parseLong(parts[2]));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw Refusals.invalid("Invalid page token; pass the next_page_token of the page before.");
        }
    }
}
