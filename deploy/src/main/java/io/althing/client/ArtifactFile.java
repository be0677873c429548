package io.althing.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A file that becomes an artifact. It is read once for its digest and once to be sent, and may be larger than the memory.
 *
 * @param digest SHA-256 of the bytes, hexadecimal
 * @param size in bytes
 */
public record ArtifactFile(Path file, String digest, long size) {
    private static final int CHUNK = 1 << 20;
    private static final long LARGE = 16L << 20;
    private static final long LARGEST = 4L << 30;
    private static final Set<Integer> NOT_ALLOWED = Set.of(401, 403);
    private static final int TENTHS = 10;

    /** @throws UserError if the file cannot be read, or no node takes its size */
    public static ArtifactFile of(Path file) {
        if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw UserError.usage(file + " is a pipe or a device, which cannot be read twice; save it as a file first");
        }
        // the HTTP client opens a file by its name as text
        if (Files.exists(file) && !file.toFile().exists()) {
            throw UserError.usage("the name of " + file + " is not UTF-8; rename it");
        }
        if (file.toFile().length() > LARGEST) {
            throw new UserError(ExitCode.REFUSED, file + " is larger than " + (LARGEST >> 30)
                    + " GiB, the most that a node takes in one file; save it in smaller parts");
        }
        try (InputStream in = Files.newInputStream(file)) {
            var digest = new DigestInputStream(in, Sha256.begin());
            byte[] chunk = new byte[CHUNK];
            long size = 0;
            for (int read = digest.read(chunk); read >= 0; read = digest.read(chunk)) {
                size += read;
            }
            return new ArtifactFile(file, Sha256.of(digest.getMessageDigest()).value(), size);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    /** Whether sending it takes so long that a refusal is worth asking for first. */
    public boolean isLarge() {
        return size >= LARGE;
    }

    /** How a version names it. */
    public ObjectNode as(String name, String format) {
        return JsonNodes.object().put("name", name).put("format", format).put("digest", digest).put("size", size);
    }

    /**
     * Stores it in the region that answers first, unless it is there already, undamaged by its size. Tells of every tenth of a large file.
     *
     * @return the region that has it
     */
    public String store(ApiClient client, Consumer<String> progress) {
        String path = "/v1/artifacts/" + digest;
        ApiResponse there = client.send(ApiRequest.head(path));
        if (there.ok() && there.headers().firstValueAsLong("Content-Length").orElse(size) == size) {
            return there.region();
        }
        return send(client, progress);
    }

    /** As {@link #store}, even if it is there already, since what is there may be damaged: the node that takes it looks. */
    public String send(ApiClient client, Consumer<String> progress) {
        if (isLarge()) {
            // the client reads no answer before it has sent all; a node looks at the token before the digest
            ApiResponse trial = client.send(ApiRequest.putBytes("/v1/artifacts/none", new byte[0]));
            if (NOT_ALLOWED.contains(trial.status())) {
                trial.orThrow();
            }
        }
        String path = "/v1/artifacts/" + digest;
        var told = new AtomicLong();
        return client.need(ApiRequest.putFile(path, file, size, sent -> {
            long tenth = TENTHS * sent / size;
            if (isLarge() && tenth > told.getAndSet(tenth)) {
                progress.accept(
                        "sent " + tenth * TENTHS + " % of " + file.getFileName() + " (" + (size >> 20) + " MiB)");
            }
        })).region();
    }
}
