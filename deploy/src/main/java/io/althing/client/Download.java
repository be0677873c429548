package io.althing.client;

import io.althing.web.Http;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** An answer's body on its way into a file. The HTTP client by itself reports a full disk as it reports a broken line. */
public final class Download {
    private static final int UNAVAILABLE = 503;

    private final Path into;
    private volatile Optional<IOException> unwritten = Optional.empty();

    /** The fault lies on this machine, so no other region can do better. */
    public static final class Unwritable extends UserError {
        private static final long serialVersionUID = 1L;

        private Unwritable(Path file, IOException cause) {
            super(ExitCode.REFUSED, FileErrors.with(file, cause), cause);
        }
    }

    Download(Path into) {
        this.into = into;
    }

    /**
     * Asks again while the node is about to read the identity provider's key.
     *
     * @throws Unwritable if the file cannot be written
     */
    HttpResponse<Void> send(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        long end = System.nanoTime() + ApiProblem.KEY_READ_WITHIN.toNanos();
        HttpResponse<Void> answer = connected(http, request);
        while (awaitsKey(answer) && ApiClient.pause(end)) {
            answer = connected(http, request);
        }
        return answer;
    }

    private boolean awaitsKey(HttpResponse<Void> answer) throws IOException {
        return answer.statusCode() == UNAVAILABLE
                && new ApiResponse("", UNAVAILABLE, answer.headers(), Files.readAllBytes(into), false).problem()
                        .keyAwaited();
    }

    /** Connects a second time if the first takes too long, as a first TLS handshake can on a busy machine. */
    private HttpResponse<Void> connected(HttpClient http, HttpRequest request)
            throws IOException, InterruptedException {
        try {
            return once(http, request);
        } catch (HttpConnectTimeoutException slow) {
            return once(http, request);
        }
    }

    private HttpResponse<Void> once(HttpClient http, HttpRequest request) throws IOException, InterruptedException {
        try (OutputStream file = open()) {
            try {
                return Http.send(http, request,
                        BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(bytes -> write(file, bytes))));
            } catch (IOException e) {
                if (unwritten.isPresent()) {
                    throw new Unwritable(into, unwritten.orElseThrow());
                }
                throw e;
            }
        }
    }

    private OutputStream open() {
        try {
            return Files.newOutputStream(into);
        } catch (IOException e) {
            throw new Unwritable(into, e);
        }
    }

    private void write(OutputStream file, byte[] bytes) {
        try {
            file.write(bytes);
        } catch (IOException e) {
            unwritten = Optional.of(e);
            throw new UncheckedIOException(e);
        }
    }
}
