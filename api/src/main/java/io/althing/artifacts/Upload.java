package io.althing.artifacts;

import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.Optional;

/**
 * One artifact on its way in: digested while it is written, synced, and only then given its name. Any thread. Each method may
 * throw an {@link ArtifactFailure}.
 */
public final class Upload implements AutoCloseable {
    private static final long CHECK_EVERY = 8L << 20;

    private final ArtifactStore store;
    private final Optional<Sha256> expected;
    private final Path temporary;
    private final Kind kind;
    private final FileChannel channel;
    private final MessageDigest digest = Sha256.begin();
    private boolean resumed;
    private boolean spoiled;
    private boolean closed;
    private long written;
    private long checked;

    enum Kind {
        /** Leaves nothing unless it is committed. */
        AT_ONCE(".part"),
        /** Leaves its bytes for the next try. */
        RESUMABLE(".upload"),
        /** Resumable, and of any size: the cluster has accepted the artifact before. */
        FROM_NODE(".copy"), FROM_BUCKET(".restore");

        final String ending;

        Kind(String ending) {
            this.ending = ending;
        }
    }

    Upload(ArtifactStore store, Optional<Sha256> expected, Path temporary, Kind kind) throws IOException {
        this.store = store;
        this.expected = expected;
        this.temporary = temporary;
        this.kind = kind;
        this.channel = FileChannel.open(temporary, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        this.written = channel.size();
        this.resumed = written > 0;
        channel.position(written);
    }

    /** How many bytes there are, those of earlier tries included. */
    synchronized long offset() {
        return written;
    }

    /** Drops what earlier tries left from the offset on. Only before the first write. */
    synchronized void rewind(long offset) throws IOException {
        requireOpen();
        if (offset > written) {
            throw new ArtifactFailure(ArtifactFailure.Reason.WRONG_OFFSET,
                    "this node has the first " + written + " bytes, not " + offset + "; continue from there");
        }
        channel.truncate(offset);
        written = offset;
        resumed = offset > 0;
    }

    /** Takes the next bytes. */
    public synchronized void write(ByteBuffer bytes) throws IOException {
        requireOpen();
        spoiled = true;
        written += bytes.remaining();
        if (kind == Kind.AT_ONCE || kind == Kind.RESUMABLE) {
            store.limits().require(written);
        }
        if (written - checked >= CHECK_EVERY) {
            checked = written;
            store.requireRoom(0);
        }
        if (!resumed) {
            digest.update(bytes.duplicate());
        }
        onDisk(() -> {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        });
        spoiled = false;
    }

    /** Checks the digest, syncs, and gives the file its name. On return the artifact is on disk. */
    public synchronized Sha256 commit() throws IOException {
        requireOpen();
        if (resumed) {
            try (var whole = new DigestInputStream(Files.newInputStream(temporary), digest)) {
                whole.transferTo(OutputStream.nullOutputStream());
            }
        }
        spoiled = true;
        Sha256 actual = Sha256.of(digest);
        if (expected.isPresent() && !actual.equals(expected.get())) {
            throw new ArtifactFailure(ArtifactFailure.Reason.WRONG_DIGEST, "the " + written
                    + " bytes that came have the SHA-256 " + actual + ", not " + expected.get() + "; nothing was kept");
        }
        onDisk(() -> channel.force(true));
        channel.close();
        store.publish(temporary, actual);
        return actual;
    }

    private void requireOpen() {
        if (closed) {
            throw new ArtifactFailure(ArtifactFailure.Reason.WRONG_OFFSET,
                    "a later upload of the same file has taken over; ask how many bytes this node has");
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        try (channel) {
            if (spoiled || written == 0 || kind == Kind.AT_ONCE) {
                Files.deleteIfExists(temporary);
            }
        } finally {
            store.incoming().ended(temporary);
        }
    }

    private void onDisk(Write write) throws IOException {
        try {
            write.run();
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
            if (message.contains("no space") || message.contains("quota")) {
                throw new ArtifactFailure(ArtifactFailure.Reason.DISK_FULL,
                        "the disk of this node is full (" + e.getMessage() + "); free some, then upload again");
            }
            throw e;
        }
    }

    private interface Write {
        void run() throws IOException;
    }
}
