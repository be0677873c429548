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
    VOTES;

    static Theme of(Dice weeks) {
        return weeks.of("theme").pick(List.of(PLAIN, PLAIN, REGIONS, REGIONS, HISTORY, VOTES));
    }
}
