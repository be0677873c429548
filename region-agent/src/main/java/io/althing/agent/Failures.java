package io.althing.agent;

import io.althing.canary.ArmCounts;
import io.althing.telemetry.ArmWindow;
import java.util.List;
import java.util.Optional;

/** How often a monitored version has failed lately. Without a holdback nothing is compared with it, so no evidence shows that. Not thread-safe. */
final class Failures {
    private static final double MOST = 0.1;
    private static final int FEW = 10;

    private ArmCounts latest;
    private long users;
    private long failed;

    Failures(ArmCounts latest) {
        this.latest = latest;
    }

    ArmCounts latest() {
        return latest;
    }

    /** Takes in a check; those with few users are joined. */
    void check(ArmWindow version) {
        users += version.requests();
        failed += Math.min(version.errors(), version.requests());
        if (failed >= FEW || users >= FEW / MOST) {
            latest = new ArmCounts(users, failed, List.of());
            users = 0;
            failed = 0;
        }
    }

    /** For people; empty unless they are many, and more than twice the share that the stable version had, if that is known. */
    Optional<String> beside(ArmCounts stable) {
        return latest.bad() > latest.n() * Math.max(MOST, 2.0 * stable.bad() / Math.max(1, stable.n()))
                ? Optional.of("the version failed for " + latest.bad() + " of its last " + latest.n() + " counted users"
                        + (stable.n() > 0 ? ", the version before for " + stable.bad() + " of " + stable.n() : ""))
                : Optional.empty();
    }
}
