package io.althing.chaos.sim.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the checks remember of one rollout. */
final class RolloutAccount {
    final Event.RolloutRequested request;
    final Map<Region, Part> parts = new TreeMap<>();
    Rollout.State state;

    RolloutAccount(Event.RolloutRequested request) {
        this.request = request;
        this.state = request.state();
        request.scope().forEach(region -> parts.put(region, new Part()));
    }

    /** One region's part. */
    static final class Part {
        RegionRollout.Phase phase = RegionRollout.Phase.WAITING;
        Optional<VersionId> previous = Optional.empty();
        int step = -1;
        int weight;
        long since;
        int passed = -1;
        int lifted = -1;
        boolean wentBack;

        boolean full() {
            return phase == RegionRollout.Phase.MONITORING || phase == RegionRollout.Phase.PROMOTED;
        }

        boolean open() {
            return phase == RegionRollout.Phase.WAITING || phase == RegionRollout.Phase.CANARY;
        }
    }
}
