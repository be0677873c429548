package io.althing.canary;

import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.MetricSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recomputes evidence from counts: what a region does with another region's checks, under its own settings, and an auditor
 * with anyone's.
 */
public final class EvidenceReplay {

    private EvidenceReplay() {}

    /**
     * The checks again, judged by the given settings. Metrics the settings do not name are ignored; metrics the counts do
     * not name stay without data.
     *
     * @param history
     *            what stable showed before the rollout, per metric; the canary's side is ignored
     * @param checks
     *            ascending by index; where one is missing it was joined with the next
     * @return one check per argument; times count seconds from the epoch, one a check
     */
    public static List<Check> replay(CanarySettings settings, List<MetricCounts> history, List<CheckCounts> checks) {
        CanaryAnalysis analysis = new CanaryAnalysis(settings);
        Set<String> known = settings.metrics().stream().map(MetricSettings::name).collect(Collectors.toSet());
        history.stream().filter(h -> known.contains(h.metric())).forEach(h -> analysis.history(h.metric(), h.stable()));
        List<Check> judged = new ArrayList<>();
        Instant time = Instant.EPOCH;
        boolean first = true;
        CheckCounts before = new CheckCounts(0, 0, 0, List.of());
        for (CheckCounts check : checks) {
            if (first || check.step() != before.step() || check.weight() != before.weight()) {
                analysis.beginStep(new StepStart(check.step(), check.weight(), time));
            }
            analysis.shifting(check.shifting().orElse(false));
            check.metrics().stream().filter(m -> known.contains(m.metric())).forEach(analysis::record);
            time = time.plus(Duration.ofSeconds(1));
            judged.add(analysis.closeCheck(time, check.index()));
            before = check;
            first = false;
        }
        return judged;
    }
}
