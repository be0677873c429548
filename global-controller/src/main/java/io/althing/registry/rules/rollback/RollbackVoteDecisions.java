package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Vote;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.region.JournalMark;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.rules.standing.WellServed;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Opening a rollback vote, voting in it, and settling it in the very step that decides it. */
public final class RollbackVoteDecisions {
    private static final int COMPONENTS = ComponentWealth.SIZE;

    private RollbackVoteDecisions() {}

    public static Outcome open(DecisionContext context, Command.OpenRollbackVote command) {
        return Place.signed(context, command.rollout(), command.region(), "verdict",
                place -> repeated(context, command).orElseGet(() -> {
                    Optional<Event> reopening = Probations.reopening(context.state(), command, place);
                    Optional<ServingTarget> late = LateVerdict.target(context, place, command.evidence().check())
                            .filter(_ -> reopening.isEmpty());
                    return unfit(context, command, place).filter(_ -> reopening.isEmpty() && late.isEmpty())
                            .or(() -> unproven(command, place)).orElseGet(() -> {
                                var story = new PendingEvents(context);
                                reopening.ifPresent(story::add);
                                late.ifPresentOrElse(
                                        target -> LateVerdict.taken(story, place, target, command.evidence().check(),
                                                command.basis()),
                                        () -> opened(story, context, command, place));
                                return story.accepted();
                            });
                }));
    }

    private static Optional<Outcome> repeated(DecisionContext context, Command.OpenRollbackVote command) {
        long seen = context.state().get(Table.JOURNAL_MARKS, Table.key(command.region(), command.journal().journal()))
                .map(JournalMark::sequence).orElse(0L);
        if (command.journal().sequence() <= seen) {
            return Optional.of(DecisionContext.notNow("replayed", RollbackRefusal.REPLAYED,
                    command.journal().sequence(), command.region()));
        }
        return taken(context.state(), command.rollbackVote());
    }

    private static Optional<Outcome> taken(RegistryState state, RollbackVoteId id) {
        return state.get(Table.ROLLBACK_VOTES, id.value())
                .map(_ -> DecisionContext.exists("rollbackVote", id.value(), RollbackRefusal.VOTE_ID_TAKEN, id));
    }

    private static Optional<Outcome> unfit(DecisionContext context, Command.OpenRollbackVote command,
            Place place) {
        Rollout rollout = place.rollout();
        if (!rollout.state().analysed()) {
            return Optional
                    .of(DecisionContext.notNow("not-running", RolloutRefusal.IN_STATE, rollout.id(), rollout.state()));
        }
        if (!place.part().serves()) {
            return Optional
                    .of(DecisionContext.notNow("not-serving", RollbackRefusal.NOT_SERVING, command.region(),
                            rollout.version()));
        }
        if (Rollouts.voting(context.state(), rollout)) {
            return Optional.of(
                    DecisionContext.notNow("rollback-vote-open", RollbackRefusal.VOTE_IS_OPEN,
                            rollout.rollbackVote().orElseThrow()));
        }
        return Optional.empty();
    }

    private static Optional<Outcome> unproven(Command.OpenRollbackVote command, Place place) {
        Optional<Outcome> malformed = malformed(command.evidence());
        if (malformed.isPresent()) {
            return malformed;
        }
        LogWealth bound = VoteCounting.bound(place.policy().analysis().alphaRollback());
        if (!command.evidence().rollback().atLeast(bound)) {
            return Optional.of(DecisionContext.invalid("evidence.rollback", command.evidence().rollback().nanoNats(),
                    RollbackRefusal.BELOW_BOUND, bound.nanoNats()));
        }
        return Optional.empty();
    }

    public static Optional<Outcome> malformed(RegionEvidence evidence) {
        var names = new HashSet<String>();
        Optional<RegionEvidence.Metric> twice = evidence.metrics().stream().filter(m -> !names.add(m.name()))
                .findFirst();
        if (twice.isPresent()) {
            return Optional.of(DecisionContext.invalid("evidence.metrics", twice.get().name(),
                    RollbackRefusal.METRIC_NAMED_TWICE));
        }
        return evidence.metrics().stream().filter(m -> m.components().size() != COMPONENTS || m.share().signum() < 0)
                .findFirst().map(m -> DecisionContext.invalid("evidence.metrics." + m.name(), m.components().size(),
                        RollbackRefusal.EVIDENCE_MALFORMED, COMPONENTS));
    }

