package io.althing.canary;

import io.althing.canary.bet.BetProcess;
import io.althing.canary.bet.ContrastBet;
import io.althing.canary.bet.ContrastBet.Aim;
import io.althing.canary.bet.ContrastBetProcess;
import io.althing.canary.bet.MixtureProcess;
import io.althing.canary.bet.Past;
import io.althing.canary.metric.Cells;
import io.althing.canary.metric.Scale;
import io.althing.canary.metric.Tuning.Onset;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.Margin;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/** Watches whether labels arrive in time at the same rate in both arms. */
final class LabelGuard {

    private static final double BOUND = StrictMath.log(1000);

    private final Scale scale = new Scale.Binary();
    private final Cells open = new Cells(2);
    private final Cells past = new Cells(2);
    private final MixtureProcess braid = new MixtureProcess(List.of(strand(1), strand(-1)), 0.5, 0.5);

    private BetProcess strand(int sign) {
        return new ContrastBetProcess(new ContrastBet(scale, new Margin(sign, 1, 0), Aim.HARM), Onset.ANY_TIME);
    }

    void count(Arm arm, long labelled, long entered) {
        open.add(arm, 1, labelled);
        open.add(arm, 0, entered - labelled);
    }

    void close() {
        if (!open.bothArms()) {
            return;
        }
        Past guess = Past.of(past, scale);
        if (guess.n() >= Past.ENOUGH) {
            braid.close(new BetProcess.Observed(open, past, guess, open.total(Arm.CANARY) / (double) open.total(),
                    1));
        }
        past.addAll(open);
        open.clear();
    }

    /** Whether chance would explain the difference in fewer than one rollout of a thousand. */
    boolean unevenBeyondDoubt() {
        return braid.peak().toDouble() >= BOUND;
    }

    void save(DataOutput out) throws IOException {
        open.save(out);
        past.save(out);
        braid.save(out);
    }

    void load(DataInput in) throws IOException {
        open.load(in);
        past.load(in);
        braid.load(in);
    }
}
