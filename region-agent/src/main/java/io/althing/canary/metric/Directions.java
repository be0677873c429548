package io.althing.canary.metric;

import io.althing.serving.evidence.Arm;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Sorts embeddings into classes that an {@link AnswerShift} can compare. A model's embeddings lean towards their mean, also after quantizing or
 * fine-tuning; noise, zeros and those of another model do not. Not thread-safe.
 */
public final class Directions {
    private static final int LEARNED = 32;
    private static final double SAME = 0.99999;

    private final Map<Arm, double[]> previous = new EnumMap<>(Arm.class);
    private double[] mean = {};
    private int learned;

    /** The classes. */
    public enum Direction {
        USUAL,
        /** It leans towards the mean less than half as much as stable's do on average. */
        ELSEWHERE,
        /** The version gave its previous user the same one. */
        REPEATED
    }

    /** Whether stable has answered with an embedding. */
    public boolean begun() {
        return learned > 0;
    }

    /** The class of a version's next answer; empty while stable's first ones show what is usual. */
    public Optional<Direction> of(Arm arm, float[] vector) {
        double[] unit = unit(vector);
        if (learned < LEARNED) {
            if (arm == Arm.STABLE) {
                learn(unit);
            }
            return Optional.empty();
        }
        double[] before = previous.put(arm, unit);
        if (!(dot(unit, mean) >= dot(mean, mean) / 2)) {
            return Optional.of(Direction.ELSEWHERE);
        }
        return Optional.of(before != null && dot(unit, before) > SAME ? Direction.REPEATED : Direction.USUAL);
    }

    private void learn(double[] unit) {
        mean = learned++ == 0 ? new double[unit.length] : mean;
        for (int i = 0; i < Math.min(mean.length, unit.length); i++) {
            mean[i] += unit[i] / LEARNED;
        }
    }

    private static double[] unit(float[] vector) {
        double[] all = IntStream.range(0, vector.length).mapToDouble(i -> vector[i]).toArray();
        double length = Math.sqrt(dot(all, all));
        return IntStream.range(0, all.length)
                .mapToDouble(i -> length > 0 && Double.isFinite(length) ? all[i] / length : 0).toArray();
    }

    private static double dot(double[] one, double[] other) {
        return IntStream.range(0, Math.min(one.length, other.length)).mapToDouble(i -> one[i] * other[i]).sum();
    }

    /** What it has learned. */
    public void save(DataOutput out) throws IOException {
        out.writeInt(learned);
        out.writeShort(mean.length);
        for (double each : mean) {
            out.writeDouble(each);
        }
    }

    /** Goes on from a saved state. */
    public void load(DataInput in) throws IOException {
        learned = in.readInt();
        mean = new double[in.readUnsignedShort()];
        for (int i = 0; i < mean.length; i++) {
            mean[i] = in.readDouble();
        }
    }
}
