package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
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
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.region.JournalMark;
import io.althing.registry.region.JournalRef;
import io.althing.registry.region.LocalRollback;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What regions did alone enters the log once and in the order of their journals. Harm that no vote has heard of counts even then. */
public final class LocalRollbacks {
    private LocalRollbacks() {}

    public static Outcome report(DecisionContext context, Command.ReportLocalRollback command) {
        Region region = command.region();
        LocalRollback rollback = command.rollback();
        if (!context.signedBy(region, command)) {
            return DecisionContext.badSignature(region, "report");
        }
        if (context.state().get(Table.REPORTED_JOURNALS, Table.key(region, rollback.journal().journal()))
                .filter(mark -> mark.sequence() >= rollback.journal().sequence()).isPresent()) {
            return DecisionContext.notNow("replayed", RollbackRefusal.REPLAYED, rollback.journal().sequence(), region);
        }
        // a registry that was restored from a backup may not know the rollout
        Optional<Place> place = Place.of(context.state(), rollback.rollout(), region);
        List<Region> promoted = place.stream().flatMap(p -> Rollouts.parts(context.state(), p.rollout()).stream())
                .filter(RegionRollout::full).map(RegionRollout::region).toList();
        var story = new PendingEvents(context);
        story.add(new Event.LocalRollbackReported(rollback.rollout(), region, rollback, promoted, command.signature()));
        place.filter(p -> rollback.harmful() && unheard(context.state(), p, rollback))
                .ifPresent(p -> counted(story, context, p, rollback));
        return story.accepted();
    }

    /** An agent sends no verdict if the region's target came back to the version only after it had looked, so the report stands for one. */
    private static void counted(PendingEvents story, DecisionContext context, Place place,
            LocalRollback rollback) {
        long check = place.part().lastCheck();
        Optional<ServingTarget> back = LateVerdict.target(context, place, check);
        if (back.isPresent()) {
            LateVerdict.taken(story, place, back.get(), check, rollback.why());
        } else if (left(context.state(), place)) {
            LateVerdict.afterLeaving(story, place.rollout(),
                    new Cause.LateHarm(place.region(), Cause.Lateness.ONLY_IN_JOURNAL, rollback.why()));
        }
    }

    /** Rollouts that were over before such reports existed are left alone: journals reach back years. */
    private static boolean recent(RegistryState state, Place place) {
        return state.get(Table.FEATURE_LEVEL, Table.ONLY).filter(level -> level.index() < place.part().revision())
                .isPresent();
    }

    private static boolean unheard(RegistryState state, Place place, LocalRollback rollback) {
        return !known(state, place, rollback) && place.part().begun() && recent(state, place)
                && matters(state, place);
    }

    /** Whether the region has told of harm in this rollout before: by a vote, a verdict that opened one, or a report. */
    private static boolean known(RegistryState state, Place place, LocalRollback rollback) {
        RolloutId rollout = place.rollout().id();
        return voted(state, place) || Stream
                .of(rollout.value(), JournalRef.of(rollback.journal().journal(), rollout, 1).journal())
                .anyMatch(journal -> state.get(Table.JOURNAL_MARKS, Table.key(place.region(), journal))
                        .isPresent());
    }

    /** Whether the region's vote for rollback stands for its verdict. A vote needs less evidence, so only one that took the region back does. */
    private static boolean voted(RegistryState state, Place place) {
        boolean followed = votedDown(state, place.rollout()) && place.part().recovery() != RegionRollout.Recovery.NONE;
        return followed && place.rollout().rollbackVote()
                .flatMap(id -> state.get(Table.VOTES, Table.key(id, place.region())))
                .filter(v -> v.choice() == Vote.Choice.ROLLBACK).isPresent();
    }

    /**
     * Harm matters while any user gets the version or may get it. Where a vote of a narrower {@code abortScope} took this region back, that result
     * stands for its own rollout.
     */
    private static boolean matters(RegistryState state, Place place) {
        Rollout rollout = place.rollout();
        Optional<Rollout> brings = Rollouts.beside(state, rollout.model(), rollout.version())
                .or(() -> Rollouts.running(state, rollout.model()).filter(r -> r.version().equals(rollout.version())));
        boolean settled = votedDown(state, rollout) && place.part().recovery() != RegionRollout.Recovery.NONE
                && Policies.global(state, rollout.policySet()).rollbackVote()
                        .abortScope() != GlobalPolicy.AbortScope.FLEET
                && brings.filter(r -> !r.id().equals(rollout.id())).isEmpty();
        return !Rollouts.foundHarm(place.part()) && !settled
                && (!Standings.quarantined(state, rollout.model(), rollout.version()) || brings.isPresent()
                        || Targets.named(state, rollout));
    }

    private static boolean votedDown(RegistryState state, Rollout rollout) {
        return Rollouts.lastVote(state, rollout).filter(v -> v.result() == RollbackVote.Result.ROLLBACK)
                .isPresent();
    }

    /** Whether the region has left the version: by a rollback, or for a later one while one of its agents was cut off. */
    private static boolean left(RegistryState state, Place place) {
        return !place.part().serves() || (!place.rollout().state().analysed() && !hasStill(state, place));
    }

    /** Whether the region's target names the version, other than as the canary of a later rollout. */
    private static boolean hasStill(RegistryState state, Place place) {
        Rollout rollout = place.rollout();
        return Targets.of(state, rollout.model(), place.region())
                .map(target -> target.canary().filter(share -> !share.rollout().equals(rollout.id())).isPresent()
                        ? target.alone()
                        : target)
                .filter(target -> target.names(rollout.version())).isPresent();
    }

    public static void reported(Draft draft, Event.LocalRollbackReported event) {
        JournalRef journal = event.rollback().journal();
        var mark = new JournalMark(event.region(), journal.journal(), journal.sequence());
        draft.put(Table.REPORTED_JOURNALS, Table.key(event.region(), journal.journal()), mark);
        if (event.rollback().harmful()) {
            Place.of(draft, event.rollout(), event.region())
                    .filter(place -> recent(draft, place))
                    // since known harm ended the way back, a new rollout may have brought the version again
                    .filter(place -> !hasStill(draft, place) && !known(draft, place, event.rollback())
                            && !Rollouts.foundHarm(place.part()))
                    .map(Place::rollout)
                    .ifPresent(r -> Standings.withdraw(draft, r.model(), r.version(), List.of(event.region())));
            draft.put(Table.JOURNAL_MARKS, Table.key(event.region(), event.rollout()), mark);
        }
    }
}
