package io.althing.store.state;

import io.althing.registry.RegistryState.Row;
import io.althing.registry.RowSummary;
import io.althing.registry.values.Hint;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps sketches in blocks of neighbouring rows, so that a write costs a search only its block. When the memory is used up, further rows are read
 * each time. Any thread.
 */
final class SketchCache {
    private static final int ROWS = 128;
    /** To decode a row takes four times as long as to pass over it, so one search makes no more blocks. */
    private static final int NEW_BLOCKS = 1024;
    private static final int OVERHEAD = 256;
    private static final String END = Character.toString(Character.MAX_CODE_POINT);
    private static final Comparator<String> AS_STORED = Comparator
            .comparing(key -> key.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private final Map<RowSummary<?, ?>, TreeMap<String, Block>> blocks = new HashMap<>();
    private final Map<String, Long> changedAt = new HashMap<>();
    private final Set<RowSummary<?, ?>> readWhole = ConcurrentHashMap.newKeySet();
    private long freeBytes;

    /**
     * The rows from its own key up to before {@code end}.
     *
     * @param index from which on they are unchanged
     */
    private record Block(String end, long index, List<?> sketches, long bytes) {}

    private record Span<S>(String end, Stream<S> sketches) {}

    /** What there is from a key up to before {@code end}. */
    private record Known(String end, Optional<Block> block, boolean room) {}

    SketchCache(long mostBytes) {
        freeBytes = mostBytes;
    }

    /** Must be called before the batch that ends at this log index is written. */
    synchronized void changing(String table, String key, long index) {
        changedAt.put(table, index);
        blocks.forEach((sketching, kept) -> {
            Map.Entry<String, Block> block = sketching.table().name().equals(table) ? kept.floorEntry(key) : null;
            if (block != null && AS_STORED.compare(key, block.getValue().end()) < 0) {
                kept.remove(block.getKey());
                freeBytes += block.getValue().bytes();
            }
        });
    }

    /** @param index the state's applied index */
    <T, S> Stream<S> sketches(StoredState state, long index, RowSummary<T, S> sketching, String prefix, Hint hint) {
        String end = prefix + END;
        var made = new AtomicInteger();
        if (prefix.isEmpty()) {
            readWhole.add(sketching);
        }
        Function<String, Span<S>> from = key -> {
            Known known = known(sketching, key, index);
            if (known.block().isPresent()) {
                @SuppressWarnings("unchecked") // this sketching made them
                List<S> kept = (List<S>) known.block().get().sketches();
                return new Span<>(known.end(), kept.stream());
            }
            return known.room() && made.incrementAndGet() <= NEW_BLOCKS
                    ? block(state, index, sketching, key, known.end())
                    : new Span<>(known.end(), state.between(sketching.table(), key,
                            Collections.min(List.of(end, known.end()), AS_STORED), hint).map(Row::value)
                            .map(sketching.of()));
        };
        return Stream.iterate(Optional.of(from.apply(prefix)), Optional::isPresent,
                last -> last.map(Span::end).filter(key -> AS_STORED.compare(key, end) < 0).map(from))
                .flatMap(span -> span.orElseThrow().sketches());
    }

    synchronized boolean keeps(RowSummary<?, ?> sketching) {
        return freeBytes > 0 && readWhole.contains(sketching);
    }

    private synchronized Known known(RowSummary<?, ?> sketching, String key, long index) {
        TreeMap<String, Block> kept = blocks.computeIfAbsent(sketching, first -> new TreeMap<>(AS_STORED));
        Map.Entry<String, Block> block = kept.floorEntry(key);
        return block != null && AS_STORED.compare(key, block.getValue().end()) < 0
                ? new Known(block.getValue().end(), Optional.of(block.getValue()).filter(one -> one.index() <= index),
                        false)
                : new Known(Objects.requireNonNullElse(kept.higherKey(key), END), Optional.empty(),
                        freeBytes > 0 && changedAt.getOrDefault(sketching.table().name(), 0L) <= index);
    }

    /** A block may grow to twice its size, or each new row would split off a tiny one. */
    private <T, S> Span<S> block(StoredState state, long index, RowSummary<T, S> sketching, String from, String until) {
        List<String> keys = state.keysBetween(sketching.table(), from, until, 2 * ROWS);
        String end = keys.size() < 2 * ROWS ? until : keys.get(ROWS);
        List<S> sketches = state.between(sketching.table(), from, end, Hint.words("")).map(Row::value)
                .map(sketching.of()).toList();
        keep(sketching, from,
                new Block(end, index, sketches,
                        OVERHEAD + sketches.stream().mapToLong(sketching.bytes()::applyAsInt).sum()));
        return new Span<>(end, sketches.stream());
    }

    private synchronized void keep(RowSummary<?, ?> sketching, String from, Block block) {
        Known now = known(sketching, from, block.index());
        if (now.room() && AS_STORED.compare(block.end(), now.end()) <= 0) {
            Objects.requireNonNull(blocks.get(sketching)).put(from, block);
            freeBytes -= block.bytes();
        }
    }
}
