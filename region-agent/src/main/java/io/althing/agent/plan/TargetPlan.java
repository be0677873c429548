package io.althing.agent.plan;

import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Signature;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.RouteTarget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Taking the registry's targets. Less of a canary is taken at once from any view. Anything else needs a linearizable view of the
 * last five seconds, versions that are warm, and no act of the region's own against one of them that the registry has not taken in.
 */
public final class TargetPlan {
    private static final int HALF = 5_000;

    private TargetPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        return now.each(now.view().targets(), target -> "traffic of model " + target.model(), target -> {
            Optional<FenceStore.Fence> newer = newer(now, target);
            if (newer.isPresent()) {
                return newer.get().stable().map(last -> whenHosted(now,
                        new RouteTarget(target.model(), Math.clamp(newer.get().highestIndex(), 0, target.index()),
                                Optional.of(last), Optional.empty())))
                        .orElseGet(List::of);
            }
            if (RouterPlan.ahead(now, target)) {
                return List.of();
            }
            RouteTarget wanted = wanted(now, target);
            ActualWeights actual = now.local().actual(target.model());
            var actions = new ArrayList<>(move(now, target, wanted, actual));
            actions.addAll(report(now, target, wanted, actual));
            if (!reached(now, wanted, actual)) {
                // the leader would clear the fault of an agent without a lease
                if (now.team().role() != Team.Role.NO_LEASE) {
                    actions.addAll(unservable(now, target, wanted));
                }
                furtherBack(now, target).filter(v -> !servedBefore(target) && !hosted(now, wanted, v))
                        .filter(v -> !now.local().asked().lanes().contains(installLane(wanted, v)))
                        .ifPresent(v -> actions.add(new AgentAction.Install(wanted.model(), v)));
            } else {
                actions.addAll(release(now, target, wanted));
                unprepared(now, target).filter(_ -> now.local().contact().allowsForward(now.now()))
                        .ifPresent(actions::add);
            }
            return actions;
        });
    }

    /** What a router that serves nothing remembers, if without a quorum it has seen a later target, or the target's version does not load. */
    private static Optional<FenceStore.Fence> newer(AgentPlan.Situation now, ServingTarget target) {
        return Optional.ofNullable(now.local().placed().get(target.model()))
                .filter(placed -> placed.actual().stable().isEmpty() && !now.local().contact().linearizable())
                .flatMap(LocalState.Placed::fence).filter(fence -> fence.highestIndex() > target.index()
                        || (fence.stable().isPresent() && target.stable().filter(v -> !fence.stable().get().equals(v))
                                .map(v -> new LocalState.Hosted(target.model(), v))
                                .filter(v -> now.local().failing().contains(v)
                                        || now.local().unservable().containsKey(v))
                                .isPresent()));
    }

    /** The target, without a canary the region itself took back; one that leaves in steps keeps its share of the moment. */
    private static RouteTarget wanted(AgentPlan.Situation now, ServingTarget target) {
        Optional<CanaryShare> canary = target.canary().filter(share -> !now.local().wentBack(share.rollout())
                && !now.local().rollCall().rolledBackBy().containsKey(share.rollout()))
                .map(share -> share.at(chosen(now, share)))
                .or(() -> target.stable().flatMap(stable -> GradualRollback.of(now, target.model())));
        return new RouteTarget(target.model(), target.index(), target.stable(), canary);
    }

    /** Where the policy lets the agent choose, a share between the floor and the target. */
    private static int chosen(AgentPlan.Situation now, CanaryShare share) {
        return now.view().rollouts().stream().filter(part -> part.rollout().id().equals(share.rollout()))
                .flatMap(part -> explored(part).stream()
                        .map(step -> Math.max(step.least(), Math.min(most(now, part, share), better(now, share)))))
                .findFirst().orElse(share.weightBasisPoints());
    }

    /** A standby follows the leader, so that a user gets the same version at every gateway. */
    private static int better(AgentPlan.Situation now, CanaryShare share) {
        return Optional.ofNullable(now.local().rollCall().led().get(share.rollout()))
                .or(() -> Optional.ofNullable(now.local().analyses().get(share.rollout())).map(AnalysisState::chosen))
                .orElse(HALF);
    }

    /** A rollout that is held gets no more than it has, nor does one whose analysis would let no step pass or has had no check since a restart. */
    private static int most(AgentPlan.Situation now, RegionView.Part part, CanaryShare share) {
        boolean hindered = Optional.ofNullable(now.local().analyses().get(share.rollout()))
                .filter(state -> !state.early().sound() || state.stepCanary() + state.stepStable() == 0).isPresent();
        return now.held(part.rollout()) || hindered
                ? now.local().actual(part.rollout().model()).canary()
                        .filter(running -> running.rollout().equals(share.rollout()))
                        .map(running -> Math.min(running.weightBasisPoints(), share.weightBasisPoints())).orElse(0)
                : share.weightBasisPoints();
    }

    /** The region's step, if its weight is the agent's to choose. */
    static Optional<RegionPolicy.Step.Explore> explored(RegionView.Part part) {
        return step(part, RegionPolicy.Step.Explore.class);
    }

    /** The region's step, if it is of that kind. */
    static <S extends RegionPolicy.Step> Optional<S> step(RegionView.Part part, Class<S> kind) {
        int step = part.part().step();
        return step >= 0 && step < part.policy().steps().size()
                ? Optional.of(part.policy().steps().get(step)).filter(kind::isInstance).map(kind::cast)
                : Optional.empty();
    }

    private static List<AgentAction> move(AgentPlan.Situation now, ServingTarget target, RouteTarget wanted,
            ActualWeights actual) {
        if (reached(now, wanted, actual)) {
            return List.of();
        }
        var actions = new ArrayList<AgentAction>();
        if (!forward(wanted, actual)) {
            actions.add(new AgentAction.ApplyTarget(wanted));
        } else {
            lowered(wanted, actual).filter(less -> !displaced(now, target, actual))
                    .ifPresent(less -> actions.add(new AgentAction.ApplyTarget(less)));
            boolean allowed = now.local().contact().allowsForward(now.now())
                    && versions(wanted).noneMatch(v -> now.local().actWaits(wanted.model(), v))
                    && now.view().index() >= now.local().contact().written() && !fenced(now, wanted);
            if (allowed) {
                stableFirst(now, wanted, actual).or(() -> StandIn.of(now, target, wanted, actual))
                        .ifPresent(actions::add);
                actions.addAll(whenHosted(now, wanted));
            } else if (actual.stable().isEmpty()) {
                actions.addAll(whenHosted(now, alone(now, wanted)));
            }
        }
        return actions;
    }

    /** A rollout goes forward only at agents with a lease. The way back to an earlier stable version needs none. */
    private static boolean fenced(AgentPlan.Situation now, RouteTarget wanted) {
        return now.team().role() == Team.Role.NO_LEASE
                && now.view().rollouts().stream().anyMatch(part -> part.rollout().model().equals(wanted.model())
                        && part.rollout().state().analysed() && part.part().serves());
    }

    /** Whether the target has a version that the model's latest rollout brings to the region. A rollback's target has none. */
    public static boolean rollsOut(RegionView view, RouteTarget target) {
        return view.rollouts().stream().filter(part -> part.rollout().model().equals(target.model()))
                .anyMatch(part -> part.part().serves() && versions(target).anyMatch(part.rollout().version()::equals));
    }

    /** Whether this agent serves the target, and no version besides. */
    static boolean serves(AgentPlan.Situation now, ServingTarget target) {
        ActualWeights actual = now.local().actual(target.model());
        return reached(now, wanted(now, target), actual)
                && actual.canary().isPresent() == target.canary().isPresent();
    }

    /** Why the region leaves a rollout, if that is for this agent to say: the one that rolled back says it, unless it fell silent first. */
    private static Optional<String> concern(AgentPlan.Situation now, RolloutId rollout) {
        return now.local().wentBack(rollout)
                ? Optional.of(now.local().concern(rollout))
                : Optional.ofNullable(now.local().rollCall().rolledBackBy().get(rollout))
                        .filter(other -> !now.team().livingRolledBack(rollout))
                        .map(other -> "agent " + other + " rolled the canary back and fell silent");
    }

    /** The stable version does not wait until the canary beside it is loaded. */
    private static Optional<AgentAction> stableFirst(AgentPlan.Situation now, RouteTarget wanted,
            ActualWeights actual) {
        boolean waits = wanted.canary().filter(c -> !hosted(now, wanted, c.version())).isPresent();
        return waits && !wanted.stable().equals(actual.stable())
                && wanted.stable().filter(v -> hosted(now, wanted, v)).isPresent()
                        ? Optional.of(new AgentAction.ApplyTarget(without(wanted)))
                        : Optional.empty();
    }

    private static Stream<VersionId> versions(RouteTarget wanted) {
        return Stream.concat(wanted.stable().stream(), wanted.canary().map(CanaryShare::version).stream());
    }

    static boolean hosted(AgentPlan.Situation now, RouteTarget wanted, VersionId version) {
        return now.local().hosted().contains(new LocalState.Hosted(wanted.model(), version));
    }

    static List<AgentAction> whenHosted(AgentPlan.Situation now, RouteTarget wanted) {
        List<VersionId> missing = versions(wanted).filter(v -> !hosted(now, wanted, v)).toList();
        if (missing.isEmpty()) {
            return List.of(new AgentAction.ApplyTarget(wanted));
        }
        return missing.stream().filter(v -> !now.local().asked().lanes().contains(installLane(wanted, v)))
                .<AgentAction>map(v -> new AgentAction.Install(wanted.model(), v)).toList();
    }

    private static String installLane(RouteTarget wanted, VersionId version) {
        return "install/" + wanted.model() + "/" + version;
    }

    /** What of the wanted target only makes things safer, where something does. */
    private static Optional<RouteTarget> lowered(RouteTarget wanted, ActualWeights actual) {
        return actual.canary().flatMap(running -> {
            int goal = wanted.canary().filter(share -> share.rollout().equals(running.rollout()))
                    .map(CanaryShare::weightBasisPoints)
                    .orElse(wanted.stable().equals(Optional.of(running.version())) ? running.weightBasisPoints() : 0);
            return goal < running.weightBasisPoints()
                    ? Optional.of(new RouteTarget(wanted.model(), wanted.index(), actual.stable(),
                            goal == 0 ? Optional.empty() : Optional.of(running.at(goal))))
                    : Optional.empty();
        });
    }

    /** Whether the canary leaves only because the stable version is rolled back: its users must not go there while the way back is not ready. */
    static boolean displaced(AgentPlan.Situation now, ServingTarget target, ActualWeights actual) {
        if (target.stable().isEmpty() || target.stable().equals(actual.stable()) || actual.canary().isEmpty()) {
            return false;
        }
        CanaryShare running = actual.canary().get();
        Optional<RegionView.Part> latest = now.view().rollouts().stream()
                .filter(part -> part.rollout().model().equals(target.model())
                        && part.rollout().version().equals(running.version()))
                .findFirst();
        boolean stopped = latest.filter(part -> part.part().recovery() != RegionRollout.Recovery.NONE
                || part.rollout().state() == Rollout.State.ABORTED).isPresent();
        return !stopped && latest.filter(part -> part.rollout().id().equals(running.rollout()))
                .map(own -> own.part().phase() == RegionRollout.Phase.ROLLED_BACK)
                .orElseGet(() -> actual.stable().filter(v -> takenBack(now, target, v)).isPresent());
    }

    /** Whether the region is to leave the version, and would not return to it as it would to one that is merely replaced. */
    private static boolean takenBack(AgentPlan.Situation now, ServingTarget target, VersionId version) {
        return target.lingering().contains(version) && !version.equals(now.view().back().get(target.model()));
    }

    /** What a region without any traffic yet begins with: never what failed there and the registry was not told of. */
    private static RouteTarget alone(AgentPlan.Situation now, RouteTarget wanted) {
        boolean failed = wanted.stable().filter(v -> now.local().harmWaits(wanted.model(), v)).isPresent();
        return failed
                ? new RouteTarget(wanted.model(), wanted.index(),
                        Optional.ofNullable(now.view().back().get(wanted.model())), Optional.empty())
                : without(wanted);
    }

    private static RouteTarget without(RouteTarget wanted) {
        return new RouteTarget(wanted.model(), wanted.index(), wanted.stable(), Optional.empty());
    }

    private static boolean reached(AgentPlan.Situation now, RouteTarget wanted, ActualWeights actual) {
        return same(wanted, actual) && actual.index() >= wanted.index() && wanted.stable()
                .filter(v -> now.local().unproven().contains(new LocalState.Hosted(wanted.model(), v))).isEmpty();
    }

    /** Whether the traffic is the target's, at whatever index. */
    public static boolean same(RouteTarget wanted, ActualWeights actual) {
        return wanted.stable().equals(actual.stable()) && wanted.canary().equals(actual.canary());
    }

    /** Whether the target brings anything but less of the canary that runs. */
    public static boolean forward(RouteTarget wanted, ActualWeights actual) {
        if (!wanted.stable().equals(actual.stable())) {
            return true;
        }
        return wanted.canary().filter(share -> actual.canary()
                .filter(running -> running.rollout().equals(share.rollout()) && running.mirrored() == share.mirrored()
                        && running.weightBasisPoints() >= share.weightBasisPoints())
                .isEmpty()).isPresent();
    }

    /**
     * What is served is reported when it is the target, or the target without a canary the region itself rolled back; the latter not
     * before the registry knows why, and the view shows what that changed.
     */
    private static List<AgentAction> report(AgentPlan.Situation now, ServingTarget target, RouteTarget wanted,
            ActualWeights actual) {
        LocalState.Placed placed = now.local().placed().get(target.model());
        boolean less = target.canary().isPresent() && wanted.canary().isEmpty();
        boolean known = target.confirmed() && (target.fault().isEmpty() || target.stable().isEmpty())
                && (!less || target.actual().filter(e -> e.canary().isPresent()).isEmpty());
        boolean leaving = target.canary().isEmpty() && wanted.canary().isPresent();
        boolean early = leaving || (less && (now.local().failedAnalysisWaits(target.model())
                || now.view().index() < now.local().contact().written()));
        Optional<String> concern = less
                ? concern(now, target.canary().orElseThrow().rollout())
                : Optional.of("").filter(none -> now.team().mayConfirm(target));
        if (placed == null || concern.isEmpty() || known || early || !reached(now, wanted, actual)) {
            return List.of();
        }
        var report = new ServingTarget.Actual(target.index(), wanted.stable(),
                wanted.canary().map(CanaryShare::version), actual.canary().map(CanaryShare::live).orElse(0),
                placed.since().wall());
        // after another agent's fault the leader says again what it has said before
        String kind = target.fault().isPresent() && !now.team().alone()
                ? "actual-in-call-" + now.team().agents().call() + "-" + Ids.digest(target.fault().get().why())
                : "actual";
        return now.tell(
                Ids.request(kind, now.view().region(), target.model(), target.index(),
                        report.at().toEpochMilli()),
                "actual/" + target.model(),
                new Command.ReportActual(target.model(), now.view().region(), report,
                        concern.get(), Signature.UNSIGNED));
    }

    /** Versions that are not served, that the target does not name and that no rollback would return to; only by a view that is certainly of now. */
    private static List<AgentAction> release(AgentPlan.Situation now, ServingTarget target, RouteTarget wanted) {
        if (!now.local().contact().allowsForward(now.now()) || now.local().actWaits(target.model())) {
            return List.of();
        }
        Stream<VersionId> next = now.view().rollouts().stream()
                .filter(part -> part.rollout().model().equals(target.model()) && part.part().open()
                        && part.rollout().state().active())
                .map(part -> part.rollout().version());
        Set<VersionId> kept = Stream
                .concat(next,
                        Stream.of(target.stable(), wanted.canary().map(CanaryShare::version),
                                target.canary().map(CanaryShare::version),
                                Optional.ofNullable(now.view().back().get(target.model()))).flatMap(Optional::stream))
                .collect(Collectors.toSet());
        return now.local().hosted().stream()
                .filter(h -> h.model().equals(target.model()) && !kept.contains(h.version()))
                .sorted(Comparator.comparing(LocalState.Hosted::version))
                .<AgentAction>map(h -> new AgentAction.Release(h.model(), h.version())).toList();
    }

    /** The way back is not loaded after a restart or a rollback, and the next rollback should not have to wait for that. */
    static Optional<AgentAction.Prepare> unprepared(AgentPlan.Situation now, ServingTarget target) {
        return Optional.ofNullable(now.view().back().get(target.model()))
                .filter(v -> !now.local().hosted().contains(new LocalState.Hosted(target.model(), v)))
                .map(v -> new AgentAction.Prepare(Ids.request("prepare", target.model(), v, target.index()),
                        target.model(), v))
                .filter(prepare -> !now.local().asked().settled().contains(prepare.id()));
    }

    /** Where the registry would send the region if it were told that the stable version fails, for a reason that may pass. */
    private static Optional<VersionId> furtherBack(AgentPlan.Situation now, ServingTarget target) {
        return target.stable().filter(v -> now.local().failing().contains(new LocalState.Hosted(target.model(), v)))
                .filter(v -> !target.lingering().isEmpty()).map(v -> now.view().back().get(target.model()));
    }

    /** Whether only a canary leaves, and the stable version stays. */
    private static boolean servedBefore(ServingTarget target) {
        return target.actual().flatMap(ServingTarget.Actual::stable).equals(target.stable());
    }

    /**
     * An outage costs the region no version: it goes further back only from one that it was sent to, and only to one that does load. It keeps a canary
     * that fails like the stable version.
     */
    private static List<AgentAction> unservable(AgentPlan.Situation now, ServingTarget target, RouteTarget wanted) {
        boolean waits = furtherBack(now, target).filter(v -> servedBefore(target) || !hosted(now, wanted, v))
                .isPresent();
        Predicate<VersionId> failing = v -> now.local().failing().contains(new LocalState.Hosted(target.model(), v));
        return Stream
                .concat(wanted.canary().map(CanaryShare::version)
                        .filter(v -> !(failing.test(v) && wanted.stable().filter(failing).isPresent())).stream(),
                        wanted.stable().filter(v -> !waits).stream())
                .filter(v -> target.fault().filter(f -> f.version().equals(v)).isEmpty())
                .flatMap(v -> Optional
                        .ofNullable(now.local().unservable().get(new LocalState.Hosted(target.model(), v)))
                        .stream()
                        .flatMap(why -> now.tell(
                                Ids.request(faultKind(now, target, v), now.view().region(), target.model(),
                                        target.index(), v, Ids.digest(why)),
                                "unservable/" + target.model(), new Command.ReportUnservable(target.model(),
                                        now.view().region(), target.index(), v, why, Signature.UNSIGNED))
                                .stream()))
                .limit(1).toList();
    }

    /** A fault is news again after each confirmation. The leader also clears that of a silent agent, which says it in a later roll call. */
    private static String faultKind(AgentPlan.Situation now, ServingTarget target, VersionId version) {
        String call = now.team().alone() ? "" : "-in-call-" + now.team().agents().call();
        return target.actual().filter(last -> target.confirmed() && target.stable().equals(Optional.of(version)))
                .map(last -> "unservable-after-" + last.at().toEpochMilli() + call).orElse("unservable");
    }

    /** Whether the target gives the canary's version more users. */
    public static boolean gains(CanaryShare share, RouteTarget target) {
        return target.stable().equals(Optional.of(share.version())) || target.canary()
                .filter(next -> next.version().equals(share.version()) && next.live() > share.live()).isPresent();
    }
}
