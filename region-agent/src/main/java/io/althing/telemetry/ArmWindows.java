package io.althing.telemetry;

/** Both arms of a rollout over the same stretch of time. */
public record ArmWindows(ArmWindow stable, ArmWindow canary) {
    /** Nothing seen on either side. */
    public static final ArmWindows EMPTY = new ArmWindows(ArmWindow.EMPTY, ArmWindow.EMPTY);

    /** Users whom both versions failed have no values, which makes any two versions look alike: their outcomes count for the size of a step alone. */
    public ArmWindows withoutOutage() {
        return stable.unanswered() && canary.unanswered()
                ? new ArmWindows(stable.withoutOutcomes(), canary.withoutOutcomes())
                : this;
    }
}
