package io.althing.registry;

import io.althing.registry.policy.Finding;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Told;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A region's part in a rollout. Its {@link Phase} is its state: it goes from waiting through steps of a canary and a monitoring to promoted, and may skip
 * those between. From any of them it may be rolled back, which is final.
 *
 * @param previous what the region serves to those who do not get the rollout's version, or served when it left the rollout
 * @param step index into the policy's steps of the active weight; -1 before the first
 * @param weightBasisPoints target share of traffic
 * @param stepSince agreed time at which the step was entered, milliseconds
 * @param passed the highest step the region's agent reported as passed; -1 before the first
 * @param lifted the highest step whose untimed pause a person passed; -1 before the first
 * @param outside the highest step after which a person lets the region go on outside its windows; -2 before the first
 * @param outsideUntil until when that holds, so that the person's word is for one closed window; empty if for any
 * @param promotable whether the region may give the version all traffic: its evidence suffices, or its policy or a person lets it go without
 * @param lastCheck the highest check the region reported
 * @param policy which of the region's policies it goes by: 0 is the one for all models, others are its {@code forModels} from 1
 * @param validated whether the version has shown what the policy requires before any traffic
 * @param findings what the region's agent found out, each once
 * @param slow whether a signal has doubled the pauses
 * @param gradual whether the version leaves the region in steps
 * @param cause why the region left the rollout
 * @param revision log index of the last change
 */
public record RegionRollout(RolloutId rollout, Region region, Phase phase, Optional<VersionId> previous, int step,
        int weightBasisPoints, long stepSince, int passed, int lifted, int outside, Optional<Instant> outsideUntil,
        boolean promotable, long lastCheck,
        int policy, boolean validated, List<Finding> findings, boolean slow, boolean gradual, Recovery recovery,
        @Told Cause cause, long revision) {
    public RegionRollout {
        findings = List.copyOf(findings);
    }

    /** Where the rollout stands in the region. */
    public enum Phase {
        WAITING, CANARY,
        /** The version has all traffic but the holdback, and may still fail. */
        MONITORING, PROMOTED, ROLLED_BACK;

        /** As people write it. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** What became of the region's users after going back. */
    public enum Recovery {
        NONE, WATCHING, RECOVERED, NOT_RECOVERED,
        /** A stop or the next rollout ended the watch. */
        UNKNOWN
    }

    /** A region that has not begun. */
    public static RegionRollout waiting(RolloutId rollout, Region region, Optional<VersionId> previous, int policy,
            long index) {
        return new RegionRollout(rollout, region, Phase.WAITING, previous, -1, 0, 0, -1, -1, -2, Optional.empty(),
                false, 0, policy,
                false, List.of(), false, false, Recovery.NONE, new Cause.Waiting(), index);
    }

    /** Its cause in words. */
    public String why() {
        return Sentences.of(cause);
    }

    /** Whether the region has nothing to compare the version with: it serves none of the model, or this very version. */
    public boolean unjudged(VersionId version) {
        return previous.filter(p -> !p.equals(version)).isEmpty();
    }

    /** Whether the rollout's abort found the version here from an earlier rollout, and so changed nothing. */
    public boolean keptDespiteAbort(Rollout of) {
        return of.state() == Rollout.State.ABORTED && revision == of.revision()
                && previous.equals(Optional.of(of.version()));
    }

    /** Whether the region still has steps to take. */
    public boolean open() {
        return phase == Phase.WAITING || phase == Phase.CANARY;
    }

    /** Whether the region serves the version to anybody, or is meant to. */
    public boolean serves() {
        return phase == Phase.CANARY || full();
    }

    /** Whether the version has traffic and is still compared with the one before. */
    public boolean compares() {
        return phase == Phase.CANARY || phase == Phase.MONITORING;
    }

    /** Whether the version has all traffic, or all but the holdback. */
    public boolean full() {
        return phase == Phase.MONITORING || phase == Phase.PROMOTED;
    }

    /** Whether only the registry's gates stand between the region and its next step. */
    public boolean stepPassed() {
        return phase == Phase.CANARY && passed >= step;
    }

    /** Whether the region may be promoted although its analysis once ran out of time. */
    public boolean excused() {
        return promotable && (findings.contains(Finding.INCONCLUSIVE) || findings.contains(Finding.NO_DATA));
    }

    /** Whether a person lets the region take its next step then, although a window is closed. */
    public boolean mayPass(Instant at) {
        return outside >= step && outsideUntil.filter(end -> !at.isBefore(end)).isEmpty();
    }

    public RegionRollout because(Cause other) {
        return new RegionRollout(rollout, region, phase, previous, step, weightBasisPoints, stepSince, passed, lifted,
                outside, outsideUntil, promotable, lastCheck, policy, validated, findings, slow, gradual, recovery,
                other, revision);
    }

    /** Whether the region has taken a step, whatever became of it. */
    public boolean begun() {
        return step >= 0;
    }

    /** Whether the version was the region's stable one before the rollout. */
    public boolean had(VersionId version) {
        return previous.equals(Optional.of(version));
    }

    public boolean waiting() {
        return phase == Phase.WAITING;
    }

    public boolean monitoring() {
        return phase == Phase.MONITORING;
    }

    public boolean left() {
        return phase == Phase.ROLLED_BACK;
    }

    /** Whether the region has left the version for harm, and has yet to tell whether its users have recovered. */
    public boolean watching() {
        return recovery == Recovery.WATCHING;
    }

}
