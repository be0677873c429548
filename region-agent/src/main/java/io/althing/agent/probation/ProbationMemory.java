package io.althing.agent.probation;

import io.althing.agent.port.AgentFiles;
import io.althing.codec.RecordJson;
import io.althing.registry.Probation;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.ProbationEvidence;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the evidence of each model's probation across a restart. It writes beside the agent's thread, which a disk that hangs must not keep from a rollback. */
final class ProbationMemory {
    private static final Logger LOG = LoggerFactory.getLogger(ProbationMemory.class);

    /** What a {@link ProbationEvidence} goes on from; the users are hashes in hexadecimal. */
    record Kept(RolloutId rollout, ProbationEvidence.Pairs pairs, List<String> spent) {}

    private final AgentFiles files;
    private final RecordJson json;
    private final Executor beside;
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    ProbationMemory(AgentFiles files, RecordJson json, Executor beside) {
        this.files = files;
        this.json = json;
        this.beside = beside;
    }

    ProbationEvidence recall(ModelName model, Probation probation) {
        try {
            return files.probation(model).map(bytes -> json.read(Kept.class, bytes, RecordJson.Reading.TOLERANT))
                    .filter(kept -> kept.rollout().equals(probation.rollout()))
                    .map(kept -> new ProbationEvidence(probation.margin(), kept.pairs(),
                            kept.spent().stream().map(user -> Long.parseUnsignedLong(user, 16)).toList()))
                    .orElseGet(() -> new ProbationEvidence(probation.margin()));
        } catch (IOException | RecordJson.Problem | IllegalArgumentException e) {
            LOG.warn("the stored evidence of the probation of model {} cannot be read ({}); it begins anew", model,
                    e.getMessage());
            return new ProbationEvidence(probation.margin());
        }
    }

    static Kept of(RolloutId rollout, ProbationEvidence evidence) {
        return new Kept(rollout, evidence.pairs(), evidence.spent().stream().map(Long::toHexString).toList());
    }

    /** Whether the disk has taken all that it was given. */
    boolean idle() {
        return written.isDone();
    }

    /** @param kept empty once the probation is over */
    void keep(ModelName model, Optional<Kept> kept) {
        written = written.whenCompleteAsync((_, _) -> {
            try {
                files.keepProbation(model, kept.map(own -> json.write(Kept.class, own)));
            } catch (IOException e) {
                LOG.warn("the evidence of the probation of model {} cannot be stored ({}); check the disk", model,
                        e.getMessage());
            }
        }, beside);
    }
}
