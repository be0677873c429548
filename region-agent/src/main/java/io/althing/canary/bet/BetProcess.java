package io.althing.canary.bet;

import io.althing.canary.metric.Cells;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/** One line of evidence of a metric. */
public interface BetProcess {

    /** Takes in a closed check. */
    void close(Observed check);

    /** Whether it also judges checks in which only the canary was seen. */
    default boolean judgesAlone() {
        return false;
    }

    /** ln of the seven components' wealth. */
    double[] logWealth();

    /** Called when the canary's share of traffic changes. */
    default void newStep() {}

    void save(DataOutput out) throws IOException;

    void load(DataInput in) throws IOException;

    /**
     * A closed check as a strand sees it.
     *
     * @param check
     *            its counts
     * @param past
     *            counts before it, of both arms
     * @param guess
     *            mean and variance of these
     * @param rho
     *            the canary's share
     * @param joined
     *            how many checks it was
     * @param shifting
     *            whether the canary's share may be another in each check
     */
    record Observed(Cells check, Cells past, Past guess, double rho, long joined, boolean shifting) {
        /** One under a steady share. */
        public Observed(Cells check, Cells past, Past guess, double rho, long joined) {
            this(check, past, guess, rho, joined, false);
        }
    }
}
