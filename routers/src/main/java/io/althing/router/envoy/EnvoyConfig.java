package io.althing.router.envoy;

import io.althing.router.Listening;
import io.althing.router.RouterConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The field {@code envoy} of a backend.
 *
 * @param listen {@code HOST:PORT} at which Envoys ask for routes and send their logs. Entries with the same {@code listen} must have
 *        equal fields.
 * @param server {@code HOST:PORT} of a version's servers, with {@code $version} or {@code $reference}, such as
 *        {@code $model-$version.models.internal:8000}. Envoy balances over all addresses of the name.
 * @param path The path below which a model's requests come. It must name {@code $model}. Default: {@code /v2/models/$model}.
 * @param ready The path at which a server answers 200 once it is ready. It may name {@code $model} and {@code $version}. Default:
 *        {@code /v2/health/ready}.
 * @param timeoutSeconds How long a whole answer may take. Range: 1 to 3600. Default: 10.
 * @param token A file with the token that each Envoy must have as {@code token} in its node's metadata. It is needed unless {@code listen} is on
 *        loopback.
 * @param certificate The certificate of this port, PEM, with any intermediate ones. It is needed unless the port is on loopback.
 * @param key The certificate's key, PEM.
 */
public record EnvoyConfig(String listen, String server, Optional<String> path, Optional<String> ready,
        Optional<Integer> timeoutSeconds, Optional<Path> token, Optional<Path> certificate,
        Optional<Path> key) implements RouterConfig {
    private static final int LONGEST_SECONDS = 3_600;

    /** @throws IllegalArgumentException if a field is wrong */
    public EnvoyConfig {
        String host = Listening.address("listen", listen).getHostString();
        if (token.isEmpty() && !Listening.isLoopback(host)) {
            throw new IllegalArgumentException(
                    "listen is open to other machines, whose logs could roll versions back; give token");
        }
        Listening.requireTls(host, certificate, key);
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
        return new EnvoyConfig(listen, server, path, ready, timeoutSeconds, token.map(file::resolveSibling),
                certificate.map(file::resolveSibling), key.map(file::resolveSibling));
    }

    @Override
    public Opened open(Parts parts) throws IOException {
        return EnvoyRouter.open(this, parts);
    }
}
