package io.althing.raft.log;

import io.althing.store.LogRecord;
import java.nio.ByteBuffer;
import java.time.Instant;

/** An entry's bytes in the log: the leader's clock as eight big-endian bytes, then the payload. No payload means a barrier. */
public final class LogFrame {
    static final int STAMP_BYTES = Long.BYTES;

    private LogFrame() {}

    public static ByteBuffer of(long stampMillis, byte[] payload) {
        return ByteBuffer.allocate(STAMP_BYTES + payload.length).putLong(stampMillis).put(payload).flip();
    }

    public static boolean isBarrier(ByteBuffer frame) {
        return frame.remaining() == STAMP_BYTES;
    }

    /** @throws IllegalStateException if the bytes are no frame: the log was written by something else */
    public static LogRecord read(long index, ByteBuffer frame) {
        if (frame.remaining() < STAMP_BYTES) {
            throw new IllegalStateException("log entry " + index + " has " + frame.remaining()
                    + " bytes, too few for a stamp; this log was not written by this program");
        }
        ByteBuffer bytes = frame.duplicate();
        Instant stamp = Instant.ofEpochMilli(bytes.getLong());
        byte[] payload = new byte[bytes.remaining()];
        bytes.get(payload);
        return new LogRecord(index, stamp, payload);
    }
}
