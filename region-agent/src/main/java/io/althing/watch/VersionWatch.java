package io.althing.watch;

import io.althing.registry.Alarm.Metric;
import io.althing.registry.values.Texts;
import io.althing.serving.evidence.LongSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Compares one version's errors, latency, accuracy and answers with its own past, or with the policy's {@code slo}. Of a hundred unchanged versions, at
 * most one has an alarm within ten million observations. Counting is cheap; {@link #check} does the rest. For one thread at a time.
 */
public final class VersionWatch {
    /** So much more loss than the past tolerates is too little to call a person for. */
    private static final double ERROR_SLACK = 0.01;
    private static final double LABEL_SLACK = 0.02;
    private static final double SHARE_SLACK = 0.1;
    private static final int FIRST = 0;
    private static final int AGAIN = 1;
    private static final int LONGEST_EXAMPLE = 40;

    private final Map<Metric, MetricWatch> metrics = new EnumMap<>(Metric.class);
    private final LabelOrder labels = new LabelOrder();
    /** Of the kind of answer that has raised the alarm for drift. */
    private String example = "";
    private final transient RecentUsers labelled = new RecentUsers();
    private final transient RecentUsers labelledLate = new RecentUsers();
    private transient @Nullable Slice slice;

    /**
     * What the policy says.
     *
     * @param errors the share of requests that may fail
     * @param wrong the share of labels that may differ from their predictions
     * @param labelWindow the least age at which a request is judged by its label
     */
    public record Allowed(OptionalDouble errors, OptionalDouble wrong, long labelWindow) {
        /** The version's own past decides. */
        public static final Allowed BY_PAST = new Allowed(OptionalDouble.empty(), OptionalDouble.empty(), 0);
    }

    /**
     * The version begins to serve, or returns: it keeps its past and no alarm. While that is short, errors and accuracy are held against the predecessor's.
     * Latency and answers are not, since a new version may be meant to differ in them.
     */
    public void succeed(VersionWatch predecessor) {
        metrics.values().forEach(MetricWatch::calm);
        labels.succeed(predecessor.labels);
        of(Metric.ERRORS).inherit(predecessor.of(Metric.ERRORS));
        of(Metric.ACCURACY).inherit(predecessor.of(Metric.ACCURACY));
    }

    /** Counts a request. */
    public void request(String user, boolean failed, double millis, Optional<String> prediction, long now) {
        Slice open = slice(now);
        if (open.admits(user)) {
            open.count(1, failed ? 1 : 0);
            if (!failed) {
                open.took(millis, 1);
                prediction.ifPresent(open::answered);
            }
        }
    }

    /**
     * Counts requests of which a metrics server knows no more.
     *
     * @param latencies how many took so many milliseconds
     */
    public void requests(long requests, long errors, Map<Double, Long> latencies, long now) {
        Slice open = slice(now);
        open.count(requests, errors);
        latencies.forEach(open::took);
    }

    /** Whether {@link #request} would count nothing before the next {@link #check}. */
    public boolean sated() {
        return slice != null && slice.full();
    }

    private Slice slice(long now) {
        if (slice == null) {
            slice = new Slice(now);
        }
        return slice;
    }

    /**
     * Counts a label.
     *
     * @param user empty if the request named none
     * @param asked when its request came
     */
    public void label(Optional<String> user, boolean wrong, long asked, long now) {
        long hash = user.map(LongSet::hash).orElse(0L);
        if (labels.add(hash, wrong, asked, now)) {
            return;
        }
        labelled.note(hash, wrong);
        if (labelledLate.add(hash, false, now) == RecentUsers.Turn.FIRST) {
            of(Metric.ACCURACY).amend(FIRST, new Share(wrong ? 1 : 0, 1));
        }
    }

    /** Judges what is due, and says whether there was anything. To be called every second or so. */
    public boolean check(Allowed allowed, long now) {
        List<LabelOrder.Label> due = labels.due(allowed.labelWindow(), now);
        due.forEach(label -> judge(label, allowed));
        Slice closed = slice;
        if (closed == null || !closed.over(now)) {
            return !due.isEmpty();
        }
        slice = null;
        judge(Metric.ERRORS, new Shares(1, _ -> closed.errors(), 0, ERROR_SLACK), allowed.errors(), now);
        judge(Metric.LATENCY, new Shares(Slice.EDGES - 1, closed::slowerThan, 1, SHARE_SLACK), OptionalDouble.empty(),
                now);
        judge(Metric.DRIFT, new Shares(Slice.ANSWERS, closed::answers, 0, SHARE_SLACK), OptionalDouble.empty(), now);
        of(Metric.DRIFT).change().filter(change -> closed.answers(change.signal()).loss() > 0)
                .ifPresent(change -> example = Texts.beginning(closed.example(change.signal()), LONGEST_EXAMPLE));
        return true;
    }

    /** The time before which {@link #check} has nothing to do, unless more is counted or the clock is set back. */
    public long due() {
        if (!labels.idle()) {
            return 0;
        }
        return slice == null ? Long.MAX_VALUE : slice.end();
    }

    /**
     * What a slice shows of a metric's signals.
     *
     * @param ahead a signal is judged by the share so many places after the one that it learns: latencies may grow by a factor of √2
     */
    private record Shares(int signals, IntFunction<Share> of, int ahead, double slack) {
        double loss(int signal) {
            return Slice.loss(of.apply(signal + ahead));
        }
    }

    private void judge(Metric metric, Shares shares, OptionalDouble slo, long now) {
        if (shares.of().apply(0).count() == 0) {
            return;
        }
        MetricWatch watch = of(metric);
        watch.reconsider(shares::loss, shares.slack(), slo);
        IntFunction<MetricWatch.Limit> limit = signal -> watch.limit(signal, shares.slack(), slo, shares.signals());
        int alarmed = watch.change().map(MetricWatch.Change::signal).orElse(0);
        watch.recover(shares.loss(alarmed), limit.apply(alarmed));
        for (int signal = 0; signal < shares.signals(); signal++) {
            watch.judge(signal, shares.loss(signal), limit.apply(signal), Slice.lesson(shares.of().apply(signal)), now);
        }
    }

    private void judge(LabelOrder.Label label, Allowed allowed) {
        RecentUsers.Turn turn = labelled.add(label.user(), label.wrong(), label.asked());
        if (turn == RecentUsers.Turn.NONE) {
            return;
        }
        MetricWatch watch = of(Metric.ACCURACY);
        boolean first = turn == RecentUsers.Turn.FIRST;
        double loss = label.wrong() ? 1 : 0;
        if (first) {
            watch.reconsider(_ -> loss, LABEL_SLACK, allowed.wrong());
        }
        MetricWatch.Limit limit = watch.limit(FIRST, LABEL_SLACK, allowed.wrong(), 1);
        boolean quiet = watch.change().isEmpty();
        boolean blockEnds = first && watch.recover(loss, limit);
        watch.judge(first ? FIRST : AGAIN, loss, limit, new Share(loss, 1), label.asked());
        if (blockEnds || (quiet && watch.change().isPresent())) {
            // few users could not fill the next block otherwise
            labelled.clear();
        }
    }

    /** The figures of the metric's alarm, for people; empty if it has none. */
    public Optional<String> alarm(Metric metric) {
        return of(metric).change().map(change -> {
            double seen = change.seen().mean();
            String limit = "; " + (change.bySlo() ? "its slo" : "its past") + " allows ";
            String atMost = limit + "at most " + percent(change.allowed());
            return switch (metric) {
                case ERRORS -> "errors rose to " + percent(seen) + " of requests" + atMost;
                case LATENCY -> "latency rose above " + Math.round(Slice.edgeMillis(change.signal() + 1)) + " ms for "
                        + percent(seen) + " of requests" + atMost;
                case ACCURACY -> "accuracy fell to " + percent(1 - seen) + " in " + (long) change.seen().count()
                        + " labels" + limit + "no less than " + percent(1 - change.allowed());
                case DRIFT -> "answers drifted: " + percent(seen) + " are like '" + example + "'" + atMost;
            };
        });
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }

    /** Whether the metric has an alarm. */
    public boolean degraded(Metric metric) {
        return of(metric).change().isPresent();
    }

    /** Whether the metric has no alarm, and enough observations to tell. */
    public boolean well(Metric metric) {
        return of(metric).well();
    }

    /**
     * A person accepts the present state: the alarm ends, and the metric's past begins anew. It overrides the {@code slo} where it allows more. The former
     * past returns when the version is well by it again.
     *
     * @param acceptance names it; 0 and the last one change nothing
     */
    public void accept(Metric metric, long acceptance) {
        of(metric).accept(acceptance, metric == Metric.ACCURACY ? FIRST : of(metric).worst());
    }

    private MetricWatch of(Metric metric) {
        return metrics.computeIfAbsent(metric, _ -> new MetricWatch());
    }
}
