package io.althing.registry.rules;

import io.althing.registry.CanaryShare;
import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;

/** What regions say about serving their targets: that they do, that they cannot, and whether users are well again. */
final class ServingReports {
    private ServingReports() {}

    static Outcome actual(DecisionContext context, Command.ReportActual command) {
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
                        .map(f -> DecisionContext.invalid("actual." + f, report, "region "
                                + command.region() + " is to serve " + target.words()
                                + "; report that, or less of the canary")))
                .or(() -> target.actual().filter(e -> e.index() == report.index() && !report.lessThan(e)
                        && target.fault().isEmpty())
                        .map(e -> DecisionContext.notNow("reported",
                                "index " + report.index() + " was reported before")));
        if (unfit.isPresent()) {
            return unfit.get();
        }
        Optional<Place> left = target.canary().filter(share -> report.canary().isEmpty())
                .flatMap(share -> Place.of(context.state(), share.rollout(), command.region()));
        if (left.isEmpty() && !command.concern().isEmpty()) {
            return DecisionContext.invalid("concern", command.concern(),
                    "region " + command.region() + " took no canary back; leave it empty");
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
        story.addAll(Withdrawals.withdraw(story.state(), rollout, place.part(), cause));
        if (!command.concern().isEmpty() && rollout.state().analysed()
                && !Rollouts.allLeft(story.state(), rollout)) {
            story.add(RolloutSteps.paused(story.state(), rollout.id(),
                    cause.and(new Cause.LookIntoIt())));
        }
    }

    private static Optional<Outcome> outdated(ServingTarget target, long index) {
        return index == target.index()
                ? Optional.empty()
                : Optional.of(
                        DecisionContext.notNow("outdated", "the target of " + target.region() + " for " + target.model()
                                + " is at index " + target.index() + ", not " + index + "; read it again"));
    }

    static Outcome unservable(DecisionContext context, Command.ReportUnservable command) {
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
            return DecisionContext.invalid("why", "", "say what is wrong and what to do");
        }
        if (!target.names(command.version())) {
            return DecisionContext.invalid("version", command.version(), "region " + command.region() + " is to serve "
                    + target.words());
        }
        Optional<Outcome> outdated = outdated(target, command.index());
        if (outdated.isPresent() || target.fault().equals(Optional.of(fault))) {
            return outdated.orElseGet(() -> DecisionContext.notNow("reported", "this was reported before"));
        }
        var story = new PendingEvents(context);
        story.add(new Event.RegionCannotServe(command.model(), command.region(), command.version(), command.why(),
                command.signature()));
        Rollouts.running(context.state(), command.model())
                .flatMap(r -> Place.of(context.state(), r.id(), command.region()))
                .filter(place -> place.part().serves() && place.rollout().version().equals(command.version()))
                .filter(place -> !outage(context.state(), target, place.part(), command.version()))
                .ifPresentOrElse(
                        place -> story.addAll(
                                Withdrawals.withdraw(story.state(), place.rollout(), place.part(), cannot(command))),
                        () -> furtherBack(story, target, command));
        return story.accepted();
    }

    /** Whether the region has answered users with the version, and has no other or had it before the rollout: it serves that again as soon as it can. */
    private static boolean outage(RegistryState state, ServingTarget target, RegionRollout part, VersionId version) {
        boolean before = part.had(version) && target.lingering().isEmpty();
        return target.actual().filter(actual -> actual.answersWith(version)).isPresent()
                && (before || RollbackTarget.keeps(state, target.model(), target.region(), version));
    }

    /** A region that still serves the version it was to leave, because it cannot serve the one it was sent to, is sent to the next. */
    private static void furtherBack(PendingEvents story, ServingTarget target, Command.ReportUnservable command) {
        boolean leaves = target.stable().equals(Optional.of(command.version()))
                && !target.lingering().isEmpty();
        if (leaves) {
            RollbackTarget.onward(story.state(), target).ifPresentOrElse(rollout -> promoted(story, rollout, target),
                    () -> RollbackTarget.orCanary(story.state(), target, command.version())
                            .ifPresent(next -> sent(story, target, next, cannot(command))));
        }
    }

    private static void promoted(PendingEvents story, Rollout rollout, ServingTarget target) {
        RegionRollout part = Place.of(story.state(), rollout.id(), target.region()).orElseThrow().part();
        story.addAll(RolloutSteps.monitored(rollout, part));
        EmergencyRollback.unmonitored(story, rollout, target.region());
    }

    /** Where the next is the region's own canary, nothing is left to compare it with: everybody gets it, and the region leaves its rollout. */
    private static void sent(PendingEvents story, ServingTarget target, VersionId next, Cause cause) {
        Optional<CanaryShare> canary = target.canary().filter(c -> !c.version().equals(next));
        target.canary().filter(c -> canary.isEmpty())
                .flatMap(c -> story.state().get(Table.ROLLOUTS, c.rollout().value())).ifPresent(r -> EmergencyRollback
                        .displace(story, r, List.of(target.region()), cause));
        story.add(new Event.TargetChanged(target.model(), target.region(), Optional.of(next), canary, cause));
    }

    private static Cause cannot(Command.ReportUnservable command) {
        return new Cause.CannotServe(command.region(), command.model(), command.version(), command.why());
    }

    static Outcome recovery(DecisionContext context, Command.ReportRecovery command) {
        Optional<Place> found = Place.of(context.state(), command.rollout(), command.region());
        if (found.isEmpty()) {
            return DecisionContext.noSuch("rollout", Table.key(command.rollout(), command.region()));
        }
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "report");
        }
        return found.get().part().recovery() == RegionRollout.Recovery.WATCHING
                ? DecisionContext
                        .accept(new Event.RegionRecovery(command.rollout(), command.region(), command.recovered(),
                                new Cause.Text(command.basis()), Optional.of(command.signature())))
                : DecisionContext.notNow("not-watching",
                        "region " + command.region() + " is not watching for recovery");
    }
}
