package io.althing.serving.route;

import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.LongSet;
import io.althing.serving.evidence.ProbationEvidence;
import java.util.function.Function;

/** A version on probation, as the gateway and the agent share it: one tells of its requests, the other reads the evidence. Safe for use by several threads. */
public final class OnProbation {
    private final VersionId version;
    private final ProbationEvidence evidence;
    private volatile VersionId previous;
    /** Spares the requests of a version that answers the lock. */
    private volatile boolean draws;
    private volatile long rescued;
    private volatile Runnable firstRescue = () -> {};

    /**
     * A request that is under way.
     *
     * @param drawn whether its result must be that of both versions
     */
    public record Request(OnProbation of, long user, boolean drawn) {
        /** The same request, no longer drawn, since it cannot be asked of both versions. */
        public Request withdrawn() {
            ends(ProbationEvidence.Result.NONE);
            return new Request(of, user, false);
        }

        /** To be called once. */
        public void ends(ProbationEvidence.Result result) {
            if (drawn || result == ProbationEvidence.Result.RESCUED) {
                of.ends(this, result);
            }
        }
    }

    public OnProbation(VersionId version, VersionId previous, ProbationEvidence evidence) {
        this.version = version;
        this.previous = previous;
        this.evidence = evidence;
    }

    public VersionId version() {
        return version;
    }

    /** The version that answers what this one fails. */
    public VersionId previous() {
        return previous;
    }

    /** The way back changes if its version is quarantined. */
    public void fallsBackTo(VersionId other) {
        previous = other;
    }

    /** The version is asked for this user. */
    public Request begins(String unit, long nanos) {
        long user = LongSet.hash(unit);
        return new Request(this, user, draws && draw(user, nanos));
    }

    private synchronized boolean draw(long user, long nanos) {
        boolean drawn = evidence.begins(user, nanos);
        draws = evidence.draws();
        return drawn;
    }

    private synchronized void ends(Request request, ProbationEvidence.Result result) {
        evidence.ends(request.user(), request.drawn(), result);
        draws = evidence.draws();
        if (result == ProbationEvidence.Result.RESCUED) {
            rescued += 1;
            if (rescued == 1) {
                firstRescue.run();
            }
        }
    }

    /** Nothing is drawn before the first failed request that the previous version answers, so the evidence stays as it is until this is called, on any thread. */
    public void onFirstRescue(Runnable then) {
        firstRescue = then;
    }

    /** How many failed requests the previous version has answered since the agent started. */
    public long rescued() {
        return rescued;
    }

    /** Reads the evidence while no request changes it. */
    public synchronized <T> T read(Function<ProbationEvidence, T> reader) {
        return reader.apply(evidence);
    }
}
