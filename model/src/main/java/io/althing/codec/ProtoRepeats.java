package io.althing.codec;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** A short message of an immutable value that comes again and again, such as a proposal's caller. Equal bytes are not decoded again. Any thread. */
final class ProtoRepeats implements ProtoWire {
    private static final int KEPT = 64;
    private static final int LONGEST = 256;

    private final ProtoBody body;
    private final AtomicReferenceArray<Seen> seen = new AtomicReferenceArray<>(KEPT);

    @SuppressWarnings("ArrayRecordComponent")
    private record Seen(byte[] bytes, Object value) {}

    ProtoRepeats(ProtoBody body) {
        this.body = body;
    }

    @Override
    public Object read(CodedInputStream in) throws IOException {
        byte[] bytes = in.readByteArray();
        int place = Math.floorMod(Arrays.hashCode(bytes), KEPT);
        Seen known = seen.get(place);
        if (known != null && Arrays.equals(known.bytes(), bytes)) {
            return known.value();
        }
        Object value = body.readBody(CodedInputStream.newInstance(bytes));
        if (bytes.length <= LONGEST) {
            seen.set(place, new Seen(bytes, value));
        }
        return value;
    }

    @Override
    public int wireType() {
        return body.wireType();
    }

    @Override
    public void write(ProtoOutput out, Object value) {
        body.write(out, value);
    }

    @Override
    public boolean isZero(Object value) {
        return body.isZero(value);
    }

    @Override
    public Object zero() {
        return body.zero();
    }
}
