package io.althing.rocks;

import io.althing.store.kv.KeyValueFault.StateDamaged;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.zip.CRC32C;

/**
 * Reads one file of RocksDB's log format (write-ahead log or MANIFEST) from end to end: blocks of 32 KiB, each filled with
 * records of {@code crc:4 length:2 type:1 payload}, little-endian; the masked CRC-32C covers type and payload, not
 * the length. Format: RocksDB wiki, "Write Ahead Log File Format". A write-ahead log's record begins with the
 * batch's first sequence number (8 bytes) and its count (4 bytes).
 */
final class LogScan {
    static final long UNKNOWN = -1;
    private static final int BLOCK = 1 << 15;
    private static final int HEADER = 7;
    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;
    private static final int SECTOR = 512;
    private static final int SEQUENCED = 12;

    private final Path file;
    private String damage = "";
    private long first = UNKNOWN;
    private long next = UNKNOWN;
    /** The beginning of the batch that is being read, which may span several records. */
    private final ByteBuffer batch = ByteBuffer.allocate(SEQUENCED).order(ByteOrder.LITTLE_ENDIAN);
    /** Where the last sound record ends. */
    private long soundBytes;
    /** Where the record after that says it ends. */
    private long brokenUntil;
    /** Whether a record was left out, which only the end of a file may do. */
    private boolean paused;

    private LogScan(Path file) {
        this.file = file;
    }

    static LogScan of(Path file) throws IOException {
        LogScan scan = new LogScan(file);
        try (InputStream in = Files.newInputStream(file)) {
            long offset = 0;
            for (byte[] block = in.readNBytes(BLOCK); block.length > 0
                    && scan.damage.isEmpty(); block = in.readNBytes(BLOCK)) {
                scan.block(block, offset);
                offset += block.length;
            }
        }
        return scan;
    }

    boolean sound() {
        return damage.isEmpty();
    }

    /** Whether it has no whole batch. */
    boolean empty() {
        return next == UNKNOWN;
    }

    long soundBytes() {
        return soundBytes;
    }

    /** Whether the record at which it breaks has a sector's share of zeros, as one has that was not written. */
    boolean lacksSector() throws IOException {
        return zerosBegin().isPresent();
    }

    /** Whether, besides, nothing but zeros follows. */
    boolean endsInZeros() throws IOException {
        OptionalLong zeros = zerosBegin();
        return zeros.isPresent() && zeros(zeros.getAsLong(), Files.size(file));
    }

    private OptionalLong zerosBegin() throws IOException {
        long size = Files.size(file);
        // no record begins in the last few bytes of a block
        long left = BLOCK - soundBytes % BLOCK;
        long from = soundBytes + (left < HEADER ? left : 0);
        while (!sound() && from < Math.min(size, Math.max(brokenUntil, soundBytes + 2 * HEADER))) {
            long to = Math.min(size, (from / SECTOR + 1) * SECTOR);
            if (zeros(from, to)) {
                return OptionalLong.of(from);
            }
            from = to;
        }
        return OptionalLong.empty();
    }

    private boolean zeros(long from, long to) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            in.skipNBytes(from);
            long at = from;
            while (at < to && in.read() == 0) {
                at++;
            }
            return at == to;
        }
    }

    /** @param expected the sequence number after the previous log, or {@link #UNKNOWN} */
    boolean continues(long expected) {
        return first == UNKNOWN || expected == UNKNOWN || first == expected;
    }

    void requireSound() {
        if (!damage.isEmpty()) {
            throw new StateDamaged(file, damage, new IOException(damage));
        }
    }

    /**
     * @param expected the sequence number after the previous log, or {@link #UNKNOWN}
     * @return the sequence number after this log
     */
    long requireContinues(long expected) {
        if (!continues(expected)) {
            String gap = "it begins at batch " + first + " where " + expected + " has to follow";
            throw new StateDamaged(file, gap, new IOException(gap));
        }
        return empty() ? expected : next;
    }

    private void block(byte[] block, long offset) {
        ByteBuffer bytes = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN);
        int at = 0;
        if (paused && !zero(block, 0)) {
            damage = "records are missing before offset " + offset;
        }
        while (at + HEADER <= block.length && damage.isEmpty()) {
            int length = Short.toUnsignedInt(bytes.getShort(at + 4));
            int type = block[at + 6];
            if (type == 0 && length == 0) {
                paused = true;
                break;
            }
            int end = at + HEADER + length;
            if (end > block.length) {
                beyond(block, at, offset);
                return;
            }
            if (checksum(block, at + 6, end) != bytes.getInt(at)) {
                brokenUntil = offset + end;
                damage = "checksum mismatch in the record at offset " + (offset + at);
                return;
            }
            if (type == FULL || type == FIRST) {
                batch.clear();
            }
            batch.put(block, at + HEADER, Math.min(length, batch.remaining()));
            if ((type == FULL || type == LAST) && !batch.hasRemaining()) {
                sequence(batch.getLong(0), batch.getInt(Long.BYTES));
            }
            at = end;
            soundBytes = offset + at;
        }
        if (damage.isEmpty() && !zero(block, at)) {
            damage = "stray bytes after offset " + (offset + at);
        }
    }

    /** A record that reaches beyond its block: an unfinished write, unless some shorter record was whole. */
    private void beyond(byte[] block, int at, long offset) {
        int stored = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).getInt(at);
        CRC32C crc = new CRC32C();
        boolean whole = block.length == BLOCK;
        for (int end = at + 6; end < block.length && !whole; end++) {
            crc.update(block[end]);
            whole = masked(crc) == stored;
        }
        if (whole) {
            damage = "wrong length of the record at offset " + (offset + at);
        }
    }

    private void sequence(long sequence, int count) {
        if (first == UNKNOWN) {
            first = sequence;
        }
        next = sequence + count;
    }

    private static boolean zero(byte[] block, int from) {
        int left = block.length - from;
        return left <= 0 || Arrays.equals(block, from, block.length, new byte[left], 0, left)
                || (left < HEADER && block.length < BLOCK);
    }

    private static int checksum(byte[] block, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(block, from, to - from);
        return masked(crc);
    }

    private static int masked(CRC32C crc) {
        int value = (int) crc.getValue();
        return ((value >>> 15) | (value << 17)) + 0xa282ead8;
    }
}
