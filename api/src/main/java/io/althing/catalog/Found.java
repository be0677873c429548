package io.althing.catalog;

import java.util.List;
import java.util.Optional;

/**
 * One page of a search. It ends early if its items are large.
 *
 * @param next the position after which the next page begins; it stays valid while rows come and go
 */
public record Found<T>(List<T> items, Optional<String> next) {
    public Found {
        items = List.copyOf(items);
    }
}
