package io.althing.agent;

import io.althing.agent.plan.TargetPlan;
import io.althing.registry.CanaryShare;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.TrafficRouter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds what a router of the user's own says that it serves against what the agent placed. Only two readings in a row make it act, or one of a target that got no answer. Not thread-safe. */
final class RouterReadings {
    private static final Logger LOG = LoggerFactory.getLogger(RouterReadings.class);

    private final Map<ModelName, ActualWeights> last = new HashMap<>();
    /** Canaries that are gone from the router. That may be somebody's rollback, so they are not put back. */
    private final Map<ModelName, CanaryShare> gone = new HashMap<>();
    /** What was read of other versions than those placed, until the placed canary is read again. */
    private final Map<ModelName, ActualWeights> others = new HashMap<>();
    /** The latest target, if it got no answer: the router may have carried it out. */
    private final Map<ModelName, RouteTarget> unanswered = new HashMap<>();

    /** Why the latest reading of a model failed, by the model's name. */
    private final Map<String, Silence> silent = new TreeMap<>();

    /** What the router serves of a model, or why it does not say. */
    record Reading(Optional<ActualWeights> found, String failure) {}

    private record Silence(String reason, boolean repeated) {}

    /** What fails if the router does not answer the agent's first question about a model, for people. */
    static String learning(ModelName model) {
        return "learning the traffic of model " + model;
    }

