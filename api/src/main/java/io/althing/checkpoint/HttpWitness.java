package io.althing.checkpoint;

import io.althing.audit.witness.WitnessAnswer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * A witness that listens at an address.
 *
 * @param prefix what stands before {@code /add-checkpoint}
 */
record HttpWitness(HttpClient client, URI prefix, Duration patience) implements WitnessLink {
    @Override
    public WitnessAnswer addCheckpoint(byte[] body) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(HttpRequest.newBuilder(below(prefix, "add-checkpoint"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(body)).build());
        return new WitnessAnswer(answer.statusCode(), answer.headers().firstValue("Content-Type").orElse(""),
                answer.body());
    }

    /** An interruption ends only the wait. Ending the request would close its connection, and a new handshake would make the next answer late too. */
    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        var exchange = client.sendAsync(request, BodyHandlers.ofString());
        CompletableFuture.delayedExecutor(patience.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> exchange.cancel(true));
        try {
            return exchange.get();
        } catch (ExecutionException | CancellationException e) {
            throw e.getCause() instanceof IOException cause ? cause : new HttpTimeoutException("no answer in time");
        }
    }

    static URI below(URI prefix, String path) {
        return URI.create(prefix.toString().replaceAll("/+$", "") + "/" + path);
    }
}
