package io.althing.canary.metric;

/**
 * How the engine bets. The defaults suit everyone who has no reason to change them.
 *
 * @param rateBet
 *            how rates are compared inside a check
 * @param onset
 *            when harm is expected to begin
 */
public record Tuning(RateBet rateBet, Onset onset) {

    /** The comparison of two rates inside one check. */
    public enum RateBet {
        /** Growth-rate optimal bets on the randomised difference; may be read after every request. */
        GRO,
        /** Cochran–Mantel–Haenszel bets conditional on the check's totals; exact whatever the base rate does. */
        CMH
    }

    /** When harm is expected to begin. */
    public enum Onset {
        /** At any check: a part of the stake is kept back and enters later (restart mixture). */
        ANY_TIME,
        /** At the first check: the whole stake is bet from the start. */
        AT_ONCE
    }

    /** GRO bets with late onset, and a state below 64 KiB. */
    public static final Tuning DEFAULT = new Tuning(RateBet.GRO, Onset.ANY_TIME);
}
