package io.althing.console.cluster;

import io.althing.console.layout.StoryLine;
import io.althing.registry.region.Genesis;
import io.althing.store.StoreStatus;
import io.althing.web.Peers;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks the other nodes how they are: every few seconds, so that the Cluster page can say since when one is silent, and more often while somebody
 * looks. Any thread.
 */
public final class NodeWatch implements AutoCloseable {
    /** Where a node answers with its {@link Report}. */
    public static final String PATH = "/console/node";
    private static final Duration UNSEEN = Duration.ofSeconds(10);
    private static final Duration SEEN = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration A_MOMENT = Duration.ofMillis(300);

    private final Peers others;
    private final HttpClient http;
    private final Supplier<Report> own;
    private final InstantSource clock;
    private final Instant started;
    private final ScheduledExecutorService timer = Executors
            .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("node-watch").daemon().factory());
    private volatile Round last;
    private CompletableFuture<Round> asking;

    /**
     * What a node says of itself.
     *
     * @param leaderSilenceMillis the {@link StoreStatus#age} of its state
     * @param diskLow whether its disk is nearly full
     * @param diskFree in bytes, as is {@code diskSize}; both 0 if it does not say
     * @param certificateEnds in seconds of the epoch; 0 if it has none, or does not say
     * @param differs whether its data differs from another node's, and no majority says which is right
     * @param port on which its API listens; 0 if it does not say
     */
    public record Report(String node, long appliedIndex, long leaderSilenceMillis, boolean fenced, boolean diskLow,
            long diskFree, long diskSize, long certificateEnds, boolean differs, int port) {
        public static Report of(StoreStatus status, MeterRegistry figures, int port) {
            return new Report(status.node().value(), status.appliedIndex(), status.age().toMillis(),
                    status.fenced(),
                    whole(figures, "althing.disk.low") > 0,
                    whole(figures, "althing.disk.free"), whole(figures, "althing.disk.size"),
                    whole(figures, "althing.certificate.expiry"), whole(figures, "althing.replicas.differ") > 0, port);
        }

        private static long whole(MeterRegistry figures, String name) {
            return figure(figures, name).map(Double::longValue).orElse(0L);
        }

        private static Optional<Double> figure(MeterRegistry figures, String name) {
            return Optional.ofNullable(figures.find(name).gauge()).map(Gauge::value);
        }
    }

    /** A node's last answer, and where it gave that; this node has no address. */
    record Heard(Report report, Instant at, Optional<URI> address) {
        /** On one machine, nodes reach each other through relays that a partition cuts. A browser needs none. */
        private Optional<URI> console() {
            return address.map(api -> report.port() > 0 && "127.0.0.1".equals(api.getHost())
                    ? URI.create(api.getScheme() + "://" + api.getHost() + ":" + report.port() + "/")
                    : api.resolve("/"));
        }
    }

    /**
     * What is known after all were asked.
     *
     * @param at empty until they were asked once
     * @param heard by node, also from earlier rounds
     * @param faults why addresses gave no report
     */
    public record Round(Optional<Instant> at, Map<String, Heard> heard, Map<URI, String> faults, Instant started) {}

    public NodeWatch(Peers others, HttpClient http, Supplier<Report> own, InstantSource clock) {
        this.others = others;
        this.http = http;
        this.own = own;
        this.clock = clock;
        this.started = clock.instant();
        this.last = new Round(Optional.empty(), Map.of(), Map.of(), started);
        this.asking = CompletableFuture.completedFuture(last);
    }

    /** Begins to ask while nobody looks, and to run {@code beside} each time. */
    public NodeWatch start(Runnable beside) {
        var _ = timer.scheduleWithFixedDelay(() -> ask().thenRun(beside).exceptionally(failure -> null).join(),
                UNSEEN.toMillis(), UNSEEN.toMillis(),
                TimeUnit.MILLISECONDS);
        return this;
    }

    /** The last round; begins another if that is a second old. Waits a moment for the very first. */
    public Round seen() {
        Round known = last;
        if (known.at().isEmpty()) {
            return ask().copy().completeOnTimeout(known, A_MOMENT.toMillis(), TimeUnit.MILLISECONDS).join();
        }
        if (Duration.between(known.at().get(), clock.instant()).abs().compareTo(SEEN) > 0) {
            var _ = ask();
        }
        return withOwnQuorum(known);
    }

    /** The consoles of the other nodes that have answered since this one started. Asks nobody. */
    public List<StoryLine.Link> consoles(List<Genesis.Member> members) {
        Map<String, Heard> heard = last.heard();
        return members.stream().flatMap(member -> Stream.ofNullable(heard.get(member.node().value()))
                .flatMap(node -> node.console().stream())
                .map(address -> new StoryLine.Link(
                        members.stream().filter(other -> other.region().equals(member.region())).count() > 1
                                ? member.node().value()
                                : member.region().value(),
                        address.toString())))
                .toList();
    }

    /** The index stays that of the round, since the lag compares it with the others'. */
    private Round withOwnQuorum(Round round) {
        Report now = own.get();
        Map<String, Heard> heard = new HashMap<>(round.heard());
        heard.computeIfPresent(now.node(), (node, then) -> new Heard(
                new Report(node, then.report().appliedIndex(), now.leaderSilenceMillis(), now.fenced(), now.diskLow(),
                        now.diskFree(), now.diskSize(), now.certificateEnds(), now.differs(), now.port()),
                clock.instant(), Optional.empty()));
        return new Round(round.at(), heard, round.faults(), started);
    }

    /** The round that is under way, or a new one. It never fails. */
    synchronized CompletableFuture<Round> ask() {
        if (asking.isDone()) {
            asking = CompletableFuture.completedFuture(last).thenCompose(this::after).exceptionally(failure -> last)
                    .thenApply(round -> {
                        last = round;
                        return round;
                    });
        }
        return asking;
    }

    private CompletableFuture<Round> after(Round before) {
        Instant now = clock.instant();
        Map<String, Heard> heard = new ConcurrentHashMap<>(before.heard());
        Map<URI, String> faults = new ConcurrentHashMap<>();
        Report self = own.get();
        heard.put(self.node(), new Heard(self, now, Optional.empty()));
        return CompletableFuture.allOf(others.addresses().stream()
                .map(address -> report(address)
                        .thenAccept(report -> heard.put(report.node(), new Heard(report, now, Optional.of(address))))
                        .exceptionally(failure -> {
                            faults.put(address, why(failure));
                            return null;
                        }))
                .toArray(CompletableFuture[]::new))
                .thenApply(all -> new Round(Optional.of(now), Map.copyOf(heard), Map.copyOf(faults), started));
    }

    private CompletableFuture<Report> report(URI address) {
        return http
                .sendAsync(others.request(address.resolve(PATH)).timeout(PATIENCE).build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(NodeWatch::report).orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static Report report(HttpResponse<String> answer) {
        if (answer.statusCode() != 200) {
            throw new IllegalStateException("it answers with status " + answer.statusCode());
        }
        var said = new JsonObject(answer.body());
        return new Report(said.getString("node", ""), said.getLong("appliedIndex", 0L),
                said.getLong("leaderSilenceMillis", 0L), said.getBoolean("fenced", false),
                said.getBoolean("diskLow", false),
                said.getLong("diskFree", 0L), said.getLong("diskSize", 0L), said.getLong("certificateEnds", 0L),
                said.getBoolean("differs", false), said.getInteger("port", 0));
    }

    private static String why(Throwable failure) {
        return switch (failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure) {
            case HttpTimeoutException late -> "no answer in time";
            case TimeoutException late -> "no answer in time";
            case ConnectException refused -> "no connection";
            case DecodeException strange -> "the answer is not that of a node";
            case Throwable other -> Objects.requireNonNullElse(other.getMessage(), "the connection broke");
        };
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
