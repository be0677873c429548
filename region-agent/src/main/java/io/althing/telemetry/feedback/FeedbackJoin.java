package io.althing.telemetry.feedback;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.LongSet;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.oip.LabelMatch;
import io.althing.serving.route.Bucketing;
import io.althing.telemetry.count.UnitSample;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Joins labels with the predictions of one model. Every request is judged at the same age, the window after it was
 * assigned to its arm, by what is known then: so the arms are compared over requests of the same time, and an arm whose mistakes
 * are labelled sooner does not look worse. Labels after that are counted as late and change nothing.
 *
 * <p>In a rollout a unit is judged by its first request in a step, and by all that came of the unit within the window: a label or value of
 * a later request counts there. Units whom a new weight moves to the other arm or a new step draws anew meanwhile are left out. What is left out never depends on what came of a request.
 *
 * <p>Bounded: requests of a running rollout push out all others. When it holds as many of them undecided as it may, half of the units are left out,
 * whatever their arm, and so again; once there is room for a window, they come back. Decided requests are remembered while there is room, to
 * know late and repeated labels. Times are
 * arguments, in nanoseconds of a monotonic clock. Safe for use by several threads.
 */
public final class FeedbackJoin {
    /**
     * How long and how much it remembers.
     *
     * @param window the age at which a request is judged
     * @param capacity the most requests remembered
     */
    public record Settings(Duration window, int capacity) {
        /** That of an agent. */
        public static final int USUAL_CAPACITY = 100_000;

        /** @throws IllegalArgumentException if either is not above 0 */
        public Settings {
            if (capacity < 1 || window.isNegative() || window.isZero()) {
                throw new IllegalArgumentException("window and capacity must be above 0: " + window + ", " + capacity);
            }
        }
    }

    /**
     * A request: whose, on which side, and what was predicted, if anything was.
     *
     * @param name what its caller calls it, if anything; several may have the same name
     * @param known business metrics that came with it
     * @param answered whether its version answered it, with or without a prediction, and its caller got an answer
     */
    public record Prediction(String requestId, String unit, Optional<RolloutId> rollout, Arm arm,
            Optional<String> value, Optional<String> name, Map<String, Double> known, boolean answered) {
        /** A prediction with a value. */
        public Prediction(String requestId, String unit, Optional<RolloutId> rollout, Arm arm, String value) {
            this(requestId, unit, rollout, arm, Optional.of(value), Optional.empty(), Map.of(), true);
        }
    }

    /** What a request is to the analysis. */
    public enum Part {
        /** Its unit is judged by it. */
        EVIDENCE,
        /**
         * Its unit is judged by its label alone, in place of a request that a restart lost or that did not count: who comes back, and what
         * they do then, depends on what they did before.
         */
        RESUMED,
        /** Its unit is judged by its label alone: users of both arms got stable's answers, so what they did then says nothing. */
        MIRRORED,
        /** The first of a unit in this step that proves nothing new; the step counts it. */
        RETURNED,
        /** Its unit has an earlier one in this step, to which its labels and values go. */
        FURTHER,
        /** A further one that its version had no room for. */
        TURNED_AWAY;

        public boolean first() {
            return this != FURTHER && this != TURNED_AWAY;
        }
    }

    private static final int ROOMY = 4;

    private final Settings settings;
    private final long window;
    private final RequestIndex index = new RequestIndex();
    private final Map<String, JoinedRequest> firstOfUnit = new HashMap<>();
    private final Deque<JoinedRequest> undecided = new ArrayDeque<>();
    private final Deque<JoinedRequest> decided = new ArrayDeque<>();
    private final JudgedRequests judged;
    private final Leavers leavers = new Leavers();
    private UnitSample sample = UnitSample.ALL;
    /** This model's part of the capacity. Only the undecided requests of a rollout may be more. */
    private int room;
    private long sampledAt;
    private long requests;
    private int split;
    private Optional<CanaryShare> routed = Optional.empty();
    private long leftOut;
    private Optional<String> unequal = Optional.empty();

