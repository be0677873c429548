package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RolloutId;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Where a policy has bounds for it, everybody gets a version only once a report said that harm is within them, or the policy goes on
 * without, or a person was asked exactly that and said so.
 */
final class EvidenceForEverybody implements Promise {
    private final Set<String> proven = new HashSet<>();
    private final Set<String> asked = new HashSet<>();

    @Override
    public String name() {
        return "everybody-gets-a-version-on-evidence";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.StepPassed.class, e -> {
            if (e.promotable()) {
                proven.add(Table.key(e.rollout(), e.region()));
            }
        });
        moment.each(Event.FindingReported.class, e -> found(moment, e));
        moment.each(Event.RolloutMoved.class, e -> {
            boolean resumed = Set.of("ResumeWithoutEvidence", "resume-without-evidence").contains(moment.action());
            boolean measuresOn = !resumed && moment.has(Event.AnalysisExtended.class);
            asked.removeIf(key -> key.startsWith(e.rollout() + "/") && e.state() == Rollout.State.RUNNING
                    && !measuresOn && (!resumed || proven.add(key)));
        });
        moment.each(Event.RegionAdvanced.class, e -> moment.past().part(e.rollout(), e.region())
                .filter(p -> p.phase() == RegionRollout.Phase.CANARY && e.phase() != RegionRollout.Phase.CANARY)
                .filter(p -> !proven.contains(Table.key(e.rollout(), e.region())) && !moment.urgent(e.rollout()))
                .filter(p -> judged(policy(moment, e.rollout(), p)))
                .ifPresent(p -> wrong.accept(e.region()
                        + " gives a version to everybody, and nothing said that harm is within promoteWithin")));
    }

    private void found(Moment moment, Event.FindingReported e) {
        if (e.finding() != Finding.INCONCLUSIVE && e.finding() != Finding.NO_DATA) {
            return;
        }
        String key = Table.key(e.rollout(), e.region());
        RegionPolicy.Analysis rules = moment.past().part(e.rollout(), e.region())
                .map(p -> policy(moment, e.rollout(), p).analysis()).orElseThrow();
        boolean undecided = e.finding() == Finding.INCONCLUSIVE
                || rules.onNoData() == RegionPolicy.OnNoData.INCONCLUSIVE;
        if (undecided && rules.onInconclusive() == RegionPolicy.OnInconclusive.PROMOTE) {
            proven.add(key);
        }
        if (undecided && moment.events().stream().anyMatch(
                other -> other instanceof Event.RolloutMoved m && m.state() == Rollout.State.PAUSED)) {
            asked.add(key);
        }
    }

    private static RegionPolicy policy(Moment moment, RolloutId id, RegionRollout part) {
        return RolloutPolicies.of(moment.state(), moment.state().get(Table.ROLLOUTS, id.value()).orElseThrow(), part);
    }

    private static boolean judged(RegionPolicy policy) {
        return policy.analysis().metrics().stream()
                .anyMatch(m -> m.mode() != MetricRule.Mode.DRY_RUN && m.promoteWithin().isPresent());
    }
}
