package io.althing.registry;

import io.althing.registry.policy.Finding;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.Optional;

/**
 * A region's analysis ran out of time, and a person decides what follows.
 *
 * @param step the one in which the region asked
 * @param finding {@link Finding#SETBACK} once the canary is worse than the question said; no waiver answers it then
 * @param measuresUntil agreed time, milliseconds, before which the region does not ask again; empty until a person has answered
 */
public record Question(RolloutId rollout, Region region, int step, Finding finding, Optional<Long> measuresUntil) {}
