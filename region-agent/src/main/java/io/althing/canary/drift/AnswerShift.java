package io.althing.canary.drift;

import io.althing.canary.bet.GroupBet;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.LongSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/**
 * Whether the canary gives some answers at more than twice the odds at which stable gives them, or less than half. Two models of equal quality
 * differ in how sure they are and a little in what they answer, so a bet against equality would win on many a harmless version.
 *
 * <p>A class has its own cell, or shares one if there are many. A probability is class 1 or 0 in two ways, with a bet each: by its side of
 * 0.5, and by lot, which compares its mean. If stable's first answers hold other scores, every number is above, near or below their mean.
 * Answers must be of independent units. Not thread-safe.
 */
public final class AnswerShift {
    private static final int LEARNED = 100;
    /** Sums in single precision leave the range of a probability: ten trees that agree give 1.0000001. */
    private static final double ROUNDING = 1e-4;
    /** Where scores hardly vary, the smallest shift would put all of them on one side of the mean. */
    private static final double NEAR = 0.05;
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d{1,3})?");

    private final GroupBet bySide = new GroupBet();
    private final GroupBet byLot = new GroupBet();
    private int learned;
    private double mean;
    private boolean measured;

    /** What a version predicted for a unit, as labels are compared with it. */
    public record Answer(Arm arm, String unit, String prediction) {}

    /** Takes in the answers of one check. */
    public void check(List<Answer> answers) {
        if (learned == LEARNED && answers.size() < LEARNED) {
            bet(answers);
            return;
        }
        answers.stream().filter(answer -> answer.arm() == Arm.STABLE).limit(LEARNED - learned).forEach(this::learn);
        if (learned == LEARNED) {
            // earlier answers may not show where to bet, and all of a step's users may come in this check
            bet(answers.stream().filter(answer -> (LongSet.hash(answer.unit()) & 1) == 0).toList());
            bet(answers.stream().filter(answer -> (LongSet.hash(answer.unit()) & 1) == 1).toList());
        }
    }

    private void bet(List<Answer> answers) {
        check(bySide, answers, unit -> 0.5);
        check(byLot, answers, unit -> ((LongSet.hash(unit) >>> 11) + 1) * 0x1p-53);
    }

    private void learn(Answer answer) {
        double value = number(answer.prediction()).orElse(0);
        learned++;
        mean += value / LEARNED;
        measured |= answer.prediction().contains(".") && !probability(value);
    }

    private void check(GroupBet bet, List<Answer> answers, ToDoubleFunction<String> threshold) {
        long[] canary = new long[GroupBet.CELLS];
        long[] stable = new long[GroupBet.CELLS];
        for (Answer answer : answers) {
            int cell = cell(answer.prediction(), threshold.applyAsDouble(answer.unit()));
            (answer.arm() == Arm.CANARY ? canary : stable)[cell]++;
        }
        bet.check(canary, stable);
    }

    private int cell(String prediction, double threshold) {
        OptionalDouble number = number(prediction);
        if (number.isEmpty()) {
            return Math.floorMod(LongSet.hash(prediction), GroupBet.CELLS);
        }
        double value = number.getAsDouble();
        if (measured) {
            return Math.abs(value - mean) <= NEAR * Math.abs(mean) ? 2 : value > mean ? 1 : 0;
        }
        if (probability(value)) {
            return value >= threshold ? 1 : 0;
        }
        return Math.floorMod(Math.round(value), GroupBet.CELLS);
    }

    private static boolean probability(double value) {
        return value >= -ROUNDING && value <= 1 + ROUNDING;
    }

    private static OptionalDouble number(String prediction) {
        return NUMBER.matcher(prediction).matches()
                ? OptionalDouble.of(Double.parseDouble(prediction))
                : OptionalDouble.empty();
    }

    /** ln of the largest evidence so far; within the margin it ever reaches ln E with probability at most 1/E. */
    public double peak() {
        return Math.max(0, Math.max(bySide.peak(), byLot.peak()) - StrictMath.log(2));
    }

    /** The whole state. */
    public void save(DataOutput out) throws IOException {
        out.writeInt(learned);
        out.writeDouble(mean);
        out.writeBoolean(measured);
        bySide.save(out);
        byLot.save(out);
    }

    /** Goes on from a saved state. */
    public void load(DataInput in) throws IOException {
        learned = in.readInt();
        mean = in.readDouble();
        measured = in.readBoolean();
        bySide.load(in);
        byLot.load(in);
    }
}
