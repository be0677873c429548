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
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** What a region waits for while its agent lists the version under {@code loading}. */
    public static String loadingWords(Region region, VersionId version) {
        return region + " is loading " + version;
    }

    /** @param waiting acts that the registry has not taken in */
    public record Journal(int waiting) {}

    public record Serving(ModelName model, Optional<VersionId> stable, BigDecimal requestsPerSecond) {}

    /** @param state written, accepted or seen */
    public record Split(ModelName model, String router, String state, Optional<String> awaited, List<Repair> repairs) {
        private static final int LISTED = 3;

        public String words() {
            Optional<Repair> last = repairs.stream().reduce((_, later) -> later);
            return "the split of " + model + " at " + router + " is " + state + awaited.map(": "::concat).orElse("")
                    + last.map(repair -> "; repaired at " + repair.at() + ", when " + repair.found()).orElse("");
        }

        /** A line for each of a few splits. Of many, the count of each state, and a line for a few that the router has not accepted or that were repaired. */
        public static List<String> words(List<Split> splits) {
            if (splits.size() <= LISTED) {
                return splits.stream().map(Split::words).toList();
            }
            Stream<String> counts = splits.stream()
                    .collect(Collectors.groupingBy(split -> split.state + " at " + split.router, TreeMap::new,
                            Collectors.counting()))
                    .entrySet().stream()
                    .map(alike -> alike.getValue() + (alike.getValue() == 1 ? " split is " : " splits are ")
                            + alike.getKey());
            return Stream.concat(counts,
                    splits.stream().filter(split -> split.state.equals("written") || !split.repairs.isEmpty())
                            .limit(LISTED).map(Split::words))
                    .toList();
        }
    }

    public record Repair(Instant at, String found) {}

    public record Analysis(RolloutId rollout, String reason, Optional<String> figures) {}
}
