package io.althing.router.haproxy;

import io.althing.router.Listening;
import io.althing.router.RouterConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The field {@code haproxy} of a backend.
 *
 * @param sockets The runtime API of each HAProxy, at level {@code admin}: an absolute path, or {@code HOST:PORT}. Required.
 * @param map The absolute path of the map with the splits, as in HAProxy's configuration.
 * @param listen {@code HOST:PORT} at which the agent takes logs, from its own machine and the hosts in {@code sockets}. Entries with the same
 *        {@code listen} must have equal fields.
 */
public record HaproxyConfig(List<String> sockets, Path map, String listen) implements RouterConfig {
    /** @throws IllegalArgumentException if a field is wrong */
    public HaproxyConfig {
        sockets = List.copyOf(sockets);
        if (sockets.isEmpty()) {
            throw new IllegalArgumentException("sockets is empty; name the `stats socket` of each HAProxy");
        }
        sockets.stream().filter(socket -> !socket.startsWith("/"))
                .forEach(socket -> Listening.address("a socket that is no absolute path", socket));
        if (!map.toString().matches("/[^\\s;\\\\]+")) {
            throw new IllegalArgumentException(
                    "map must be the absolute path in HAProxy's configuration, without spaces");
        }
        var _ = Listening.address("listen", listen);
    }

    @Override
    public Opened open(Parts parts) throws IOException {
        return HaproxyRouter.open(this, parts);
    }
}
