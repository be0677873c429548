package io.althing.answer;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.RolloutOutcome;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * A rollout with its regions' parts. A list of regions is left out if it is empty, but for {@code waivable}.
 *
 * @param waits what each region's next step waits for
 * @param waivable where a resume could waive the evidence; empty unless the rollout is paused
 * @param waived where it may go on without evidence already
 */
public record RolloutStatus(Rollout rollout, List<RegionRollout> parts, SortedMap<Region, Wait> waits,
        Optional<List<Region>> waivable, Optional<List<Region>> waived, Optional<List<Region>> onProbation,
        Optional<List<Region>> mirrors, Optional<List<Region>> bandits, @Inline RolloutOutcome result) {
    /**
     * @param rule a stable word for programs
     * @param brief the detail without a countdown, the rollout's reason, or advice against a region that has yet to confirm; empty if it has none
     * @param frozen whether a freeze holds the region up, whatever the rule
     * @param cautions the sentences of the detail to read before answering a pause
     */
    public record Wait(String rule, String detail, Optional<String> brief, boolean frozen, List<String> cautions) {
        /** Changes only when there is news. */
        public String briefly() {
            return brief.orElse(detail);
        }
    }

    public State state() {
        return rollout.state();
    }

    public List<Region> regions() {
        return parts.stream().map(RegionRollout::region).toList();
    }

    public List<Region> regions(Predicate<RegionRollout> whose) {
        return parts.stream().filter(whose).map(RegionRollout::region).toList();
    }

    public List<Region> regionsIn(Phase phase) {
        return regions(part -> part.phase() == phase);
    }
}
