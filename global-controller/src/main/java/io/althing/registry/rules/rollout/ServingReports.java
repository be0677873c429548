package io.althing.registry.rules.rollout;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.refusal.RollbackRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.rules.rollback.Withdrawal;
import io.althing.registry.rules.rollback.Withdrawals;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.VersionId;
import java.util.Optional;

/** What regions say about serving their targets: that they do, that they cannot, and whether users are well again. */
public final class ServingReports {
    private ServingReports() {}

    public static Outcome actual(DecisionContext context, Command.ReportActual command) {
        String key = Table.key(command.model(), command.region());
        Optional<ServingTarget> found = context.state().get(Table.TARGETS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("target", key);
        }
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        ServingTarget target = found.get();
        ServingTarget.Actual report = command.actual();
        Optional<Outcome> unfit = outdated(target, report.index())
                .or(() -> target.contradictedField(report)
                        .map(f -> DecisionContext.invalid("actual." + f, report, RegionRefusal.CONTRADICTS_TARGET,
                                command.region(), target.words())))
                .or(() -> target.actual().filter(e -> e.index() == report.index() && !report.lessThan(e)
                        && target.fault().isEmpty())
                        .map(e -> DecisionContext.notNow("reported",
                                RegionRefusal.INDEX_REPORTED, report.index())));
        if (unfit.isPresent()) {
            return unfit.get();
        }
        Optional<Place> left = target.canary().filter(share -> report.canary().isEmpty())
                .flatMap(share -> Place.of(context.state(), share.rollout(), command.region()));
        if (left.isEmpty() && !command.concern().isEmpty()) {
            return DecisionContext.invalid("concern", command.concern(),
                    RegionRefusal.NO_CANARY_TAKEN_BACK, command.region());
        }
        var story = new PendingEvents(context);
        story.add(new Event.ActualReported(command.model(), command.region(), report, command.signature()));
        left.ifPresent(place -> left(story, place, command));
        return story.accepted();
    }

    /** A region that took its canary back leaves the rollout. What concerns a person stops the others where they are. */
    private static void left(PendingEvents story, Place place, Command.ReportActual command) {
        Rollout rollout = place.rollout();
        var cause = new Cause.WentBackAlone(command.region(), command.concern());
        Withdrawals.withdraw(story, new Withdrawal(place, cause));
        if (!command.concern().isEmpty() && rollout.state().analysed()
                && !Rollouts.allLeft(story.state(), rollout)) {
            Lifecycle.pause(story, rollout.id(), cause.and(new Cause.LookIntoIt()));
        }
    }

    private static Optional<Outcome> outdated(ServingTarget target, long index) {
        return index == target.index()
                ? Optional.empty()
                : Optional.of(
                        DecisionContext.notNow("outdated", RegionRefusal.TARGET_CHANGED, target.region(),
                                target.model(), target.index(), index));
    }

    public static Outcome unservable(DecisionContext context, Command.ReportUnservable command) {
        String key = Table.key(command.model(), command.region());
        Optional<ServingTarget> found = context.state().get(Table.TARGETS, key);
        if (found.isEmpty()) {
            return DecisionContext.noSuch("target", key);
        }
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        ServingTarget target = found.get();
        var fault = new ServingTarget.Fault(command.version(), command.why());
        if (command.why().isBlank()) {
            return DecisionContext.invalid("why", "", RegionRefusal.NO_FAULT_GIVEN);
        }
        if (!target.names(command.version())) {
            return DecisionContext.invalid("version", command.version(), RegionRefusal.NOT_ITS_TARGET, command.region(),
                    target.words());
        }
        Optional<Outcome> outdated = outdated(target, command.index());
        if (outdated.isPresent() || target.fault().equals(Optional.of(fault))) {
            return outdated.orElseGet(() -> DecisionContext.notNow("reported", RollbackRefusal.REPORTED_BEFORE));
        }
        var story = new PendingEvents(context);
        story.add(new Event.RegionCannotServe(command.model(), command.region(), command.version(), command.why(),
                command.signature()));
        boolean leaves = Rollouts.running(context.state(), command.model())
                .filter(r -> r.version().equals(command.version()))
                .flatMap(r -> Rollouts.part(context.state(), r, command.region())).filter(RegionRollout::serves)
                .map(part -> !outage(context.state(), target, part, command.version()))
                // a region that still serves the version it was to leave, because it cannot serve the one it was sent to, is sent to the next
                .orElseGet(
                        () -> target.stable().equals(Optional.of(command.version())) && !target.lingering().isEmpty());
        if (leaves) {
            Withdrawals.withdraw(story, new Withdrawal(command.model(), command.version(), command.region()::equals,
                    new Cause.CannotServe(command.region(), command.model(), command.version(), command.why()),
                    Optional.empty()));
        }
        return story.accepted();
    }

    /** Whether the region has answered users with the version, and has no other or had it before the rollout: it serves that again as soon as it can. */
    private static boolean outage(RegistryState state, ServingTarget target, RegionRollout part, VersionId version) {
        boolean before = part.had(version) && target.lingering().isEmpty();
        return target.actual().filter(actual -> actual.answersWith(version)).isPresent()
                && (before || part.previous().isEmpty()
                        || RollbackTarget.keeps(state, target.model(), target.region(), version));
    }

    public static Outcome recovery(DecisionContext context, Command.ReportRecovery command) {
        return Place.signed(context, command.rollout(), command.region(), "report", place -> place.part().watching()
                ? DecisionContext
                        .accept(new Event.RegionRecovery(command.rollout(), command.region(), command.recovered(),
                                new Cause.Text(command.basis()), Optional.of(command.signature()),
                                command.canaryUsers()))
                : DecisionContext.notNow("not-watching", RegionRefusal.NOT_WATCHING, command.region()));
    }
}
