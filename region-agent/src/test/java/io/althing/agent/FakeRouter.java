package io.althing.agent;

import io.althing.registry.CanaryShare;
import io.althing.registry.Segment;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficRouter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** A router that keeps the contract in memory: forward only at or above the highest index seen, safer always. */
final class FakeRouter implements TrafficRouter {
    private final Map<ModelName, ActualWeights> routes = new HashMap<>();
    private final List<ActualWeights> history = new ArrayList<>();
    private final Map<ModelName, FenceStore.Fence> fences = new HashMap<>();
    Set<ModelName> expected = Set.of();
    Optional<Set<ModelName>> awaited = Optional.empty();
    List<ArmOverride> testers = List.of();
    IoSchema allowed = IoSchema.EMPTY;
    /** The models that were told their additions, as each is before its plan. */
    final Set<ModelName> planned = new HashSet<>();
    List<Segment> segments = List.of();
    /** Whether it is a gateway, which can fall back. */
    boolean fallsBack;
    Optional<OnProbation> probation = Optional.empty();
    RouterCapabilities capabilities = new RouterCapabilities("fake", 1, RouterCapabilities.Stickiness.BY_UNIT,
            RouterCapabilities.Observation.EXTERNAL);
    SplitState split = SplitState.SEEN;
    private boolean broken;
    private boolean stuck;
    private boolean late;
    private boolean readable = true;
    private boolean lagging;
    private Optional<RouteTarget> underWay = Optional.empty();
    private Set<ModelName> hanging = Set.of();
    private Runnable waiting = () -> {};
    private Consumer<ActualWeights> observer = actual -> {};

    /** Begins without routes, as a gateway does, and tells of each new one. */
    void restart(Consumer<ActualWeights> told) {
        routes.clear();
        probation = Optional.empty();
        observer = told;
    }

    /** Begins without routes, and with what it has on disk. */
    void restartWith(FenceStore.Fence fence) {
        routes.put(fence.model(), new ActualWeights(fence.model(), fence.highestIndex(), Optional.empty(),
                Optional.empty(), Optional.empty()));
        fences.put(fence.model(), fence);
    }

    @Override
    public Optional<FenceStore.Fence> fence(ModelName model) {
        return Optional.ofNullable(fences.get(model));
    }

    @Override
    public void expect(Set<ModelName> models) {
        expected = models;
    }

    @Override
    public void awaitOnly(Set<ModelName> models) {
        awaited = Optional.of(models);
    }

    @Override
    public boolean place(ModelName model, List<ArmOverride> wanted) {
        testers = wanted;
        return true;
    }

    @Override
    public Optional<String> segment(List<Segment> wanted) {
        segments = wanted;
        return TrafficRouter.super.segment(wanted);
    }

    @Override
    public boolean probation(ModelName model, Optional<OnProbation> version) {
        probation = version.filter(_ -> fallsBack);
        return fallsBack;
    }

    void breaks(boolean now) {
        broken = now;
    }

    /** Changes nothing, and answers with what it serves. */
    void sticks(boolean now) {
        stuck = now;
    }

    /** Carries out targets, and answers them too late; questions as well, unless it is readable. */
    void answersLate(boolean now, boolean readable) {
        late = now;
        this.readable = readable;
    }

    /** Answers no target, and carries each out only when the next arrives. */
    void lags() {
        lagging = true;
    }

    /** Gives no answer about these models, and lets that time pass at each call. */
    void hangs(Set<ModelName> models, Runnable timeout) {
        hanging = models;
        waiting = timeout;
    }

    /** Everything that was ever active, in order. */
    List<ActualWeights> history() {
        return List.copyOf(history);
    }

    @Override
    public ActualWeights apply(RouteTarget target) {
        if (broken) {
            throw new RouterUnavailableException("the router is broken by the test");
        }
        if (lagging) {
            underWay.ifPresent(this::carryOut);
            underWay = Optional.of(target);
            throw new RouterUnavailableException("the router gives no answer in time");
        }
        return carryOut(target);
    }

    private ActualWeights carryOut(RouteTarget target) {
        ActualWeights now = served(target.model());
        long highest = Math.max(now.index(), target.index());
        if (stuck) {
            return new ActualWeights(target.model(), highest, now.stable(), now.canary(), Optional.of("it is stuck"));
        }
        boolean safer = target.stable().equals(now.stable()) && target.canary().map(share -> now.canary()
                .filter(running -> running.rollout().equals(share.rollout())
                        && running.weightBasisPoints() >= share.weightBasisPoints())
                .isPresent()).orElse(true);
        boolean resumes = now.stable().isEmpty() && target.canary().isEmpty()
                && fence(target.model()).filter(fence -> fence.stable().equals(target.stable())).isPresent();
        ActualWeights result = target.index() >= now.index() || safer || resumes
                ? new ActualWeights(target.model(), highest, target.stable(), target.canary(), Optional.empty())
                : new ActualWeights(target.model(), highest, now.stable(), now.canary(), Optional.of("too old"));
        routes.put(target.model(), result);
        history.add(result);
        observer.accept(result);
        if (late) {
            throw new RouterUnavailableException("the router gives no answer in time");
        }
        return result;
    }

    @Override
    public ActualWeights actual(ModelName model) {
        if (!readable) {
            throw new RouterUnavailableException("the router gives no answer in time");
        }
        return served(model);
    }

    private ActualWeights served(ModelName model) {
        if (hanging.contains(model)) {
            waiting.run();
            throw new RouterUnavailableException("the router gives no answer in time");
        }
        return routes.getOrDefault(model,
                new ActualWeights(model, -1, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    int weight(ModelName model) {
        return served(model).canary().map(CanaryShare::weightBasisPoints).orElse(0);
    }

    @Override
    public RouterCapabilities capabilities() {
        return capabilities;
    }

    @Override
    public SplitState split(ModelName model) {
        return split;
    }

    @Override
    public void close() {
        // nothing to close
    }

    @Override
    public void allow(ModelName model, IoSchema additions) {
        allowed = additions;
        planned.add(model);
    }
}
