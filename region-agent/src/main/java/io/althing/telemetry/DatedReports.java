package io.althing.telemetry;

import io.althing.serving.evidence.Arm;
import io.althing.telemetry.count.ArmCounters;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Counts a rollout's reports that say when their requests came. A check has those that came before the check before it, so a version that reports later
 * than the other has an interval to catch up, and a fault of both is in one check. Times are monotonic nanoseconds. Safe for use by several threads.
 */
final class DatedReports {
    private Map<Arm, ArmCounters> next = new EnumMap<>(Arm.class);
    private Map<Arm, ArmCounters> afterNext = new EnumMap<>(Arm.class);
    private OptionalLong checkedAt = OptionalLong.empty();

    /** Where a request counts that came then. */
    synchronized ArmCounters of(Arm arm, long came) {
        boolean beforeCheck = checkedAt.isPresent() && came - checkedAt.getAsLong() < 0;
        return (beforeCheck ? next : afterNext).computeIfAbsent(arm, first -> new ArmCounters());
    }

    /** What a check that is due has. */
    synchronized ArmWindows check(long now) {
        Map<Arm, ArmCounters> due = next;
        next = afterNext;
        afterNext = due;
        checkedAt = OptionalLong.of(now);
        return new ArmWindows(drain(due, Arm.STABLE), drain(due, Arm.CANARY));
    }

    private static ArmWindow drain(Map<Arm, ArmCounters> counters, Arm arm) {
        return Optional.ofNullable(counters.get(arm)).map(ArmCounters::drain).orElse(ArmWindow.EMPTY);
    }

    /** What no check had yet counts for none. */
    synchronized void clear() {
        next.clear();
        afterNext.clear();
    }
}
