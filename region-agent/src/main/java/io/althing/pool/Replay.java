package io.althing.pool;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.TrafficObserver.ArmObserver;
import io.althing.serving.route.ArmKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts what one other gateway has observed, as if the own gateway told it. Requests begin and end here as they did there, so a user counts by the
 * first that came, and a check waits for those under way. Not thread-safe, except {@link #weights}.
 */
final class Replay {
    private final Pool pool;
    private final Map<Long, ArmObserver> underWay = new HashMap<>();
    private final List<Feedback> labels = new ArrayList<>();
    private Page.Place next = Page.Place.NONE;
    private Optional<Map<ModelName, Integer>> halvings = Optional.empty();
    private volatile Map<RolloutId, Integer> weights = Map.of();

    Replay(Pool pool) {
        this.pool = pool;
    }

    /** From where to read on. */
    Page.Place next() {
        return next;
    }

    /** Takes the answer to a question for {@link #next}. */
    void take(Page page) {
        if (!page.entries().first().equals(next)) {
            lost();
        }
        next = page.entries().next();
        weights = page.weights();
        halvings = Optional.of(page.halvings());
        page.entries().all().forEach(entry -> replay(Wire.observed(entry)));
    }

    private void replay(Observed observed) {
        switch (observed) {
            case Observed.Began(long request, ArmKey arm, String unit, int weight) ->
                pool.splitWith(arm).filter(split -> split.canaryWeight() == weight)
                        .ifPresent(_ -> underWay.put(request, pool.counts(arm).begins(unit)));
            case Observed.Expected(long request, ArmKey arm, var open) ->
                Optional.ofNullable(underWay.get(request)).or(() -> counts(arm)).ifPresent(to -> to.expected(open));
            case Observed.Answered(long request, ArmKey arm, var outcome) -> Optional
                    .ofNullable(underWay.remove(request)).or(() -> counts(arm)).ifPresent(to -> to.answered(outcome));
            case Observed.Dropped(long request) ->
                Optional.ofNullable(underWay.remove(request)).ifPresent(ArmObserver::dropped);
            case Observed.Labelled(Feedback feedback) -> labels.add(feedback);
        }
    }

    private Optional<ArmObserver> counts(ArmKey arm) {
        return pool.splitWith(arm).map(_ -> pool.counts(arm));
    }

    /** The gateway does not answer, or entries are missing: no check waits for its requests. They still count if their ends are read later. */
    void lost() {
        underWay.values().forEach(ArmObserver::dropped);
        underWay.clear();
        weights = Map.of();
        halvings = Optional.empty();
    }

    /** Those read since the last call. */
    List<Feedback> takeLabels() {
        List<Feedback> taken = List.copyOf(labels);
        labels.clear();
        return taken;
    }

    /** What the gateway asks of {@link Sampling}; empty while it does not answer. */
    Optional<Map<ModelName, Integer>> halvings() {
        return halvings;
    }

    /** Of its canaries, in basis points; none while it does not answer. */
    Map<RolloutId, Integer> weights() {
        return weights;
    }
}
