package io.althing.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A file that becomes an artifact. It is read once for its digest and once to be sent, and may be larger than the memory.
 *
 * @param digest SHA-256 of the bytes, hexadecimal
 * @param size in bytes
 */
public record ArtifactFile(Path file, String digest, long size) {
    private static final int CHUNK = 1 << 20;
    private static final long LARGE = 16L << 20;
    private static final Set<Integer> NOT_ALLOWED = Set.of(401, 403);
    private static final int TENTHS = 10;

    /** @throws UserError if the file cannot be read */
    public static ArtifactFile of(Path file) {
        if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw UserError.usage(file + " is a pipe or a device, which cannot be read twice; save it as a file first");
        }
        // the HTTP client opens a file by its name as text
        if (Files.exists(file) && !file.toFile().exists()) {
            throw UserError.usage("the name of " + file + " is not UTF-8; rename it");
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

    /** Whether sending it takes so long that it is worth resuming, and a refusal worth asking for first. */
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
        ApiRequest head = ApiRequest.head(path);
        ApiResponse there = new RateLimit().answer(() -> client.send(head));
        if (there.ok() && there.headers().firstValueAsLong("Content-Length").orElse(size) == size) {
            return there.region();
        }
        return send(client, progress);
    }

    /** As {@link #store}, even if it is there already, since what is there may be damaged: the node that takes it looks. */
    public String send(ApiClient client, Consumer<String> progress) {
        if (isLarge()) {
            ApiResponse state = new RateLimit().answer(() -> client.send(ResumingUpload.state(this)));
            long most = state.ok() ? state.json().path("maxBytes").asLong() : size;
            if (size > most) {
                throw new UserError(ExitCode.REFUSED,
                        file + " has " + size + " bytes, and " + state.region() + " takes " + most
                                + " in one file; save it in smaller parts, or raise artifacts.maxBytes in node.json");
            }
            if (state.ok()) {
                return resume(client, state.region(), progress);
            }
            // the client reads no answer before it has sent all; if a proxy refuses the question, an empty upload tries the token
            ApiResponse trial = NOT_ALLOWED.contains(state.status()) && !state.errorOfProxy()
                    ? state
                    : client.send(ApiRequest.putBytes("/v1/artifacts/none", new byte[0]));
            if (NOT_ALLOWED.contains(trial.status())) {
                trial.orThrow();
            }
        }
        ApiRequest put = ApiRequest.putFile("/v1/artifacts/" + digest, file, size, tenths("sent", 0, progress));
        return new RateLimit().outlast(() -> client.need(put)).region();
    }

    private String resume(ApiClient client, String region, Consumer<String> progress) {
        List<ApiClient.Place> others = client.places().stream().filter(place -> !place.region().equals(region))
                .toList();
        try {
            ApiResponse answer = new ResumingUpload(this, client.only(region), progress).send();
            if (others.isEmpty() || !ApiClient.othersMayDoBetter(answer)) {
                return answer.orThrow().region();
            }
        } catch (UserError e) {
            if (others.isEmpty() || e.exitCode() != ExitCode.UNREACHABLE) {
                throw e;
            }
        }
        progress.accept(region + " does not take " + file.getFileName() + " now; trying the next region");
        return send(client.asking(others), progress);
    }

    /** Is told how many bytes are done, and tells of every further tenth of a large file. */
    public LongConsumer tenths(String verb, long from, Consumer<String> progress) {
        if (!isLarge()) {
            return done -> {};
        }
        var told = new AtomicLong(TENTHS * from / size);
        return done -> {
            long tenth = TENTHS * done / size;
            if (tenth > told.getAndSet(tenth)) {
                progress.accept(
                        verb + " " + tenth * TENTHS + " % of " + file.getFileName() + " (" + (size >> 20) + " MiB)");
            }
        };
    }
}
