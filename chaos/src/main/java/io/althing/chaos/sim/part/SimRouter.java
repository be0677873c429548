package io.althing.chaos.sim.part;

import io.althing.chaos.sim.promise.ServingCheck;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.Fenced;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.TrafficRouter;
import java.util.Optional;

/** A gateway's routes behind the real fence, without its HTTP. It dies with its agent's process. */
final class SimRouter implements TrafficRouter {
    private final Region region;
    private final SimRun life;
    private final SimTraffic traffic;
    private final ServingCheck check;
    private final Fenced fenced;
    private boolean unavailable;

    SimRouter(Region region, SimRun life, FenceStore fences, SimTraffic traffic, ServingCheck check) {
        this.region = region;
        this.life = life;
        this.traffic = traffic;
        this.check = check;
        this.fenced = new Fenced(fences, this::route);
    }

    void unavailable(boolean now) {
        unavailable = now;
    }

    private ActualWeights route(ActualWeights wanted) {
        life.reach("route.before");
        ActualWeights before = fenced.actual(wanted.model());
        traffic.route(wanted);
        check.routed(region, before, wanted);
        life.reach("route.after");
        return wanted;
    }

    @Override
    public ActualWeights apply(RouteTarget target) {
        life.require();
        if (unavailable) {
            throw new RouterUnavailableException("the router does not answer");
        }
        return fenced.apply(target);
    }

    @Override
    public ActualWeights actual(ModelName model) {
        life.require();
        return fenced.actual(model);
    }

    @Override
    public Optional<FenceStore.Fence> fence(ModelName model) {
        return fenced.fence(model);
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities("simulated", 1, RouterCapabilities.Stickiness.BY_UNIT,
                RouterCapabilities.Observation.BUILT_IN);
    }

    @Override
    public void close() {
        // ends with its process
    }
}
