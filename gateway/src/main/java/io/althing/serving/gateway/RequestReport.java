package io.althing.serving.gateway;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.ProbationEvidence;
import io.althing.serving.hosting.Outcome;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.TrafficSplit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the observer and the circuit breaker what a request says of the version it was meant for. One that stable answered in the canary's place
 * never says anything good of the canary. On the request's event loop.
 */
final class RequestReport {
    private static final Logger LOG = LoggerFactory.getLogger(RequestReport.class);

    private final GatewayServer.Shared shared;
    private final Passage passage;
    private final RequestFacts facts;
    private final long receivedAt;
    private final Placement placement;
    private final BooleanSupplier callerGone;
    private final TrafficObserver.ArmObserver observer;
    private Optional<MirroredRequest> mirrored = Optional.empty();
    private boolean tried;
    private boolean refused;
    private boolean gone;
    private boolean abandoned;
    private boolean left;
    /** Whether the caller was still there for stable's answer in a late canary's place. */
    private boolean servedMeanwhile;
    private long waited;
    /** Whether stable's answer in a late canary's place came only after a queue. */
    private boolean replacedAfterQueue;
    /** When stable answered in a late canary's place. */
    private Optional<Long> replacedAt = Optional.empty();
    /** When the caller got the first bytes of a stream. */
    private OptionalLong streamsSince = OptionalLong.empty();
    private Optional<Long> candidateTook = Optional.empty();
    private Optional<ProbationCall> probation = Optional.empty();
    /** Whether the version that is asked like a canary is the stable one. The breaker is that of another. */
    private boolean stableOnProbation;

    /**
     * Where the request belongs.
     *
     * @param breaker the canary's, where the request may say something of it: not where a tester's header placed it
     * @param share by which it was placed
     */
    record Placement(String model, TrafficSplit.Cause cause, TrafficObserver.ArmObserver observer,
            Optional<Breaker> breaker, Optional<CanaryShare> share, GatewaySettings.Patience patience) {}

    RequestReport(Passage passage, Placement placement, BooleanSupplier callerGone) {
        this.callerGone = callerGone;
        this.passage = passage;
        this.shared = passage.shared();
        this.facts = passage.facts();
        this.receivedAt = passage.receivedAt();
        this.placement = placement;
        this.observer = placement.cause() == TrafficSplit.Cause.BUCKET && placement.share().isPresent()
                ? placement.observer().begins(facts.unit())
                : placement.observer();
    }

    /** The canary gets a copy of the request. */
    void mirrored(MirroredRequest copy) {
        mirrored = Optional.of(copy);
    }

    /** The version that is asked now is on probation. */
    void onProbation(ProbationCall call, boolean stable) {
        probation = Optional.of(call);
        stableOnProbation = stable;
    }

    private void tellProbation(ProbationEvidence.Result result) {
        probation.ifPresent(call -> call.ends(result));
        probation = Optional.empty();
    }

    /** Whether the request may say something of two versions. */
    boolean compares() {
        return placement.breaker().isPresent();
    }

    /** Whether the canary may be asked now. */
    boolean allowed() {
        tried = placement.breaker().map(Breaker::allows).orElse(true);
        return tried;
    }

    /** So many of the nanoseconds until its outcome it waits for the requests of others. */
    void waited(long nanos) {
        waited = nanos;
    }

    /** The caller gets the first bytes of a stream: its latency ends here, and feedback may come before it is counted. */
    void streams() {
        streamsSince = OptionalLong.of(passage.now());
        observer.expected(new TrafficObserver.Expected(facts.key(), facts.unit(), facts.name(), true));
    }

    private long now() {
        return streamsSince.orElseGet(passage::now);
    }

    /** The version that was asked like a canary has failed, and no other could step in. */
    void brokeOff() {
        if (stableOnProbation) {
            stableFailed();
        } else {
            noteFailure(passage.now());
        }
        probation.ifPresent(ProbationCall::brokeOff);
        probation = Optional.empty();
        noteCaller();
        mirrored.ifPresent(copy -> copy.answered(Optional.empty(), Optional.empty(), false));
        tell(true, Optional.empty(), Optional.empty(), RequestMetrics.NONE, true);
    }

