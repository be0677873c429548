package io.althing.serving.openai;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends one version's requests and answers to a file, as JSON Lines. The file is opened for each line, so it may be rotated at any time. No caller waits for
 * the disk: lines are left out while too many wait. Safe for use by several threads.
 */
final class Transcript implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Transcript.class);
    private static final int WAITING_BYTES = 32 << 20;

    private final Path file;
    private final ModelName model;
    private final VersionId version;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private final Semaphore room = new Semaphore(WAITING_BYTES);
    private final AtomicBoolean losing = new AtomicBoolean();

    /** @throws IOException if the file cannot be written */
    Transcript(Path file, ModelName model, VersionId version) throws IOException {
        this.file = file;
        this.model = model;
        this.version = version;
        open().close();
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    void add(ApiRequest request, Optional<String> id, Optional<String> answer) {
        int size = request.bytes.length + answer.orElse("").length();
        Instant time = Instant.now();
        if (!room.tryAcquire(size)) {
            lost("the disk is too slow");
            return;
        }
        try {
            writer.execute(() -> {
                write(line(time, request, id, answer));
                room.release(size);
            });
        } catch (RejectedExecutionException e) {
            room.release(size);
            lost("the version is closed");
        }
    }

    /** Valid JSON has line breaks only between its tokens. */
    private byte[] line(Instant time, ApiRequest request, Optional<String> id, Optional<String> answer) {
        ObjectNode line = Json.object().put("time", time.toString()).put("model", model.value())
                .put("version", version.value()).put("id", id.orElse(null))
                .putRawValue("request", new RawValue(
                        new String(request.bytes, StandardCharsets.UTF_8).replace('\n', ' ').replace('\r', ' ')))
                .put("answer", answer.orElse(null));
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private void write(byte[] line) {
        try (FileChannel out = open()) {
            for (ByteBuffer rest = ByteBuffer.wrap(line); rest.hasRemaining();) {
                out.write(rest);
            }
            losing.set(false);
        } catch (IOException e) {
            lost(e.toString());
        }
    }

    private void lost(String why) {
        if (!losing.getAndSet(true)) {
            LOG.warn("answers of model {} are missing in {}: {}", model, file, why);
        }
    }

    /** Writes what waits. */
    @Override
    public void close() {
        writer.close();
    }
}
