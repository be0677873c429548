package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A vote for a rollback reaches whom {@code abortScope} names: those who voted for it, silence counted as the policy says, the asker's wave, or all. */
final class VotesReach implements Promise {
    private final Map<String, Region> askers = new HashMap<>();

    @Override
    public String name() {
        return "a-vote-reaches-whom-the-policy-says";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RollbackVoteOpened.class, e -> e.opener().or(() -> moment.actor().region())
                .ifPresent(region -> askers.put(e.rollbackVote().value(), region)));
        moment.each(Event.RollbackVoteSettled.class, e -> moment.state()
                .get(Table.ROLLBACK_VOTES, e.rollbackVote().value())
                .filter(vote -> vote.result() == RollbackVote.Result.ROLLBACK && moment.command()
                        .filter(c -> !(c instanceof Command.AbortRollout)).isPresent())
                .ifPresent(vote -> moment.state().get(Table.ROLLOUTS, vote.rollout().value())
                        .ifPresent(rollout -> settled(moment, rollout, vote, wrong))));
    }

    private void settled(Moment moment, Rollout rollout, RollbackVote vote, Consumer<String> wrong) {
        GlobalPolicy global = Policies.global(moment.state(), rollout.policySet());
        List<Vote> votes = moment.state().all(Table.VOTES, vote.id() + "/");
        boolean late = moment.command().filter(Command.Tick.class::isInstance).isPresent();
        if (global.rollbackVote().abortScope() == GlobalPolicy.AbortScope.FLEET
                && !moment.has(Event.VersionQuarantined.class)
                && !(WellServedStays.aboutSpeed(moment, vote.id()) && moment.state()
                        .all(Table.SERVED, rollout.model() + "/").stream()
                        .anyMatch(row -> row.version().equals(rollout.version()) && !row.retired()))) {
            wrong.accept("a vote failed " + rollout.version() + " everywhere, and it is not quarantined");
        }
        for (RegionRollout part : RolloutPolicies.parts(moment.state(), rollout)) {
            Region region = part.region();
            Optional<Vote> its = votes.stream().filter(v -> v.region().equals(region)).findFirst();
            boolean silent = late && its.isEmpty() && vote.voters().contains(region)
                    && global.rollbackVote().onSilence() == GlobalPolicy.OnSilence.ROLLBACK;
            boolean reached = switch (global.rollbackVote().abortScope()) {
                case FLEET -> true;
                case WAVE -> Optional.ofNullable(askers.get(vote.id().value())).stream()
                        .allMatch(asker -> global.waves().stream()
                                .allMatch(wave -> wave.contains(region) == wave.contains(asker)));
                case REGION -> silent || its.filter(v -> v.choice() == Vote.Choice.ROLLBACK).isPresent();
            };
            boolean served = moment.past().part(rollout.id(), region).filter(RegionRollout::serves).isPresent();
            boolean back = part.phase() == RegionRollout.Phase.ROLLED_BACK;
            if (reached && !back) {
                wrong.accept(region + " keeps the version though the vote reaches it by abortScope "
                        + global.rollbackVote().abortScope());
            } else if (!reached && served && back && !departs(moment, region)) {
                wrong.accept(region + " rolls back though the vote does not reach it by abortScope "
                        + global.rollbackVote().abortScope());
            }
        }
    }

    private static boolean departs(Moment moment, Region region) {
        return moment.command().filter(c -> c instanceof Command.OfPresence of && of.region().equals(region))
                .isPresent();
    }
}
