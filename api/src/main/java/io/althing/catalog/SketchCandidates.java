package io.althing.catalog;

import io.althing.registry.Index;
import io.althing.registry.MetricIndex;
import io.althing.registry.RegistryState;
import io.althing.registry.RowSummary;
import io.althing.registry.values.Hint;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Names the versions that a search has to read, by their sketches and the likeliest first. */
final class SketchCandidates {
    private static final int AT_ONCE = 32_768;

    private final Order order;
    private final Selection<?> selection;
    private final Consumer<String> each;
    private final RowSummary<?, VersionSketch> sketching;
    private final Hint hint;
    private final Predicate<VersionSketch> mayMatch;
    private final PriorityQueue<Candidate> waiting;

    /** @param metric by which it is ordered; NaN for none */
    private record Candidate(VersionSketch sketch, float metric) {}

    /** @param each takes a version's key */
    SketchCandidates(VersionSearch search, Selection<?> selection, Consumer<String> each) {
        this.order = search.order();
        this.selection = selection;
        this.each = each;
        sketching = sketching(search);
        boolean byTags = sketching.equals(VersionSketch.WITH_TAGS);
        hint = search.hint();
        Predicate<ValueSketch> settings = ValueSketch.mayMeet(byTags ? search.tags() : search.parameters());
        Predicate<ValueSketch> metrics = ValueSketch.mayMeet(search.metrics());
        String part = Hint.folded(search.name().orElse(""));
        long since = search.created().since().map(Index::millis).orElse(0L);
        long until = search.created().until().map(Index::millis).orElse(Long.MAX_VALUE);
        mayMatch = sketch -> since <= sketch.created() && sketch.created() <= until
                && (part.isEmpty() || sketch.name().toLowerCase(Locale.ROOT).contains(part))
                && settings.test(sketch.settings()) && metrics.test(sketch.metrics());
        waiting = new PriorityQueue<>(this::compare);
    }

    static RowSummary<?, VersionSketch> sketching(VersionSearch search) {
        return !search.tags().isEmpty() && search.parameters().isEmpty() && search.metrics().isEmpty()
                && search.order().by() != Order.By.METRIC ? VersionSketch.WITH_TAGS : VersionSketch.WITH_VALUES;
    }

    /** @param model empty for all */
    void name(RegistryState state, Optional<String> model) {
        state.sketches(sketching, model.map(one -> one + "/").orElse(""), hint).forEach(sketch -> {
            if ((model.isEmpty() || model.get().equals(sketch.model())) && mayMatch.test(sketch)) {
                waiting.add(new Candidate(sketch,
                        order.by() == Order.By.METRIC ? sketch.metrics().number(order.metric()) : Float.NaN));
                if (waiting.size() == AT_ONCE) {
                    nameWaiting();
                }
            }
        });
        nameWaiting();
    }

    private void nameWaiting() {
        while (!waiting.isEmpty()) {
            Candidate next = waiting.remove();
            String lowest = bound(next, false);
            String highest = bound(next, true);
            if (selection.endsBefore(lowest, highest)) {
                waiting.clear();
            } else if (selection.wants(lowest, highest)) {
                each.accept(next.sketch().model() + "/" + next.sketch().name());
            }
        }
    }

    private int compare(Candidate one, Candidate other) {
        if (Float.isNaN(one.metric()) != Float.isNaN(other.metric())) {
            return Float.isNaN(one.metric()) ? 1 : -1;
        }
        boolean byName = order.by() == Order.By.NAME;
        int sign = byName
                ? one.sketch().model().compareTo(other.sketch().model())
                : Float.compare(one.metric(), other.metric());
        if (sign == 0) {
            sign = byName
                    ? one.sketch().sortable().compareTo(other.sketch().sortable())
                    : Long.compare(one.sketch().created(), other.sketch().created());
        }
        return order.descending() ? -sign : sign;
    }

    /** The version's position is not beyond this one. */
    private String bound(Candidate candidate, boolean upper) {
        VersionSketch sketch = candidate.sketch();
        if (order.by() == Order.By.NAME) {
            return sketch.model() + " " + sketch.sortable();
        }
        if (Float.isNaN(candidate.metric())) {
            return (order.by() == Order.By.METRIC ? order.withoutMetric() : "")
                    + Selection.position(Instant.ofEpochMilli(sketch.created() + (upper ? 1 : 0)));
        }
        return upper
                ? MetricIndex.rank(Math.nextUp(candidate.metric())) + "~"
                : MetricIndex.rank(Math.nextDown(candidate.metric()));
    }
}
