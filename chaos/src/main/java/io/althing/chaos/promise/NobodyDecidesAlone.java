package io.althing.chaos.promise;

import io.althing.registry.Cause;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.rules.policy.Policies;
import java.util.function.Consumer;

/** Where so many regions may lie, the word of no more than those does not take a version back everywhere. */
final class NobodyDecidesAlone implements Promise {
    @Override
    public String name() {
        return "an-untrusted-region-does-not-decide-alone";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RollbackVoteSettled.class, e -> {
            long policySet = moment.state().get(Table.ROLLBACK_VOTES, e.rollbackVote().value())
                    .flatMap(b -> moment.state().get(Table.ROLLOUTS, b.rollout().value())).map(Rollout::policySet)
                    .orElse(0L);
            int liars = Policies.global(moment.state(), policySet).rollbackVote().untrustedRegions();
            boolean byEvidence = e.counts().cause() instanceof Cause.CombinedEvidence;
            long heard = moment.state().all(Table.VOTES, e.rollbackVote() + "/").stream()
                    .filter(v -> byEvidence ? !v.evidence().metrics().isEmpty() : v.choice() == Vote.Choice.ROLLBACK)
                    .count();
            boolean back = e.result() == RollbackVote.Result.ROLLBACK;
            if (back && liars > 0 && heard <= liars) {
                wrong.accept("the word of " + heard + " region decided rollback vote " + e.rollbackVote() + ", though "
                        + liars
                        + " may lie");
            }
        });
    }
}
