package io.althing.agent.blocker;

import io.althing.registry.values.ModelName;
import io.althing.serving.oip.LabelMatch;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a rollout's labels can be what its versions predict. Where they cannot, accuracy says nothing, however alike the arms are: two
 * versions that are never right differ in nothing.
 */
public record LabelTrust(LabelCounts stable, LabelCounts canary) {
    public static final LabelTrust NONE = new LabelTrust(LabelCounts.NONE, LabelCounts.NONE);
    private static final int TELLING = 500;
    private static final int TELLING_OF_CANARY = 100;

    LabelTrust plus(ArmWindows check) {
        return new LabelTrust(stable.plus(check.stable().labels()), canary.plus(check.canary().labels()));
    }

    /** Whether there are enough labels to tell how they are written. */
    boolean telling() {
        return sent(canary) >= TELLING_OF_CANARY && sent(stable) + sent(canary) >= TELLING;
    }

    /**
     * Whether the latest labels show that their sender was mended. Labels that fit stable's predictions alone were not the sender's fault. The
     * latest must keep half the limit, so that chance does not free labels that are always a little above it.
     */
    boolean mendedIn(LabelTrust latest) {
        return (sent(stable) == 0 ? odd(canary) : odd(stable)) && Stream.of(latest.stable, latest.canary)
                .noneMatch(arm -> LabelMatch.odd(2 * arm.incomparable(), arm.labelled()));
    }

    private static long sent(LabelCounts arm) {
        return arm.labelled() + arm.incomparable();
    }

    /**
     * Why nothing may go forward by these labels; empty if it may.
     *
     * @param unequal a label that was not its prediction
     */
    Optional<String> doubt(ModelName model, Optional<String> unequal) {
        return doubt(model).map(why -> why + unequal.map(example -> ", for example " + example).orElse(""));
    }

    private Optional<String> doubt(ModelName model) {
        if (odd(stable) || odd(canary)) {
            LabelCounts all = stable.plus(canary);
            return Optional.of("labels of " + model + " cannot be compared with its predictions: " + all.incomparable()
                    + " of " + (all.incomparable() + all.labelled()) + " are of another kind");
        }
        long labelled = stable.labelled() + canary.labelled();
        return labelled > 0 && stable.correct() + canary.correct() == 0
                ? Optional.of("none of " + labelled + " labels of " + model + " is what either version predicted, so"
                        + " labels and predictions seem to be written in different ways")
                : Optional.empty();
    }

    private static boolean odd(LabelCounts arm) {
        return LabelMatch.odd(arm.incomparable(), arm.labelled());
    }
}