    private static void opened(PendingEvents story, DecisionContext context, Command.OpenRollbackVote command,
            Place place) {
        Rollout rollout = place.rollout();
        Region region = command.region();
        Withdrawals.withdraw(story, new Withdrawal(place, new Cause.AnalysisFailed(command.basis(), command.minor())));
        if (!Presence.present(context.state(), region)) {
            LateVerdict.afterLeaving(story, story.rollout(rollout.id()),
                    new Cause.LateHarm(region, Cause.Lateness.REGION_ABSENT, command.basis()));
            return;
        }
        story.add(new Event.RollbackVoteOpened(command.rollbackVote(), rollout.id(), Optional.of(region),
                voters(context, rollout),
                deadline(context, rollout), Optional.of(command.checkCounts().digest()), command.minor(),
                Optional.of(command.journal()), Optional.empty(), Optional.empty()));
        story.add(new Event.VoteCast(rollout.id(), new Vote(command.rollbackVote(), region, Vote.Choice.ROLLBACK,
                command.evidence(), command.basis(), command.signature(), context.at().time())));
        count(story, command.rollbackVote());
    }

    /**
     * Opens a vote in which no region has rolled back yet, and each goes by its own checks.
     *
     * @param asker the region whose signal asks for it; empty if a person does, for that reason
     */
    public static Event asked(DecisionContext context, Rollout rollout, Optional<Region> asker,
            Optional<String> reason) {
        return new Event.RollbackVoteOpened(RollbackVoteId.of(rollout.id(), context.at().index()), rollout.id(), asker,
                voters(context, rollout), deadline(context, rollout), Optional.empty(), false, Optional.empty(),
                reason.map(_ -> context.actor().id()), reason);
    }

    private static long deadline(DecisionContext context, Rollout rollout) {
        return context.agreed() + Policies.global(context.state(), rollout.policySet()).rollbackVote().deadlineMillis();
    }

    /** Settles the vote if the papers so far decide it. */
    private static void count(PendingEvents story, RollbackVoteId id) {
        RollbackVote open = story.state().get(Table.ROLLBACK_VOTES, id.value()).orElseThrow();
        settle(story, open, VoteCounting.count(rules(story.state(), open), open, Rollouts.votes(story.state(), id)),
                List.of());
    }

    /** The rollout ends, and its open vote without a result. */
    static void close(PendingEvents story, Rollout rollout, Cause cause) {
        Rollouts.lastVote(story.state(), rollout).filter(vote -> vote.result() == RollbackVote.Result.OPEN)
                .ifPresent(vote -> story.add(new Event.RollbackVoteSettled(vote.id(), RollbackVote.Result.UNDECIDED,
                        new RollbackVote.Counts(0, 0, 0, vote.voters().size(), 0, Optional.empty(), cause))));
    }

    public static Outcome call(DecisionContext context, Command.CallRollbackVote command) {
        return Rollouts.withRollout(context, command.rollout(), rollout -> {
            if (Rollouts.voting(context.state(), rollout)) {
                return DecisionContext.notNow("rollback-vote-open",
                        new Cause.Waits(StepGates.vote(context.state(), rollout).orElseThrow()));
            }
            if (!rollout.state().analysed() || voters(context, rollout).isEmpty()) {
                return DecisionContext.notNow("not-running",
                        RollbackRefusal.NOBODY_ANALYSES, rollout.id(), rollout.state(),
                        Advice.rollback(rollout.model(), rollout.version(), List.of(), Optional.empty()));
            }
            return DecisionContext.withoutReason(command.reason()).orElseGet(
                    () -> DecisionContext
                            .accept(asked(context, rollout, Optional.empty(), Optional.of(command.reason()))));
        });
    }

    /** An absent region is waited for no longer. A vote that it cast for or against the version stands. */
    public static void without(PendingEvents story, RollbackVoteId id, Region absent) {
        RollbackVote open = story.state().get(Table.ROLLBACK_VOTES, id.value()).orElseThrow();
        boolean decided = story.state().get(Table.VOTES, Table.key(id, absent))
                .filter(v -> v.choice() != Vote.Choice.ABSTAIN).isPresent();
        if (open.voters().contains(absent) && !decided) {
            story.add(new Event.VoterExcused(id, open.rollout(), absent));
            count(story, id);
        }
    }

    /** The regions that serve the version or are about to. */
    private static List<Region> voters(DecisionContext context, Rollout rollout) {
        return Rollouts.parts(context.state(), rollout).stream()
                .filter(p -> p.serves() || p.waiting()).map(RegionRollout::region)
                .filter(context.presentRegions()::contains).toList();
    }

