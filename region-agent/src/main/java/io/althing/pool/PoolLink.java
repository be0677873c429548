package io.althing.pool;

import io.althing.agent.port.OtherGateways;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.FeedbackSink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the other gateways in rounds, on a thread of its own: ten times a second, and at once when feedback comes, which may name a request that
 * another gateway has just answered. A round waits only for gateways that answered the last time. Any thread.
 */
public final class PoolLink implements OtherGateways, FeedbackSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PoolLink.class);
    private static final Duration EVERY = Duration.ofMillis(100);
    /** Between rounds, for each gateway: bounds what a stream of labels costs. */
    private static final Duration REST = Duration.ofMillis(2);
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(1);
    /** More than a backlog holds. */
    private static final int MOST_PAGES = 64;

    private final Pool pool;
    private final Seal seal;
    private final URI address;
    private final HttpClient http;
    private final Map<String, Other> others = new ConcurrentHashMap<>();
    private final Semaphore wanted = new Semaphore(0);
    private final Thread thread = Thread.ofPlatform().name("pool").daemon().unstarted(this::run);
    private volatile CompletableFuture<Void> nextRound = new CompletableFuture<>();
    private volatile Map<String, String> listed = Map.of();

    /** @param address of the own gateway */
    public PoolLink(Pool pool, Seal seal, URI address, Vertx vertx) {
        this.pool = pool;
        this.seal = seal;
        this.address = address;
        // a gateway's certificate names the balancer; the seal proves who answers, and keeps the answer secret
        this.http = vertx.createHttpClient(new HttpClientOptions().setTrustAll(true).setVerifyHost(false)
                .setConnectTimeout((int) PATIENCE.toMillis()));
    }

    /** To be called once. */
    public PoolLink start() {
        thread.start();
        return this;
    }

    @Override
    public Optional<String> address() {
        return Optional.of(address.toString());
    }

    @Override
    public void follow(Map<String, String> addresses) {
        listed = Map.copyOf(addresses);
    }

    @Override
    public Optional<String> unheard(String journal) {
        return listed.containsKey(journal)
                ? Optional.ofNullable(others.get(journal)).flatMap(other -> other.fault)
                : Optional.of("it names no address");
    }

    @Override
    public Map<RolloutId, Integer> weights(String journal) {
        return Optional.ofNullable(others.get(journal)).map(other -> other.replay.weights()).orElse(Map.of());
    }

    @Override
    public CompletionStage<Void> current() {
        if (others.isEmpty()) {
            return FeedbackSink.super.current();
        }
        CompletableFuture<Void> round = nextRound;
        wanted.release();
        return round;
    }

    @Override
    public Fate label(Feedback feedback) {
        return pool.label(feedback);
    }

    @Override
    public Optional<Long> askedAt(ModelName model, Key key) {
        return pool.askedAt(model, key);
    }

    private void run() {
        try {
            while (true) {
                var _ = wanted.tryAcquire(EVERY.toMillis(), TimeUnit.MILLISECONDS);
                wanted.drainPermits();
                CompletableFuture<Void> round = nextRound;
                nextRound = new CompletableFuture<>();
                try {
                    round();
                } catch (RuntimeException e) {
                    LOG.error("another gateway's requests could not be counted. Please report this", e);
                } finally {
                    round.complete(null);
                }
                Thread.sleep(REST.multipliedBy(others.size()));
            }
        } catch (InterruptedException _) {
            others.clear();
            nextRound.complete(null);
        }
    }

    private void round() {
        Map<String, String> now = listed;
        others.values().stream().filter(other -> !now.containsKey(other.journal))
                .forEach(gone -> gone.replay.lost());
        others.keySet().retainAll(now.keySet());
        now.keySet().forEach(journal -> others.computeIfAbsent(journal, Other::new));
        List<Other> unread = List.copyOf(others.values());
        for (int page = 0; page < MOST_PAGES && !unread.isEmpty(); page++) {
            unread.forEach(other -> other.ask(now.getOrDefault(other.journal, "")));
            unread = unread.stream().filter(Other::take).toList();
        }
        pool.roundEnds(others.values().stream().map(other -> other.replay).toList());
    }

    /** Another agent's gateway. Only {@code fault} and the replay's weights are for other threads. */
    private final class Other {
        private final String journal;
        private final Replay replay = new Replay(pool);
        private Optional<CompletableFuture<Page>> asked = Optional.empty();
        private String base = "";
        private long retryAt = System.nanoTime();
        private volatile Optional<String> fault = Optional.empty();

        Other(String journal) {
            this.journal = journal;
        }

        void ask(String at) {
            if (asked.isEmpty() && System.nanoTime() - retryAt >= 0) {
                base = at;
                byte[] question = seal.close(Wire.question(replay.next()), PoolPage.context(journal));
                asked = Optional.of(post(at, question).toCompletionStage().toCompletableFuture()
                        .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                        .thenApplyAsync(answer -> Wire.page(seal.open(answer.getBytes(), question).orElseThrow(
                                () -> new IllegalStateException("its answer is not sealed with the region's key")))));
            }
        }

        /** Counts the answer, and says whether more waits there. */
        boolean take() {
            if (asked.filter(answer -> fault.isEmpty() || answer.isDone()).isEmpty()) {
                return false;
            }
            CompletableFuture<Page> answer = asked.get();
            asked = Optional.empty();
            try {
                Page page = answer.join();
                fault.ifPresent(_ -> LOG.info("the gateway at {} answers again", base));
                fault = Optional.empty();
                replay.take(page);
                return page.entries().more();
            } catch (CompletionException e) {
                failed(Optional.ofNullable(e.getCause()).map(Throwable::getMessage).orElse("no answer in time"));
                return false;
            }
        }

        private void failed(String why) {
            if (fault.isEmpty()) {
                LOG.warn("the gateway at {} cannot be read, so its users do not count here: {}", base, why);
            }
            fault = Optional.of(base + ": " + why);
            retryAt = System.nanoTime() + RETRY.toNanos();
            replay.lost();
        }
    }

    private Future<Buffer> post(String base, byte[] question) {
        return Future.succeededFuture()
                .compose(_ -> http.request(new RequestOptions().setMethod(HttpMethod.POST)
                        .setAbsoluteURI(base.replaceFirst("/+$", "") + PoolPage.PATH)
                        .setTimeout(PATIENCE.toMillis())))
                .compose(request -> request.send(Buffer.buffer(question))
                        .compose(response -> response.statusCode() == 200
                                ? response.body()
                                : Future.failedFuture(response.statusCode() == 403
                                        ? "another agent answers there, or it has another key or release"
                                        : "it answers " + response.statusCode())));
    }

    @Override
    public void close() {
        thread.interrupt();
        http.close();
    }
}