    /** Any thread. */
    static Reading read(TrafficRouter router, ModelName model) {
        try {
            return new Reading(Optional.of(router.actual(model)), "");
        } catch (RuntimeException e) {
            LOG.debug("the router does not say what it serves of model {}", model, e);
            return new Reading(Optional.empty(), Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }

    /** Applies the target, and remembers it if the router gives no answer. */
    ActualWeights send(TrafficRouter router, RouteTarget target) {
        unanswered.put(target.model(), target);
        ActualWeights result = router.apply(target);
        unanswered.remove(target.model());
        return result;
    }

    /**
     * The rollback or stop to send again in place of a target that names the stable version taken back. It may still be on its way, so only a
     * router that says that it serves a canary beside another stable version gets the target itself.
     */
    Optional<RouteTarget> wouldUndo(TrafficRouter router, RouteTarget target, ActualWeights placed, RegionView view) {
        return Optional.ofNullable(unanswered.get(target.model()))
                .filter(sent -> target.stable().equals(placed.stable()) && !sent.stable().equals(placed.stable()))
                .map(sent -> new RouteTarget(sent.model(), sent.index(), sent.stable(), Optional.empty()))
                .filter(back -> !TargetPlan.rollsOut(view, back) && view.targets().stream()
                        .anyMatch(meant -> meant.model().equals(back.model()) && meant.stable().equals(back.stable())))
                .filter(back -> read(router, back.model()).found()
                        .map(served -> served.stable().equals(back.stable()) || served.canary().isEmpty())
                        .orElse(true));
    }

    /** What the router serves, if that is not what was placed but a target that got no answer, or that target's versions in place of others. */
    Optional<ActualWeights> carriedOut(ActualWeights placed, Reading latest) {
        return Optional.ofNullable(unanswered.get(placed.model())).flatMap(sent -> latest.found()
                .filter(served -> differs(served, placed)
                        ? served.stable().equals(sent.stable()) && served.canary().map(CanaryShare::rollout)
                                .equals(sent.canary().map(CanaryShare::rollout))
                        : TargetPlan.same(sent, served) && !served.equals(placed)));
    }

    /** Whether nothing is left to do for the target that got no answer. */
    boolean completes(ActualWeights served) {
        RouteTarget sent = unanswered.get(served.model());
        return sent != null && TargetPlan.same(sent, served) && served.index() >= sent.index();
    }

    private void noteSilence(String model, Reading reading) {
        Silence before = silent.remove(model);
        boolean told = before != null && before.repeated();
        if (reading.found().isPresent()) {
            if (told) {
                LOG.info("the router says again what it serves of model {}", model);
            }
            return;
        }
        silent.put(model, new Silence(reading.failure(), before != null));
        if (before != null && !told) {
            LOG.warn(silence(model, reading.failure()));
        }
    }

    private static String silence(String models, String reason) {
        return "the router does not say what it serves of " + models + ", so a wrong version would go unnoticed: "
                + reason;
    }

    /** Takes in any reading, also one without a quorum. */
    void note(ActualWeights placed, Reading latest) {
        noteSilence(placed.model().value(), latest);
        latest.found().ifPresent(reading -> {
            if (differs(reading, placed)) {
                others.put(placed.model(), reading);
            } else if (reading.canary().isPresent()) {
                others.remove(placed.model());
            }
        });
    }

    /** Whose requests a metrics server counts as the canary's and as stable's: it knows arms, not rollouts. */
    ActualWeights counted(ActualWeights placed) {
        return others.getOrDefault(placed.model(), placed);
    }

    /**
     * Compares a reading that was taken with a quorum.
     *
     * @param alone whether no other agent steers the router, so that another weight is foreign, too
     * @return what the router serves, if that has a stable version, a rollout's canary or a weight that the agent did not place
     */
    Optional<ActualWeights> strayed(ActualWeights placed, Reading latest, boolean alone) {
        Optional<ActualWeights> found = latest.found();
        ActualWeights earlier = last.remove(placed.model());
        found.ifPresent(reading -> last.put(placed.model(), reading));
        Optional<ActualWeights> twice = found.filter(reading -> reading.equals(earlier));
        found.filter(reading -> !lacksCanary(reading, placed)).ifPresent(reading -> gone.remove(placed.model()));
        twice.filter(reading -> lacksCanary(reading, placed)).flatMap(reading -> placed.canary())
                .ifPresent(share -> gone.put(placed.model(), share));
        return twice.filter(reading -> differs(reading, placed)
                || (alone && !lacksCanary(reading, placed) && reading.canaryWeight() != placed.canaryWeight()));
    }

    private static boolean differs(ActualWeights reading, ActualWeights placed) {
        return !reading.stable().equals(placed.stable()) || reading.canary()
                .filter(share -> placed.canary()
                        .filter(own -> own.rollout().equals(share.rollout()) && own.version().equals(share.version()))
                        .isEmpty())
                .isPresent();
    }

    /** Copies do not stand in for users: a step would pass although nobody has had the canary's answers. */
    private static boolean lacksCanary(ActualWeights reading, ActualWeights placed) {
        boolean copies = placed.canary().filter(CanaryShare::mirrored).isPresent();
        return reading.canary().filter(share -> copies || !share.mirrored()).isEmpty();
    }

    /** Whether the rollout's canary is gone from the router. */
    boolean gone(RolloutId rollout) {
        return gone.values().stream().anyMatch(share -> share.rollout().equals(rollout));
    }

    /**
     * What of the target may be sent without bringing back a canary that is gone: nothing of its rollout's steps, and no further share of a
     * version that leaves. A rollback of the stable version is sent as it is.
     */
    Optional<RouteTarget> allowed(RouteTarget target, ActualWeights placed, RegionView view) {
        CanaryShare share = gone.get(target.model());
        if (share == null) {
            return Optional.of(target);
        }
        if (target.canary().isEmpty() && nextUnderWay(target, share, view)) {
            return Optional.empty();
        }
        boolean again = target.stable().equals(placed.stable())
                && target.canary().filter(next -> next.rollout().equals(share.rollout())).isPresent();
        boolean promoted = target.stable().equals(Optional.of(share.version()))
                && placed.stable().equals(Optional.ofNullable(view.back().get(target.model())));
        if ((again || promoted) && view.rollouts().stream()
                .anyMatch(part -> part.rollout().id().equals(share.rollout()) && part.part().serves())) {
            return Optional.empty();
        }
        return Optional.of(
                again ? new RouteTarget(target.model(), target.index(), target.stable(), Optional.empty()) : target);
    }

    /** Whether the next rollout's canary was sent without an answer: to take off the one that is gone would take that off, too. */
    private boolean nextUnderWay(RouteTarget target, CanaryShare left, RegionView view) {
        return Optional.ofNullable(unanswered.get(target.model()))
                .filter(sent -> sent.stable().equals(target.stable())).flatMap(RouteTarget::canary)
                .map(CanaryShare::rollout).filter(next -> !next.equals(left.rollout()))
                .filter(next -> view.targets().stream().flatMap(meant -> meant.canary().stream())
                        .anyMatch(share -> share.rollout().equals(next)))
                .isPresent();
    }

    /** Says so if the router serves a version beyond the target that the region has confirmed: the registry believes that nobody gets it. */
    static Optional<String> astray(RegionView view, ActualWeights served) {
        return astray(view.targets().stream().filter(target -> target.model().equals(served.model())).findFirst(),
                served);
    }

    /** @param meant the model's target, if it has one */
    static Optional<String> astray(Optional<ServingTarget> meant, ActualWeights served) {
        if (meant.isEmpty()) {
            return served.stable().map(version -> "the router serves " + served.model() + " " + version
                    + ", which the restored registry lacks in this region: no rollback reaches it. Stop it at the router, or "
                    + "roll it out again");
        }
        return meant.stream().filter(target -> target.confirmed() && target.index() >= served.index())
                .flatMap(target -> Stream
                        .concat(served.stable().stream(), served.canary().map(CanaryShare::version).stream())
                        .filter(version -> !target.names(version))
                        .map(version -> "the router serves " + served.model() + " " + version
                                + ", although the region has confirmed " + target.words()))
                .findFirst();
    }

    /** Something else is placed for the model. */
    void forget(ModelName model) {
        last.remove(model);
        gone.remove(model);
        others.remove(model);
        unanswered.remove(model);
    }

    /** What is wrong with the router, a sentence each. */
    Stream<String> troubles() {
        List<Map.Entry<String, Silence>> unread = silent.entrySet().stream().filter(e -> e.getValue().repeated())
                .toList();
        String more = unread.size() > 1 ? " and " + (unread.size() - 1) + " more" : "";
        return Stream.concat(missing(),
                unread.stream().limit(1).map(first -> silence(first.getKey() + more, first.getValue().reason())));
    }

    private Stream<String> missing() {
        return gone.entrySet().stream().map(e -> "the router gives nobody " + e.getKey() + " " + e.getValue().version()
                + ", which this agent placed. To send it again, restart the agent; to end its rollout: althing rollout abort "
                + e.getValue().rollout()).sorted();
    }
}