    /** Remembers nothing yet. */
    public FeedbackJoin(Settings settings) {
        this.settings = settings;
        this.window = TimeUnit.NANOSECONDS.convert(settings.window());
        this.judged = new JudgedRequests(window);
        this.room = settings.capacity();
    }

    public Settings settings() {
        return settings;
    }

    /** So many models divide the capacity among them from now on. */
    public synchronized void shareWith(int models) {
        room = Math.max(1, settings.capacity() / models);
        shrink();
    }

    private void shrink() {
        while (index.size() > room && !decided.isEmpty()) {
            forget(decided.removeFirst());
        }
        leaveOut(request -> !request.comparing() && request.number < requests - room);
    }

    /** Of business metrics, only these are judged. */
    public synchronized void judge(Set<String> metrics) {
        judged.only(metrics);
    }

    /** Takes note of a prediction just made, to be judged at its age. It is ignored if it is the last one of its id, sent twice. */
    public void predicted(Prediction prediction, long now) {
        predicted(prediction, Part.EVIDENCE, now);
    }

    public synchronized void predicted(Prediction prediction, Part part, long now) {
        judgeOld(now);
        if (sample.halvings() > 0 && undecided.size() < settings.capacity() / ROOMY && now - sampledAt > window) {
            sample(sample.twice(), now);
        }
        boolean fits = sampled(prediction);
        int most = prediction.rollout().isPresent() ? settings.capacity() : room;
        while (fits && index.size() >= (decided.isEmpty() ? most : room)) {
            if (!decided.isEmpty()) {
                forget(decided.removeFirst());
            } else if (prediction.rollout().isEmpty()) {
                fits = false;
            } else if (!leaveOut(request -> !request.comparing())) {
                sample(sample.half(), now);
                fits = sampled(prediction);
            }
        }
        if (!fits) {
            leftOut++;
            return;
        }
        boolean known = index.has(prediction.requestId());
        if (!known || !sentTwice(prediction, part)) {
            note(known ? JoinedRequest.renamed(prediction, requests) : prediction, part,
                    new JoinedRequest.Moment(requests++, now, split), now);
        }
    }

    /** As {@link #predicted}, of a unit's first request whose caller gave up. */
    public synchronized void left(Prediction prediction, Part part, RequestOutcome request, long now) {
        long before = requests;
        predicted(prediction, part, now);
        if (requests > before) {
            leavers.add(undecided.getLast(), request);
        }
    }

    /** Stable had no answer for a unit's first request, and is not blamed for it. */
    public synchronized void stableLost(Prediction prediction, CanaryShare share) {
        if (sampled(prediction)) {
            leavers.stableLost(share);
        }
    }

    /** A version has lost a request of any unit in its queue, or stable has turned it away. */
    public synchronized void waitedInVain(long came, long now) {
        leavers.waitedInVain(came, now);
    }

    /** Takes note of a request that says nothing of its version, if its unit is being judged: a value may name it. */
    public synchronized void turnedAway(Prediction prediction, long now) {
        JoinedRequest first = firstOfUnit.get(prediction.unit());
        if (first != null && !first.decided()) {
            predicted(prediction, Part.TURNED_AWAY, now);
        }
    }

    private boolean sentTwice(Prediction prediction, Part part) {
        JoinedRequest last = index.find(new FeedbackSink.Key.ByRequest(prediction.requestId()));
        return last != null && !last.decided() && last.split == split && last.standsFor(prediction, part);
    }

    private void note(Prediction prediction, Part part, JoinedRequest.Moment moment, long now) {
        boolean first = part.first() && prediction.rollout().isPresent();
        JoinedRequest before = first ? firstOfUnit.get(prediction.unit()) : null;
        var request = new JoinedRequest(prediction, part, moment, before == null || before.decided() ? null : before);
        index.add(request);
        undecided.addLast(request);
        judged.came(request, now);
        if (first) {
            firstOfUnit.put(prediction.unit(), request);
        }
        if (!prediction.known().isEmpty()) {
            counting(request).forEach(counts -> counts.take(prediction.known(), false));
        }
    }

