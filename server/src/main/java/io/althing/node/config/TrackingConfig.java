package io.althing.node.config;

import io.althing.mlflow.TrackingServer;
import io.althing.node.process.ConfigException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * MLflow's tracking server in a node's configuration.
 *
 * @param url The server's address, without a login or a query.
 * @param user The user for basic authentication. It needs {@code secret}.
 * @param secret A file with a token, or with the user's password; mode 600.
 */
public record TrackingConfig(URI url, Optional<String> user, Optional<Path> secret) {
    /** Checks the address and the login. */
    public TrackingConfig {
        ConfigFile.requireAddress("url", url);
        if (url.getRawUserInfo() != null || url.getRawQuery() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "url takes no login, query or fragment; give a login as user and secret");
        }
        if (user.isPresent() && secret.isEmpty()) {
            throw new IllegalArgumentException("user needs secret, a file with the password");
        }
    }

    TrackingConfig beside(Path file) {
        return new TrackingConfig(url, user, secret.map(file::resolveSibling));
    }

    public TrackingServer server() throws ConfigException {
        return new TrackingServer(url, user,
                secret.isPresent()
                        ? Optional.of(KeyFiles.token("field 'api.mlflowTracking.secret': ", secret.get()))
                        : Optional.empty());
    }
}
