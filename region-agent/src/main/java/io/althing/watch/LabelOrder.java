package io.althing.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * Puts labels into the order of their requests. Complaints may come sooner than confirmations, or a file may be sorted by its labels; so the labels of a
 * moment wait until nearly all of that moment have come. Where too many wait, a sample does, which is the same for early and late labels of a moment.
 */
final class LabelOrder {
    /** An upload may go on for so long. */
    private static final long QUIET_MILLIS = 3_000;
    private static final int MOST = 4_096;
    private static final int FEW = MOST / 4;
    /** Ages are told apart by a factor of 2^(1/4), up to 49 days. */
    private static final int PER_OCTAVE = 4;
    private static final int AGES = 32 * PER_OCTAVE;
    private static final int REMEMBERED = 4_000;
    /** One label in so many is not waited for. */
    private static final int STRAGGLER = 200;

    private final PriorityQueue<Label> waiting = new PriorityQueue<>();
    private final int[] agesOfRight = new int[AGES];
    private final int[] agesOfWrong = new int[AGES];
    private long drawn;
    /** The sample is one in 2^halvings, and half that of the requests before {@link #widened}. */
    private int halvings;
    private long widened;
    /** The latest request that is judged. */
    private long judged;

    /**
     * @param user a hash; 0 if the request named none
     * @param lot decides the sample, and the order within a millisecond
     */
    record Label(long asked, long heard, long user, boolean wrong, int lot) implements Comparable<Label> {
        private static final Comparator<Label> ORDER = Comparator.comparingLong(Label::asked)
                .thenComparingInt(Label::lot);

        @Override
        public int compareTo(Label other) {
            return ORDER.compare(this, other);
        }
    }

    /** Says whether the label is in time. One whose moment is judged already is no evidence: such labels may be all wrong ones. */
    boolean add(long user, boolean wrong, long asked, long now) {
        int[] ages = wrong ? agesOfWrong : agesOfRight;
        ages[(int) Math.min(AGES - 1, PER_OCTAVE * Math.log((double) Math.max(1, now - asked)) / Math.log(2))]++;
        if (asked < judged && judged <= now) {
            return false;
        }
        var label = new Label(asked, now, user, wrong, new SplittableRandom(drawn++).nextInt());
        if (sampled(label)) {
            waiting.add(label);
        }
        if (waiting.size() > MOST) {
            halvings++;
            waiting.removeIf(each -> !sampled(each));
        }
        return true;
    }

    /** Forgets the waiting labels, and expects the next ones to be as late as the predecessor's. */
    void succeed(LabelOrder predecessor) {
        waiting.clear();
        Arrays.setAll(agesOfRight, age -> agesOfRight[age] + predecessor.agesOfRight[age]);
        Arrays.setAll(agesOfWrong, age -> agesOfWrong[age] + predecessor.agesOfWrong[age]);
    }

    private boolean sampled(Label label) {
        return Integer.numberOfTrailingZeros(label.lot()) >= halvings + (label.asked() < widened ? 1 : 0);
    }

    /**
     * Takes out the labels whose moments are complete, the oldest first.
     *
     * @param window the least age at which a request is judged
     */
    List<Label> due(long window, long now) {
        if (idle()) {
            return List.of();
        }
        long age = Math.max(window, Math.max(usualAge(agesOfRight), usualAge(agesOfWrong)));
        List<Label> due = new ArrayList<>();
        while (!waiting.isEmpty() && now - waiting.element().asked() >= age
                && now - waiting.element().heard() >= QUIET_MILLIS) {
            due.add(waiting.remove());
            judged = due.getLast().asked();
        }
        if (halvings > 0 && waiting.size() < FEW && now - widened >= age) {
            halvings--;
            widened = now;
        }
        return due;
    }

    boolean idle() {
        return waiting.isEmpty() && halvings == 0;
    }

    /** The age by which nearly all of the recent labels had come. */
    private static long usualAge(int[] ages) {
        int total = Arrays.stream(ages).sum();
        int age = AGES - 1;
        int later = ages[age];
        while (age > 0 && later <= total / STRAGGLER) {
            age--;
            later += ages[age];
        }
        if (total > REMEMBERED) {
            Arrays.setAll(ages, each -> ages[each] / 2);
        }
        return (long) Math.pow(2, (age + 1.0) / PER_OCTAVE);
    }
}
