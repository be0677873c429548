package io.althing.http;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The connections of one event loop. One without a request is closed after a while, whether it is silent or never gets to the end of a request's
 * head; those with a request, event streams and slow uploads among them, are left alone. Event loop only.
 */
final class Connections {
    /** Far more than clients and proxies keep for later. */
    private static final int MOST_AT_REST = 1024;

    private static final String FOLLOWS = "althing.follows";

    private final Duration rest;
    private final Map<HttpConnection, Use> all = new HashMap<>();
    private final Map<String, Address> addresses = new HashMap<>();

    /** How many connections come from one address, and how many of them have no request. */
    private static final class Address {
        private int open;
        private int resting;
    }

    /** Requests that are going on, and since when there are none. */
    private static final class Use {
        private final Address address;
        private boolean closed;
        private int requests;
        /** Whether its last answer was one after which no client repeats a request. */
        private boolean settled;
        private long since = System.nanoTime();

        Use(Address address) {
            this.address = address;
        }
    }

    /** @param rest how long one may stay without a request; longer than clients keep theirs for later */
    Connections(Vertx vertx, Duration rest) {
        this.rest = rest;
        vertx.setPeriodic(Math.max(1, rest.toMillis() / 8), timer -> closeIdle());
    }

    void opened(HttpConnection connection) {
        String host = connection.remoteAddress().hostAddress();
        Address address = addresses.computeIfAbsent(host, _ -> new Address());
        var use = new Use(address);
        all.put(connection, use);
        address.open++;
        connection.closeHandler(closed -> {
            all.remove(connection);
            use.closed = true;
            if (use.requests == 0) {
                address.resting--;
            }
            if (--address.open == 0) {
                addresses.remove(host);
            }
        });
        if (++address.resting > MOST_AT_REST) {
            connection.close();
        }
    }

    /** A request came; its connection is in use until the answer has gone. */
    void begin(RoutingContext context) {
        Use use = all.get(context.request().connection());
        if (use == null) {
            return;
        }
        if (use.requests++ == 0) {
            use.address.resting--;
        }
        context.put(FOLLOWS, use.settled);
        context.addEndHandler(done -> {
            int status = context.response().getStatusCode();
            use.settled = status < 500 && status != 408 && status != 429;
            if (--use.requests == 0 && !use.closed) {
                use.since = System.nanoTime();
                use.address.resting++;
            }
        });
    }

    static boolean followsAnswer(RoutingContext context) {
        return Boolean.TRUE.equals(context.get(FOLLOWS));
    }

    private void closeIdle() {
        long now = System.nanoTime();
        List.copyOf(all.entrySet()).stream()
                .filter(each -> each.getValue().requests == 0 && now - each.getValue().since > rest.toNanos())
                .forEach(each -> each.getKey().close());
    }
}
