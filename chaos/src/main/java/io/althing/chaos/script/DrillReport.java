package io.althing.chaos.script;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.chaos.check.CheckResult;
import io.althing.chaos.check.CheckResult.Standing;
import io.althing.chaos.check.HistoryChecks;
import io.althing.chaos.history.History;
import io.althing.client.JsonNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What is told of a run.
 *
 * @param passed whether every promise was kept, and decided
 */
public record DrillReport(String drill, String question, boolean passed, DrillFigures figures,
        List<CheckResult> verdicts) {
    private static final String EXPECTED = "expected";

    public DrillReport {
        verdicts = List.copyOf(verdicts);
    }

    /** Judges a run of a script. */
    public static DrillReport of(DrillScript script, History history) {
        return of(script.question(), script.acknowledgedWrites(), history);
    }

    /** Judges a run of which only the history is left. */
    public static DrillReport of(History history) {
        return of("(judged again from its history)", 1, history);
    }

    private static DrillReport of(String question, int atLeast, History history) {
        DrillFigures figures = DrillFigures.of(history);
        List<CheckResult> verdicts = new ArrayList<>(HistoryChecks.judge(history));
        verdicts.add(new CheckResult(EXPECTED, figures.acknowledged() >= atLeast ? Standing.HELD : Standing.BROKEN,
                List.of(figures.acknowledged() + " acknowledged writes, at least " + atLeast + " expected")));
        return new DrillReport(history.header().drill(), question, verdicts.stream().allMatch(CheckResult::passes),
                figures,
                verdicts);
    }

    /** The same with one more verdict. */
    public DrillReport and(CheckResult verdict) {
        List<CheckResult> more = new ArrayList<>(verdicts);
        more.add(verdict);
        return new DrillReport(drill, question, passed && verdict.passes(), figures, more);
    }

    /** {@code HELD}, or the worst that was found: what is broken weighs more than what is not known. */
    public Standing standing() {
        if (passed) {
            return Standing.HELD;
        }
        return verdicts.stream().anyMatch(v -> v.standing() == Standing.BROKEN) ? Standing.BROKEN : Standing.UNKNOWN;
    }

    /** For people. */
    public String text() {
        var text = new StringBuilder();
        text.append(String.format(Locale.ROOT, "%-8s", standing())).append(drill).append(": ").append(question)
                .append('\n');
        text.append(String.format(Locale.ROOT,
                "        %d operations at %.0f/s, %d writes acknowledged, %d outcomes unknown; p50 %.1f ms, p99 %.1f ms; longest gap %.0f ms, recovery %.0f ms%n",
                figures.operations(), figures.offered(), figures.acknowledged(), figures.unknown(), figures.p50Millis(),
                figures.p99Millis(), figures.longestGapMillis(), figures.recoveryMillis()));
        for (CheckResult verdict : verdicts) {
            text.append(String.format(Locale.ROOT, "  %-8s %-18s %s%n", verdict.standing(), verdict.check(),
                    String.join("; ", verdict.findings())));
        }
        return text.toString();
    }

    /** For programs. */
    public ObjectNode json() {
        return (ObjectNode) JsonNodes.tree(this);
    }
}
