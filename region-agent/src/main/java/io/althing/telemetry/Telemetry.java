package io.althing.telemetry;

import io.althing.registry.CanaryShare;
import io.althing.registry.policy.Agreement;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.AwaitedRequests;
import io.althing.telemetry.feedback.EarlyFeedback;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.feedback.JoinedRequest;
import io.althing.telemetry.feedback.JudgedRequests;
import io.althing.telemetry.feedback.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what the gateway does, per model, rollout and arm, and joins the labels. Testers, and callers who named a version, are
 * left out of every comparison. During a rollout each unit counts once in a step, by its first request, and as evidence only where it proves
 * something new: see {@link StepUnits}. Requests that name no unit count each by itself. One that was still under way when the traffic was split otherwise
 * counts for neither split, and the time that a request waited for others counts for no version. Safe for use by several threads; the hot path takes no lock but the join's, the visitors' and the units',
 * each held for one map entry.
 */
public final class Telemetry implements TrafficObserver, FeedbackSink {
    private static final Logger LOG = LoggerFactory.getLogger(Telemetry.class);

    private final FeedbackJoin.Settings standard;
    private final LongSupplier nanoClock;
    private final Map<ArmKey, Counting> arms = new ConcurrentHashMap<>();
    private final Map<ModelName, FeedbackJoin> joins = new ConcurrentHashMap<>();
    private final Map<ModelName, Set<String>> judged = new ConcurrentHashMap<>();
    private final Map<ModelName, Agreement> agreements = new ConcurrentHashMap<>();
    private final Map<Trial, StepUnits> units = new ConcurrentHashMap<>();
    private final Map<Trial, Sightings> sightings = new ConcurrentHashMap<>();
    private final Map<Trial, LongAdder[]> mirrors = new ConcurrentHashMap<>();
    private final Map<ModelName, RequestRate> rates = new ConcurrentHashMap<>();
    private final Map<ModelName, ActualWeights> served = new ConcurrentHashMap<>();
    private final Map<ModelName, RecoveryWatch> watches = new ConcurrentHashMap<>();
    private final Map<ModelName, EarlyFeedback> early = new ConcurrentHashMap<>();
    /** When each model's latest step or recovery began. */
    private final Map<ModelName, Long> began = new ConcurrentHashMap<>();

    private int dividedAmong = 1;
    private volatile Optional<Watches> lasting = Optional.empty();

    private record Trial(ModelName model, RolloutId rollout) {}

    /**
     * @param standard the label window of models that were not given another
     * @param nanoClock monotonic time, in nanoseconds
     */
    public Telemetry(FeedbackJoin.Settings standard, LongSupplier nanoClock) {
        this.standard = standard;
        this.nanoClock = nanoClock;
    }

    /** Gives a model's labels another window, from now on; requests not judged yet are forgotten. The same settings change nothing. */
    public void labels(ModelName model, FeedbackJoin.Settings settings) {
        FeedbackJoin own = joins.compute(model, (name, join) -> join != null && join.settings().equals(settings)
                ? join
                : new FeedbackJoin(settings));
        divideCapacity(own);
    }

    /** Of a model's business metrics, only these are counted from now on. */
    public void judge(ModelName model, Set<String> metrics) {
        judged.put(model, Set.copyOf(metrics));
        join(model).judge(metrics);
    }

    /** A label that was not its prediction, for people; one that could not be compared if there was any. */
    public Optional<String> unequal(ModelName model) {
        return join(model).unequal();
    }

    @Override
    public ArmObserver arm(ArmKey key) {
        return key.arm().isEmpty() ? request -> {} : pace(key).and(evidence(key));
    }

    /** The part of {@link #arm} that counts for analyses, whichever gateway had the request. */
    public ArmObserver evidence(ArmKey key) {
        return arms.computeIfAbsent(key, own -> new Counting(this, own));
    }

    /** The part of {@link #arm} that counts for {@link #requestsPerSecond}. */
    public ArmObserver pace(ArmKey key) {
        RequestRate rate = rate(key.model());
        return request -> {
            if (request.cause() == TrafficSplit.Cause.BUCKET) {
                rate.count(request.failed());
            }
        };
    }

    @Override
    public void routed(ActualWeights actual) {
        LOG.debug("model {} is now served as {}", actual.model(), actual);
        serves(actual);
        actual.canary().ifPresent(share -> {
            if (units(actual.model(), share.rollout()).split(share)) {
                join(actual.model()).newWeight(share, nanoClock.getAsLong());
            }
        });
    }

