package io.althing.raft.log;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import io.althing.files.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A node's term and vote, in JRaft's format and filled up to one sector. An election must not need room on the disk: where the file cannot be
 * replaced, that sector is overwritten, which a disk does whole or not at all. PostgreSQL keeps {@code pg_control} so.
 */
record VoteFile(Path file) {
    private static final int SECTOR = 512;

    Optional<StablePBMeta> read() throws IOException {
        return Optional.ofNullable(new ProtoBufFile(file.toString()).<StablePBMeta>load());
    }

    /** One that JRaft wrote is shorter. */
    private boolean fillsSector() {
        return file.toFile().length() == SECTOR;
    }

    /** On return it is on disk. */
    void write(StablePBMeta vote) throws IOException {
        byte[] type = vote.getDescriptorForType().getFullName().getBytes(StandardCharsets.UTF_8);
        byte[] message = vote.toByteArray();
        // JRaft's lengths are big-endian
        byte[] bytes = ByteBuffer.allocate(Math.max(SECTOR, 2 * Integer.BYTES + type.length + message.length))
                .putInt(type.length).put(type).putInt(message.length).put(message).array();
        Optional<StablePBMeta> before = read();
        if (fillsSector() && before.equals(Optional.of(vote))) {
            return;
        }
        try {
            DurableFiles.replace(file, bytes);
        } catch (IOException e) {
            // a failed sync may have come after the rename, and then a loss of power could bring the former file back
            if (bytes.length != SECTOR || !fillsSector() || !read().equals(before)) {
                throw e;
            }
            overwrite(bytes);
        }
    }

    private void overwrite(byte[] sector) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            if (channel.write(ByteBuffer.wrap(sector)) != SECTOR) {
                throw new IOException("the disk took only a part of " + file);
            }
            channel.force(false);
        }
    }
}
