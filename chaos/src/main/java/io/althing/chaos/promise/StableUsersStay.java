package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * When a canary ends, or a region leaves a rollout before its first step, the users of the stable version keep it, unless it is that very
 * version which is taken back, or a person names another with {@code --to}. Nobody is left without a version by a rollback.
 */
final class StableUsersStay implements Promise {
    private static final int EVERYBODY = 10_000;

    @Override
    public String name() {
        return "users-of-the-stable-version-keep-it";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        Set<VersionId> named = new HashSet<>();
        moment.each(Event.ModelRolledBack.class, e -> named.add(e.version()));
        moment.each(Event.VersionQuarantined.class, e -> named.add(e.version()));
        // a region that is held or absent gives up a promotion that it has not confirmed
        moment.each(Event.RegionExcused.class, e -> moment.past().part(e.rollout(), e.region())
                .filter(RegionRollout::full)
                .flatMap(part -> moment.past().rollout(e.rollout()))
                .filter(r -> moment.past().target(r.model(), e.region()).filter(ServingTarget::confirmed).isEmpty())
                .ifPresent(r -> named.add(r.version())));
        // users never got a way back that the region cannot load
        moment.each(Event.RegionCannotServe.class, e -> moment.past().target(e.model(), e.region())
                .filter(t -> !t.lingering().isEmpty()).ifPresent(t -> named.add(e.version())));
        boolean stopped = moment.events().stream().anyMatch(Event.ServingStopped.class::isInstance);
        boolean sent = moment.command().filter(c -> c instanceof Command.RollbackModel back && back.to().isPresent())
                .isPresent();
        boolean voted = moment.events().stream().anyMatch(e -> e instanceof Event.RollbackVoteSettled vote
                && vote.result() == RollbackVote.Result.ROLLBACK);
        if (stopped || sent) {
            return;
        }
        moment.each(Event.RegionRolledBack.class, e -> moment.past().part(e.rollout(), e.region())
                .filter(RegionRollout::open).flatMap(p -> moment.past().rollout(e.rollout()))
                .ifPresent(r -> {
                    Optional<VersionId> before = moment.past().target(r.model(), e.region())
                            .flatMap(ServingTarget::stable);
                    Optional<VersionId> now = moment.state().get(Table.TARGETS, Table.key(r.model(), e.region()))
                            .flatMap(ServingTarget::stable);
                    boolean failed = before.equals(Optional.of(r.version())) && (voted || withAnother(moment, e, r));
                    if (before.isPresent() && !failed && !named.contains(before.get()) && !now.equals(before)
                            && !hadAllUsers(moment, r, e.region(), now)
                            && !quarantinedHoldback(moment, r, e.region(), before.get())) {
                        wrong.accept(e.region() + " left a rollout, and its users of " + before.get() + " get "
                                + now.map(VersionId::value).orElse("nothing") + " (" + moment.action() + ")");
                    }
                }));
        moment.each(Event.ModelRolledBack.class, back -> moment.each(Event.RegionRolledBack.class,
                e -> moment.past().part(e.rollout(), e.region())
                        .filter(p -> p.phase() == RegionRollout.Phase.MONITORING)
                        .flatMap(p -> moment.past().rollout(e.rollout()))
                        .filter(r -> r.rollbackVote().isEmpty() && !r.version().equals(back.version()))
                        .filter(r -> moment.state().get(Table.TARGETS, Table.key(r.model(), e.region()))
                                .filter(t -> t.names(r.version())).isEmpty())
                        .ifPresent(r -> wrong.accept("a rollback of " + back.version() + " takes " + r.version()
                                + " from nearly all users of " + e.region()))));
        moment.each(Event.ModelRolledBack.class, back -> moment.each(Event.TargetChanged.class, e -> {
            if (e.stable().isEmpty()) {
                wrong.accept(e.region() + " is to serve nothing after a rollback that nobody said so of");
            }
        }));
    }

    /** A quarantined version that only the holdback gets is no rollback target (docs/explain/rollbacks.md). */
    private static boolean quarantinedHoldback(Moment moment, Rollout rollout, Region region, VersionId stable) {
        return moment.past().target(rollout.model(), region).flatMap(ServingTarget::canary)
                .flatMap(share -> moment.past().part(share.rollout(), region))
                .filter(p -> p.phase() == RegionRollout.Phase.MONITORING).isPresent()
                && moment.state().get(Table.VERSIONS, Table.key(rollout.model(), stable))
                        .filter(v -> v.quarantine().isPresent()).isPresent();
    }

    /** Whether a region that departs had confirmed this version for all users, so that the stable one had none. */
    private static boolean hadAllUsers(Moment moment, Rollout rollout, Region region, Optional<VersionId> version) {
        return moment.events().stream().anyMatch(e -> e instanceof Event.RegionExcused x && x.region().equals(region))
                && moment.past().target(rollout.model(), region).flatMap(ServingTarget::actual)
                        .filter(a -> a.weightBasisPoints() == EVERYBODY && a.canary().equals(version))
                        .isPresent();
    }

    /** Whether the region leaves this waiting rollout because it leaves another one of the same version, which is judged by itself. */
    private static boolean withAnother(Moment moment, Event.RegionRolledBack left, Rollout rollout) {
        return rollout.state() == Rollout.State.AWAITING_APPROVAL && moment.events().stream()
                .anyMatch(event -> event instanceof Event.RegionRolledBack other && other.region().equals(left.region())
                        && !other.rollout().equals(rollout.id()) && moment.past().rollout(other.rollout())
                                .filter(r -> r.version().equals(rollout.version())).isPresent());
    }
}
