package io.althing.router;

import io.althing.agent.port.VersionHost;
import io.althing.serving.route.HttpRouter;
import java.net.URI;
import java.time.Duration;

/** The field {@code router}: a service of the user's own, which runs the versions and splits the traffic. */
public record ServiceConfig(URI address) implements RouterConfig {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    @Override
    public Opened open(Parts parts) {
        return new Opened(new HttpRouter(address, PATIENCE, parts.fences()), VersionHost.elsewhere());
    }
}
