package io.althing.console.layout;

import io.althing.catalog.Found;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * How long a list of several pages is. It is counted only on request and stops early, since an open page is made again after each change.
 *
 * @param more whether the list goes on after so many
 */
public record Total(long count, boolean more) {
    private static final int MOST_FOUND = 500;
    private static final int MOST_KEYS = 10_000;

    /** @param first finds the list's first page of that size */
    public static Total found(IntFunction<Found<?>> first) {
        Found<?> found = first.apply(MOST_FOUND);
        return new Total(found.items().size(), found.next().isPresent());
    }

    public static Total of(Stream<String> keys) {
        long count = keys.limit(MOST_KEYS + 1).count();
        return new Total(Math.min(count, MOST_KEYS), count > MOST_KEYS);
    }

    public String words() {
        return String.format(Locale.ROOT, more ? "more than %,d" : "%,d", count);
    }
}
