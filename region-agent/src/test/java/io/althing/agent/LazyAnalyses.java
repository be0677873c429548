package io.althing.agent;

import io.althing.agent.port.AgentFiles;
import io.althing.policy.PolicyFile;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An agent's files, but an analysis is packed only when a restart reads it. A story has thousands of checks, and packing and syncing each would
 * take half its time. Nor is git started for each policy file.
 */
record LazyAnalyses(AgentFiles disk, Map<RolloutId, Supplier<byte[]>> analyses) implements AgentFiles {
    @Override
    public Optional<byte[]> analysis(RolloutId rollout) {
        return Optional.ofNullable(analyses.get(rollout)).map(Supplier::get);
    }

    @Override
    public void keepAnalysis(RolloutId rollout, Supplier<byte[]> memory) {
        analyses.put(rollout, memory);
    }

    @Override
    public void forgetAnalysis(RolloutId rollout) {
        analyses.remove(rollout);
    }

    @Override
    public String policyName() {
        return disk.policyName();
    }

    @Override
    public PolicyFile.Result policy() {
        return disk.policy();
    }

    @Override
    public Optional<Instant> policyWritten() {
        return disk.policyWritten();
    }

    @Override
    public Optional<byte[]> probation(ModelName model) throws IOException {
        return disk.probation(model);
    }

    @Override
    public void keepProbation(ModelName model, Optional<byte[]> evidence) throws IOException {
        disk.keepProbation(model, evidence);
    }

    @Override
    public void keepTrace(RolloutId rollout, byte[] trace) throws IOException {
        disk.keepTrace(rollout, trace);
    }

    @Override
    public List<byte[]> traces() throws IOException {
        return disk.traces();
    }
}
