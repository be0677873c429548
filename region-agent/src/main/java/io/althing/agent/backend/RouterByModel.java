package io.althing.agent.backend;

import io.althing.registry.Segment;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.ArmOverride;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficRouter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hands each model to the router of its entry. */
public final class RouterByModel implements TrafficRouter {
    private final Backends backends;
    private final TrafficRouter gateway;

    /** @param gateway the agent's own */
    public RouterByModel(Backends backends, TrafficRouter gateway) {
        this.backends = backends;
        this.gateway = gateway;
    }

    @Override
    public TrafficRouter of(ModelName model) {
        return backends.steering(model).router();
    }

    @Override
    public ActualWeights apply(RouteTarget target) {
        return of(target.model()).apply(target);
    }

    @Override
    public ActualWeights actual(ModelName model) {
        return of(model).actual(model);
    }

    @Override
    public Optional<FenceStore.Fence> fence(ModelName model) {
        return of(model).fence(model);
    }

    @Override
    public SplitState split(ModelName model) {
        return of(model).split(model);
    }

    /** Testers are named once, which may be before the model's tags are known; so the gateway always has them. */
    @Override
    public boolean place(ModelName model, List<ArmOverride> testers) {
        gateway.place(model, testers);
        return of(model).place(model, testers);
    }

    @Override
    public Optional<String> segment(List<Segment> segments) {
        backends.learn(segments);
        Optional<String> refusal = Optional.empty();
        for (TrafficRouter router : all()) {
            List<Segment> own = segments.stream().filter(segment -> of(segment.model()).equals(router)).toList();
            Optional<String> why = router.segment(own).filter(_ -> !own.isEmpty());
            refusal = refusal.or(() -> why);
        }
        return refusal;
    }

    @Override
    public boolean probation(ModelName model, Optional<OnProbation> version) {
        return of(model).probation(model, version);
    }

    @Override
    public void allow(ModelName model, IoSchema additions) {
        of(model).allow(model, additions);
    }

    @Override
    public void expect(Set<ModelName> models) {
        all().forEach(router -> router.expect(own(router, models)));
    }

    @Override
    public void awaitOnly(Set<ModelName> models) {
        all().forEach(router -> router.awaitOnly(own(router, models)));
    }

    /** Those of the gateway; ask {@link #of} for a model's. */
    @Override
    public RouterCapabilities capabilities() {
        return gateway.capabilities();
    }

    private List<TrafficRouter> all() {
        return Stream.concat(Stream.of(gateway), backends.steerings().stream().map(Steering::router)).distinct()
                .toList();
    }

    private Set<ModelName> own(TrafficRouter router, Set<ModelName> models) {
        return models.stream().filter(model -> of(model).equals(router)).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        // whoever made the routers closes them
    }
}
