package io.althing.serving.gateway;

import io.althing.registry.policy.Agreement;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.hosting.Outcome;
import io.althing.serving.oip.AnswerSample;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.TrafficSplit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The copy of a caller's request that the canary gets. Its answer goes to nobody; how the canary did counts once it is known that the
 * caller made no mistake, which only the stable version's answer tells. Everything happens on the request's event loop.
 */
final class MirroredRequest {
    private final GatewayServer.Shared shared;
    private final Passage passage;
    private final RequestFacts facts;
    private final ModelRoute route;
    private final TrafficObserver.ArmObserver observer;
    private final Turn turn;
    private @Nullable RequestOutcome copy;
    @SuppressWarnings("NullableOptional") // null until the stable version has answered
    private @Nullable Optional<AnswerSample> stable;
    private Optional<VersionId> servedBy = Optional.empty();
    private long allowed;
    /** The canary's usual time is over, and stable has not answered either. */
    private boolean bothLate;
    private boolean stableQueued;
    private boolean refused;
    private boolean left;

    MirroredRequest(Passage passage, ModelRoute route) {
        this.shared = passage.shared();
        this.passage = passage;
        this.facts = passage.facts();
        this.route = route;
        this.observer = route.side(Arm.CANARY).observer().begins(facts.unit());
        this.turn = new Turn(new Turn.Question(route.side(Arm.CANARY).hosted(), true, 0, 0), passage,
                passage.lease()::releaseCopy, (_, outcome) -> outcome(outcome));
    }

    void send() {
        if (!passage.lease().holdForCopy()) {
            arrived();
            return;
        }
        switch (turn.ask(turn.patience().deadline())) {
            case TAKEN -> {
                if (passage.call().repeatable()) {
                    waitUntil(turn.patience().candidate().toNanos());
                } else {
                    turn.beginWithin(turn.patience().deadline().toNanos(), this::arrived);
                }
            }
            case STUCK -> stuck();
            case FULL, CLOSED, RESTARTING -> arrived();
        }
    }

    /** Where both versions hung, either may be the last to come back. */
    private void stuck() {
        if (route.side(Arm.CANARY).breaker().filter(Breaker::stableHangs).isPresent()) {
            arrived();
        } else {
            failed();
        }
    }

    private void waitUntil(long nanos) {
        turn.after(nanos - passage.elapsed(), () -> {
            if (stable == null) {
                bothLate = true;
            } else if (nanos < allowed) {
                waitUntil(allowed);
            } else {
                late(turn.question().version());
            }
        });
    }

    /** When it is late: after twice what stable needed, if that is more than its usual time. */
    static long allowed(GatewaySettings.Patience patience, long stableNanos) {
        return Math.min(patience.deadline().toNanos(), Math.max(patience.candidate().toNanos(), 2 * stableNanos));
    }

    private void late(HostedVersion candidate) {
        if (copy == null && (turn.begun() || candidate.slowerThan(turn.patience().candidate()))) {
            turn.after(turn.patience().deadline().toNanos() - passage.elapsed(), this::timedOut);
        } else {
            arrived();
        }
    }

    /** Time that ran out in the queue says how many requests came. */
    private void timedOut() {
        if (turn.queued()) {
            arrived();
        } else {
            failed();
        }
    }

    private void outcome(Outcome outcome) {
        switch (outcome) {
            case Outcome.Answer answer ->
                done(false, answer.prediction(), answer.metrics(), true);
            case Outcome.Away away -> arrived();
            case Outcome.Busy busy -> arrived();
            case Outcome.Malformed malformed -> failed();
            case Outcome.Rejected rejected -> failed();
            case Outcome.Failed failed -> failed();
        }
    }

    private void failed() {
        done(true, Optional.empty(), RequestMetrics.NONE, true);
    }

    /** The canary was not asked for no fault of its own; who is left out would be missing in the declared split. */
    private void arrived() {
        done(false, Optional.empty(), RequestMetrics.NONE, false);
    }

    private void done(boolean failed, Optional<String> prediction, RequestMetrics metrics, boolean counts) {
        if (copy == null) {
            turn.end();
            copy = new RequestOutcome(facts.key(), facts.unit(), TrafficSplit.Cause.BUCKET, failed,
                    turn.took(), Optional.empty(), prediction,
                    facts.name(), metrics, new RequestOutcome.Part(counts, turn.waited(), route.split().canary()));
            compare();
        }
    }

    /**
     * The caller made no mistake, and got this answer, if any.
     *
     * @param version whose answer the caller got, if any
     * @param queued whether the original waited for others for most of its time
     */
    void answered(Optional<VersionId> version, Optional<AnswerSample> answer, boolean queued) {
        if (stable == null) {
            servedBy = version;
            version.ifPresent(given -> turn.replaced());
            stableQueued = queued;
            stable = answer;
            allowed = allowed(turn.patience(), passage.elapsed());
            if (copy == null) {
                observer.expected(new TrafficObserver.Expected(facts.key(), facts.unit(), facts.name(), true));
            }
            if (bothLate) {
                waitUntil(allowed);
            }
            compare();
        }
    }

    /** Before {@link #answered}: the caller gave up in the stable version's queue. */
    void left() {
        left = true;
    }

    /** The stable version has no room for the request, or refused it: the copy counts for no more than the original. */
    void turnedAway(boolean asMistake) {
        refused = asMistake;
        copy = null;
        arrived();
        answered(Optional.empty(), Optional.empty(), false);
    }

    /** The original does not count, so neither does the copy. */
    void dropped() {
        observer.dropped();
    }

    /** Whether stable failed others meanwhile, and its queue kept the original from the outage that the copy met. */
    private boolean waitedOutAnOutage() {
        return stableQueued
                && route.side(Arm.CANARY).breaker().filter(own -> own.stableTroubled(passage.receivedAt())).isPresent();
    }

    private void compare() {
        if (copy != null && stable != null) {
            boolean counts = copy.counts() && !(copy.failed() && waitedOutAnOutage());
            ModelName model = route.actual().model();
            Optional<AnswerSample> copied = copy.metrics().answer();
            Optional<Boolean> alike = stable.flatMap(original -> copied.map(other -> original.agrees(other,
                    shared.parts.observer().agreement(model).orElse(Agreement.USUAL))));
            Map<String, Double> values = new HashMap<>(copy.metrics().values());
            alike.ifPresent(same -> values.put(MetricNames.AGREEMENT, same ? 1.0 : 0.0));
            observer.answered(
                    new RequestOutcome(copy.requestId(), copy.unit(), copy.cause(), copy.failed(), copy.nanos(),
                            servedBy, copy.prediction(), copy.name(), copy.metrics().with(values),
                            new RequestOutcome.Part(counts, copy.part().waited(), copy.part().share(), refused, left)));
            alike.ifPresent(same -> shared.parts.observer().mirrored(model,
                    route.split().canary().orElseThrow().rollout(), same));
        }
    }
}
