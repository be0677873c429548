package io.althing.router;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficSplit;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Holds each request in a proxy's log against the split and the user's hash, and passes it on to be counted. A split is seen once both versions have had
 * their users, and as long as hardly any request goes astray. Any thread.
 */
public final class LogProof {
    /** Proxies and their logs lag so much. A later request under another split holds the proof up for as long. */
    private static final long LAG = Duration.ofSeconds(1).toNanos();
    /** A request under another split has gone astray if it began so long after the change. */
    private static final long GRACE = Duration.ofSeconds(5).toNanos();
    /** Strays are forgotten after two spans, each of so much time and so many requests. */
    private static final long SPAN = Duration.ofSeconds(10).toNanos();
    private static final int SPAN_REQUESTS = 200;
    /** Of the smaller version's requests, so many may go astray. */
    private static final double TOLERATED = 0.05;
    private static final int MOST_TAGS = 64;
    private static final int LONGEST_TEXT = 256;

    private final Bucketing.Hash hash;
    private final BiFunction<ModelName, VersionId, String> upstream;
    private final Consumer<ActualWeights> routed;
    private final BiConsumer<ArmKey, RequestOutcome> answered;
    private final LongSupplier nanoClock;
    private final Map<String, Model> models = new TreeMap<>();
    private final String run = UUID.randomUUID().toString();
    private long requests;

    /** @param upstream the proxy's name for the servers of a version */
    public LogProof(Bucketing.Hash hash, BiFunction<ModelName, VersionId, String> upstream,
            Consumer<ActualWeights> routed, BiConsumer<ArmKey, RequestOutcome> answered, LongSupplier nanoClock) {
        this.hash = hash;
        this.upstream = upstream;
        this.routed = routed;
        this.answered = answered;
        this.nanoClock = nanoClock;
    }

    /** What the log has shown since a model's traffic last changed. */
    private static final class Model {
        final SequencedMap<String, ActualWeights> tags;
        final ActualWeights split;
        final long since;
        final Set<Arm> seen = EnumSet.noneOf(Arm.class);
        Span earlier = new Span(0, 0, 0);
        Span span;
        String stray = "";
        long unsettledUntil;

        Model(SequencedMap<String, ActualWeights> tags, ActualWeights split, long since) {
            this.tags = tags;
            this.split = split;
            this.since = since;
            this.unsettledUntil = since;
            this.span = new Span(since, 0, 0);
        }

        void count(boolean astray, long now) {
            if (now - span.began() > SPAN && span.requests() >= SPAN_REQUESTS) {
                earlier = span;
                span = new Span(now, 0, 0);
            }
            span = new Span(span.began(), span.requests() + 1, span.astray() + (astray ? 1 : 0));
        }

        Optional<String> doubt() {
            long all = earlier.requests() + span.requests();
            long astray = earlier.astray() + span.astray();
            int smaller = Math.min(split.canaryWeight(), Bucketing.BUCKETS - split.canaryWeight());
            return astray > TOLERATED * all * smaller / Bucketing.BUCKETS
                    ? Optional.of(astray + " of the last " + all + " requests did not follow it; " + stray)
                    : Optional.empty();
        }
    }

    private record Span(long began, long requests, long astray) {}

    /** The proxies are to route by this split from now on, and name it by the tag. */
    public synchronized void follows(ActualWeights split, String tag) {
        ActualWeights hashed = new ActualWeights(split.model(), split.index(), split.stable(),
                split.canary().map(hash::salted), Optional.empty());
        Model model = models.get(split.model().value());
        if (model == null || !ProxyRouter.sameTraffic(model.split, hashed)) {
            model = new Model(model == null ? new LinkedHashMap<>() : model.tags, hashed, nanoClock.getAsLong());
            models.put(split.model().value(), model);
        }
        model.tags.putLast(tag, hashed);
        if (model.tags.size() > MOST_TAGS) {
            model.tags.pollFirstEntry();
        }
        routed.accept(hashed);
    }

