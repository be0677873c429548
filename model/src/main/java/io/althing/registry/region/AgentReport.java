package io.althing.registry.region;

import io.althing.registry.values.AddedLater;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * What one of a region's named agents tells the others.
 *
 * @param journal the id of its journal, which tells two agents of one name apart
 * @param policy the digest of its policy file; empty while it has no good one
 * @param serves the targets that it serves and that the region has not confirmed
 * @param doubts the rollouts that must pass no step by its analyses
 * @param rolledBack the rollouts whose canary it rolled back while the target still has it
 * @param unused whether it analyses canaries and no user has come
 * @param address the base at which the others read what its gateway observes
 */
public record AgentReport(@MaxSize(64) String name, @MaxSize(64) String journal, Optional<Sha256> policy,
        @MaxSize(MOST) List<Target> serves,
        @MaxSize(MOST) List<RolloutId> doubts, @MaxSize(MOST) List<RolloutId> rolledBack, boolean unused,
        @AddedLater @MaxSize(256) Optional<String> address) {
    /** The longest that each list may be. */
    public static final int MOST = 200;

    public AgentReport {
        serves = List.copyOf(serves);
        doubts = List.copyOf(doubts);
        rolledBack = List.copyOf(rolledBack);
    }

    /** Of an agent that names no address. */
    public AgentReport(String name, String journal, Optional<Sha256> policy, List<Target> serves,
            List<RolloutId> doubts, List<RolloutId> rolledBack, boolean unused) {
        this(name, journal, policy, serves, doubts, rolledBack, unused, Optional.empty());
    }

    /** A model's target, by its log index. */
    public record Target(ModelName model, long index) {}

    /** Whether it is of this agent. */
    public boolean of(String agent, String itsJournal) {
        return name.equals(agent) && journal.equals(itsJournal);
    }
}
