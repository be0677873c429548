package io.althing.router;

import io.althing.agent.port.VersionHost;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.runtime.Registration;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** A kind of router, as a record in an entry of {@code backends}. Entries with equal records share one router. Reading one loads no library. */
public interface RouterConfig {
    /**
     * Starts the router. Its proxy need not run yet.
     *
     * @throws IOException if a port or a file cannot be used
     */
    Opened open(Parts parts) throws IOException;

    /**
     * What the agent lends a router.
     *
     * @param data the agent's directory
     * @param registrations of a version that is being installed; at once
     * @param routed to be told each split by a router that reads a log, before its {@code answered} requests
     * @param quarantined whether the registry is known to have quarantined a version; never fails
     */
    record Parts(FenceStore fences, Path data, Vertx vertx,
            BiFunction<ModelName, VersionId, Registration> registrations, Consumer<ActualWeights> routed,
            BiConsumer<ArmKey, RequestOutcome> answered,
            BiFunction<ModelName, VersionId, CompletableFuture<Boolean>> quarantined) {
        /** Without a registry. */
        public Parts(FenceStore fences, Path data, Vertx vertx,
                BiFunction<ModelName, VersionId, Registration> registrations, Consumer<ActualWeights> routed,
                BiConsumer<ArmKey, RequestOutcome> answered) {
            this(fences, data, vertx, registrations, routed, answered,
                    (_, _) -> CompletableFuture.completedFuture(false));
        }
    }

    /**
     * @param router closed by the agent
     * @param host has each version ready before the router is given it, and is told when none needs it any more
     */
    record Opened(TrafficRouter router, VersionHost host) {}
}