    /** Takes in a line of the log. One that is no inference, or of a model that nobody steers here, is left out. */
    public synchronized void take(LoggedRequest request) {
        Model model = models.get(request.model());
        if (model == null || !request.infers()) {
            return;
        }
        long now = nanoClock.getAsLong();
        Optional<ActualWeights> split = Optional.ofNullable(model.tags.get(request.tag()));
        boolean current = split.filter(own -> ProxyRouter.sameTraffic(own, model.split)).isPresent();
        long late = now - Duration.ofMillis(request.millis()).toNanos() - model.since;
        if (!current && (late > LAG || split.isEmpty())) {
            model.unsettledUntil = now + LAG;
        }
        if (!current && late > GRACE) {
            model.stray = "one went to " + shortened(request.upstream()) + " by another split";
            model.count(true, now);
        } else if (split.flatMap(ActualWeights::stable).isPresent()) {
            ArmKey key = meant(split.get(), request);
            String expected = upstream.apply(key.model(), key.version());
            boolean right = expected.equals(request.upstream()) || reachedNoVersion(split.get(), request);
            if (current) {
                model.count(!right, now);
                if (right) {
                    model.seen.add(key.arm().orElseThrow());
                } else {
                    model.stray = "one for " + expected + " went to " + shortened(request.upstream());
                }
            }
            answered.accept(key, outcome(request, key, split.get().canary(), right));
        }
    }

    /** As where a reload has lost a version's backend. That is a failure of the version that was meant. */
    private boolean reachedNoVersion(ActualWeights split, LoggedRequest request) {
        return request.failed()
                && Stream.concat(split.stable().stream(), split.canary().map(CanaryShare::version).stream())
                        .noneMatch(version -> upstream.apply(split.model(), version).equals(request.upstream()));
    }

    /** Without a user the proxy draws. */
    private ArmKey meant(ActualWeights split, LoggedRequest request) {
        Optional<CanaryShare> canary = split.canary()
                .filter(share -> request.unit().map(unit -> Bucketing.bucket(share.salt(), unit) < share.live())
                        .orElseGet(() -> upstream.apply(split.model(), share.version()).equals(request.upstream())
                                || reachedNoVersion(split, request)));
        return new ArmKey(split.model(), canary.map(CanaryShare::version).or(split::stable).orElseThrow(),
                split.canary().map(CanaryShare::rollout), Optional.of(canary.isPresent() ? Arm.CANARY : Arm.STABLE));
    }

    /** A request that went astray has arrived, and says nothing of either version. */
    private RequestOutcome outcome(LoggedRequest request, ArmKey key, Optional<CanaryShare> share, boolean right) {
        String id = run + "-" + ++requests;
        boolean served = right && !request.failed();
        Optional<String> prediction = kept(request.prediction()).filter(_ -> served);
        return new RequestOutcome(id, kept(request.unit()).orElse(id), TrafficSplit.Cause.BUCKET,
                right && request.failed(), Duration.ofMillis(request.millis()).toNanos(),
                Optional.of(key.version()).filter(_ -> served), prediction, kept(request.requestId()),
                new RequestMetrics(Map.of(), prediction.map(_ -> RequestMetrics.Sight.UNSEEN)),
                new RequestOutcome.Part(right, 0, share, !right, false));
    }

    private static Optional<String> kept(Optional<String> text) {
        return text.filter(value -> value.length() <= LONGEST_TEXT);
    }

    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), LONGEST_TEXT));
    }

    /** How far a split has come that the proxies have accepted. */
    public synchronized SplitState progress(ModelName name) {
        Model model = models.get(name.value());
        if (model == null) {
            return SplitState.ACCEPTED;
        }
        int weight = model.split.canaryWeight();
        Optional<VersionId> unseen = model.split.canary().map(CanaryShare::version)
                .filter(_ -> weight > 0 && !model.seen.contains(Arm.CANARY)).or(() -> model.split.stable()
                        .filter(_ -> weight < Bucketing.BUCKETS && !model.seen.contains(Arm.STABLE)));
        boolean unsettled = nanoClock.getAsLong() - model.unsettledUntil < 0;
        return model.doubt().or(() -> Optional.of("a proxy still routes by another split").filter(_ -> unsettled))
                .or(() -> unseen.map(version -> "the proxy's log has no request for " + version + " yet"))
                .map(why -> new SplitState(SplitState.Stage.ACCEPTED, why, List.of())).orElse(SplitState.SEEN);
    }

    /** A sentence for each model whose requests go astray. */
    public synchronized Stream<String> troubles() {
        return models.entrySet().stream().flatMap(model -> model.getValue().doubt()
                .map(why -> "a proxy ignores the split of " + model.getKey() + ": " + why).stream()).toList().stream();
    }
}