    public static Outcome vote(DecisionContext context, Command.CastVote command) {
        Optional<RollbackVote> found = context.state().get(Table.ROLLBACK_VOTES, command.rollbackVote().value());
        if (found.isEmpty()) {
            return DecisionContext.noSuch("rollbackVote", command.rollbackVote());
        }
        RollbackVote rollbackVote = found.get();
        Region region = command.region();
        if (rollbackVote.result() != RollbackVote.Result.OPEN) {
            return DecisionContext.notNow("settled",
                    RollbackRefusal.VOTE_IS_SETTLED, rollbackVote.id(), rollbackVote.result());
        }
        if (!rollbackVote.voters().contains(region) || !Presence.present(context.state(), region)) {
            return DecisionContext.notNow("no-vote",
                    RollbackRefusal.NO_VOTE, region, rollbackVote.id());
        }
        if (!context.signedBy(region, command)) {
            return DecisionContext.badSignature(region, "vote");
        }
        Optional<Outcome> malformed = malformed(command.evidence());
        if (malformed.isPresent()) {
            return malformed.get();
        }
        List<Vote> votes = Rollouts.votes(context.state(), rollbackVote.id());
        Optional<Vote> former = votes.stream().filter(v -> v.region().equals(region)).findFirst();
        if (former.filter(v -> command.evidence().check() <= v.evidence().check()).isPresent()) {
            return DecisionContext.notNow("stale-check", RollbackRefusal.STALE_VOTE, region,
                    former.get().evidence().check());
        }
        var vote = new Vote(rollbackVote.id(), region, command.choice(), command.evidence(), command.basis(),
                command.signature(), context.at().time());
        var story = new PendingEvents(context);
        story.add(new Event.VoteCast(rollbackVote.rollout(), vote));
        count(story, rollbackVote.id());
        return story.accepted();
    }

    public static List<Event> atDeadline(DecisionContext context, RollbackVoteId due) {
        var story = new PendingEvents(context);
        context.state().get(Table.ROLLBACK_VOTES, due.value()).filter(b -> b.result() == RollbackVote.Result.OPEN)
                .ifPresent(rollbackVote -> settle(story, rollbackVote,
                        VoteCounting.atDeadline(rules(context.state(), rollbackVote),
                                rollbackVote,
                                Rollouts.votes(context.state(), rollbackVote.id())),
                        countedAgainst(context.state(), rollbackVote)));
        return story.events();
    }

    /** The regions that said nothing, where silence counts as a vote for rollback. */
    private static List<Region> countedAgainst(RegistryState state, RollbackVote rollbackVote) {
        List<Region> voted = Rollouts.votes(state, rollbackVote.id()).stream().map(Vote::region).toList();
        return rules(state, rollbackVote).onSilence() == GlobalPolicy.OnSilence.ROLLBACK
                ? rollbackVote.voters().stream().filter(r -> !voted.contains(r)).toList()
                : List.of();
    }

    /** The rules of the policy set by which the rollout goes. */
    public static GlobalPolicy.RollbackVoteRules rules(RegistryState state, RollbackVote rollbackVote) {
        return global(state, rollbackVote).rollbackVote();
    }

    private static GlobalPolicy global(RegistryState state, RollbackVote rollbackVote) {
        long policySet = Rollouts.of(state, rollbackVote.rollout()).map(Rollout::policySet).orElse(0L);
        return Policies.global(state, policySet);
    }

    /**
     * What a settled rollback vote brings about; nothing while it is open.
     *
     * @param silent regions that count for the rollback without a vote
     */
    private static void settle(PendingEvents story, RollbackVote rollbackVote, VoteCounting.Count count,
            List<Region> silent) {
        if (count.result() == RollbackVote.Result.OPEN) {
            return;
        }
        story.add(new Event.RollbackVoteSettled(rollbackVote.id(), count.result(), count.counts()));
        Cause tally = count.counts().cause();
        if (count.result() == RollbackVote.Result.ROLLBACK) {
            rollBack(story, story.rollout(rollbackVote.rollout()), rollbackVote, silent, tally);
        } else if (count.result() == RollbackVote.Result.UNDECIDED) {
            toPerson(story, rollbackVote, new Cause.Voted(rollbackVote.id(), tally, false));
        }
    }

    private static void toPerson(PendingEvents story, RollbackVote vote, Cause cause) {
        List<String> people = vote.calledBy().map(List::of).orElse(story.rollout(vote.rollout()).requesters());
        Lifecycle.pause(story, vote.rollout(), cause.and(new Cause.ResumeOrAbort(vote.rollout(), people)));
    }

