package io.althing.agent.plan;

import io.althing.registry.RegionEvidence;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.util.Map;

/**
 * What a region's analysis of a canary knows at a moment.
 *
 * @param step the policy step being judged
 * @param weightBasisPoints the weight under which it is
 * @param since monotonic nanoseconds at which this step became active
 * @param evidence as of the last closed check; check 0 before the first
 * @param words the verdict's reason
 * @param stepCanary units of the canary in this step
 * @param stepStable units of stable in this step
 * @param minor whether the failure is one of a minor metric
 * @param figures what each metric shows, for people
 * @param chosen the weight the canary should have, where the agent chooses it; else that of the step
 * @param signals what else hints at harm, and why
 * @param signalsDue whether the signals have yet to be worked out for the check that made the step look as it does
 * @param early what the last verdict would be if the policy gave the analysis more time, and {@code earlyWords} why
 * @param lasted how long the analysis of the rollout had taken at its last check
 * @param stepLasted how much of the analysis' time this step has had since the agent started
 * @param watchedEarlier how much of the step's pause was over at {@code since}, by what the agent saw before it restarted; less the time whose numbers are missing
 * @param unseen for how much of {@code stepLasted} one of the versions had been without users at the last check
 * @param visitors whether any user came since the agent started, even one who could not be counted
 * @param bypassed whether this step has had checks, and no user of the agent in them, whatever a metrics server has counted
 */
public record AnalysisState(ModelName model, RolloutId rollout, int step, int weightBasisPoints, long since,
        RegionEvidence evidence, AnalysisResult result, String words, long stepCanary, long stepStable,
        boolean minor, String figures, int chosen, Map<io.althing.registry.policy.Finding, String> signals,
        boolean signalsDue,
        AnalysisResult early, String earlyWords, Duration lasted, Duration stepLasted, Duration watchedEarlier,
        Duration unseen,
        Visitors visitors, boolean bypassed, Health health, Waiting waiting) {
    /** Characters; an audit entry repeats a region's reason several times. */
    private static final int LONGEST_BASIS = 1_000;

    /** A state that holds only what its checks say. */
    public AnalysisState(ModelName model, RolloutId rollout, int step, int weightBasisPoints, long since,
            RegionEvidence evidence, AnalysisResult result, String words, long stepCanary, long stepStable) {
        this(model, rollout, step, weightBasisPoints, since, evidence, result, words, stepCanary, stepStable, false,
                "", weightBasisPoints, Map.of(), false, result, words, Duration.ZERO, Duration.ZERO, Duration.ZERO,
                Duration.ZERO, Visitors.UNKNOWN, false, Health.UNKNOWN, Waiting.NONE);
    }

    /** Whether any metric has evidence of a user, in whichever step. */
    boolean counted() {
        return counted(evidence);
    }

    static boolean counted(RegionEvidence evidence) {
        return evidence.metrics().stream().anyMatch(metric -> metric.stable().trials() + metric.canary().trials() > 0);
    }

    /** Whether the step is empty, and the agent knows that nobody came to it who could have been counted. */
    public boolean idle() {
        return visitors == Visitors.NONE && stepCanary + stepStable == 0;
    }

    /** Whether a metric that looks worse than allowed holds the step. One without values holds this agent alone: another may have them. */
    boolean looksWorse() {
        return early == AnalysisResult.DOUBTFUL && waiting.doubtful();
    }

    /** {@link #stepLasted}, with the time for which the step has waited for the first user of a version. */
    public Duration stepAge() {
        return stepLasted.plus(waiting.forUsers());
    }

    /** The reason and as many figures as fit, for the audit log: the agent forgets an analysis when its rollout ends. */
    String basis() {
        String whole = figures.isEmpty() ? words : words + "; " + figures;
        return whole.length() <= LONGEST_BASIS
                ? whole
                : whole.substring(0, Math.max(words.length(), whole.lastIndexOf("; ", LONGEST_BASIS)));
    }

    /** For people: the analysis knows only its own clock, and the registry whether that counts. */
    public AnalysisState shown(RegionView view) {
        return view.rollouts().stream()
                .anyMatch(part -> part.rollout().id().equals(rollout) && AnalysisPlan.hasTime(part, this))
                        ? extended(earlyWords)
                        : this;
    }

    /** A copy with more time. */
    AnalysisState extended() {
        return extended(words);
    }

    private AnalysisState extended(String reason) {
        return new AnalysisState(model, rollout, step, weightBasisPoints, since, evidence, early, reason, stepCanary,
                stepStable, minor, figures, chosen, signals, signalsDue, early, earlyWords, lasted, stepLasted,
                watchedEarlier,
                unseen, visitors, bypassed, health, waiting);
    }

    /**
     * What happened while the step waited: with its pass, for a person's answer, or for users.
     *
     * @param passedUntil how much of {@code stepLasted} was over when the step last had its pass
     * @param blocked whether the step could not pass now, for another cause than missing numbers
     * @param doubtful whether a metric that looks worse than allowed would hold the step up, even if nothing else did
     * @param worsened whether the canary is worse than at an earlier time of this wait
     * @param forUsers how long the step has waited for the first user of a version, which is no part of {@code stepLasted}
     * @param awaitsFirstUser whether that user has yet to come; the step's counts may be of labels of the step before
     */
    public record Waiting(Duration passedUntil, boolean blocked, boolean doubtful, boolean worsened,
            Duration forUsers, boolean awaitsFirstUser) {
        public static final Waiting NONE = new Waiting(Duration.ZERO, false, false, false, Duration.ZERO, false);
    }

    /** Only an agent whose gateway splits the traffic knows that there were none. */
    public enum Visitors {
        SOME, NONE, UNKNOWN
    }

    /** Whether the canary fails for too many of its latest users, new or not. A later value outweighs an earlier one. */
    public enum Health {
        /** It has had too few users since the agent started, or since a check in which it answered nobody. */
        UNKNOWN, ANSWERS,
        /** It answered none of a check's users, and has failed for most in each check since. It may be blameless, as while its server restarts. */
        SILENT,
        /** Later users have yet to confirm its breakdown. */
        SUSPECTED, BROKEN_DOWN
    }

    /** What the last verdict was. */
    public enum AnalysisResult {
        NONE, ROLLBACK, PROMOTE, CONTINUE, INCONCLUSIVE, INVALID, NO_DATA,
        /** No harm in what could be had, which was not all: nothing goes forward by it. */
        PARTIAL,
        /** A metric is worse than allowed all over its interval, and the evidence does not suffice yet, or it has no values: nothing goes forward. */
        DOUBTFUL;

        /** Whether a step may pass by it. */
        public boolean sound() {
            return switch (this) {
                case PROMOTE, CONTINUE, INCONCLUSIVE, NO_DATA -> true;
                case ROLLBACK, INVALID, NONE, PARTIAL, DOUBTFUL -> false;
            };
        }
    }
}
