package io.althing.chaos.sim.promise;

import io.althing.registry.Command;
import io.althing.registry.Event;
import io.althing.registry.GlobalPolicy;
import io.althing.registry.JournalRef;
import io.althing.registry.Region;
import io.althing.registry.RollbackVote;
import io.althing.registry.RollbackVoteId;
import io.althing.registry.Rollout;
import io.althing.registry.Vote;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Rollback votes are counted right: each region of the voters once, by its latest check, in time, and what is decided is done. */
final class RollbackVoteCheck {
    private static final String COUNT = "a-rollback-vote-is-counted-right";

    private final Breaches breaches;
    private final PolicyCheck policies;
    private final RolloutCheck rollouts;
    private final TimeCheck time;
    private final Map<RollbackVoteId, Account> rollbackVotes = new LinkedHashMap<>();
    private final Map<String, Long> journals = new HashMap<>();
    private final Set<String> quarantined = new HashSet<>();

    /** What is remembered of one rollback vote. */
    private static final class Account {
        private final Event.RollbackVoteOpened opened;
        private final Set<Region> voters;
        private final Map<Region, Vote> votes = new TreeMap<>();
        private RollbackVote.Result result = RollbackVote.Result.OPEN;

        Account(Event.RollbackVoteOpened opened) {
            this.opened = opened;
            this.voters = new TreeSet<>(opened.voters());
        }
    }

    RollbackVoteCheck(Breaches breaches, PolicyCheck policies, RolloutCheck rollouts, TimeCheck time) {
        this.breaches = breaches;
        this.policies = policies;
        this.rollouts = rollouts;
        this.time = time;
    }

    void on(Happened happened) {
        for (Event event : happened.events()) {
            switch (event) {
                case Event.RollbackVoteOpened e -> opened(happened, e);
                case Event.VoterExcused e ->
                    Optional.ofNullable(rollbackVotes.get(e.rollbackVote())).ifPresent(account -> {
                        account.voters.remove(e.region());
                        account.votes.remove(e.region());
                    });
                case Event.VoteCast e -> cast(happened, e.vote());
                case Event.RollbackVoteSettled e -> settled(happened, e);
                case Event.VersionQuarantined e -> quarantined.add(e.model() + "/" + e.version());
                default -> {
                }
            }
        }
        if (!happened.events().isEmpty()) {
            rollbackVotes.values().stream().filter(b -> b.result == RollbackVote.Result.OPEN)
                    .forEach(b -> overdue(happened, b));
        }
    }

    private void opened(Happened happened, Event.RollbackVoteOpened e) {
        breaches.unless(rollbackVotes.put(e.rollbackVote(), new Account(e)) == null, COUNT,
                happened + " opened it again");
        e.journal().ifPresent(ref -> journal(happened, e, ref));
    }

    private void journal(Happened happened, Event.RollbackVoteOpened e, JournalRef ref) {
        String journal = e.opener() + "/" + ref.journal();
        Long before = journals.put(journal, ref.sequence());
        breaches.unless(before == null || before < ref.sequence(), "a-local-act-is-in-the-log-once",
                happened + ": entry " + ref.sequence() + " of " + journal + " came after " + before);
    }

    private void cast(Happened happened, Vote vote) {
        Account rollbackVote = rollbackVotes.get(vote.rollbackVote());
        if (rollbackVote == null || rollbackVote.result != RollbackVote.Result.OPEN) {
            breaches.report(COUNT, happened + " votes in a rollback vote that is not open");
            return;
        }
        breaches.unless(rollbackVote.voters.contains(vote.region()), COUNT,
                happened + ": " + vote.region() + " is not in the voters");
        Vote former = rollbackVote.votes.put(vote.region(), vote);
        breaches.unless(former == null || former.evidence().check() < vote.evidence().check(), COUNT,
                happened + ": a vote of check " + vote.evidence().check() + " replaced a later one");
        boolean inTime = happened.command() instanceof Command.OpenRollbackVote
                || time.agreed() < rollbackVote.opened.deadline();
        breaches.unless(inTime, COUNT, happened + " came after the deadline");
    }

    private GlobalPolicy.RollbackVoteRules rules(Account rollbackVote) {
        return rollouts.find(rollbackVote.opened.rollout()).flatMap(r -> policies.global(r.request.policySet()))
                .map(GlobalPolicy::rollbackVote).orElseThrow();
    }

    private int weight(Account rollbackVote, Optional<Vote.Choice> choice) {
        GlobalPolicy.RollbackVoteRules rules = rules(rollbackVote);
        return rollbackVote.voters.stream()
                .filter(r -> choice
                        .map(c -> rollbackVote.votes.containsKey(r) && rollbackVote.votes.get(r).choice() == c)
                        .orElse(true))
                .mapToInt(rules::votesOf).sum();
    }

    private int needed(Account rollbackVote) {
        int total = weight(rollbackVote, Optional.empty());
        return switch (rules(rollbackVote).quorum()) {
            case ALL -> Math.max(1, total);
            case MAJORITY -> (total + 2) / 2;
            case ANY -> 1;
        };
    }

