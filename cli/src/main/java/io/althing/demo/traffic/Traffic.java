package io.althing.demo.traffic;

import io.althing.demo.digits.Digit;
import io.althing.local.LocalCluster;
import io.althing.registry.values.Region;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.PoolOptions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to gateways at a steady pace, slower where answers take long, and feeds back what was really written on the digit a
 * moment after each answer. One event loop does it all, so that the processor's time is left to the gateways.
 */
public final class Traffic implements AutoCloseable {
    private static final long EVERY_MILLIS = 20;
    private static final long LABELS_EVERY_MILLIS = 250;
    /** As many requests wait for their answers at each gateway; one that is slow is asked less. */
    private static final int AT_ONCE = 8;
    private static final long PATIENCE_SECONDS = 15;

    private final List<GatewayUser> users;
    private final List<Digit> digits;
    private final Plan plan;
    private final SplittableRandom random;
    private final TrafficLog log = new TrafficLog();
    private final Vertx vertx = Vertx.vertx(
            new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1).setInternalBlockingPoolSize(1));
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean running;

    /**
     * How much.
     *
     * @param perSecond requests to each region
     * @param users distinct users of each region
     * @param labelDelay how long after the answer the label is known
     * @param seed makes the same users send the same digits
     */
    public record Plan(int perSecond, int users, Duration labelDelay, long seed) {}

    /**
     * A region's gateway.
     *
     * @param operations where labels are told
     * @param token of principal {@code operations}
     * @param proxy of principal {@code proxy}
     */
    public record Place(Region region, URI gateway, URI operations, String token, String proxy) {}

    /** The gateways of a cluster on this machine. */
    public static List<Place> places(LocalCluster cluster) {
        return cluster.regions().stream().map(region -> new Place(region, cluster.files().gateway(region),
                cluster.files().operations(region), cluster.operationsToken(), cluster.proxyToken())).toList();
    }

    /** Traffic that has not begun. */
    public Traffic(String model, List<Place> places, List<Digit> digits, Plan plan) {
        // a broken connection fails its request; without a handler Vert.x also logs an error, as at every stop
        HttpClient http = vertx.httpClientBuilder().with(new HttpClientOptions().setConnectTimeout(2000))
                .with(new PoolOptions().setHttp1MaxSize(AT_ONCE + 1))
                .withConnectHandler(connection -> connection.exceptionHandler(broken -> {})).build();
        this.users = places.stream().map(place -> new GatewayUser(http, place, model, log)).toList();
        this.digits = List.copyOf(digits);
        this.plan = plan;
        this.random = new SplittableRandom(plan.seed());
    }

    /** Begins to send. To be called once. */
    public void start() {
        running = true;
        vertx.runOnContext(start -> {
            users.forEach(user -> pace(user, System.nanoTime()));
            vertx.setPeriodic(LABELS_EVERY_MILLIS, timer -> {
                if (running) {
                    users.forEach(GatewayUser::tellLabels);
                }
            });
        });
    }

    private void pace(GatewayUser user, long due) {
        long interval = TimeUnit.SECONDS.toNanos(1) / plan.perSecond();
        long now = System.nanoTime();
        long next = due;
        while (running && next <= now && user.waiting() < AT_ONCE) {
            user.ask("user-" + random.nextInt(plan.users()), digits.get(random.nextInt(digits.size())),
                    plan.labelDelay());
            next += interval;
        }
        long from = Math.max(next, now - TimeUnit.MILLISECONDS.toNanos(EVERY_MILLIS));
        if (running || user.waiting() > 0) {
            vertx.setTimer(EVERY_MILLIS, timer -> pace(user, from));
        } else if (users.stream().allMatch(u -> u.waiting() == 0)) {
            ended.complete(null);
        }
    }

    /** Every request so far. */
    public TrafficLog log() {
        return log;
    }

    @Override
    public void close() {
        stop();
        vertx.close();
    }

    /** Sends nothing more and waits for the answers still due. */
    public void stop() {
        if (running) {
            running = false;
            ended.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).exceptionally(late -> null).join();
        }
    }
}