    /** The caller left before there was an answer, and the work was cancelled: only the arrival counts. */
    void abandoned() {
        gone = true;
        abandoned = true;
        turnedAway();
    }

    /** The version it was meant for answered. */
    void answered(boolean candidate, VersionId version, Outcome.Answer answer) {
        placement.breaker().ifPresent(candidate && !stableOnProbation ? Breaker::succeeded : own -> own.stable(false));
        noteCaller();
        mirrored.ifPresent(copy -> copy.answered(Optional.of(version), answer.metrics().answer(), queued()));
        tell(false, Optional.of(version), answer.prediction(), answer.metrics(),
                candidate || !couldNotHaveHung());
    }

    /**
     * A caller who left while waiting for others buys nothing and labels nothing, whatever the version. Its failure and time still count: whether the caller
     * stays depends on them.
     */
    private void noteCaller() {
        gone = !servedMeanwhile && callerGone.getAsBoolean();
        left = gone && queued();
        if (left) {
            mirrored.ifPresent(MirroredRequest::left);
        }
    }

    /** After such a wait a request that hangs does not count. While some do, neither does one that is answered: stable would look better than it is. */
    private boolean couldNotHaveHung() {
        return placement.patience().excuses(waited) && stableHangs();
    }

    /** Whether stable has let a request hang a short while ago. */
    boolean stableHangs() {
        return placement.breaker().filter(Breaker::stableHangs).isPresent();
    }

    /** The canary's own time until its outcome, in nanoseconds. */
    void candidateTook(long nanos) {
        candidateTook = Optional.of(nanos);
    }

    /** The canary answered after the caller had stable's answer. */
    void answeredLate(VersionId stable, Outcome.Answer answer) {
        answered(true, stable, answer);
    }

    /** Stable answered in the canary's place. */
    void answeredFor(Fallback why, VersionId stable) {
        placement.breaker().ifPresent(own -> own.stable(stableOnProbation && !why.excused()));
        mirrored.ifPresent(copy -> copy.answered(Optional.empty(), Optional.empty(), false));
        boolean outage = !stableOnProbation && (why == Fallback.FAILED || why == Fallback.TIMEOUT)
                && waitedOutAnOutage();
        if (outage) {
            undecided();
        }
        if (why == Fallback.OVERLOADED && probation.filter(ProbationCall::tooSlow).isPresent()) {
            tellProbation(ProbationEvidence.Result.RESCUED);
        }
        if (outage || why.excused()) {
            tell(outage, Optional.of(stable), Optional.empty(), RequestMetrics.NONE, false);
            return;
        }
        long now = now();
        if (why != Fallback.EJECTED && !stableOnProbation) {
            noteFailure(replacedAt.orElse(now));
        }
        long nanos = now - receivedAt;
        candidateTook.ifPresent(own -> waited = nanos - own);
        noteCaller();
        tell(true, Optional.of(stable), Optional.empty(), RequestMetrics.NONE, true, nanos);
    }

    private void noteFailure(long at) {
        if (placement.breaker().filter(own -> own.failed(receivedAt, at, facts.unit())).isPresent()) {
            LOG.warn("circuit breaker open: the canary of model {} keeps failing and gets no requests for {}",
                    placement.model(), shared.settings.breaker().coolDown());
        }
    }

    /** Stable failed too when the canary did, and answered only after a queue; so did it for its own users of that moment. */
    private boolean waitedOutAnOutage() {
        return (replacedAfterQueue || queued())
                && placement.breaker().filter(own -> own.stableTroubled(receivedAt)).isPresent();
    }

    /** Whether it has waited for others for most of its time. */
    private boolean queued() {
        return 2 * waited > now() - receivedAt;
    }

