package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Place;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.rules.standing.Standings;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The one way in which a version leaves regions, whoever decides it. Its cause says on which {@link Terms}. */
public final class Withdrawals {
    private Withdrawals() {}

    /** What a withdrawal does to one region's target. */
    sealed interface Move {
        Region region();

        /** The region has no rollback target, and serves the version on. */
        record Keep(Region region) implements Move {}

        /** The holdback gets the version that the region monitors, like all its other users. */
        record Onward(Region region, Place place) implements Move {}

        /**
         * @param goal empty to serve nothing
         * @param instead what the region does for want of a rollback target
         */
        record Back(Region region, Optional<VersionId> goal, Optional<Cause> instead) implements Move {}
    }

    /** The regions leave the version and its rollouts, and get their rollback targets. Presence makes no difference: an absent region finds its target when it returns. */
    public static void withdraw(PendingEvents story, Withdrawal withdrawal) {
        RegistryState state = story.state();
        Terms terms = withdrawal.terms();
        List<Move> moves = moves(state, withdrawal);
        Map<Region, Optional<VersionId>> goals = new TreeMap<>();
        moves.forEach(move -> {
            switch (move) {
                case Move.Back back -> goals.put(back.region(), back.goal());
                case Move.Onward onward -> endMonitoring(story, onward.place());
                case Move.Keep _ -> {
                }
            }
        });
        Optional<Rollout> latest = Rollouts.latest(state, withdrawal.model());
        Optional<Rollout> own = latest.filter(rollout -> rollout.version().equals(withdrawal.version()));
        boolean hurried = own
                .filter(rollout -> !terms.gradual() && hurry(story, rollout, withdrawal.regions(), withdrawal.cause()))
                .isPresent();
        List<Region> keeping = own.filter(Rollouts::runs).map(rollout -> leaveOwn(story, rollout, withdrawal, moves))
                .orElse(List.of());
        Optional<Rollout> other = latest.filter(rollout -> own.isEmpty() && Rollouts.runs(rollout));
        other.ifPresent(rollout -> takeOut(story, rollout, displaced(state, rollout, withdrawal, moves),
                withdrawal.forOthers()));

        Settlement.targets(story, withdrawal.model(), goals, withdrawal.cause());

        own.filter(rollout -> terms.end() != Terms.End.LATER
                && (Rollouts.runs(rollout) || (hurried && rollout.state() == Rollout.State.ROLLING_BACK)))
                .ifPresent(
                        rollout -> Lifecycle.endIfAllLeft(story, rollout.id(),
                                withdrawal.cause().and(kept(rollout, keeping))));
        other.ifPresent(rollout -> Lifecycle.endIfAllLeft(story, rollout.id(), withdrawal.forOthers()));
        Rollouts.beside(state, withdrawal.model()).ifPresent(next -> leaveRequest(story, next, withdrawal, moves));
    }

    /** What the withdrawal would do to the targets that it concerns. */
    static List<Move> moves(RegistryState state, Withdrawal withdrawal) {
        return Targets.served(state, withdrawal.model()).stream()
                .filter(target -> withdrawal.regions().test(target.region())
                        && (target.names(withdrawal.version()) || redirected(state, target, withdrawal)))
                .map(target -> move(state, target, withdrawal)).toList();
    }

    private static Move move(RegistryState state, ServingTarget target, Withdrawal withdrawal) {
        Optional<VersionId> goal = withdrawal.to().or(() -> RollbackTarget.of(state, target, withdrawal.version())
                .filter(_ -> withdrawal.terms().watch() || !servedNothing(state, target, withdrawal)));
        return onward(state, target).filter(place -> goesOnward(state, target, place, withdrawal, goal))
                .<Move>map(place -> new Move.Onward(target.region(), place))
                .orElseGet(() -> goal.isPresent()
                        ? new Move.Back(target.region(), goal, Optional.empty())
                        : withoutTarget(state, target, withdrawal));
    }

    /** Whether the version's rollout found the region without a version. Only harm is a reason to bring back one from before that. */
    private static boolean servedNothing(RegistryState state, ServingTarget target, Withdrawal withdrawal) {
        return ownPart(state, target, withdrawal).filter(part -> part.serves() && part.previous().isEmpty())
                .isPresent();
    }

    private static Optional<RegionRollout> ownPart(RegistryState state, ServingTarget target, Withdrawal withdrawal) {
        return Rollouts.running(state, target.model()).filter(rollout -> rollout.version().equals(withdrawal.version()))
                .flatMap(rollout -> Rollouts.part(state, rollout, target.region()));
    }

