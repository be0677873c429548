package io.althing.chaos.promise;

import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A version that failed is no region's target again, unless a person asked for its rollout, or for that to go on, after it failed. */
final class FailedStaysAway implements Promise {
    private final TargetChanges targets = new TargetChanges();
    private final Set<String> failed = new HashSet<>();
    private final Map<String, String> why = new HashMap<>();

    @Override
    public String name() {
        return "a-failed-version-does-not-come-back";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        var now = new HashSet<String>();
        moment.each(Event.RolloutRequested.class, e -> failed.remove(Table.key(e.model(), e.version())));
        if (moment.command()
                .filter(c -> c instanceof Command.ResumeRollout || c instanceof Command.ResumeWithoutEvidence)
                .isPresent()) {
            moment.each(Event.RolloutMoved.class, e -> moment.state().get(Table.ROLLOUTS, e.rollout().value())
                    .ifPresent(r -> failed.remove(Table.key(r.model(), r.version()))));
        }
        moment.each(Event.UrgencyRequested.class, e -> moment.state().get(Table.ROLLOUTS, e.rollout().value())
                .ifPresent(r -> failed.remove(Table.key(r.model(), r.version()))));
        moment.each(Event.VersionCleared.class, e -> failed.remove(Table.key(e.model(), e.version())));
        moment.each(Event.VersionQuarantined.class, e -> {
            now.add(Table.key(e.model(), e.version()));
            why.put(Table.key(e.model(), e.version()), e.why());
        });
        failed.addAll(now);
        targets.changed(moment, (before, target) -> {
            Optional<VersionId> was = before.flatMap(ServingTarget::stable);
            target.stable().filter(v -> !was.equals(Optional.of(v)) || now.contains(key(target.model(), v)))
                    .filter(v -> !lastChoice(moment, target, v) && !neverLeft(moment, before, v))
                    .ifPresent(v -> judge(target, v, wrong));
            target.canary().filter(share -> !waitsForPerson(moment, before, share))
                    .ifPresent(share -> judge(target, share.version(), wrong));
        });
    }

    /** Only the holdback moved: the canary of a paused rollout keeps the users that it had. */
    private static boolean waitsForPerson(Moment moment, Optional<ServingTarget> before, CanaryShare share) {
        return before.flatMap(ServingTarget::canary).equals(Optional.of(share))
                && moment.state().get(Table.ROLLOUTS, share.rollout().value())
                        .filter(rollout -> rollout.state() == Rollout.State.PAUSED).isPresent();
    }

    /** The next version did not load, so users still get this one. */
    private static boolean neverLeft(Moment moment, Optional<ServingTarget> before, VersionId version) {
        return moment.command().filter(command -> command instanceof Command.ReportUnservable report
                && !report.version().equals(version)).isPresent()
                && before.flatMap(ServingTarget::actual).flatMap(ServingTarget.Actual::stable)
                        .equals(Optional.of(version));
    }

    /** A rollback of another version, or late harm in it, leads to one in doubt where there is no other, and that may end its rollout and so quarantine it. */
    private static boolean lastChoice(Moment moment, ServingTarget target, VersionId version) {
        return moment.events().stream()
                .anyMatch(e -> (e instanceof Event.ModelRolledBack back && !back.version().equals(version))
                        || (e instanceof Event.VersionQuarantined late && !late.version().equals(version)))
                && moment.events().stream().anyMatch(e -> e instanceof Event.VersionQuarantined failed
                        && failed.version().equals(version))
                && moment.state().all(Table.SERVED, Table.key(target.model(), target.region()) + "/").stream()
                        .filter(served -> !served.retired())
                        .flatMap(served -> moment.state().get(Table.VERSIONS, key(served.model(), served.version()))
                                .stream())
                        .allMatch(served -> served.quarantine().isPresent());
    }

    private static String key(ModelName model, VersionId version) {
        return Table.key(model, version);
    }

    private void judge(ServingTarget target, VersionId version, Consumer<String> wrong) {
        String key = key(target.model(), version);
        if (failed.contains(key)) {
            wrong.accept(target.region() + " is to serve " + key + ", which failed (" + why.get(key) + ")");
        }
    }
}
