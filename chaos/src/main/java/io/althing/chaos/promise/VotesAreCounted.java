package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A rollback vote counts each voter's latest check once, by the rules of its policy, and is settled as soon as it is decided or due. */
final class VotesAreCounted implements Promise {
    private final Set<RollbackVoteId> used = new HashSet<>();
    private final Map<RollbackVoteId, Account> open = new LinkedHashMap<>();

    @Override
    public String name() {
        return "a-rollback-vote-is-counted-right";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        for (Event event : moment.events()) {
            switch (event) {
                case Event.RollbackVoteOpened e -> opened(moment, e, wrong);
                case Event.VoterExcused e ->
                    account(e.rollbackVote(), wrong).ifPresent(a -> a.voters.remove(e.region()));
                case Event.VoteCast e ->
                    account(e.vote().rollbackVote(), wrong).ifPresent(a -> a.cast(e.vote(), wrong));
                case Event.RollbackVoteSettled e -> {
                    account(e.rollbackVote(), wrong).ifPresent(a -> a.settled(moment, e, wrong));
                    open.remove(e.rollbackVote());
                }
                default -> {
                }
            }
        }
        // a tick settles a limited number of deadlines, so a vote may be overdue while others have their turn
        boolean idle = moment.tick() && !moment.has(Event.DeadlinePassed.class);
        open.forEach((id, account) -> {
            if (account.decided() || (idle && moment.agreed() >= account.deadline)) {
                wrong.accept("rollback vote " + id + " is still open");
            }
        });
    }

    private void opened(Moment moment, Event.RollbackVoteOpened e, Consumer<String> wrong) {
        if (!used.add(e.rollbackVote())) {
            wrong.accept("rollback vote " + e.rollbackVote() + " was opened again, over the votes of the first");
        }
        long policySet = moment.state().get(Table.ROLLOUTS, e.rollout().value()).orElseThrow().policySet();
        open.put(e.rollbackVote(), new Account(e, Policies.global(moment.state(), policySet).rollbackVote()));
    }

    private Optional<Account> account(RollbackVoteId id, Consumer<String> wrong) {
        if (!open.containsKey(id)) {
            wrong.accept("rollback vote " + id + " goes on, though it is not open");
        }
        return Optional.ofNullable(open.get(id));
    }

    private static final class Account {
        private final GlobalPolicy.RollbackVoteRules rules;
        private final long deadline;
        private final Set<Region> voters;
        private final Map<Region, Vote> votes = new HashMap<>();
        private final RollbackTally tally;

        Account(Event.RollbackVoteOpened opened, GlobalPolicy.RollbackVoteRules rules) {
            this.rules = rules;
            this.deadline = opened.deadline();
            this.voters = new TreeSet<>(opened.voters());
            this.tally = new RollbackTally(opened.rollbackVote().value());
        }

        void cast(Vote vote, Consumer<String> wrong) {
            if (!voters.contains(vote.region())) {
                wrong.accept(vote.region() + " voted in " + vote.rollbackVote() + ", where it has no vote");
            }
            Vote former = votes.put(vote.region(), vote);
            if (former != null && former.evidence().check() >= vote.evidence().check()) {
                wrong.accept("a vote of check " + vote.evidence().check() + " replaced a later one");
            }
            tally.cast(vote.region(), vote.choice(), wrong);
        }

        void settled(Moment moment, Event.RollbackVoteSettled e, Consumer<String> wrong) {
            if (!tally.settle(e.result(), e.counts(), wrong)) {
                if (!moment.has(Event.RolloutMoved.class) && !moment.has(Event.RegionRolledBack.class)) {
                    wrong.accept(
                            "rollback vote " + e.rollbackVote() + " ended without a count, and its rollout goes on");
                }
                return;
            }
            boolean last = moment.tick();
            tally.compare(e.result(), e.counts(), choice -> count(choice, last), wrong);
            boolean back = wins(Vote.Choice.ROLLBACK, last);
            boolean right = switch (e.result()) {
                case ROLLBACK -> (back || e.counts().combined().isPresent()) && !vetoed() && (last || !awaited());
                case KEEP -> vetoed() || (!back && wins(Vote.Choice.KEEP, last));
                case UNDECIDED -> last && !back && !vetoed() && !wins(Vote.Choice.KEEP, true);
                case OPEN -> false;
            };
            if (!right || e.counts().needed() != needed()) {
                wrong.accept("rollback vote " + e.rollbackVote() + " ended as " + e.result() + " by " + e.counts()
                        + "; its policy needs " + needed());
            }
        }

        /** Whether the votes settle it before the deadline. */
        boolean decided() {
            boolean kept = wins(Vote.Choice.KEEP, false) && weight(voters) - count(Vote.Choice.KEEP, false) < needed();
            return vetoed() || ((kept || wins(Vote.Choice.ROLLBACK, false)) && !awaited());
        }

        private boolean wins(Vote.Choice choice, boolean last) {
            return count(choice, last) >= needed()
                    && (rules.untrustedRegions() == 0 || tally.chose(choice).size() > rules.untrustedRegions());
        }

        /** @param last at the deadline, when silence counts as the policy says */
        private long count(Vote.Choice choice, boolean last) {
            boolean silenceCounts = last && rules.onSilence().name().equals(choice.name());
            return weight(tally.chose(choice)) + (silenceCounts ? weight(silent()) : 0);
        }

        private List<Region> silent() {
            return voters.stream().filter(region -> !votes.containsKey(region)).toList();
        }

        private long weight(Collection<Region> regions) {
            return regions.stream().mapToLong(rules::votesOf).sum();
        }

        private long needed() {
            long total = weight(voters);
            return Math.max(1, rules.needed().map(n -> Math.min(n, total))
                    .orElseGet(() -> PolicyTally.needed(rules.quorum(), total)));
        }

        private boolean vetoed() {
            return tally.chose(Vote.Choice.KEEP).stream().anyMatch(rules.veto()::contains);
        }

        /** Whether a region with a veto has yet to decide, or a region is silent where each goes back by its own vote. */
        private boolean awaited() {
            return (rules.abortScope() == GlobalPolicy.AbortScope.REGION && !silent().isEmpty())
                    || rules.veto().stream().filter(voters::contains).map(votes::get).anyMatch(vote -> vote == null
                            || (vote.choice() == Vote.Choice.ABSTAIN && !vote.evidence().metrics().isEmpty()));
        }
    }
}
