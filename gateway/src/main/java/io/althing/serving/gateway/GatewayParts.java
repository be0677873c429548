package io.althing.serving.gateway;

import io.althing.serving.hosting.VersionThreads;
import io.althing.serving.route.FenceStore;
import io.althing.serving.runtime.ModelRuntime;
import io.vertx.core.Vertx;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What a gateway is made of. None of it is closed by the gateway.
 *
 * @param runtime runs the models
 * @param fences the memory across restarts
 * @param observer learns of every request
 * @param feedback takes labels
 * @param chance the sources of request ids and of time
 * @param metrics the text of {@code GET /metrics} in Prometheus' format; empty for no such page
 */
public record GatewayParts(Vertx vertx, ModelRuntime runtime, FenceStore fences, TrafficObserver observer,
        FeedbackSink feedback, Chance chance, Optional<Supplier<String>> metrics) {
    /** Sees to it that a faulty observer holds up nobody. */
    public GatewayParts {
        observer = new GuardedObserver(observer);
    }

    /**
     * What cannot be repeated.
     *
     * @param requestIds new ids, unique in practice, from any thread
     * @param nanoClock monotonic time
     * @param workers where versions are asked
     */
    public record Chance(Supplier<String> requestIds, LongSupplier nanoClock, Workers workers) {
        /** 64 random bits in hexadecimal, and the system's monotonic clock. */
        public static Chance system() {
            return new Chance(() -> HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()),
                    System::nanoTime, VersionThreads::new);
        }
    }

    /** Gives each version workers of its own. */
    @FunctionalInterface
    public interface Workers {
        /**
         * Workers that reject a task when too many wait.
         *
         * @param most how many tasks run at once
         * @param queue how many may wait
         */
        ExecutorService of(String name, int most, int queue);

    }
}
