package io.althing.registry.rules.gate;

import io.althing.registry.Cause;
import io.althing.registry.Question;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A person's answers to an analysis that ran out of time: it goes on measuring, or the region goes on without evidence. */
public final class InconclusiveDecisions {
    private InconclusiveDecisions() {}

    /** Whether the region has been told to go on measuring, and its time for that is not over. It does not end in a freeze. */
    public static boolean measuring(RegistryState state, Place place, Instant at) {
        return extendedUntil(state, place, at).isPresent();
    }

    public static Optional<Long> extendedUntil(RegistryState state, Place place, Instant at) {
        return of(state, place.part()).flatMap(Question::measuresUntil).filter(until -> Silence.now(state) < until
                || Freezes.holding(state, place.rollout(), place.part(), at).isPresent());
    }

    /** Whether the region has asked in its monitoring, and so has a version that fails. Only its own report or a person's word ends that one. */
    public static boolean inMonitoring(RegistryState state, RegionRollout part) {
        return part.monitoring() && of(state, part).isPresent();
    }

    /** An answer to a step's question lasts into later steps, but not into the monitoring. */
    public static Optional<Question> of(RegistryState state, RegionRollout part) {
        return part.compares()
                ? state.get(Table.QUESTIONS, Table.key(part.rollout(), part.region())).filter(
                        question -> part.phase() == RegionRollout.Phase.CANARY || question.step() == part.step())
                : Optional.empty();
    }

    /** The regions that wait for an answer, or have time left from an earlier one. */
    private static Stream<Place> undecided(RegistryState state, Rollout rollout, Instant at) {
        return Rollouts.parts(state, rollout).stream()
                .map(part -> Place.of(state, rollout, part))
                .filter(place -> asks(state, place.part())
                        || (measuring(state, place, at) && !settled(state, place.part())));
    }

    public static boolean asks(RegistryState state, RegionRollout part) {
        return of(state, part).filter(question -> question.measuresUntil().isEmpty()).isPresent();
    }

    /** The finding that a person may answer with a waiver. */
    public static Optional<Finding> current(RegistryState state, Place place, Instant at) {
        return of(state, place.part()).map(Question::finding)
                .filter(finding -> finding != Finding.SETBACK
                        && (asks(state, place.part()) || measuring(state, place, at)));
    }

    /** Each of them gets its policy's {@code maxDuration} again. */
    public static List<Event> measureOn(DecisionContext context, Rollout rollout) {
        return undecided(context.state(), rollout, context.at().time())
                .<Event>map(place -> new Event.AnalysisExtended(rollout.id(),
                        place.region(), context.agreed() + place.policy().analysis().maxDurationMillis()))
                .toList();
    }

    /** The regions that would go on without evidence. */
    public static List<Region> waivable(RegistryState state, Rollout rollout, Instant at) {
        return addressed(state, rollout, at).stream().filter(place -> current(state, place, at).isPresent())
                .map(place -> place.region()).toList();
    }

    /** The regions that may take their remaining steps or end their monitoring without a result, by an earlier waiver or by their policy. */
    public static List<Region> waived(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream()
                .filter(part -> rollout.state().analysed()
                        && (part.phase() == RegionRollout.Phase.CANARY
                                || (part.compares() && part.passed() >= part.step()))
                        && part.excused() && letsGo(ModelPolicies.of(state, rollout, part).analysis(), part))
                .map(RegionRollout::region).toList();
    }

    /** Under the other policies a finding is only noted, and the region is promotable by its result. */
    private static boolean letsGo(RegionPolicy.Analysis analysis, RegionRollout part) {
        return analysis.onInconclusive() != RegionPolicy.OnInconclusive.EXTEND
                && (part.findings().contains(Finding.INCONCLUSIVE)
                        || analysis.onNoData() == RegionPolicy.OnNoData.INCONCLUSIVE);
    }

    /** An answer to one region's question is not meant for another that is still measuring, least of all one whose version fails in its monitoring. */
    private static List<Place> addressed(RegistryState state, Rollout rollout, Instant at) {
        List<Place> places = undecided(state, rollout, at).toList();
        List<Place> asking = places.stream().filter(place -> asks(state, place.part())).toList();
        return asking.isEmpty()
                && rollout.cause().main() instanceof Cause.ByPerson
                        ? places.stream()
                                .filter(place -> !proven(state, place) && !inMonitoring(state, place.part()))
                                .toList()
                        : asking;
    }

    /** Whether the region has had its result since it asked, and has taken a step on it. */
    private static boolean proven(RegistryState state, Place place) {
        RegionRollout part = place.part();
        return !part.excused()
                && (part.promotable() || (part.lastCheck() > 0 && !place.needsProof()))
                && of(state, part).filter(question -> question.step() < part.step()).isPresent();
    }

    /** Whether only a freeze keeps the question of an earlier step. */
    private static boolean settled(RegistryState state, RegionRollout part) {
        return of(state, part).filter(question -> question.step() < part.step()).flatMap(Question::measuresUntil)
                .filter(until -> until <= Silence.now(state)).isPresent();
    }

    /** A region whose question a setback has outdated gets no more time, and so asks again. */
    public static List<Event> waive(DecisionContext context, Rollout rollout) {
        Instant at = context.at().time();
        return addressed(context.state(), rollout, at).stream()
                .<Event>map(place -> current(context.state(), place, at).isPresent()
                        ? new Event.EvidenceWaived(rollout.id(), place.region())
                        : new Event.AnalysisExtended(rollout.id(), place.region(), context.agreed()))
                .toList();
    }

    public static void asked(Draft draft, Event.FindingReported event) {
        String key = Table.key(event.rollout(), event.region());
        draft.get(Table.REGION_ROLLOUTS, key).ifPresent(part -> draft.put(Table.QUESTIONS, key,
                new Question(event.rollout(), event.region(), part.step(), event.finding(), Optional.empty())));
    }

    /** Whoever answers such a question may not know of the harm that another region has found since. */
    public static void outdatedByHarm(Draft draft, RolloutId rollout) {
        draft.all(Table.QUESTIONS, rollout + "/").forEach(question -> outdated(draft, rollout, question.region()));
    }

    public static void outdated(Draft draft, RolloutId rollout, Region region) {
        String key = Table.key(rollout, region);
        draft.get(Table.QUESTIONS, key).ifPresent(q -> draft.put(Table.QUESTIONS, key,
                new Question(q.rollout(), q.region(), q.step(), Finding.SETBACK, q.measuresUntil())));
    }

    public static void extended(Draft draft, Event.AnalysisExtended event) {
        draft.update(Table.QUESTIONS, Table.key(event.rollout(), event.region()),
                q -> new Question(q.rollout(), q.region(), q.step(), q.finding(), Optional.of(event.until())));
    }
}
