package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import java.util.List;

/** Who comes to a version over days: strangers, users in the middle of a session, and regulars. */
final class Visitors {
    private static final int REGULARS = 5_000;

    private final Dice dice;
    private final double inSession;
    private final double loyal;
    private final double constant;
    private final Visitor[] recent;
    private long strangers = REGULARS;

    /**
     * A user. Their luck is spread evenly between 0 and 1; a request goes badly if its luck is below the version's rate.
     *
     * @param luck with each version, for its errors and for its answers
     */
    record Visitor(long id, Luck luck) {
        String name() {
            return Long.toString(id);
        }
    }

    record Luck(double errors, double previousErrors, double answer) {}

    Visitors(Dice dice) {
        this.dice = dice;
        this.inSession = dice.pick(List.of(0.0, 0.5, 0.95));
        this.loyal = dice.pick(List.of(0.0, 0.3, 0.8));
        this.constant = dice.pick(List.of(0.0, 0.9, 1.0));
        this.recent = new Visitor[dice.pick(List.of(1, 20, 500))];
    }

    /** The user of the next request, and its luck: often the user's own, as when they ask the same again. */
    Visitor next() {
        int place = dice.below(recent.length);
        if (recent[place] == null || !dice.chance(inSession)) {
            recent[place] = dice.chance(loyal) ? regular(dice.below(REGULARS)) : new Visitor(strangers++, luck());
        }
        return dice.chance(constant) ? recent[place] : new Visitor(recent[place].id(), luck());
    }

    private Luck luck() {
        return new Luck(dice.share(), dice.share(), dice.share());
    }

    /** Regulars as a whole have exactly the version's rates. */
    private static Visitor regular(int id) {
        return new Visitor(id, new Luck(spread(id * 7), spread(id * 11 + REGULARS / 2), spread(id)));
    }

    private static double spread(int rank) {
        return (rank % REGULARS + 0.5) / REGULARS;
    }

    @Override
    public String toString() {
        return "%s of requests within %d sessions, %s of sessions by regulars, %s with the user's own luck"
                .formatted(inSession, recent.length, loyal, constant);
    }
}
