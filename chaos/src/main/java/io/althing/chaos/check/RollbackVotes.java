package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.RolloutLine.Act;
import io.althing.chaos.history.RolloutLine.Asked;
import io.althing.chaos.promise.RollbackTally;
import io.althing.registry.Cause;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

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
        Map<String, RollbackTally> tallies = new HashMap<>();
        int settled = 0;
        Optional<CheckResult> uncounted = HistoryChecks.unseen(history, HistoryChecks.VOTE_COUNTS);
        for (Act act : new Targets(history).acts()) {
            RollbackTally tally = tallies.computeIfAbsent(act.fact("rollbackVote"), RollbackTally::new);
            Consumer<String> wrong = what -> violations.add(what + " (at " + act.position() + ")");
            if (act.type().equals("vote-cast")) {
                tally.cast(new Region(act.fact("region")), Vote.Choice.valueOf(constant(act, "choice")), wrong);
            } else if (act.type().equals("rollback-vote-settled")) {
                settled++;
                var result = RollbackVote.Result.valueOf(constant(act, "result"));
                if (tally.settle(result, counts(act), wrong) && uncounted.isEmpty()) {
                    tally.compare(result, counts(act), choice -> tally.chose(choice).size(), wrong);
                }
            }
        }
        List<Asked> forged = history.all(Asked.class).stream().filter(a -> FORGED.contains(a.what())).toList();
        forged.stream().filter(Asked::accepted)
                .forEach(a -> violations.add(a.node() + " accepted what it must refuse: " + a.detail()));
        if (settled == 0 && forged.isEmpty()) {
            return CheckResult.skipped(NAME, "there was no rollback vote");
        }
        return CheckResult.of(NAME, violations,
                List.of(settled + " rollback votes settled"
                        + uncounted.map(why -> ", not recounted: " + why.findings().getFirst()).orElse(""),
                        forged.size() + " forged votes and wrongful requests, none accepted"));
    }

    /** A history lacks abstentions, silence, evidence and its bound, which a tally does not read. */
    private static RollbackVote.Counts counts(Act settled) {
        return new RollbackVote.Counts(number(settled, "rollbackVotes"), number(settled, "keepVotes"), 0, 0,
                number(settled, "needed"), Optional.empty(), switch (settled.fact("rule")) {
                    case "combined-evidence" -> new Cause.CombinedEvidence(BigDecimal.ONE);
                    case "veto" -> new Cause.Veto(new Region(settled.fact("vetoOf")));
                    default -> new Cause.Text(settled.fact("rule"));
                });
    }

    private static String constant(Act act, String fact) {
        return act.fact(fact).toUpperCase(Locale.ROOT);
    }

    private static int number(Act act, String fact) {
        return Integer.parseInt(act.fact(fact));
    }
}
