package io.althing.agent.blocker;

import io.althing.agent.plan.Gating;
import io.althing.canary.MetricCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Texts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Follows the {@link LabelTrust} of a rollout, and begins anew once the labels' sender is mended. */
final class IncomparableLabels implements Detector {
    private final ModelName model;
    private final boolean needed;
    private LabelTrust labels;
    private LabelTrust latest = LabelTrust.NONE;
    private Optional<String> unequal = Optional.empty();

    IncomparableLabels(ModelName model, RegionPolicy policy, LabelTrust labels) {
        this.model = model;
        this.needed = Gating.needs(policy, MetricNames.Source.LABELS);
        this.labels = labels;
    }

    void unequal(Optional<String> example) {
        unequal = example.map(Texts::whole);
    }

    LabelTrust trust() {
        return labels;
    }

    @Override
    public void check(Seen seen) {
        labels = labels.plus(seen.windows());
        latest = latest.plus(seen.windows());
        if (latest.telling()) {
            labels = labels.mendedIn(latest) ? latest : labels;
            latest = LabelTrust.NONE;
        }
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        labels.doubt(model, unequal).filter(_ -> needed).ifPresent(why -> found.put(Blocker.INCOMPARABLE_LABELS, why));
    }
}
