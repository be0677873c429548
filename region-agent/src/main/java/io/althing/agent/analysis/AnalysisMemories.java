package io.althing.agent.analysis;

import io.althing.agent.port.AgentFiles;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the analyses' memories beside the agent's thread, which a disk that hangs must not keep from a rollback. */
final class AnalysisMemories {
    private static final Logger LOG = LoggerFactory.getLogger(AnalysisMemories.class);

    private final AgentFiles files;
    private final Executor beside;
    /** The newest of each rollout that is not written yet; empty if it is to be deleted. */
    private final Map<RolloutId, Optional<Supplier<byte[]>>> unwritten = new ConcurrentHashMap<>();

    AnalysisMemories(AgentFiles files, Executor beside) {
        this.files = files;
        this.beside = beside;
    }

    void keep(RolloutId rollout, Supplier<byte[]> memory) {
        replace(rollout, Optional.of(memory));
    }

    void forget(RolloutId rollout) {
        replace(rollout, Optional.empty());
    }

    /** Writes what is left in this thread. */
    synchronized void flush() {
        List.copyOf(unwritten.keySet()).forEach(this::write);
    }

    private void replace(RolloutId rollout, Optional<Supplier<byte[]>> memory) {
        if (unwritten.put(rollout, memory) == null) {
            beside.execute(() -> write(rollout));
        }
    }

    private synchronized void write(RolloutId rollout) {
        if (!unwritten.containsKey(rollout)) {
            return;
        }
        Optional<Supplier<byte[]>> memory = Optional.ofNullable(unwritten.remove(rollout)).flatMap(newest -> newest);
        try {
            if (memory.isPresent()) {
                files.keepAnalysis(rollout, memory.get());
            } else {
                files.forgetAnalysis(rollout);
            }
        } catch (IOException e) {
            LOG.warn(memory.isPresent()
                    ? "the analysis of rollout {} cannot be stored ({}); after a restart it would start again"
                    : "the stored analysis of rollout {} cannot be deleted ({}); delete it by hand",
                    rollout, e.getMessage());
        }
    }
}
