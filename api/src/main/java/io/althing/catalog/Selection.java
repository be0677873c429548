package io.althing.catalog;

import io.althing.registry.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Keeps the first page of what it is offered, and no more. A position is text that sorts as the order wants, and that no two items share. */
final class Selection<T> {
    private final Order order;
    private final Optional<String> after;
    private final int size;
    private final Comparator<String> direction;
    private final TreeMap<String, T> first;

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
        match.get().ifPresent(item -> first.put(position, item));
        if (first.size() > size + 1) {
            first.pollLastEntry();
        }
    }

    /** Whether a position between the two may still belong on the page. */
    boolean wants(String lowest, String highest) {
        String from = order.descending() ? highest : lowest;
        String to = order.descending() ? lowest : highest;
        return after.filter(last -> direction.compare(to, last) <= 0).isEmpty()
                && !(full() && direction.compare(from, first.lastKey()) > 0);
    }

    /** Whether it has a page, and an item that shows that another page follows. */
    boolean full() {
        return first.size() > size;
    }

    Optional<String> after() {
        return after;
    }

    Found<T> page() {
        return new Found<>(first.values().stream().limit(size).toList(),
                full() ? Optional.of(order.mark() + first.lowerKey(first.lastKey())) : Optional.empty());
    }

    /** Sorts as times do. */
    static String position(Instant time) {
        return Table.ordinal(Math.max(0, time.getEpochSecond())) + (1_000_000_000 + time.getNano());
    }
}
