package io.althing.router.verdict;

import io.althing.agent.port.VersionHost;
import io.althing.router.Listening;
import io.althing.router.RouterConfig;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The field {@code verdicts} of a backend: a controller runs the versions and moves the traffic, and asks the agent before each step.
 *
 * @param host The address to listen on. Default: all addresses.
 * @param port The port at which the controller asks. Range: 1 to 65535.
 * @param token A file with the controller's token of at least 16 characters.
 * @param certificate The certificate of this port, PEM, with any intermediate ones. It is needed unless the port is on loopback.
 * @param key The certificate's key, PEM.
 */
public record VerdictsConfig(Optional<String> host, int port, Path token, Optional<Path> certificate,
        Optional<Path> key) implements RouterConfig {
    static final String ALL = "0.0.0.0";

    /** @throws IllegalArgumentException if the port is none, or lacks TLS */
    public VerdictsConfig {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port must be 1 to 65535, not " + port);
        }
        Listening.requireTls(host.orElse(ALL), certificate, key);
    }

    public VerdictsConfig beside(Path file) {
        return new VerdictsConfig(host, port, file.resolveSibling(token), certificate.map(file::resolveSibling),
                key.map(file::resolveSibling));
    }

    @Override
    public Opened open(Parts parts) throws IOException {
        SharedSecret secret = SharedSecret.in(token);
        if (secret.shown().length() < SharedSecret.SHORTEST) {
            throw new IOException("the token in " + token + " needs at least " + SharedSecret.SHORTEST + " characters");
        }
        var router = new VerdictRouter(parts);
        try {
            router.listen(parts.vertx(), this, new VerdictPage(router, secret));
        } catch (IOException e) {
            router.close();
            throw e;
        }
        return new Opened(router, VersionHost.elsewhere());
    }
}