    /**
    * A model is served like this from now on, whoever splits its traffic. Labels still awaited of another stable version say nothing of this one, and
    * business metrics say nothing of a canary that only gets copies.
    */
    public void serves(ActualWeights actual) {
        ActualWeights before = served.put(actual.model(), actual);
        actual.canary().ifPresent(share -> {
            // a router that has restarted may show an earlier canary in the middle of a step
            units.entrySet().removeIf(own -> own.getKey().model().equals(actual.model())
                    && !own.getKey().rollout().equals(share.rollout()) && !own.getValue().analysed());
            units(actual.model(), share.rollout()).visits.crossings.split(share, now());
        });
        if (before != null && before.stable().isPresent() && !before.stable().equals(actual.stable())) {
            join(actual.model()).newStable();
        }
    }

    @Override
    public Optional<ActualWeights> served(ModelName model) {
        return Optional.ofNullable(served.get(model));
    }

    /** Who came in a rollout since the last call for it. */
    public Visits visits(ModelName model, RolloutId rollout) {
        return units(model, rollout).visits.check(visits(new Side(model, Optional.of(rollout), Arm.STABLE)),
                visits(new Side(model, Optional.of(rollout), Arm.CANARY)));
    }

    private Visits.Count visits(Side side) {
        return arms(side).map(arm -> arm.visitors.drain()).reduce(Visits.Count.NONE, Visits.Count::plus);
    }

    @Override
    public Fate label(Feedback feedback) {
        return Optional.ofNullable(early.get(feedback.model())).flatMap(kept -> kept.keep(feedback))
                .orElseGet(() -> take(feedback));
    }

    @Override
    public Optional<Long> askedAt(ModelName model, Key key) {
        return Optional.ofNullable(early.get(model)).filter(open -> open.awaits(key)).map(open -> now())
                .or(() -> Optional.ofNullable(joins.get(model)).flatMap(join -> join.askedAt(key)));
    }

    /** The id of the request that the key names now; empty if none is remembered, or an earlier one has that id too. */
    public Optional<String> requestId(ModelName model, Key key) {
        return Optional.ofNullable(early.get(model)).flatMap(open -> open.requestId(key))
                .or(() -> Optional.ofNullable(joins.get(model)).flatMap(join -> join.find(key))
                        .flatMap(JoinedRequest::ownId));
    }

    Fate take(Feedback feedback) {
        Long since = began.get(feedback.model());
        if (since != null && feedback.doubtfulAge().stream().anyMatch(age -> age > now() - since)) {
            return Fate.LATE;
        }
        watchOf(feedback.model()).ifPresent(watch -> watch.counts().label(feedback));
        FeedbackJoin join = joins.get(feedback.model());
        if (join == null) {
            return feedback.label().map(label -> watched(feedback, label, Fate.UNKNOWN)).orElse(Fate.UNKNOWN);
        }
        Optional<Fate> outcome = feedback.values().isEmpty()
                ? Optional.empty()
                : Optional.of(join.outcome(feedback.key(), feedback.values(), feedback.givesWay(), now()));
        return feedback.label().map(label -> watched(feedback, label, join.label(feedback.key(), label, now())))
                .or(() -> outcome).orElse(Fate.UNKNOWN);
    }

    /** From now on the versions' watches get the labels too, however late they are. */
    public void labelsTo(Watches given) {
        lasting = Optional.of(given);
    }

    /** The watches may remember a request that the join has forgotten. */
    private Fate watched(Feedback feedback, String label, Fate fate) {
        if (fate == Fate.UNKNOWN) {
            return lasting.map(to -> to.unjoined(feedback.model(), feedback.key(), label)).orElse(fate);
        }
        if (fate == Fate.JOINED || fate == Fate.LATE) {
            lasting.ifPresent(to -> join(feedback.model()).find(feedback.key()).ifPresent(request -> to
                    .joined(feedback.model(), request.prediction, now() - request.assignedAt, label)));
        }
        return fate;
    }

    /** How many requests a second the model got of late, those of testers left out. */
    public double requestsPerSecond(ModelName model) {
        return rate(model).perSecond(nanoClock.getAsLong());
    }

    /** Whether most of these requests have failed. */
    public boolean mostlyFails(ModelName model) {
        return rate(model).mostlyFails();
    }

    RequestRate rate(ModelName model) {
        return rates.computeIfAbsent(model, name -> new RequestRate(nanoClock.getAsLong()));
    }

    /** From now on the answers to the model's mirrored requests are compared by this rule. */
    public void agreeWithin(ModelName model, Agreement rule) {
        agreements.put(model, rule);
    }

    @Override
    public Optional<Agreement> agreement(ModelName model) {
        return Optional.ofNullable(agreements.get(model));
    }

