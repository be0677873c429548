package io.althing.telemetry.meter;

import io.althing.serving.evidence.Arm;

/**
 * Keeps the arms alike while a version turns users away. Those who ask again are regular users, and count in a later check, in which the other version has
 * only new ones left. So the same share of the other's users is delayed, and they count when the first one's do. The other's own refusals
 * are deducted. Only the order of arrivals decides, never what came of a request. Not thread-safe.
 */
public final class Delays {
    /** How many of the canary's users one arm may be ahead of the other. */
    private static final int SLACK = 20;

    /** Standard deviations. */
    private static final double CHANCE = 3;
    /** After about so many answered users of the smaller arm, refusals of both are forgotten. */
    private static final double MEMORY = 100;

    /** Both in users of stable: above 0 if it is stable's turn, below 0 if the canary's. */
    private double toDelay;
    private double toAdmit;
    /** Refusals that both versions had of late, in users of the smaller arm. What chance leaves over of them delays nobody: few are answered then. */
    private double shared;

    /** @param odds users of stable for each user of the canary */
    public void turnedAway(Arm arm, double odds) {
        double user = user(arm, odds);
        shared += toDelay * user < 0 ? Math.min(Math.abs(toDelay), Math.abs(user)) / Math.max(1, odds) : 0;
        toDelay = balance(toDelay, arm, odds, chance(odds));
    }

    /** A user whose version turned a request away is answered now. */
    public void answeredAfterAll(Arm arm, double odds) {
        toAdmit = balance(toAdmit, arm, odds, 0);
    }

    private double chance(double odds) {
        return CHANCE * Math.sqrt(shared) * Math.max(1, odds);
    }

    private static double balance(double before, Arm arm, double odds, double chance) {
        double most = SLACK * Math.max(1, odds) + chance;
        return Math.clamp(before + user(arm, odds), -most, most);
    }

    private static double user(Arm arm, double odds) {
        return arm == Arm.CANARY ? odds : -1;
    }

    /** Whether the next new user of the arm is delayed. */
    public boolean delays(Arm arm, double odds) {
        double user = user(arm, odds);
        boolean due = -toDelay / user >= 1 + chance(odds) / Math.abs(user);
        shared *= 1 - Math.min(1, odds) / (MEMORY * (1 + odds));
        toDelay += due ? user : 0;
        return due;
    }

    /** Whether a delayed user who asks again counts now. */
    public boolean admits(Arm arm, double odds) {
        double user = user(arm, odds);
        boolean due = -toAdmit / user > 0;
        toAdmit += due ? user : 0;
        return due;
    }

    public void clear() {
        toDelay = 0;
        toAdmit = 0;
        shared = 0;
    }
}
