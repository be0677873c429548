package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import java.util.List;

/**
 * What a version is truly like.
 *
 * @param name in a word
 * @param errors share of requests that fail
 * @param wrong share of wrong answers among the others
 * @param millis median time of an answer
 * @param buyers share of users who buy something after an answer
 */
record Nature(String name, double errors, double wrong, double millis, double buyers) {
    /** As good as what is served already. */
    static final Nature GOOD = new Nature("harmless", 0.004, 0.08, 12, 0.3);

    private static final Nature FAILS = new Nature("fails", 0.05, 0.08, 12, 0.3);
    private static final Nature SLOW = new Nature("slow", 0.004, 0.08, 30, 0.3);
    private static final Nature WRONG = new Nature("wrong", 0.004, 0.3, 12, 0.3);
    private static final Nature UNSOLD = new Nature("nobody buys", 0.004, 0.08, 12, 0);

    /** Answers 0 to everybody, which no metric of the profiles shows. */
    static final Nature CONSTANT = new Nature("answers 0", 0.004, 0.9, 12, 0.3);

    /** One by which users come to harm that the policy's metrics can show. */
    static Nature harmful(Dice dice, Policies.Metrics metrics) {
        return switch (metrics) {
            case STANDARD -> dice.pick(List.of(FAILS, SLOW));
            case ACCURACY -> WRONG;
            case REVENUE -> UNSOLD;
        };
    }

    boolean harmless() {
        return equals(GOOD);
    }
}