    /** The regions for which the result of a vote for rollback holds. */
    private static Predicate<Region> concerned(RegistryState state, RollbackVote rollbackVote, List<Region> silent) {
        GlobalPolicy global = global(state, rollbackVote);
        List<Region> against = Rollouts.votes(state, rollbackVote.id()).stream()
                .filter(v -> v.choice() == Vote.Choice.ROLLBACK).map(Vote::region).toList();
        int wave = rollbackVote.opener().map(r -> PolicyRules.wave(global, r)).orElse(-1);
        return region -> switch (global.rollbackVote().abortScope()) {
            case FLEET -> true;
            case WAVE -> wave < 0 || PolicyRules.wave(global, region) == wave;
            case REGION -> against.contains(region) || silent.contains(region);
        };
    }

    /** The regions that never return to a version that was voted down without a quarantine, whether they served it at that moment or not. */
    static List<Region> barred(RegistryState state, RollbackVote settled) {
        if (settled.result() != RollbackVote.Result.ROLLBACK
                || rules(state, settled).abortScope() == GlobalPolicy.AbortScope.FLEET) {
            return List.of();
        }
        boolean due = state.get(Table.CLOCK, Table.ONLY).filter(c -> c.agreedMillis() >= settled.deadline())
                .isPresent();
        return Presence.all(state).stream()
                .filter(concerned(state, settled, due ? countedAgainst(state, settled) : List.of())).toList();
    }

    private static void rollBack(PendingEvents story, Rollout rollout, RollbackVote rollbackVote, List<Region> silent,
            Cause tally) {
        Predicate<Region> concerned = concerned(story.state(), rollbackVote, silent);
        if (rollout.scope().stream().noneMatch(concerned)) {
            toPerson(story, rollbackVote,
                    new Cause.VotedWithoutEffect(rollbackVote.id(), tally, false));
            return;
        }
        boolean minor = rollbackVote.minor() && !critical(story.state(), rollout, rollbackVote);
        var cause = new Cause.Voted(rollbackVote.id(), tally, minor);
        RegistryState state = story.state();
        // regions that have the version from an earlier rollout have no checks of it, so a veto among them leaves it to a person for all of them
        Predicate<Region> earlier = region -> Rollouts.hasFromEarlier(state, rollout, region);
        List<Region> vetoes = Targets.naming(state, rollout, earlier.and(rules(state, rollbackVote).veto()::contains)
                .and(region -> Presence.present(state, region)));
        boolean slower = WellServed.onlySlower(state, rollout);
        Predicate<Region> spared = concerned.and(earlier).and(_ -> slower || !vetoes.isEmpty());
        Predicate<Region> leaves = concerned.and(spared.negate());
        List<Region> serving = Targets.naming(state, rollout, spared);
        Cause whole = cause
                .and(Withdrawals.kept(rollout, Withdrawals.keeping(state, new Withdrawal(rollout, leaves, cause))))
                .and(slower
                        ? Optional.of(new Cause.OnlySlower(rollout.version()))
                        : Optional.of(new Cause.Spared(rollout.model(), rollout.version(), serving, vetoes))
                                .filter(_ -> !serving.isEmpty()));
        Withdrawals.takeOut(story, rollout, spared, whole);
        Withdrawals.withdraw(story, new Withdrawal(rollout, leaves, whole));
        Rollouts.again(state, rollout).ifPresent(next -> Withdrawals.leave(story, next, spared, cause));
        if (!slower && rules(story.state(), rollbackVote).abortScope() == GlobalPolicy.AbortScope.FLEET) {
            story.add(new Event.VersionQuarantined(rollbackVote.model(), rollbackVote.version(), cause));
        }
        if (goesOnUntouched(state, story.rollout(rollout.id()), concerned)) {
            toPerson(story, rollbackVote,
                    new Cause.VotedWithoutEffect(rollbackVote.id(), tally, true));
        }
    }

    private static boolean goesOnUntouched(RegistryState state, Rollout rollout, Predicate<Region> concerned) {
        return rollout.state().analysed()
                && rollout.scope().stream().filter(concerned).noneMatch(region -> Presence.present(state, region));
    }

    /** Whether critical metrics do harm in another region than the one that opened the vote and said which failed there. */
    private static boolean critical(RegistryState state, Rollout rollout, RollbackVote rollbackVote) {
        return Rollouts.votes(state, rollbackVote.id()).stream()
                .filter(vote -> !rollbackVote.opener().equals(Optional.of(vote.region())))
                .anyMatch(vote -> Place.of(state, rollout.id(), vote.region())
                        .filter(p -> VoteCounting.critical(rules(state, rollbackVote), p.policy(), vote)).isPresent());
    }
}
