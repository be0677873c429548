package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.RolloutLine.Act;
import io.althing.chaos.history.RolloutLine.Asked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A rollback vote is settled once, by the votes that are in the log before: what it says it counted is what there is, one vote a region; and a
 * forged vote is refused.
 */
final class RollbackVotes implements Checker {
    private static final String NAME = "rollbackVotes";
    private static final Set<String> FORGED = Set.of("forged-vote", "wrongful-request");

    @Override
    public CheckResult check(History history) {
        List<String> violations = new ArrayList<>();
        Map<String, Map<String, String>> votes = new HashMap<>();
        Map<String, Act> settled = new HashMap<>();
        Optional<CheckResult> uncounted = HistoryChecks.unseen(history, HistoryChecks.VOTE_COUNTS);
        for (Act act : new Targets(history).acts()) {
            String rollbackVote = act.fact("rollbackVote");
            if (act.type().equals("vote-cast")) {
                if (settled.containsKey(rollbackVote)) {
                    violations
                            .add("rollback vote " + rollbackVote + " was settled before the vote at " + act.position());
                }
                votes.computeIfAbsent(rollbackVote, b -> new HashMap<>()).put(act.fact("region"), act.fact("choice"));
            } else if (act.type().equals("rollback-vote-settled")) {
                if (settled.put(rollbackVote, act) != null) {
                    violations.add("rollback vote " + rollbackVote + " was settled twice");
                }
                if (uncounted.isEmpty() && !closedWithItsRollout(act)) {
                    count(act, votes.getOrDefault(rollbackVote, Map.of()), violations);
                }
            }
        }
        List<Asked> forged = history.all(Asked.class).stream().filter(a -> FORGED.contains(a.what())).toList();
        forged.stream().filter(Asked::accepted)
                .forEach(a -> violations.add(a.node() + " accepted what it must refuse: " + a.detail()));
        if (settled.isEmpty() && forged.isEmpty()) {
            return CheckResult.skipped(NAME, "there was no rollback vote");
        }
        return CheckResult.of(NAME, violations,
                List.of(settled.size() + " rollback votes settled"
                        + uncounted.map(why -> ", not recounted: " + why.findings().getFirst()).orElse(""),
                        forged.size() + " forged votes and wrongful requests, none accepted"));
    }

    /** An abort or a person's rollback ends an open vote without a count. */
    private static boolean closedWithItsRollout(Act settled) {
        return settled.fact("result").equals("undecided") && number(settled, "needed") == 0;
    }

    private static void count(Act settled, Map<String, String> votes, List<String> violations) {
        long rollback = votes.values().stream().filter("rollback"::equals).count();
        long keep = votes.values().stream().filter("keep"::equals).count();
        long said = number(settled, "rollbackVotes");
        long needed = number(settled, "needed");
        boolean byVotes = settled.fact("rule").contains(" votes ");
        if (said != rollback || number(settled, "keepVotes") != keep) {
            violations.add("rollback vote " + settled.fact("rollbackVote") + " says that it counted " + said
                    + " votes for rollback and " + settled.fact("keepVotes") + " to keep; the log has " + votes);
        } else if ((byVotes && settled.fact("result").equals("rollback") && rollback < needed)
                || (settled.fact("result").equals("keep") && keep < needed && !vetoed(settled, votes))) {
            violations.add("rollback vote " + settled.fact("rollbackVote") + " was settled as " + settled.fact("result")
                    + " by "
                    + votes + ", where " + needed + " are needed");
        }
    }

    private static boolean vetoed(Act settled, Map<String, String> votes) {
        return votes.entrySet().stream().anyMatch(vote -> vote.getValue().equals("keep")
                && settled.fact("rule").startsWith("veto of " + vote.getKey() + ","));
    }

    private static long number(Act act, String fact) {
        return Long.parseLong(act.fact(fact));
    }
}
