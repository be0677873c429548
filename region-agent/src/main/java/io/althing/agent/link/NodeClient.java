package io.althing.agent.link;

import io.althing.web.Peers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends requests to nodes, each on one thread that waits for the answer. A rollback is a chain of such requests, and
 * {@code java.net.http} hands each through five threads, every one of which has to wait for a processor on a busy machine.
 */
final class NodeClient implements AutoCloseable {
    private static final Duration MARGIN = Duration.ofMillis(500);

    private final Duration deadline;
    /** Connections are used again only with the same factory. */
    private final Optional<SSLSocketFactory> sockets;
    private final ExecutorService threads = Executors
            .newCachedThreadPool(Thread.ofPlatform().daemon().name("registry-link-", 1).factory());

    /** @param body JSON */
    record Request(String method, String path, Map<String, String> headers, Optional<byte[]> body) {
        static Request get(String path) {
            return new Request("GET", path, Map.of(), Optional.empty());
        }
    }

    /** @param index of the log, as far as the answer shows it; 0 if it does not say */
    record Response(int status, long index, byte[] body) {}

    /** There was no connection, so the node has heard nothing. */
    static final class NotSent extends IOException {
        NotSent(Exception cause) {
            super(cause);
        }
    }

    NodeClient(Optional<SSLContext> tls, Duration deadline) {
        this.deadline = deadline;
        this.sockets = tls.map(SSLContext::getSocketFactory);
    }

    /** @param read runs on the request's thread */
    <T> CompletableFuture<T> send(Peers node, Request request, Function<Response, T> read) {
        var answer = new CompletableFuture<T>();
        try {
            threads.execute(() -> {
                try {
                    answer.complete(read.apply(exchange(node, request)));
                } catch (IOException | RuntimeException | Error e) {
                    answer.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException closed) {
            answer.completeExceptionally(new NotSent(closed));
        }
        return answer;
    }

    private Response exchange(Peers node, Request request) throws IOException {
        HttpURLConnection connection = connect(node, request);
        if (request.body().isPresent()) {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(request.body().get());
            }
        }
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readAllBytes();
            if (body.length < connection.getContentLengthLong()) {
                throw new IOException("the answer ends after " + body.length + " bytes");
            }
            return new Response(status, connection.getHeaderFieldLong("Althing-Index", 0), body);
        }
    }

    private HttpURLConnection connect(Peers node, Request request) throws IOException {
        var connection = (HttpURLConnection) node.addresses().getFirst().resolve(request.path()).toURL()
                .openConnection();
        if (connection instanceof HttpsURLConnection secure) {
            sockets.ifPresent(secure::setSSLSocketFactory);
        }
        connection.setConnectTimeout(Math.toIntExact(deadline.toMillis()));
        connection.setReadTimeout(Math.toIntExact(deadline.plus(MARGIN).toMillis()));
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(request.method());
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Althing-Deadline-Ms", Long.toString(deadline.toMillis()));
        node.token().ifPresent(secret -> connection.setRequestProperty("Authorization", secret.bearer()));
        request.headers().forEach(connection::setRequestProperty);
        if (request.body().isPresent()) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
        }
        try {
            connection.connect();
        } catch (IOException e) {
            throw new NotSent(e);
        }
        return connection;
    }

    /** Requests on their way end by their time limit. */
    @Override
    public void close() {
        threads.shutdown();
    }
}
