package io.althing.store.state;

import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A cache of what is read repeatedly. Any thread; the least recently used go first. */
public final class RecentValues<K, V> {
    /** Encoded; what is decoded takes several times as much. */
    private static final int MOST_BYTES = 4 << 20;

    private final LinkedHashMap<K, Kept<V>> values = new LinkedHashMap<>(1024, 0.75f, true);
    private final Repeats repeats = new Repeats();
    private long bytes;

    private record Kept<V>(V value, long bytes) {}

    public synchronized @Nullable V get(K key) {
        Kept<V> kept = values.get(key);
        return kept == null ? null : kept.value();
    }

    /** Keeps the value if its key was offered twice a short while ago, unless it would push out too many others. */
    public void offer(K key, long size, Supplier<V> value) {
        if (size <= MOST_BYTES / 16 && repeats.again(key)) {
            keep(key, new Kept<>(value.get(), size));
        }
    }

    private synchronized void keep(K key, Kept<V> kept) {
        Kept<V> before = values.put(key, kept);
        bytes += kept.bytes() - (before == null ? 0 : before.bytes());
        while (bytes > MOST_BYTES) {
            bytes -= values.pollFirstEntry().getValue().bytes();
        }
    }

    synchronized long bytes() {
        return bytes;
    }
}
