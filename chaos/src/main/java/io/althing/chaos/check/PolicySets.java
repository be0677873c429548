package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.RolloutLine.Act;
import io.althing.chaos.history.RolloutLine.Rules;
import io.althing.chaos.promise.PolicyTally;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A set of policy files comes into force only when every region that is not absent has said yes to that very attempt, and none no. */
final class PolicySets implements Checker {
    private static final String NAME = HistoryChecks.POLICIES;

    @Override
    public CheckResult check(History history) {
        Set<Region> regions = new TreeSet<>();
        history.all(Rules.class).forEach(rules -> regions.add(new Region(rules.region())));
        List<String> violations = new ArrayList<>();
        var tally = new PolicyTally();
        long committed = 0;
        long rejected = 0;
        for (Act act : new Targets(history).acts()) {
            Consumer<String> wrong = what -> violations.add(what + " (at " + act.position() + ")");
            switch (act.type()) {
                case "candidate-assembled" -> tally.assembled();
                case "candidate-voted" ->
                    tally.voted(new Region(act.fact("region")), act.fact("accept").equals("true"), wrong);
                case "region-absent" -> regions.remove(new Region(act.fact("region")));
                case "region-returned" -> regions.add(new Region(act.fact("region")));
                case "candidate-rejected" -> rejected++;
                case "policy-set-activated" -> {
                    committed++;
                    tally.activated(regions, GlobalPolicy.QuorumRule.ALL, wrong);
                }
                default -> {
                    // another matter
                }
            }
        }
        return committed + rejected == 0
                ? CheckResult.skipped(NAME, "no policies were agreed on")
                : CheckResult.of(NAME, violations,
                        List.of(committed + " policy sets active, " + rejected + " rejected"));
    }
}
