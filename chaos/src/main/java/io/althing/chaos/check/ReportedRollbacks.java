package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.RolloutLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Each rollback that a region made alone is in the log exactly once, in the order of the region's journal. */
final class ReportedRollbacks implements Checker {

    private static final String NAME = "local-rollbacks";

    private record Entry(String region, String journal, long sequence, String rollout) {

        @Override
        public String toString() {
            return "entry " + sequence + " of " + region + "'s journal";
        }
    }

    @Override
    public CheckResult check(History history) {
        List<Entry> logged = new Targets(history).acts("local-rollback-reported").stream()
                .map(act -> new Entry(act.fact("region"), act.fact("journal"), Long.parseLong(act.fact("sequence")),
                        act.fact("rollout")))
                .toList();
        List<Entry> journalled = history.all(RolloutLine.LocalAct.class).stream()
                .map(act -> new Entry(act.region(), act.journal(), act.sequence(), act.rollout())).toList();
        if (logged.isEmpty() && journalled.isEmpty()) {
            return CheckResult.skipped(NAME, "no local rollback was seen");
        }
        List<String> violations = outOfOrder(logged);
        if (HistoryChecks.unseen(history, HistoryChecks.JOURNALS).isPresent()) {
            return CheckResult.of(NAME, violations,
                    List.of(logged.size() + " in the log, not compared with the journals"));
        }
        journalled.stream().filter(entry -> !logged.contains(entry))
                .forEach(entry -> violations.add(entry + " is not in the log"));
        logged.stream().filter(entry -> !journalled.contains(entry))
                .forEach(entry -> violations.add(entry + " is only in the log"));
        return CheckResult.of(NAME, violations,
                List.of(journalled.size() + " in the journals, " + logged.size() + " in the log"));
    }

    private static List<String> outOfOrder(List<Entry> logged) {
        List<String> violations = new ArrayList<>();
        Map<List<String>, Long> last = new HashMap<>();
        for (Entry entry : logged) {
            Long before = last.put(List.of(entry.region(), entry.journal()), entry.sequence());
            if (before != null && before >= entry.sequence()) {
                violations.add(
                        entry + " is in the log " + (before == entry.sequence() ? "twice" : "after entry " + before));
            }
        }
        return violations;
    }
}