    private boolean sampled(Prediction prediction) {
        return sample.has(LongSet.hash(prediction.unit()));
    }

    private void sample(UnitSample next, long now) {
        sampledAt = now;
        sample = next;
        leaveOut(request -> !sampled(request.prediction));
    }

    /** Whether there were any. */
    private boolean leaveOut(Predicate<JoinedRequest> which) {
        List<JoinedRequest> out = undecided.stream().filter(which).toList();
        out.forEach(this::forget);
        judged.leaveOut(which);
        leftOut += out.size();
        return undecided.removeIf(which);
    }

    /** The share of the units whose labels are joined, between 0 and 1. */
    public synchronized double share() {
        return sample.share();
    }

    /** The traffic is split otherwise from now on, or a step begins. */
    synchronized void newSplit() {
        split++;
    }

    /**
     * The weight is another from now on. Undecided units whose places change arms would be judged by what the other version did, so they are
     * no evidence any more. Nobody is left out if one version gets everybody: no comparison would remain in which harm could show.
     */
    public synchronized void newWeight(CanaryShare share, long now) {
        judgeOld(now);
        newSplit();
        routed = Optional.of(share);
        withdrawMoved(share);
    }

    private void withdrawMoved(CanaryShare share) {
        if (share.live() > 0 && share.live() < Bucketing.BUCKETS) {
            withdraw(share.rollout(), request -> (request.arm() == Arm.CANARY) != (Bucketing.bucket(share.salt(),
                    request.unit()) < share.live()));
        }
    }

    /** A step begins. Undecided units that it draws anew are evidence in this step alone: else one label would count in both. */
    public synchronized void newStep(RolloutId rollout, Predicate<String> drawnAnew, long now) {
        judgeOld(now);
        newSplit();
        leavers.clear();
        unequal = Optional.empty();
        withdraw(rollout, request -> drawnAnew.test(request.unit()));
    }

    /** The place alone may decide, not who comes back: those who do may differ from the rest. Nobody comes back if no request names a unit. */
    private void withdraw(RolloutId rollout, Predicate<Prediction> placed) {
        List<JoinedRequest> waiting = undecided.stream()
                .filter(request -> request.live() && request.prediction.rollout().equals(Optional.of(rollout)))
                .toList();
        if (waiting.stream().anyMatch(request -> !request.prediction.unit().equals(request.prediction.requestId()))) {
            waiting.stream().filter(request -> placed.test(request.prediction)).forEach(JoinedRequest::withdraw);
        }
    }

    /** Another version is the stable one: undecided requests outside rollouts count for nobody any more. */
    public synchronized void newStable() {
        undecided.stream().filter(request -> request.prediction.rollout().isEmpty()).forEach(JoinedRequest::drop);
    }

    public synchronized Optional<Long> askedAt(FeedbackSink.Key key) {
        return Optional.ofNullable(index.find(key)).map(request -> request.assignedAt);
    }

    public synchronized Optional<JoinedRequest> find(FeedbackSink.Key key) {
        return Optional.ofNullable(index.find(key));
    }

    /** Takes a label. */
    public synchronized Fate label(FeedbackSink.Key key, String label, long now) {
        judgeOld(now);
        JoinedRequest request = index.find(key);
        if (request != null && request.predicted().isEmpty()) {
            counting(request).forEach(JoinedRequest::labelRefused);
        }
        return request == null
                ? Fate.UNKNOWN
                : request.predicted().map(predicted -> take(request, predicted, label)).orElse(Fate.UNKNOWN);
    }

    private Fate take(JoinedRequest request, String predicted, String label) {
        LabelMatch match = LabelMatch.of(predicted, label);
        if (match != LabelMatch.RIGHT && (unequal.isEmpty() || match == LabelMatch.INCOMPARABLE)) {
            unequal = Optional.of(LabelMatch.words(predicted, label));
        }
        Fate fate = request.tell(match);
        List<JoinedRequest> counting = counting(request);
        if (fate != Fate.DUPLICATE) {
            counting.stream().filter(first -> first.borrowsFrom(request))
                    .forEach(first -> first.lend(match, request.number));
        }
        return fate == Fate.JOINED && counting.isEmpty() ? Fate.LATE : fate;
    }

