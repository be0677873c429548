package io.althing.telemetry;

import io.althing.registry.CanaryShare;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.LongSet;
import io.althing.telemetry.count.UnitSample;
import io.althing.telemetry.feedback.AwaitedRequests;
import io.althing.telemetry.feedback.Snapshot;
import io.althing.telemetry.meter.Delays;
import io.althing.telemetry.meter.QuickFailures;
import io.althing.telemetry.meter.Thinning;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The units of one rollout. Routing randomises units, not requests, and a unit's requests fare alike; so each unit counts once in a step, by
 * its first request in it and on the arm of that request. One that came in an earlier step already is evidence only where its
 * {@link Placement} says so. Safe for use by several threads; bounded: once there are {@value #MOST} units, half of them are left
 * out from then on, and so again.
 */
public final class StepUnits {
    /** What a request tells. */
    enum Meeting {
        /** The first of a unit, and evidence. */
        NEW,
        /** The first of a unit in this step, which proved in an earlier one what it can prove. */
        RETURNED,
        /** A further one. */
        FURTHER,
        /** A further one of a unit whose awaited label the stored analysis lacks, as those of earlier releases do. */
        LABEL_LOST,
        /** Like {@link #LABEL_LOST}, of a unit that proves nothing new. */
        RETURN_LOST,
        /** A request of a unit that is left out. */
        LEFT_OUT
    }

    /** Whether an answered request may count. */
    enum Admission {
        /** It may. */
        AT_ONCE,
        /** It may, and its unit's arrival is counted already. */
        AFTER_ALL,
        /** Only its unit's arrival counts. */
        DELAYED,
        /** Nothing of it counts. */
        STILL_DELAYED
    }

    private static final int MOST = 1 << 20;
    /** So much of a hash is kept: enough to tell a million units apart, and little to store. */
    private static final int DROPPED_BITS = 24;
    private static final int FORMAT = 1;
    private static final long LATEST_REPORT = Duration.ofMinutes(1).toNanos();

    private final LongSet earlier = new LongSet();
    private final LongSet step = new LongSet();
    private final LongSet unlabelled = new LongSet();
    private final LongSet turnedAway = new LongSet();
    /** Those among the turned away whom their version did answer: see {@link Delays}. */
    private final LongSet delayed = new LongSet();
    /** Those whose arrival was counted while their request was under way. */
    private final LongSet early = new LongSet();
    private final Placement placement = new Placement();
    private final Delays delays = new Delays();
    private final HeadStart headStart = new HeadStart();
    /** Of requests that name no unit. */
    final Thinning unnamed = new Thinning();
    final QuickFailures quick = new QuickFailures();
    final StepVisits visits = new StepVisits();
    final DatedReports dated = new DatedReports();
    private UnitSample sample = UnitSample.ALL;
    /** Where somebody else splits the traffic, requests that came before this time count for nothing. */
    private OptionalLong countsFrom = OptionalLong.empty();

    private static long id(String unit) {
        return Math.max(1, LongSet.hash(unit) >>> DROPPED_BITS);
    }

    private boolean sampled(long id) {
        return sample.has(id << DROPPED_BITS);
    }

    synchronized Meeting meet(String unit) {
        long id = id(unit);
        if (!sampled(id)) {
            return Meeting.LEFT_OUT;
        }
        if (step.contains(id)) {
            if (!unlabelled.remove(id)) {
                return Meeting.FURTHER;
            }
            return proves(id, unit) ? Meeting.LABEL_LOST : Meeting.RETURN_LOST;
        }
        step.add(id);
        if (step.size() >= MOST) {
            halve();
        }
        return proves(id, unit) ? Meeting.NEW : Meeting.RETURNED;
    }

    private boolean proves(long id, String unit) {
        return !earlier.contains(id) || placement.anew(unit);
    }

    /** Whether a unit of an earlier step is known to be evidence in this one's comparison of two versions, if it comes back. */
    synchronized boolean drawnAnew(String unit) {
        return placement.share().isPresent() && placement.anew(unit);
    }

    /**
     * A unit's request was turned away; whether it is the first of a unit that would be evidence.
     *
     * @param answered whether its caller had an answer all the same
     */
    synchronized boolean turnedAway(String unit, Arm arm, boolean answered) {
        boolean arrives = arrives(unit);
        placement.share().ifPresent(share -> {
            if (arrives) {
                delays.turnedAway(arm, odds(share));
                headStart.waits(arm, odds(share), answered);
            }
            if (answered && waits(unit)) {
                headStart.answered(arm, odds(share));
            }
        });
        return arrives;
    }

    private static double odds(double share) {
        return (1 - share) / share;
    }

    private boolean awaited(long id, String unit) {
        return sampled(id) && !step.contains(id) && !turnedAway.contains(id) && proves(id, unit);
    }

    private boolean arrives(String unit) {
        long id = id(unit);
        boolean arrives = awaited(id, unit);
        if (arrives) {
            turnedAway.add(id);
        }
        if (turnedAway.size() >= MOST) {
            halve();
        }
        return arrives;
    }

    /** A unit's request is under way; whether its arrival is to be counted now. */
    synchronized boolean arrivesEarly(String unit) {
        long id = id(unit);
        if (early.contains(id) || early.size() >= MOST || !awaited(id, unit)) {
            return false;
        }
        early.add(id);
        return true;
    }

    /** A unit's request has ended; whether it is an arrival that {@link #arrivesEarly} has had counted. True once only. */
    synchronized boolean arrivedEarly(String unit) {
        return early.size() > 0 && early.remove(id(unit)) && awaited(id(unit), unit);
    }

    /** Whether the unit has arrived in this step and is not counted yet. */
    synchronized boolean waits(String unit) {
        return turnedAway.contains(id(unit));
    }

    /** Whether it waits while the canary's users have a {@link HeadStart}. */
    synchronized boolean waitsUnevenly(String unit) {
        return headStart.matters() && waits(unit);
    }

    /** A unit's request is answered; says whether it may be met. */
    synchronized Admission admit(String unit, Arm arm) {
        long id = id(unit);
        OptionalDouble share = placement.share();
        if (turnedAway.contains(id)) {
            if (!delayed.contains(id)) {
                share.ifPresent(known -> delays.answeredAfterAll(arm, odds(known)));
            } else if (share.isPresent() && !delays.admits(arm, odds(share.getAsDouble()))) {
                return Admission.STILL_DELAYED;
            }
            delayed.remove(id);
            turnedAway.remove(id);
            return Admission.AFTER_ALL;
        }
        if (share.isPresent() && awaited(id, unit) && delays.delays(arm, odds(share.getAsDouble()))) {
            delayed.add(id);
            arrives(unit);
            headStart.waits(arm, odds(share.getAsDouble()), true);
            headStart.answered(arm, odds(share.getAsDouble()));
            return Admission.DELAYED;
        }
        return Admission.AT_ONCE;
    }

    private void halve() {
        sample = sample.half();
        turnedAway.retain(this::sampled);
        delayed.retain(this::sampled);
        step.retain(this::sampled);
        earlier.retain(this::sampled);
    }

    /**
     * The traffic is split like this from now on; says whether that is news. What users do who had only stable's answers says nothing of the canary,
     * so after mirrored steps all are evidence anew.
     */
    synchronized boolean split(CanaryShare share) {
        if (placement.goesLive(share)) {
            earlier.clear();
            clearStep();
        }
        return placement.split(share);
    }

    /** Whether the traffic is split like this now, as far as is known. */
    synchronized boolean under(CanaryShare share) {
        return placement.under(share);
    }

    /** Before {@link #newStep}. If a step before had units, its reports may still come, until {@link #checked}. */
    synchronized void begins(long now) {
        countsFrom = OptionalLong.of(earlier.size() + step.size() > 0 ? now + LATEST_REPORT : now);
    }

    /** What was reported until now is lost, so later reports of that time would stand alone. */
    synchronized void resumes(long now) {
        countsFrom = OptionalLong.of(now);
    }

    /** Whether a step has begun or was resumed. Else the units are of late reports, and no analysis will have them forgotten. */
    synchronized boolean analysed() {
        return countsFrom.isPresent();
    }

    synchronized void checked(long now) {
        if (countsFrom.isPresent() && now - countsFrom.getAsLong() < 0) {
            countsFrom = OptionalLong.of(now);
        }
    }

    /**
     * Whether a report may be of the step before, where somebody else splits the traffic. One check would then have users of two weights, and a fault of both
     * versions would count against the one that had the larger share at that time. Only the time decides, for both arms alike.
     *
     * @param came when its request came, if it says so; else when it arrived
     */
    synchronized boolean mayBeOfStepBefore(long came) {
        return !placement.known() && countsFrom.isPresent() && came - countsFrom.getAsLong() < 0;
    }

    /** From now on every unit counts anew. */
    synchronized void newStep() {
        placement.newStep();
        step.forEach(earlier::add);
        if (headStart.matters()) {
            turnedAway.forEach(earlier::add);
        }
        clearStep();
        while (earlier.size() >= MOST) {
            halve();
        }
    }

    private void clearStep() {
        Stream.of(step, unlabelled, turnedAway, delayed, early).forEach(LongSet::clear);
        headStart.begin(0);
        delays.clear();
        dated.clear();
        visits.newStep();
    }

    /** The share of the units that is looked at. */
    synchronized double share() {
        return sample.share();
    }

    public synchronized Snapshot snapshot(AwaitedRequests awaited) {
        var snapshot = new Snapshot(awaited);
        DataOutput out = snapshot.out;
        try {
            out.writeByte(FORMAT);
            out.writeByte(sample.halvings());
            placement.save(out);
            Stream.of(earlier, step, unlabelled).forEach(snapshot::add);
            out.writeBoolean(placement.mirrored());
            Stream.of(turnedAway, delayed).forEach(snapshot::add);
            visits.save(out);
            visits.crossings.save(out);
            visits.saveValued(out);
            visits.saveReturning(snapshot);
            out.writeInt(placement.weight());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return snapshot;
    }

    /**
     * Goes on from a snapshot; units met since the start are forgotten. One of a mirrored step says nothing once the canary is live. Those of earlier
     * builds end after the lost labels, the delayed units, the visits, the crossings, the valued users or the returning ones.
     *
     * @throws IllegalArgumentException if the bytes are not one
     */
    synchronized void resume(byte[] snapshot) {
        try (var in = new DataInputStream(new ByteArrayInputStream(snapshot))) {
            if (in.readByte() != FORMAT) {
                throw new IllegalArgumentException("the snapshot of who was counted has an unknown format");
            }
            var stored = new StepUnits();
            sample = new UnitSample(in.readByte());
            stored.placement.load(in);
            for (LongSet set : List.of(stored.earlier, stored.step, stored.unlabelled)) {
                set.load(in);
            }
            boolean mirrored = false;
            if (in.available() > 0) {
                mirrored = in.readBoolean();
                stored.turnedAway.load(in);
                stored.delayed.load(in);
            }
            clearStep();
            if (!mirrored || !placement.live()) {
                placement.resume(stored.placement, mirrored);
                stored.earlier.forEach(earlier::add);
                stored.step.forEach(step::add);
                stored.unlabelled.forEach(unlabelled::add);
                stored.turnedAway.forEach(turnedAway::add);
                stored.delayed.forEach(delayed::add);
                headStart.begin(turnedAway.size());
                if (in.available() > 0) {
                    visits.resume(in);
                }
                if (in.available() > 0) {
                    visits.crossings.resume(in);
                }
                if (in.available() > 0) {
                    visits.resumeValued(in);
                }
                if (in.available() > 0) {
                    visits.resumeReturning(in);
                }
                if (in.available() > 0) {
                    placement.was(in.readInt());
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("the snapshot of who was counted is damaged", e);
        }
    }
}
