package io.althing.console.rollout;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.console.layout.LogWalk;
import io.althing.history.History;
import io.althing.history.Names;
import io.althing.history.SuccessRate;
import io.althing.registry.catalog.Model;
import io.althing.registry.values.ModelName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The success rates on models' pages. Counting reads every rollout of the period, so the rates of a model with many are kept for a minute. Any
 * thread; blocks.
 */
public final class LateRates {
    private static final int MANY = 100;
    private static final Duration KEPT = Duration.ofMinutes(1);

    private final History history;
    private final Map<ModelName, Counted> kept = new ConcurrentHashMap<>();

    private record Counted(List<SuccessRate> rates, Instant at) {}

    public LateRates(History history) {
        this.history = history;
    }

    public List<SuccessRate> of(Model model, Names names, Instant now) {
        kept.values().removeIf(counted -> Duration.between(counted.at(), now).abs().compareTo(KEPT) > 0);
        return Optional.ofNullable(kept.get(model.name())).filter(counted -> counted.at().isAfter(model.createdAt()))
                .map(Counted::rates).orElseGet(() -> count(model, names, now));
    }

    private List<SuccessRate> count(Model model, Names names, Instant now) {
        Instant since = Collections.max(List.of(now.minus(History.USUAL), model.createdAt()));
        List<SuccessRate> rates = history.success(names, since);
        EntryFilter requests = LogWalk.about(model.name()).with(EntryField.ACTION, "request-rollout")
                .between(Optional.of(since), Optional.empty());
        if (history.newest(requests, MANY).size() == MANY) {
            kept.put(model.name(), new Counted(rates, now));
        }
        return rates;
    }
}
