package io.althing.chaos.fuzz;

import io.althing.chaos.sim.time.Dice;
import java.util.List;

/** What a life of weeks has much of. Chance alone seldom brings about a long history, or two deadlines in one tick. */
enum Theme {
    /** People who interfere from the first day. */
    PLAIN,
    /** Regions that are partitioned, held, absent, added and removed. */
    REGIONS,
    /** Several versions that served well, and whose files are deleted or damaged when people roll back to them. */
    HISTORY,
    /** Votes that people open and regions miss, which end just before a region is given up. */
    VOTES,
    /** Analyses that run out of time and ask a person, while people pause rollouts for other reasons. */
    FEW_USERS,
    /** Versions that are rolled out and validated again; a quarantined one becomes stable in one region, beside later canaries. */
    SECOND_CHANCE;

    static Theme of(Dice weeks) {
        Dice rare = weeks.of("rare theme");
        return rare.chance(0.15)
                ? rare.pick(List.of(FEW_USERS, SECOND_CHANCE))
                : weeks.of("theme").pick(List.of(PLAIN, PLAIN, REGIONS, REGIONS, HISTORY, VOTES));
    }
}
