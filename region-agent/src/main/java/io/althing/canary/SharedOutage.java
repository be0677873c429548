package io.althing.canary;

import io.althing.canary.metric.Cells;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.Packed;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Tells the checks in which both versions fail most users, however long that lasts and whatever was usual before. Such users make any two versions look
 * alike. Of the check itself only stable's counts decide, as for an {@link Outage}; the canary is taken to fail, too, unless it did better in the outage's
 * earlier checks.
 */
final class SharedOutage {
    /** The metric that counts failed requests. */
    static final String ERRORS = "error_rate";
    private static final long FEWEST = 10;

    /** The checks in a row in which stable failed most users. */
    private final Cells run = new Cells(2);
    private final Cells before = new Cells(2);
    private boolean now;
    private long users;

    /** Takes in a check of both versions. */
    void add(Cells check) {
        before.clear();
        if (now) {
            before.addAll(run);
        }
        boolean canaryWorks = run.total(Arm.CANARY) >= FEWEST && !mostFail(run, Arm.CANARY);
        if (mostFail(check, Arm.STABLE)) {
            run.addAll(check);
        } else {
            run.clear();
        }
        now = run.of(Arm.STABLE)[1] >= FEWEST && !canaryWorks;
        users += now ? check.total() : 0;
    }

    private static boolean mostFail(Cells cells, Arm arm) {
        return 2 * cells.of(arm)[1] > cells.total(arm);
    }

    /** Whether the last check was one. */
    boolean now() {
        return now;
    }

    /** How many users all such checks had. */
    long users() {
        return users;
    }

    /** The outage up to the check before the last; nothing if there was none then. Bets on harm are sized by it. */
    Cells before() {
        return before;
    }

    void save(DataOutput out) throws IOException {
        run.save(out);
        before.save(out);
        out.writeBoolean(now);
        Packed.write(users, out);
    }

    void load(DataInput in) throws IOException {
        run.load(in);
        before.load(in);
        now = in.readBoolean();
        users = Packed.read(in);
    }
}
