package io.althing.router.haproxy;

import io.althing.router.Listening;
import io.althing.router.RouterConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The field {@code haproxy}; docs/guides/haproxy.md has its fields.
 *
 * @param sockets the runtime API of each HAProxy: a path, or host and port
 * @param map the file with the splits, by the path that HAProxy knows it by
 * @param listen where the HAProxys send their logs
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
