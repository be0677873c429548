package io.althing.telemetry.count;

/**
 * Requests whose label window has ended, each counted once, with the label they had by then.
 *
 * @param entered answered requests whose window ended
 * @param labelled how many of them had a label in time
 * @param correct how many of these were predicted right
 * @param incomparable how many had nothing but labels that cannot be compared with their prediction; they are not among the labelled
 */
public record LabelCounts(long entered, long labelled, long correct, long incomparable) {
    public static final LabelCounts NONE = new LabelCounts(0, 0, 0);

    /** @throws IllegalArgumentException unless 0 ≤ correct ≤ labelled and labelled + incomparable ≤ entered */
    public LabelCounts {
        if (correct < 0 || correct > labelled || incomparable < 0 || labelled + incomparable > entered) {
            throw new IllegalArgumentException(
                    "0 ≤ correct ≤ labelled and labelled + incomparable ≤ entered must hold: "
                            + correct + ", " + labelled + ", " + incomparable + ", " + entered);
        }
    }

    /** Some whose labels can all be compared. */
    public LabelCounts(long entered, long labelled, long correct) {
        this(entered, labelled, correct, 0);
    }

    public LabelCounts plus(LabelCounts other) {
        return new LabelCounts(entered + other.entered, labelled + other.labelled, correct + other.correct,
                incomparable + other.incomparable);
    }
}