    /** Answers to mirrored requests that both versions gave, and how many differed. */
    public record Mirrored(long compared, long different) {}

    /** How alike the versions of a rollout answered the same requests, since it began. */
    public Mirrored mirrored(ModelName model, RolloutId rollout) {
        LongAdder[] counts = mirrors.getOrDefault(new Trial(model, rollout), new LongAdder[]{new LongAdder(),
                new LongAdder()});
        return new Mirrored(counts[0].sum(), counts[1].sum());
    }

    @Override
    public void forget(ArmKey key) {
        arms.remove(key);
    }

    @Override
    public void released(ModelName model, VersionId version) {
        arms.keySet().removeIf(
                key -> key.model().equals(model) && key.version().equals(version) && key.rollout().isEmpty());
    }

    @Override
    public void mirrored(ModelName model, RolloutId rollout, boolean alike) {
        LongAdder[] counts = mirrors.computeIfAbsent(new Trial(model, rollout),
                trial -> new LongAdder[]{new LongAdder(), new LongAdder()});
        counts[0].increment();
        if (!alike) {
            counts[1].increment();
        }
    }

    /** A step begins: each unit counts once more. */
    public void newStep(ModelName model, RolloutId rollout) {
        StepUnits own = units(model, rollout);
        began.put(model, now());
        own.begins(nanoClock.getAsLong());
        own.newStep();
        join(model).newStep(rollout, own::drawnAnew, nanoClock.getAsLong());
    }

    /** Who was counted in a rollout, for {@link #resume} after a restart. */
    public Snapshot counted(ModelName model, RolloutId rollout) {
        return units(model, rollout).snapshot(join(model).awaited(rollout, now()));
    }

    /**
     * Goes on counting a rollout's running step. What was counted since the start is dropped: it may be of units that had counted before.
     *
     * @throws IllegalArgumentException if the bytes are not of {@link #counted}
     */
    public void resume(ModelName model, RolloutId rollout, byte[] counted) {
        AwaitedRequests.Stored stored = AwaitedRequests.of(rollout, counted);
        units(model, rollout).resume(stored.units());
        units(model, rollout).resumes(now());
        arms(model, rollout).forEach(arm -> arm.cohorts.drain());
        sightings.remove(new Trial(model, rollout));
        join(model).resume(rollout, stored.awaited(), now());
    }

    /**
     * How many of the units are looked at, where there are more than can be remembered; between 0 and 1.
     *
     * @param users of a rollout's users
     * @param labels of the model's users, how many have their labels joined
     */
    public record Shares(double users, double labels) {
        public static final Shares ALL = new Shares(1, 1);
    }

    /** How many of a rollout's units are looked at. */
    public Shares shares(ModelName model, RolloutId rollout) {
        return new Shares(units(model, rollout).share(), join(model).share());
    }

    StepUnits units(ModelName model, RolloutId rollout) {
        return units.computeIfAbsent(new Trial(model, rollout), trial -> new StepUnits());
    }

    /**
     * What was seen of a rollout since the last call for it; one reader per rollout. Requests that are under way are in it as arrivals.
     * Testers and callers who named a version are not in it.
     */
    public ArmWindows drain(ModelName model, RolloutId rollout) {
        return drain(model, Optional.of(rollout), Cohorts::drain);
    }

    /** A check is due: says whether the requests that came until then have ended. Ask again until they have, then {@link #drainDue}. */
    public boolean due(ModelName model, RolloutId rollout) {
        long now = nanoClock.getAsLong();
        return arms(model, rollout).map(arm -> arm.cohorts.close(now)).reduce(true, Boolean::logicalAnd);
    }

    /** As {@link #drain}, without the requests that came after the check was {@link #due}, and with the {@link DatedReports}. */
    public ArmWindows drainDue(ModelName model, RolloutId rollout) {
        ArmWindows seen = drain(model, Optional.of(rollout), Cohorts::drainClosed);
        ArmWindows dated = units(model, rollout).dated.check(now());
        return new ArmWindows(seen.stable().plus(dated.stable()), seen.canary().plus(dated.canary()));
    }

    /** What the versions were shown in a rollout since the last call for it, a unit once a step; a bounded number of units. */
    public List<Sighting> sightings(ModelName model, RolloutId rollout) {
        Sightings seen = sightings.get(new Trial(model, rollout));
        return seen == null ? List.of() : seen.drain();
    }

    /** What stable showed outside any rollout since the last call, without its latencies; during a {@link #watch}, what that counted. */
    public ArmWindow drainOutsideRollouts(ModelName model) {
        ArmWindow requests = drain(model, Optional.empty(), Cohorts::drain).stable();
        return watchOf(model).map(RecoveryWatch::drain).orElse(requests);
    }

