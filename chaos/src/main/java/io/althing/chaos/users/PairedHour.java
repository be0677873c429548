package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Boundary;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.serving.evidence.ProbationEvidence;
import io.althing.serving.evidence.ProbationEvidence.Result;
import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalLong;

/** A version's first hour with all users, by the shipped evidence with its defaults. Outages hit both versions, and users return. */
final class PairedHour {
    private static final BigDecimal PERCENT = new BigDecimal("0.01");
    private static final LogWealth BOUND = VoteCounting.bound(PERCENT);
    private static final int SECONDS = 3_600;
    private static final long SECOND = 1_000_000_000L;
    private static final int LONGEST_OUTAGE = 120;

    private PairedHour() {}

    /**
     * After how many seconds the version is rolled back, if it is.
     *
     * @param more the share of requests that it fails beyond the previous version's
     */
    static OptionalLong rolledBack(Dice dice, double more) {
        var visitors = new Visitors(dice);
        var evidence = new ProbationEvidence(new Boundary.Absolute(PERCENT));
        int perSecond = dice.pick(List.of(1, 5, 20));
        double errors = dice.pick(List.of(0.004, 0.02, 0.1));
        double outages = dice.pick(List.of(0.0, 1.0, 10.0)) / SECONDS;
        boolean sameInputs = dice.chance(0.5);
        double failing = 0;
        int mended = 0;
        for (int second = 0; second < SECONDS; second++) {
            if (second >= mended) {
                failing = dice.chance(outages) ? dice.pick(List.of(0.3, 0.7, 1.0)) : 0;
                mended = second + 1 + (failing > 0 ? dice.below(LONGEST_OUTAGE) : 0);
            }
            boolean paired = false;
            for (int each = 0; each < perSecond; each++) {
                Visitors.Visitor visitor = visitors.next();
                Visitors.Luck luck = visitor.luck();
                boolean fails = dice.chance(failing) || luck.errors() < errors + more;
                boolean lost = dice.chance(failing) || (sameInputs ? luck.errors() : luck.previousErrors()) < errors;
                long nanos = second * SECOND + each * SECOND / perSecond;
                boolean drawn = evidence.begins(visitor.id(), nanos);
                Result answered = drawn && lost ? Result.ANSWERED_ALONE : Result.ANSWERED;
                evidence.ends(visitor.id(), drawn, !fails ? answered : lost ? Result.LOST : Result.RESCUED);
                paired |= drawn && fails;
            }
            if (paired && evidence.wealth().mixture().atLeast(BOUND)) {
                return OptionalLong.of(second + 1);
            }
        }
        return OptionalLong.empty();
    }
}
