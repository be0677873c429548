package io.althing.agent.analysis;

import io.althing.agent.blocker.LabelTrust;
import io.althing.canary.CheckCounts;
import io.althing.earlywarning.RequestWatch;
import io.althing.registry.values.Blob;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a judge must remember to go on after a restart.
 *
 * @param requests what requests looked like, a {@link RequestWatch}
 * @param counted who was counted, as {@link Observations#counted} gave it
 * @param running the step under way
 * @param at until when the analysis' time counts; earlier builds do not say
 */
public record AnalysisMemory(int schema, RolloutId rollout, Blob analysis, List<CheckCounts> checks, long earlierChecks,
        Optional<Blob> requests, LabelTrust labels, Optional<Blob> counted, Optional<RunningStep> running,
        Optional<Instant> at) {
    public AnalysisMemory {
        checks = List.copyOf(checks);
    }
}
