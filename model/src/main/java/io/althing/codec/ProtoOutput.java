package io.althing.codec;

import com.google.protobuf.CodedOutputStream;
import java.util.Arrays;

/**
 * One buffer for a message and all that are inside it. Protobuf's own writer needs each length before the content, and so a copy or a second pass
 * for each level. One thread.
 */
final class ProtoOutput {
    private static final int LONGEST_VARINT = 10;

    private byte[] bytes = new byte[512];
    private int size;

    void tag(int number, int wireType) {
        varint(Integer.toUnsignedLong(number << 3 | wireType));
    }

    void varint(long value) {
        room(LONGEST_VARINT);
        long left = value;
        for (; (left & ~0x7fL) != 0; left >>>= 7) {
            bytes[size++] = (byte) (left | 0x80);
        }
        bytes[size++] = (byte) left;
    }

    /** The bytes, with their length before them. */
    void delimited(byte[] value) {
        varint(value.length);
        room(value.length);
        System.arraycopy(value, 0, bytes, size, value.length);
        size += value.length;
    }

    /** Leaves room for the length of what follows; the result is for {@link #end}. */
    int begin() {
        room(1);
        return ++size;
    }

    void end(int begun) {
        int length = size - begun;
        int more = CodedOutputStream.computeUInt32SizeNoTag(length) - 1;
        room(more);
        System.arraycopy(bytes, begun, bytes, begun + more, length);
        size = begun - 1;
        varint(length);
        size += length;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    private void room(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
        }
    }
}