    /**
     * Nobody answered.
     *
     * @param nanos how long stable took; the canary's users waited for the canary before that, and are no worse off for it
     */
    void failed(Optional<Fallback> fallback, long nanos) {
        noteCaller();
        undecided();
        mirrored.ifPresent(copy -> copy.answered(Optional.empty(), Optional.empty(), false));
        boolean counts = fallback.filter(Fallback::excused).isEmpty();
        tell(counts, Optional.empty(), Optional.empty(), RequestMetrics.NONE, counts, nanos);
    }

    /** The canary failed, and stable had no room to answer in its place. While stable fails or hangs too, its own users who find no room count for nothing. */
    void failedWithoutRoom() {
        undecided();
        mirrored.ifPresent(copy -> copy.turnedAway(false));
        if (!stableOnProbation && placement.breaker().filter(own -> own.stableWell(receivedAt)).isEmpty()) {
            tell(true, Optional.empty(), Optional.empty(), RequestMetrics.NONE, false);
            return;
        }
        long nanos = now() - receivedAt;
        candidateTook.ifPresent(own -> waited = nanos - own);
        tell(true, Optional.empty(), Optional.empty(), RequestMetrics.NONE, true, nanos);
    }

    /** The caller gets stable's answer while the canary is late. */
    void answeredMeanwhile() {
        replacedAfterQueue = queued();
        servedMeanwhile = !callerGone.getAsBoolean();
        replacedAt = Optional.of(now());
        observer.expected(new TrafficObserver.Expected(facts.key(), facts.unit(), facts.name(), true));
    }

    /** Stable refused it. */
    void refused() {
        refused = true;
        turnedAway();
    }

    /** No version is to blame that it has no answer. It arrived all the same. */
    void turnedAway() {
        undecided();
        mirrored.ifPresent(copy -> copy.turnedAway(refused));
        tell(false, Optional.empty(), Optional.empty(), RequestMetrics.NONE, false);
    }

    /** It is no request, or its version is gone: not even its arrival counts. */
    void dropped() {
        undecided();
        mirrored.ifPresent(MirroredRequest::dropped);
        tellProbation(ProbationEvidence.Result.NONE);
        observer.dropped();
    }

    /** Stable had most of the time, and gave no answer. */
    void stableHung() {
        placement.breaker().ifPresent(Breaker::stableHung);
    }

    /** Stable failed by itself. */
    void stableFailed() {
        placement.breaker().ifPresent(own -> own.stable(true));
    }

    /** The request says nothing of the canary. */
    void undecided() {
        placement.breaker().filter(own -> tried).ifPresent(Breaker::undecided);
    }

    /** The canary begins anew. */
    void restarted() {
        placement.breaker().filter(_ -> !stableOnProbation).ifPresent(Breaker::succeeded);
    }

    private static ProbationEvidence.Result result(boolean failed, boolean answered) {
        if (!failed) {
            return ProbationEvidence.Result.ANSWERED;
        }
        return answered ? ProbationEvidence.Result.RESCUED : ProbationEvidence.Result.LOST;
    }

    private void tell(boolean failed, Optional<VersionId> servedBy, Optional<String> prediction,
            RequestMetrics metrics,
            boolean counts) {
        tell(failed, servedBy, prediction, metrics, counts,
                now() - receivedAt);
    }

    private void tell(boolean failed, Optional<VersionId> servedBy, Optional<String> prediction,
            RequestMetrics metrics,
            boolean counts, long nanos) {
        tellProbation(counts ? result(failed, servedBy.isPresent()) : ProbationEvidence.Result.NONE);
        if (servedBy.isEmpty() && !counts && !refused && !abandoned) {
            shared.parts.observer().turnedAway(new ModelName(placement.model()));
        }
        observer.answered(new RequestOutcome(facts.key(), facts.unit(), placement.cause(), failed,
                nanos, servedBy, prediction, facts.name(),
                metrics,
                new RequestOutcome.Part(counts, waited, placement.share(), refused, left, gone, OptionalLong.empty(),
                        failed && streamsSince.isPresent())));
    }
}
