package io.althing.chaos.users;

import io.althing.chaos.sim.promise.Breaches;
import io.althing.chaos.sim.time.Agenda;

/**
 * A canary is ejected after five failures in a row, and not by those where the stable version fails the same request or fails often at that moment
 * (docs/guides/gateway.md). Often is taken to be most of its last ten requests. Knows the answers' headers and nothing else. One thread.
 */
final class Ejections {
    private static final int IN_A_ROW = 5;
    private static final int LAST = 10;

    private final Agenda agenda;
    private final Breaches breaches;
    /** One bit for each of stable's last requests, set if it failed. */
    private int stable;
    private long failedOftenAt = Long.MIN_VALUE;
    private int own;
    private boolean deserved;

    Ejections(Agenda agenda, Breaches breaches) {
        this.agenda = agenda;
        this.breaches = breaches;
    }

    void ended(Account.Visit visit, Call.Answer answer) {
        if (visit.user().tester || visit.share().isEmpty() || answer.turnedAway()) {
            return;
        }
        String fallback = answer.fallback().orElse("");
        if (answer.canary() && answer.good() && fallback.isEmpty()) {
            own = 0;
            return;
        }
        stable(!answer.good());
        if ((fallback.equals("failed") || fallback.equals("timeout")) && failedOftenAt <= visit.at()) {
            own++;
            deserved |= own >= IN_A_ROW;
        } else if (fallback.equals("ejected") && !deserved) {
            breaches.report("only-its-own-failures-eject-a-canary", visit.user().name
                    + " found the canary ejected after " + own + " failures in a row that were its own");
        }
    }

    private void stable(boolean failed) {
        stable = (2 * stable + (failed ? 1 : 0)) % (1 << LAST);
        if (failed && Integer.bitCount(stable) > LAST / 2) {
            failedOftenAt = agenda.now();
        }
    }
}
