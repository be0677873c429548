package io.althing.chaos.power;

import io.althing.rocks.RocksKeyValue;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.WriteSet;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** A replica's state: what it lost is applied again from the log, so losing much means a long time without a leader. */
record StateWork() implements Work {
    private static final byte[] KEY = {1};

    @Override
    public String name() {
        return "state";
    }

    @Override
    public String promise() {
        return "the-state-is-kept-once-it-is-synced";
    }

    @Override
    public void work(Path directory, LongConsumer kept) throws Exception {
        KeyValue state = RocksKeyValue.open(directory.resolve("state"));
        for (long number = 1;; number++) {
            state.write(new WriteSet().put(KEY, ByteBuffer.allocate(Long.BYTES).putLong(number).array()));
            state.sync();
            kept.accept(number);
        }
    }

    @Override
    public long left(Path directory, long least) throws Exception {
        try (KeyValue state = RocksKeyValue.open(directory.resolve("state"))) {
            return state.get(KEY).map(value -> ByteBuffer.wrap(value).getLong()).orElse(0L);
        }
    }
}
