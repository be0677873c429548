package io.althing.earlywarning;

import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.MetricCounts;
import io.althing.registry.evidence.LogWealth;
import java.util.ArrayList;
import java.util.List;

/**
 * The checks of one rollout in one region, with the rollback evidence after each.
 *
 * @param checks in order
 * @param evidence one per check
 */
public record Trace(List<CheckCounts> checks, List<LogWealth> evidence) {
    /** @throws IllegalArgumentException unless there is one evidence per check */
    public Trace {
        checks = List.copyOf(checks);
        evidence = List.copyOf(evidence);
        if (checks.size() != evidence.size()) {
            throw new IllegalArgumentException("each check needs its evidence");
        }
    }

    /** Of closed checks. */
    public static Trace of(List<Check> closed) {
        List<CheckCounts> checks = new ArrayList<>();
        List<LogWealth> evidence = new ArrayList<>();
        closed.forEach(check -> {
            checks.add(check.counts());
            evidence.add(check.evidence().rollback());
        });
        return new Trace(checks, evidence);
    }

    /** Whether the new version answered anybody. */
    public boolean servedAnybody() {
        return checks.stream().flatMap(check -> check.metrics().stream()).anyMatch(metric -> metric.canary().n() > 0);
    }

    /** A smaller copy for the early warning: of the values it keeps only the quantile that {@link Features} compares. */
    public Trace brief() {
        return new Trace(checks.stream().map(check -> new CheckCounts(check.index(), check.step(), check.weight(),
                check.metrics().stream()
                        .map(metric -> new MetricCounts(metric.metric(), Features.brief(metric.canary()),
                                Features.brief(metric.stable())))
                        .toList()))
                .toList(), evidence);
    }

    /** The first checks. */
    Trace prefix(int count) {
        return new Trace(checks.subList(0, count), evidence.subList(0, count));
    }

    /** The index of the first check whose evidence reaches the bound, or the number of checks if none does. */
    int crossing(LogWealth bound) {
        for (int i = 0; i < evidence.size(); i++) {
            if (evidence.get(i).atLeast(bound)) {
                return i;
            }
        }
        return evidence.size();
    }
}
