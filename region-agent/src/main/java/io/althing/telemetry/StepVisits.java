package io.althing.telemetry;

import io.althing.serving.evidence.Arm;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.feedback.Snapshot;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What holds a rollout's step up among its {@link Visits}, kept so that a restart lets no step pass. Safe for use by several threads. */
final class StepVisits {
    private static final int MANY = 1_000;
    /** So many users would have had trouble in a run that shows a change. */
    private static final int EXPECTED = 3;

    final Crossings crossings = new Crossings();
    /** Earlier checks count half once they have many users, or the canary's trouble has passed. */
    private Visits recent = Visits.NONE;
    /** Users of the canary since the last check in which one had trouble. */
    private long run;
    private Visits beforeRestart = Visits.NONE;
    private Visits.Count canaryInStep = Visits.Count.NONE;
    private Visits.Count canaryVisits = Visits.Count.NONE;
    private long valuedEarlier;
    private long valued;
    private long valuedOfStable;
    private long unvalued;

    /** A user counts in this step. */
    synchronized void met(Arm arm, boolean replaced, FeedbackJoin.Part part) {
        if (arm == Arm.STABLE) {
            valuedOfStable += part == FeedbackJoin.Part.EVIDENCE ? 1 : 0;
            return;
        }
        valued += part == FeedbackJoin.Part.EVIDENCE ? 1 : 0;
        unvalued += part == FeedbackJoin.Part.RESUMED ? 1 : 0;
        canaryInStep = canaryInStep.plus(new Visits.Count(1, 0, replaced ? 1 : 0, 0));
    }

    /** Takes in those who came since the last check. The first check after a restart also has those who came shortly before it. */
    synchronized Visits check(Visits.Count stable, Visits.Count canary) {
        canaryVisits = canaryVisits.plus(canary);
        var check = new Visits(stable.plus(beforeRestart.stable()), canary.plus(beforeRestart.canary()), canaryInStep,
                canaryVisits,
                Optional.of(new Visits.Unvalued(unvalued, Math.min(valued, valuedOfStable)))
                        .filter(most -> unvalued > valuedEarlier + valued),
                crossings.count(),
                Optional.of(new Visits(stable, canary)).filter(latest -> !beforeRestart.equals(Visits.NONE)));
        beforeRestart = Visits.NONE;
        run = troubled(check.canary()) > 0 ? 0 : run + check.canary().arrivals();
        long arrivals = recent.canary().arrivals();
        long troubled = troubled(recent.canary());
        boolean fades = troubled == 0 || arrivals >= MANY || run * troubled >= EXPECTED * arrivals;
        recent = new Visits((fades ? half(recent.stable()) : recent.stable()).plus(check.stable()),
                (fades ? half(recent.canary()) : recent.canary()).plus(check.canary()));
        return check;
    }

    private static long troubled(Visits.Count count) {
        return count.unanswered() + count.replaced();
    }

    private static Visits.Count half(Visits.Count count) {
        return new Visits.Count(count.arrivals() / 2, count.unanswered() / 2, count.replaced() / 2,
                count.excused() / 2);
    }

    /** Replaced answers hold up their own step only. */
    synchronized void newStep() {
        canaryInStep = Visits.Count.NONE;
        canaryVisits = Visits.Count.NONE;
        valuedEarlier += valued;
        valued = 0;
        valuedOfStable = 0;
        unvalued = 0;
        crossings.newStep();
        recent = unreplaced(recent);
        beforeRestart = unreplaced(beforeRestart);
    }

    private static Visits unreplaced(Visits visits) {
        Visits.Count canary = visits.canary();
        return new Visits(visits.stable(),
                new Visits.Count(canary.arrivals(), canary.unanswered(), 0, canary.excused()));
    }

    synchronized void save(DataOutput out) throws IOException {
        for (Visits.Count count : List.of(recent.stable(), recent.canary(), canaryInStep)) {
            write(count, out);
        }
    }

    synchronized void resume(DataInput in) throws IOException {
        beforeRestart = new Visits(read(in), read(in));
        canaryInStep = canaryInStep.plus(read(in));
        // stands if the snapshot ends before the visits of the whole step
        canaryVisits = beforeRestart.canary();
    }

    /** How many users are evidence for business metrics, and how many are not. */
    synchronized void saveValued(DataOutput out) throws IOException {
        for (long users : new long[]{valuedEarlier, valued, valuedOfStable, unvalued}) {
            out.writeLong(users);
        }
    }

    synchronized void resumeValued(DataInput in) throws IOException {
        valuedEarlier = in.readLong();
        valued = in.readLong();
        valuedOfStable = in.readLong();
        unvalued = in.readLong();
    }

    /** What users met who came more than once in the step. */
    synchronized void saveReturning(Snapshot to) throws IOException {
        write(canaryVisits, to.out);
        crossings.saveUsers(to);
    }

    synchronized void resumeReturning(DataInput in) throws IOException {
        canaryVisits = read(in);
        crossings.resumeUsers(in);
    }

    private static void write(Visits.Count count, DataOutput out) throws IOException {
        out.writeLong(count.arrivals());
        out.writeLong(count.unanswered());
        out.writeLong(count.replaced());
        out.writeLong(count.excused());
    }

    private static Visits.Count read(DataInput in) throws IOException {
        return new Visits.Count(in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }
}
