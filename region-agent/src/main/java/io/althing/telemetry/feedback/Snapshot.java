package io.althing.telemetry.feedback;

import io.althing.serving.evidence.LongSet;
import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Who was counted at one moment, and whose labels are awaited. Taking it only copies the sets of units, since requests wait meanwhile; sorting a million takes many times as long, and is
 * left to whoever first asks for the {@link #bytes}.
 */
public final class Snapshot {
    private final ByteArrayOutputStream rest = new ByteArrayOutputStream();
    private final Queue<Part> parts = new ArrayDeque<>();
    private AwaitedRequests awaited;
    private byte[] bytes = new byte[0];
    /** For all that is no set. */
    public final DataOutput out = new DataOutputStream(rest);

    private record Part(byte[] before, long[] members) {}

    public Snapshot(AwaitedRequests awaited) {
        this.awaited = awaited;
    }

    /** Appends the set as {@link LongSet#save} would. */
    public void add(LongSet set) {
        parts.add(new Part(rest.toByteArray(), set.members()));
        rest.reset();
    }

    /** What {@link Telemetry#resume} takes; the same whenever it is asked. Any thread. */
    public synchronized byte[] bytes() {
        if (bytes.length == 0) {
            bytes = pack();
        }
        return bytes.clone();
    }

    private byte[] pack() {
        var all = new ByteArrayOutputStream();
        try (var packed = new DataOutputStream(all)) {
            awaited.save(packed);
            awaited = AwaitedRequests.NONE;
            for (Part part = parts.poll(); part != null; part = parts.poll()) {
                packed.write(part.before());
                LongSet.save(part.members(), packed);
            }
            rest.writeTo(packed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all.toByteArray();
    }
}
