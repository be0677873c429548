package io.althing.router;

import io.vertx.core.Future;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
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
