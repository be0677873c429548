package io.althing.router;

import io.althing.web.OwnCertificate;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/** Addresses in a router's configuration, and the ports on which it listens. */
public final class Listening {
    private static final int LAST_PORT = 65_535;

    private Listening() {}

    /**
     * Reads {@code HOST:PORT}, and asks no name server.
     *
     * @throws IllegalArgumentException naming the field
     */
    public static InetSocketAddress address(String field, String text) {
        try {
            var uri = new URI("tcp://" + text);
            if (uri.getHost() != null && uri.getPort() > 0 && uri.getPort() <= LAST_PORT
                    && text.equals(uri.getHost() + ":" + uri.getPort())) {
                return InetSocketAddress.createUnresolved(uri.getHost().replaceAll("[\\[\\]]", ""), uri.getPort());
            }
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(malformed(field, text), e);
        }
        throw new IllegalArgumentException(malformed(field, text));
    }

    private static String malformed(String field, String text) {
        return field + " must be HOST:PORT, such as 127.0.0.1:7704, not '" + text + "'";
    }

    /** Whether only this machine can reach the host; asks no name server. */
    public static boolean isLoopback(String host) {
        return host.matches("localhost|::1|127(\\.\\d+){3}");
    }

    /** @throws IllegalArgumentException if one of the two files is missing, or a token would cross a network in the clear */
    public static void requireTls(String host, Optional<Path> certificate, Optional<Path> key) {
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("certificate and key belong together: give both or neither");
        }
        if (certificate.isEmpty() && !isLoopback(host)) {
            throw new IllegalArgumentException("the token would reach " + host
                    + " in the clear; give certificate and key, or listen on 127.0.0.1");
        }
    }

    /**
     * A server that speaks TLS if it has the files, and follows their changes.
     *
     * @throws IOException if they cannot be used
     */
    public static HttpServer server(Vertx vertx, HttpServerOptions options, Optional<Path> certificate,
            Optional<Path> key)
            throws IOException {
        if (certificate.isEmpty()) {
            return vertx.createHttpServer(options);
        }
        try {
            return new OwnCertificate(vertx, certificate.get(), key.orElseThrow()).server(options);
        } catch (IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** @throws BindException if the server cannot listen */
    public static <T> T await(String field, String address, Future<T> server) throws IOException {
        try {
            return server.toCompletionStage().toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw (BindException) new BindException(field + " " + address + " cannot be used (" + e.getCause()
                    + "); entries that share it must be equal, and a change needs a restart").initCause(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