    private boolean vetoed(Account rollbackVote) {
        return rules(rollbackVote).veto().stream().anyMatch(
                r -> rollbackVote.votes.containsKey(r) && rollbackVote.votes.get(r).choice() == Vote.Choice.KEEP);
    }

    private boolean vetoAwaited(Account rollbackVote) {
        return rules(rollbackVote).veto().stream().anyMatch(
                r -> rollbackVote.voters.contains(r) && (!rollbackVote.votes.containsKey(r)
                        || undecided(rollbackVote.votes.get(r))));
    }

    private static boolean undecided(Vote vote) {
        return vote.choice() == Vote.Choice.ABSTAIN && !vote.evidence().metrics().isEmpty();
    }

    private void settled(Happened happened, Event.RollbackVoteSettled e) {
        Account rollbackVote = rollbackVotes.get(e.rollbackVote());
        if (rollbackVote == null || rollbackVote.result != RollbackVote.Result.OPEN) {
            breaches.report(COUNT, happened + " settles a rollback vote that is not open");
            return;
        }
        rollbackVote.result = e.result();
        boolean closed = happened.command() instanceof Command.AbortRollout
                || happened.command() instanceof Command.RollbackModel
                || happened.command() instanceof Command.StopServing
                || happened.command() instanceof Command.ReportUnservable
                || happened.command() instanceof Command.ReportLocalRollback;
        if (closed) {
            breaches.unless(e.result() == RollbackVote.Result.UNDECIDED, COUNT,
                    happened + " closed it as " + e.result());
            return;
        }
        int silent = weight(rollbackVote, Optional.empty()) - rollbackVote.votes.keySet().stream()
                .mapToInt(rules(rollbackVote)::votesOf).sum();
        boolean last = happened.command() instanceof Command.Tick;
        GlobalPolicy.OnSilence silence = last ? rules(rollbackVote).onSilence() : GlobalPolicy.OnSilence.ABSTAIN;
        int rollback = weight(rollbackVote, Optional.of(Vote.Choice.ROLLBACK))
                + (silence == GlobalPolicy.OnSilence.ROLLBACK ? silent : 0);
        int keep = weight(rollbackVote, Optional.of(Vote.Choice.KEEP))
                + (silence == GlobalPolicy.OnSilence.KEEP ? silent : 0);
        breaches.unless(e.counts().rollback() == rollback && e.counts().keep() == keep
                && e.counts().needed() == needed(rollbackVote), COUNT,
                happened + ": the counts is " + e.counts() + ", the papers say " + rollback + " for rollback, " + keep
                        + " to keep, " + needed(rollbackVote) + " needed");
        boolean back = rollback >= needed(rollbackVote);
        boolean vetoed = vetoed(rollbackVote);
        boolean evidence = e.counts().combined().isPresent() && e.counts().rule().startsWith("combined");
        boolean right = switch (e.result()) {
            case ROLLBACK -> (back || evidence) && !vetoed && (last || !vetoAwaited(rollbackVote));
            case KEEP -> vetoed || (!back && keep >= needed(rollbackVote));
            case UNDECIDED -> last && !back && !vetoed && keep < needed(rollbackVote);
            case OPEN -> false;
        };
        breaches.unless(right, COUNT, happened + ": " + e.result() + " by " + e.counts());
        if (e.result() == RollbackVote.Result.ROLLBACK) {
            done(happened, rollbackVote);
        }
    }

    /** A decided rollback takes everything back in the same entry. */
    private void done(Happened happened, Account rollbackVote) {
        rollouts.find(rollbackVote.opened.rollout()).ifPresent(rollout -> {
            breaches.unless(
                    happened.events().stream().anyMatch(e -> e instanceof Event.RolloutMoved moved
                            && moved.state() == Rollout.State.ROLLING_BACK),
                    "what-is-decided-is-done", happened + " decided to go back, and the rollout goes on");
            breaches.unless(
                    happened.events().stream().anyMatch(Event.VersionQuarantined.class::isInstance),
                    "what-is-decided-is-done", happened + " failed a version that is not quarantined");
            rollout.parts.forEach((region, part) -> breaches.unless(
                    !part.open() || happened.events().stream().anyMatch(e -> e instanceof Event.RegionRolledBack back
                            && back.region().equals(region)),
                    "what-is-decided-is-done", happened + " left " + region + " in the rollout"));
        });
    }

    private void overdue(Happened happened, Account rollbackVote) {
        boolean due = time.agreed() >= rollbackVote.opened.deadline();
        int keep = weight(rollbackVote, Optional.of(Vote.Choice.KEEP));
        int needed = needed(rollbackVote);
        boolean enough = weight(rollbackVote, Optional.of(Vote.Choice.ROLLBACK)) >= needed
                || (keep >= needed && weight(rollbackVote, Optional.empty()) - keep < needed);
        boolean decided = vetoed(rollbackVote) || (enough && !vetoAwaited(rollbackVote));
        breaches.unless(!due && !decided, COUNT,
                "after " + happened + " rollback vote " + rollbackVote.opened.rollbackVote() + " is still open");
    }
}
