package io.althing.serving.gateway;

import io.althing.registry.values.Region;
import io.althing.serving.route.FenceStore;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.web.SharedSecret;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Optional;

/** Gateways for tests, on a free port of loopback. */
public final class Gateways {
    static final Region EU = new Region("eu-west");

    public static final GatewaySettings.Operations OPERATIONS = new GatewaySettings.Operations(
            new GatewaySettings.Address("127.0.0.1", 0), SharedSecret.of("the token of the tests"));

    private Gateways() {}

    public static GatewaySettings settings(Duration candidate) {
        return new GatewaySettings(EU, new GatewaySettings.Address("127.0.0.1", 0),
                new GatewaySettings.Patience(Duration.ofSeconds(5), candidate),
                new Breaker.Settings(3, Duration.ofMinutes(1)), new GatewaySettings.Limits(2, 2, 64, 100_000),
                Optional.of(OPERATIONS), new GatewaySettings.Namers.Everybody());
    }

    public static Gateway over(Vertx vertx, ModelRuntime runtime, FenceStore fences) {
        return new Gateway(settings(Duration.ofSeconds(2)), new GatewayParts(vertx, runtime, fences,
                TrafficObserver.none(), FeedbackSink.none(), GatewayParts.Chance.system(), Optional.empty()));
    }
}
