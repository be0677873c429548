package io.althing.answer;

import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The main fields of an agent's status page, which its node passes on as it came.
 *
 * @param name with {@code role} only if the region has several agents
 */
public record AgentPage(Region region, Instant at, Optional<String> name, Optional<String> role,
        Optional<String> publicKey, Journal journal, List<Serving> serving, List<VersionRef> loading,
        List<Analysis> analyses,
        List<String> policyFaults, List<String> troubles, Optional<List<Split>> splits) {
    public static final Comparator<AgentPage> LEADER_FIRST = Comparator
            .comparing(agent -> !agent.role.equals(Optional.of("leader")));

    /** @param waiting acts that the registry has not taken in */
    public record Journal(int waiting) {}

    public record Serving(ModelName model, Optional<VersionId> stable, BigDecimal requestsPerSecond) {}

    /** @param state written, accepted or seen */
    public record Split(ModelName model, String router, String state, Optional<String> awaited, List<Repair> repairs) {}

    public record Repair(Instant at, String found) {}

    public record Analysis(RolloutId rollout, String reason, Optional<String> figures) {}
}
