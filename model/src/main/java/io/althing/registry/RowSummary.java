package io.althing.registry;

import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Reduces the rows of a table to the little that a search needs. A store may keep the sketches in memory under this object, so it
 * must be a constant.
 *
 * @param bytes about how much memory a sketch takes
 */
public record RowSummary<T, S>(Table<T> table, Function<T, S> of, ToIntFunction<S> bytes) {}
