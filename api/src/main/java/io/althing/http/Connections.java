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
    private final Map<String, Integer> addresses = new HashMap<>();

    /** Requests that are going on, and since when there are none. */
    private static final class Use {
        private final String address;
        private int requests;
        /** Whether its last answer was one after which no client repeats a request. */
        private boolean settled;
        private long since = System.nanoTime();

        Use(String address) {
            this.address = address;
        }
    }

    /** @param rest how long one may stay without a request; longer than clients keep theirs for later */
    Connections(Vertx vertx, Duration rest) {
        this.rest = rest;
        vertx.setPeriodic(Math.max(1, rest.toMillis() / 8), timer -> closeIdle());
    }

    void opened(HttpConnection connection) {
        var use = new Use(connection.remoteAddress().hostAddress());
        all.put(connection, use);
        count(use, 1);
        connection.closeHandler(closed -> {
            all.remove(connection);
            if (use.requests == 0) {
                count(use, -1);
            }
        });
        if (addresses.getOrDefault(use.address, 0) > MOST_AT_REST) {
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
            count(use, -1);
        }
        context.put(FOLLOWS, use.settled);
        context.addEndHandler(done -> {
            int status = context.response().getStatusCode();
            use.settled = status < 500 && status != 408 && status != 429;
            if (--use.requests == 0 && all.containsKey(context.request().connection())) {
                use.since = System.nanoTime();
                count(use, 1);
            }
        });
    }

    static boolean followsAnswer(RoutingContext context) {
        return Boolean.TRUE.equals(context.get(FOLLOWS));
    }

    private void count(Use use, int change) {
        addresses.merge(use.address, change, (a, b) -> a + b == 0 ? null : a + b);
    }

    private void closeIdle() {
        long now = System.nanoTime();
        List.copyOf(all.entrySet()).stream()
                .filter(each -> each.getValue().requests == 0 && now - each.getValue().since > rest.toNanos())
                .forEach(each -> each.getKey().close());
    }
}
