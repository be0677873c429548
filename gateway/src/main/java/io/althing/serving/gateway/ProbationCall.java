package io.althing.serving.gateway;

import io.althing.serving.evidence.ProbationEvidence.Result;
import io.althing.serving.hosting.Admission;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.hosting.Outcome;
import io.althing.serving.rest.BodyLease;
import io.althing.serving.route.OnProbation;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells a probation of one request. If a repeatable request is drawn and the version answers it, the previous version gets a copy, for which nobody waits and which counts
 * for nothing else. On the request's event loop.
 */
final class ProbationCall {
    private final Passage passage;
    private final BodyLease lease;
    private final OnProbation.Request request;
    private final HostedVersion hosted;
    private final Optional<HostedVersion> previous;
    /** Who gets the copy; present if the request is drawn and may run twice. */
    private final Optional<HostedVersion> copyTo;

    /** The copy's room is taken before the result is known: if only answered requests could lack it, the failed ones would seem more than they are. */
    ProbationCall(Passage passage, OnProbation version, HostedVersion hosted, Optional<HostedVersion> previous) {
        this.passage = passage;
        this.lease = passage.lease();
        this.hosted = hosted;
        this.previous = previous;
        OnProbation.Request begun = version.begins(passage.facts().unit(), passage.now());
        boolean copied = begun.drawn() && passage.call().repeatable();
        this.copyTo = previous.filter(_ -> copied && lease.holdForCopy());
        this.request = copied && copyTo.isEmpty() ? begun.withdrawn() : begun;
    }

    /** Whether it is the version's own fault if it has no room or time for the request. */
    boolean tooSlow() {
        return previous.filter(other -> !hosted.loading() && hosted.behind(other, passage.patience(hosted).deadline()))
                .isPresent();
    }

    /** What the caller got; to be called once. */
    void ends(Result result) {
        if (copyTo.isPresent() && result == Result.ANSWERED) {
            copy(copyTo.get());
        } else {
            copyTo.ifPresent(_ -> lease.releaseCopy());
            tell(result);
        }
    }

    /** The version has failed, and nobody could step in. The previous one is taken to answer what it is not asked. */
    void brokeOff() {
        ends(Result.RESCUED);
    }

    private void copy(HostedVersion to) {
        Duration deadline = passage.patience(to).deadline();
        var turn = new Turn(new Turn.Question(to, false, 0, 0), passage, lease::releaseCopy,
                (_, outcome) -> tell(result(outcome)));
        Admission admission = turn.ask(deadline);
        if (admission == Admission.TAKEN) {
            turn.endAfter(deadline.toNanos(), () -> tell(turn.queued() ? Result.NONE : Result.ANSWERED_ALONE));
        } else {
            tell(admission == Admission.STUCK ? Result.ANSWERED_ALONE : Result.NONE);
        }
    }

    /** The previous version fails by what the new one would fail by. */
    private static Result result(Outcome copied) {
        return switch (copied) {
            case Outcome.Answer _ -> Result.ANSWERED;
            case Outcome.Failed _,Outcome.Rejected _ -> Result.ANSWERED_ALONE;
            case Outcome.Away _,Outcome.Busy _,Outcome.Malformed _ -> Result.NONE;
        };
    }

    private void tell(Result result) {
        request.ends(result);
    }
}