    private static Move withoutTarget(RegistryState state, ServingTarget target, Withdrawal withdrawal) {
        Region region = target.region();
        Terms terms = withdrawal.terms();
        Optional<RegionRollout> part = ownPart(state, target, withdrawal)
                .filter(own -> own.serves() || (own.waiting() && terms.watch()));
        boolean bound = part.isPresent()
                || (withdrawal.cause().main() instanceof Cause.LateHarm harm && harm.region().equals(region));
        Optional<VersionId> previous = part.flatMap(RegionRollout::previous)
                .filter(v -> !v.equals(withdrawal.version()));
        Move keep = new Move.Keep(region);
        Move nothing = bound
                ? new Move.Back(region, Optional.empty(), Optional.of(new Cause.ServesNothing(target.model(), region)))
                : keep;
        return switch (terms.noTarget()) {
            case NOTHING -> nothing;
            case KEEP -> Segment.heldBy(state, target.model()).isPresent()
                    ? new Move.Back(region, Optional.empty(), Optional.empty())
                    : keep;
            case UNDO -> previous.isPresent() ? keep : nothing;
            case PREVIOUS -> previous.filter(v -> stillGets(state, target, v))
                    .<Move>map(v -> new Move.Back(region, previous, Optional.of(new Cause.KeptPrevious(v))))
                    .orElse(nothing);
        };
    }

    /** Whether the version is the region's stable one by its last report, and nothing was decided against it since the region got this target. */
    private static boolean stillGets(RegistryState state, ServingTarget target, VersionId version) {
        return target.actual().flatMap(ServingTarget.Actual::stable).equals(Optional.of(version))
                && state.get(Table.LAST_ROLLBACKS, Table.key(target.model(), target.region())).isEmpty()
                && state.get(Table.VERSIONS, Table.key(target.model(), version))
                        .filter(v -> v.quarantineCause().isEmpty() || v.revision() < target.index()).isPresent();
    }

    /** A person's choice also holds where the version leaves in steps, or has all users until the region's target comes up. */
    private static boolean redirected(RegistryState state, ServingTarget target, Withdrawal withdrawal) {
        return withdrawal.to().isPresent() && !target.stable().equals(withdrawal.to())
                && (stuckOn(target).equals(Optional.of(withdrawal.version()))
                        || Rollouts.latest(state, target.model()).filter(r -> r.version().equals(withdrawal.version()))
                                .flatMap(r -> Rollouts.part(state, r, target.region()))
                                .filter(part -> Rollouts.leaving(state, target.model(), part)).isPresent());
    }

    /** The version that all users still get against the region's target. */
    private static Optional<VersionId> stuckOn(ServingTarget target) {
        return target.actual().filter(actual -> actual.weightBasisPoints() == 0).flatMap(ServingTarget.Actual::stable)
                .filter(target.lingering()::contains);
    }

    /** Whether all users still get a version that was taken back. */
    public static boolean stranded(RegistryState state, ServingTarget target) {
        return stuckOn(target).filter(v -> !Standings.of(state, target.model(), target.region(), v).eligible())
                .isPresent();
    }

    /** The region's monitoring, if nothing puts its version in question. */
    public static Optional<Place> onward(RegistryState state, ServingTarget target) {
        return target.canary().flatMap(share -> Place.of(state, share.rollout(), target.region()))
                .filter(place -> place.part().monitoring() && StepGates.undecided(state, place).isEmpty());
    }

    /** A version that has answered nobody yet gets the holdback only for want of another. */
    private static boolean goesOnward(RegistryState state, ServingTarget target, Place place, Withdrawal withdrawal,
            Optional<VersionId> goal) {
        VersionId newer = place.rollout().version();
        return !newer.equals(withdrawal.version()) && withdrawal.to().isEmpty()
                && switch (withdrawal.terms().successor()) {
                    case GOES_ON -> stranded(state, target);
                    case ENDS_IF_MICRO -> false;
                    case ENDS -> !continues(state, place.rollout(), withdrawal)
                            && (target.actual().filter(actual -> actual.answersWith(newer)).isPresent()
                                    || goal.filter(back -> !back.equals(newer)).isEmpty());
                };
    }

    /** Regions that wait for a monitoring which is cut short leave the rollout. */
    private static void endMonitoring(PendingEvents story, Place place) {
        Settlement.promote(story, place.rollout(), place.part());
        takeOut(story, place.rollout(), Rollouts.regions(story.state(), place.rollout(), part -> part.waiting()
                && ModelPolicies.of(story.state(), place.rollout(), part).gates().requiresMonitored()
                        .contains(place.region()))::contains,
                new Cause.AwaitedMonitoringEnded(place.region()));
    }

    /** The regions leave the version's own rollout. Returns those of them that keep the version. */
    private static List<Region> leaveOwn(PendingEvents story, Rollout rollout, Withdrawal withdrawal,
            List<Move> moves) {
        Terms terms = withdrawal.terms();
        List<Region> keeping = Rollouts.regions(story.state(), rollout,
                part -> !part.left() && moves.contains(new Move.Keep(part.region())));
        for (RegionRollout part : Rollouts.parts(story.state(), rollout)) {
            if (!part.left() && withdrawal.regions().test(part.region())) {
                story.add(switch (of(moves, part.region()).orElse(null)) {
                    case Move.Back back ->
                        new Event.RegionRolledBack(rollout.id(), part.region(), terms.watch(), terms.gradual(),
                                part.lastCheck(), withdrawal.cause().and(back.instead()));
                    case Move.Keep _ -> Rollouts.left(part, withdrawal.cause().and(kept(rollout, keeping)));
                    case null, default -> Rollouts.left(part, withdrawal.cause());
                });
            }
        }
        return keeping;
    }