    /** A label of this step that was not its prediction, for people; one that could not be compared if there was any. */
    public synchronized Optional<String> unequal() {
        return unequal;
    }

    /** Takes business metrics that came of a request. A metric given again for its unit is ignored, unless it was doubtful. */
    public synchronized Fate outcome(FeedbackSink.Key key, Map<String, Double> values, boolean doubtful, long now) {
        judgeOld(now);
        JoinedRequest request = index.find(key);
        if (request == null) {
            return Fate.UNKNOWN;
        }
        List<JoinedRequest> counting = counting(request);
        long news = counting.stream().filter(first -> first.take(values, doubtful)).count();
        return counting.isEmpty() ? Fate.LATE : news > 0 ? Fate.JOINED : Fate.DUPLICATE;
    }

    /** The undecided requests by which the unit of this one is judged. */
    private List<JoinedRequest> counting(JoinedRequest request) {
        return request.judgedBy(firstOfUnit.get(request.prediction.unit()));
    }

    /** The requests of a rollout that were judged since the last call for it, of one traffic split; by arm. */
    public synchronized Map<Arm, JudgedRequests.Amount> take(Optional<RolloutId> rollout, long now) {
        judgeOld(now);
        return judged.take(rollout);
    }

    /** The requests of a rollout that are not judged yet. */
    public synchronized AwaitedRequests awaited(RolloutId rollout, long now) {
        return new AwaitedRequests(undecided.stream()
                .filter(request -> request.comparing() && request.prediction.rollout().equals(Optional.of(rollout)))
                .map(request -> new AwaitedRequests.Request(request.prediction, request.part, new JoinedRequest.Moment(
                        requests - request.number, now - request.assignedAt, split - request.split), request.told()))
                .toList());
    }

    /** Awaits these requests again, in place of the rollout's since the start. The weight may have changed meanwhile. */
    public synchronized void resume(RolloutId rollout, AwaitedRequests awaited, long now) {
        forget(rollout);
        List<JoinedRequest> since = List.copyOf(undecided);
        undecided.clear();
        for (AwaitedRequests.Request stored : awaited.requests()) {
            JoinedRequest.Moment ago = stored.ago();
            note(stored.prediction(), stored.part(),
                    new JoinedRequest.Moment(requests - ago.number(), now - ago.nanos(), split - ago.split()), now);
            undecided.getLast().resume(stored.told());
        }
        undecided.addAll(since);
        routed.filter(share -> share.rollout().equals(rollout)).ifPresent(this::withdrawMoved);
    }

    /** A rollout ended: its requests count for nobody any more, though labels still find the latest. The next one begins with all units. */
    public synchronized void forget(RolloutId rollout) {
        judged.forget(rollout);
        sample = UnitSample.ALL;
        undecided.stream().filter(request -> request.prediction.rollout().equals(Optional.of(rollout)))
                .forEach(JoinedRequest::drop);
        shrink();
    }

    /** How many requests no label can join, because there were too many. */
    synchronized long leftOut() {
        return leftOut;
    }

    /** How many requests are remembered. */
    public synchronized int size() {
        return index.size();
    }

    private void judgeOld(long now) {
        judged.age(now);
        for (JoinedRequest oldest = undecided.peekFirst(); oldest != null
                && now - oldest.assignedAt > window; oldest = undecided.peekFirst()) {
            undecided.removeFirst();
            oldest.decide();
            decided.addLast(oldest);
            if (oldest.counts()) {
                judged.add(oldest);
            }
        }
    }

    private void forget(JoinedRequest request) {
        index.remove(request);
        firstOfUnit.remove(request.prediction.unit(), request);
    }
}
