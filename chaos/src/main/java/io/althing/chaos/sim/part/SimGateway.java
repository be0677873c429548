package io.althing.chaos.sim.part;

import io.althing.agent.port.Observations;
import io.althing.agent.port.VersionHost;
import io.althing.chaos.sim.promise.ServingCheck;
import io.althing.chaos.sim.time.Agenda;
import io.althing.chaos.sim.time.Dice;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.TrafficRouter;
import java.util.Map;

/** A region's gateway as its agent knows it. It begins and ends with the agent's process. */
public interface SimGateway {
    /** What divides the traffic. */
    TrafficRouter router();

    /** What is counted of it. */
    Observations observations();

    /** Where versions are made ready. */
    VersionHost host();

    /** How its telemetry behaves from now on. */
    void metrics(Metrics now);

    /** Whether it does not answer its agent. */
    void unavailable(boolean now);

    /** The process ended: nobody is answered any more. */
    default void ended() {}

    /** Where a gateway starts. */
    record Place(Region region, SimRun life, FenceStore fences, Agenda agenda, Dice dice, ServingCheck check) {}

    /** Starts one with each process of the agent. */
    @FunctionalInterface
    interface Start {
        /** Starts one that serves nothing yet. */
        SimGateway at(Place place);
    }

    /** Routes without requests: so many users a second are drawn by the versions' true qualities. */
    static Start drawn(double requestsPerSecond, Map<VersionId, Quality> qualities) {
        return place -> {
            var traffic = new SimTraffic(place.agenda(), place.dice(), requestsPerSecond, qualities);
            var router = new SimRouter(place.region(), place.life(), place.fences(), traffic, place.check());
            return new SimGateway() {
                @Override
                public TrafficRouter router() {
                    return router;
                }

                @Override
                public Observations observations() {
                    return traffic;
                }

                @Override
                public VersionHost host() {
                    return version -> place.life().require();
                }

                @Override
                public void metrics(Metrics now) {
                    traffic.metrics(now);
                }

                @Override
                public void unavailable(boolean now) {
                    router.unavailable(now);
                }
            };
        };
    }
}
