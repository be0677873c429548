package io.althing.catalog;

import io.althing.registry.Index;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Weight;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the first page of what it is offered, and no more. A position is text that sorts as the order wants, and that no two items share. */
final class Selection<T> {
    /** Seconds and milliseconds of a {@link #position}. */
    private static final Pattern TIME = Pattern.compile("0{4}([0-9]{15})1([0-9]{3})");

    private static final int AT_ONCE = 16;
    private static final int SOON = 200;

    private final Order order;
    private final Optional<String> after;
    private final Comparator<String> direction;
    private final TreeMap<String, T> first;
    /** It shrinks if the items are heavy. */
    private int size;
    private long weight;

    Selection(Order order, Optional<String> after, int size) {
        if (size < 1 || after.filter(position -> !order.gave(position)).isPresent()) {
            throw new IllegalArgumentException("a page has at least one item, and follows a page in the same order");
        }
        this.order = order;
        this.after = after.map(position -> position.substring(order.mark().length()));
        this.size = size;
        direction = order.descending() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        first = new TreeMap<>(direction);
    }

    /** @param match asked only if the position belongs on the page; empty if the item does not match */
    void offer(String position, Supplier<Optional<T>> match) {
        if (!wants(position, position)) {
            return;
        }
        match.get().filter(item -> first.putIfAbsent(position, item) == null)
                .ifPresent(item -> weight += Weight.of(item));
        while (first.size() > size + 1 || (weight > 2 * Weight.PAGE && first.size() > 2)) {
            weight -= Weight.of(first.pollLastEntry().getValue());
            size = first.size() - 1;
        }
    }

    /** Whether a position between the two may still belong on the page. */
    boolean wants(String lowest, String highest) {

        String to = order.descending() ? lowest : highest;
        return after.filter(last -> direction.compare(to, last) <= 0).isEmpty()
                && !endsBefore(lowest, highest);
    }

    /** Whether the page is full of items that come before all positions between the two. */
    boolean endsBefore(String lowest, String highest) {
        return full() && direction.compare(order.descending() ? highest : lowest, first.lastKey()) > 0;
    }

    /** Whether it has a page, and an item that shows that another page follows. */
    boolean full() {
        return first.size() > size;
    }

    /** The keys with their positions, the first first, as long as they can belong on the page. So few are matched in vain. */
    Stream<String> inOrder(Stream<Map.Entry<String, String>> placed) {
        return placed.sorted(Map.Entry.comparingByValue(direction))
                .takeWhile(each -> !endsBefore(each.getValue(), each.getValue())).map(Map.Entry::getKey);
    }

    Optional<String> after() {
        return after;
    }

    /** In the order of the newest first: the last millisecond in which an item of the page can be created. */
    private long newest(Period period) {
        long end = period.until().map(Index::millis).orElse(Long.MAX_VALUE);
        return after.map(TIME::matcher).filter(Matcher::lookingAt)
                .map(time -> Math.min(end, Long.parseLong(time.group(1) + time.group(2)))).orElse(end);
    }

    /** The keys of a list of the index, as long as an item that is created by their time can belong on the page. */
    Stream<String> wanted(Stream<Index.Dated> list, Period period) {
        long start = period.since().map(Index::millis).orElse(0L);
        return list.takeWhile(entry -> entry.millis() >= start && !(order.equals(Order.NEWEST_FIRST) && full()
                && position(Instant.ofEpochMilli(entry.millis() + 1)).compareTo(first.lastKey()) < 0))
                .map(Index.Dated::key);
    }

    /**
     * Reads a list by the time of creation, if the page is in that order and there is an index.
     *
     * @param list from a millisecond backwards
     * @param each answers false to give up
     * @return whether the page is whole then
     */
    boolean filledFrom(RegistryState state, LongFunction<Stream<Index.Dated>> list, Period period,
            Predicate<String> each) {
        return order.by() == Order.By.CREATED && Index.complete(state)
                && (order.descending()
                        ? wanted(list.apply(newest(period)), period).allMatch(each)
                        : oldestFirst(list, period.since().map(Index::millis).orElse(0L),
                                period.until().map(Index::millis).orElse(Long.MAX_VALUE), each));
    }

    /** Hands on keys until it is time to give up, which is soon if there is a quick other way. */
    Predicate<String> limited(boolean soon, Consumer<String> each) {
        var left = new AtomicInteger(SOON + 2 * size);
        return Index.limited(size, each).and(key -> !soon || left.decrementAndGet() > 0);
    }

    /** The list runs only backwards, so a long span of time is halved until its parts can be read whole. False as soon as {@code each} is. */
    private boolean oldestFirst(LongFunction<Stream<Index.Dated>> list, long from, long to, Predicate<String> each) {
        if (!wants(position(Instant.ofEpochMilli(from)), position(Instant.ofEpochMilli(to).plusMillis(1)))) {
            return true;
        }
        List<Index.Dated> part = list.apply(to).takeWhile(entry -> entry.millis() >= from)
                .limit(from == to ? Long.MAX_VALUE : AT_ONCE).toList();
        if (from == to || part.size() < AT_ONCE) {
            return part.stream().map(Index.Dated::key).allMatch(each);
        }
        long last = part.getFirst().millis();
        long middle = from + (last - from) / 2;
        return oldestFirst(list, from, middle, each) && oldestFirst(list, middle + 1, last, each);
    }

    /** Like {@link #filledFrom}, for a list that may be short enough to be read whole. */
    boolean filledInAnyOrder(LongFunction<Stream<Index.Dated>> list, Period period, Consumer<String> each) {
        return Index.fills(size,
                wanted(list.apply(order.equals(Order.NEWEST_FIRST) ? newest(period) : Long.MAX_VALUE), period), each);
    }

    /** @param complete makes the page's item, which may be much heavier */
    <W> Found<W> page(Function<T, W> complete) {
        List<W> items = first.values().stream().limit(size).map(complete).takeWhile(Weight.upTo(Weight.PAGE)).toList();
        return new Found<>(items, items.size() < first.size()
                ? first.keySet().stream().skip(items.size() - 1).findFirst().map(last -> order.mark() + last)
                : Optional.empty());
    }

    /** Sorts as times do. */
    static String position(Instant time) {
        return Table.ordinal(Math.max(0, time.getEpochSecond())) + (1_000_000_000 + time.getNano());
    }
}
