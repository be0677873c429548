package io.althing.router.envoy;

import io.althing.router.Listening;
import io.althing.router.RouterConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The field {@code envoy}; docs/guides/envoy.md has its fields.
 *
 * @param listen where Envoys ask for their routes and send their logs
 * @param server host and port of a version's servers
 * @param path with which a model's requests begin
 * @param ready the path at which a server says that it is ready
 * @param token file with what Envoys must have in their node's metadata
 */
public record EnvoyConfig(String listen, String server, Optional<String> path, Optional<String> ready,
        Optional<Integer> timeoutSeconds, Optional<Path> token) implements RouterConfig {
    private static final int LONGEST_SECONDS = 3_600;

    /** @throws IllegalArgumentException if a field is wrong */
    public EnvoyConfig {
        String host = Listening.address("listen", listen).getHostString();
        if (token.isEmpty() && !host.matches("localhost|::1|127(\\.\\d+){3}")) {
            throw new IllegalArgumentException(
                    "listen is open to other machines, whose logs could roll versions back; give token");
        }
        if (!server.contains("$version") && !server.contains("$reference")) {
            throw new IllegalArgumentException(
                    "server is the same for all versions; name $version or $reference in it");
        }
        if (path.filter(own -> !own.startsWith("/") || !own.contains("$model")).isPresent()) {
            throw new IllegalArgumentException("path must begin with / and name $model, as in /v2/models/$model");
        }
        if (ready.filter(own -> !own.matches("/[\\w/.$~-]*")).isPresent()) {
            throw new IllegalArgumentException("ready must be a path, such as /v2/health/ready");
        }
        if (timeoutSeconds.filter(seconds -> seconds < 1 || seconds > LONGEST_SECONDS).isPresent()) {
            throw new IllegalArgumentException("timeoutSeconds must be 1 to " + LONGEST_SECONDS);
        }
    }

    /** With its paths relative to the file that it was read from. */
    public EnvoyConfig beside(Path file) {
        return new EnvoyConfig(listen, server, path, ready, timeoutSeconds, token.map(file::resolveSibling));
    }

    @Override
    public Opened open(Parts parts) throws IOException {
        return EnvoyRouter.open(this, parts);
    }
}
