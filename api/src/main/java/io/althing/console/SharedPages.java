package io.althing.console;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes a page once for all browsers that ask for the same at the same time. Any thread. */
final class SharedPages {
    private static final int MOST = 64;

    private final Map<String, Future<Optional<String>>> made = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Future<Optional<String>>> eldest) {
            return size() > MOST;
        }
    };

    /**
     * The page that is made or in the making; otherwise makes it on this thread.
     *
     * @param key of what the page shows: the address, the reader's rights, and what it is made from
     */
    Future<Optional<String>> get(String key, Supplier<Optional<String>> maker) {
        Promise<Optional<String>> page = Promise.promise();
        synchronized (this) {
            Future<Optional<String>> known = made.get(key);
            if (known != null && !known.failed()) {
                return known;
            }
            made.put(key, page.future());
        }
        try {
            page.complete(maker.get());
        } catch (RuntimeException | Error e) {
            page.fail(e);
        }
        return page.future();
    }
}