    /** Begins a {@link RecoveryWatch} of the model. */
    public void watch(ModelName model, RolloutId rollout, Optional<VersionId> left) {
        var counts = new Telemetry(join(model).settings(), nanoClock);
        counts.judge(model, judged.getOrDefault(model, Set.of()));
        began.put(model, now());
        watches.put(model, new RecoveryWatch(model, rollout, left, counts));
    }

    /** Ends the watches after all rollouts but these. */
    public void watchOnly(Set<RolloutId> rollouts) {
        watches.values().removeIf(watch -> !rollouts.contains(watch.rollout()));
    }

    Optional<RecoveryWatch> watchOf(ModelName model) {
        return Optional.ofNullable(watches.get(model));
    }

    /** Forgets a finished rollout's counters, once its last check is taken and its route is gone. */
    public void forget(ModelName model, RolloutId rollout) {
        arms.keySet().removeIf(key -> key.model().equals(model) && key.rollout().equals(Optional.of(rollout)));
        units.remove(new Trial(model, rollout));
        sightings.remove(new Trial(model, rollout));
        mirrors.remove(new Trial(model, rollout));
        join(model).forget(rollout);
    }

    private ArmWindows drain(ModelName model, Optional<RolloutId> rollout, Function<Cohorts, ArmWindow> requests) {
        rollout.ifPresent(id -> arms(model, id).forEach(Counting::countUnderWay));
        rollout.map(id -> units.get(new Trial(model, id))).ifPresent(own -> own.checked(now()));
        Map<Arm, JudgedRequests.Amount> judged = join(model).take(rollout, nanoClock.getAsLong());
        return new ArmWindows(drain(new Side(model, rollout, Arm.STABLE), judged, requests),
                drain(new Side(model, rollout, Arm.CANARY), judged, requests));
    }

    private record Side(ModelName model, Optional<RolloutId> rollout, Arm arm) {}

    private ArmWindow drain(Side side, Map<Arm, JudgedRequests.Amount> judged, Function<Cohorts, ArmWindow> requests) {
        JudgedRequests.Amount later = judged.getOrDefault(side.arm(), JudgedRequests.Amount.NONE);
        ArmWindow sum = new ArmWindow(0, 0, 0, List.of(), later.labels(), later.later(), later.outcomes(),
                new ArmWindow.Returned(0, later.returnedLabelled(), later.returned()), later.refusedLabels());
        return arms(side).map(arm -> requests.apply(arm.cohorts)).reduce(sum, ArmWindow::plus);
    }

    private Stream<Counting> arms(ModelName model, RolloutId rollout) {
        return Stream.of(Arm.values()).flatMap(arm -> arms(new Side(model, Optional.of(rollout), arm)));
    }

    private Stream<Counting> arms(Side side) {
        return arms.values().stream().filter(arm -> arm.key.model().equals(side.model())
                && arm.key.rollout().equals(side.rollout()) && arm.key.arm().equals(Optional.of(side.arm())));
    }

    FeedbackJoin join(ModelName model) {
        FeedbackJoin join = joins.get(model);
        if (join == null) {
            join = joins.computeIfAbsent(model, name -> new FeedbackJoin(standard));
            divideCapacity(join);
        }
        return join;
    }

    /** Among hundreds of models, one more seldom changes the others' parts. */
    private synchronized void divideCapacity(FeedbackJoin added) {
        int models = joins.size();
        added.shareWith(models);
        if (standard.capacity() / models != standard.capacity() / dividedAmong) {
            dividedAmong = models;
            joins.values().forEach(join -> join.shareWith(models));
        }
    }

    EarlyFeedback early(ModelName model) {
        return early.computeIfAbsent(model, name -> new EarlyFeedback());
    }

    Set<String> judged(ModelName model) {
        return judged.getOrDefault(model, Set.of());
    }

    /** Whether the model's canary is that of this rollout. */
    boolean runs(ModelName model, RolloutId rollout) {
        ActualWeights actual = served.get(model);
        return actual != null && actual.canary().filter(share -> share.rollout().equals(rollout)).isPresent();
    }

    /** Whether the model's canary gets copies only. */
    boolean mirrors(ModelName model) {
        ActualWeights actual = served.get(model);
        return actual != null && actual.canary().filter(CanaryShare::mirrored).isPresent();
    }

    Sightings seen(ModelName model, RolloutId rollout) {
        return sightings.computeIfAbsent(new Trial(model, rollout), trial -> new Sightings());
    }

    long now() {
        return nanoClock.getAsLong();
    }
}