    /** The regions that leave another version's rollout. */
    private static Predicate<Region> displaced(RegistryState state, Rollout other, Withdrawal withdrawal,
            List<Move> moves) {
        Terms.Successor successor = withdrawal.terms().successor();
        boolean micro = successor != Terms.Successor.GOES_ON && continues(state, other, withdrawal);
        return Rollouts.regions(state, other, part -> switch (of(moves, part.region()).orElse(null)) {
            case Move.Back back when other.state().analysed() -> micro
                    || back.goal().filter(goal -> !goal.equals(other.version())).isEmpty()
                    || (successor == Terms.Successor.ENDS && (!part.monitoring() || Rollouts.voting(state, other)));
            // where the version stays for want of another, the canary's users would go to it
            case Move.Keep _ -> false;
            case null, default -> micro && !moves.isEmpty() && withdrawal.regions().test(part.region())
                    && (part.open() || part.monitoring());
        })::contains;
    }

    /** Whether the rollout's version may have learnt the same as the withdrawn one, and no person has chosen it. */
    private static boolean continues(RegistryState state, Rollout rollout, Withdrawal withdrawal) {
        return !withdrawal.to().equals(Optional.of(rollout.version()))
                && Dependencies.continues(state, rollout.model(), rollout.version(), withdrawal.version());
    }

    /** An approval that comes later must not bring the version back. A region's verdict is not about that rollout. */
    private static void leaveRequest(PendingEvents story, Rollout next, Withdrawal withdrawal, List<Move> moves) {
        Terms terms = withdrawal.terms();
        if (next.version().equals(withdrawal.version()) && terms.requests()) {
            leave(story, next, withdrawal.regions(), withdrawal.cause() instanceof Cause.AnalysisFailed
                    ? new Cause.FailedInRollout(Rollouts.latest(story.state(), next.model()).orElseThrow().id())
                    : withdrawal.cause());
        } else if (terms.successor() != Terms.Successor.GOES_ON && !moves.isEmpty()
                && continues(story.state(), next, withdrawal)) {
            leave(story, next, withdrawal.regions(), withdrawal.forOthers());
        }
    }

    /** Where the version leaves one of the regions in steps, it leaves at once. Returns whether it did anywhere. */
    static boolean hurry(PendingEvents story, Rollout rollout, Predicate<Region> regions, Cause cause) {
        List<RegionRollout> slow = Rollouts.parts(story.state(), rollout).stream()
                .filter(part -> regions.test(part.region()) && Rollouts.leaving(story.state(), rollout.model(), part))
                .toList();
        slow.forEach(part -> story.add(new Event.RegionRolledBack(rollout.id(), part.region(),
                part.watching(), false, part.lastCheck(), cause)));
        return !slow.isEmpty();
    }

    /** The version is quarantined, and no approval brings it to anybody. */
    static void quarantine(PendingEvents story, ModelName model, VersionId version, Cause cause) {
        story.add(new Event.VersionQuarantined(model, version, cause));
        Rollouts.awaiting(story.state(), model, version).ifPresent(request -> leave(story, request, _ -> true, cause));
    }

    /** Regions that the rollout has given nothing leave it; without any others it ends. */
    public static void leave(PendingEvents story, Rollout rollout, Predicate<Region> which, Cause cause) {
        takeOut(story, rollout, which, cause);
        Lifecycle.endIfAllLeft(story, rollout.id(), cause);
    }

    /** Those of the regions that are still in the rollout leave it; nobody watches their users. */
    static void takeOut(PendingEvents story, Rollout rollout, Predicate<Region> which, Cause cause) {
        Rollouts.parts(story.state(), rollout).stream().filter(part -> !part.left() && which.test(part.region()))
                .forEach(part -> story.add(Rollouts.left(part, cause)));
    }

    /** The regions keep the rollout's version; empty if there are none. */
    static Optional<Cause> kept(Rollout rollout, List<Region> regions) {
        return regions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Cause.Kept(rollout.model(), rollout.version(), regions));
    }

    /** The regions that would keep the version. */
    static List<Region> keeping(RegistryState state, Withdrawal withdrawal) {
        return moves(state, withdrawal).stream().filter(Move.Keep.class::isInstance).map(Move::region).toList();
    }

    private static Optional<Move> of(List<Move> moves, Region region) {
        return moves.stream().filter(move -> move.region().equals(region)).findFirst();
    }
}
