package io.althing.registry.rules;

import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Puts the answers of a {@link ViewFeed} together, which may come late, twice or not at all. It gives a view only if that is whole. It follows a few feeds, since
 * one address may lead to several nodes. Thread-safe.
 */
public final class ViewCopy {
    private static final int MOST_FEEDS = 5;
    private static final int MOST_POLICIES = 256;

    private final SequencedMap<String, Copy> feeds = new LinkedHashMap<>();
    /** Thousands of rollouts go by a few policies. */
    private final Map<RegionPolicy, RegionPolicy> policies = new HashMap<>();
    private Map<ModelName, ModelView> latest = Map.of();

    private static final class Copy {
        private final SortedMap<ModelName, ModelView> models = new TreeMap<>();
        private long position;
        /** Empty while changes up to the position are all that is known. */
        private Optional<RegionView> whole = Optional.empty();
    }

    /** What to ask a feed with. */
    public synchronized String cursors() {
        return feeds.isEmpty()
                ? "none"
                : feeds.entrySet().stream().map(feed -> feed.getKey() + ":" + feed.getValue().position)
                        .collect(Collectors.joining(","));
    }

    /**
     * Takes an answer in.
     *
     * @return the whole view as of the answer or later; empty if the feed has to be asked again for that
     */
    public synchronized Optional<RegionView> take(RegionView answer) {
        if (answer.changes().isEmpty()) {
            return Optional.of(answer);
        }
        RegionView.Changes changes = answer.changes().get();
        Copy copy = feeds.getOrDefault(changes.feed(), new Copy());
        if (changes.after() > copy.position) {
            return Optional.empty();
        }
        feeds.putLast(changes.feed(), copy);
        if (feeds.size() > MOST_FEEDS) {
            feeds.pollFirstEntry();
        }
        if (changes.upTo() > copy.position) {
            Map<ModelName, ModelView> news = answer.byModel();
            changes.models().forEach(model -> copy.models.compute(model,
                    (_, _) -> news.containsKey(model) ? shared(model, news.get(model)) : null));
            copy.position = changes.upTo();
            copy.whole = Optional.empty();
        }
        if (changes.more()) {
            return Optional.empty();
        }
        if (changes.upTo() == copy.position) {
            copy.whole = Optional.of(copy.whole
                    .map(before -> before.index() >= answer.index() ? before : answer.withModelsOf(before))
                    .orElseGet(() -> answer.with(copy.models)));
            latest = copy.models;
        }
        return copy.whole;
    }

    private ModelView shared(ModelName model, ModelView view) {
        ModelView known = latest.get(model);
        if (view.equals(known)) {
            return latest.getOrDefault(model, view);
        }
        if (policies.size() > MOST_POLICIES) {
            policies.clear();
        }
        return new ModelView(view.target(),
                view.part().map(part -> part.under(policies.computeIfAbsent(part.policy(), same -> same))),
                view.back(), view.segment(), view.files(), view.alarms(), view.terms());
    }
}
