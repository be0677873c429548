package io.althing.chaos.sim.promise;

import io.althing.registry.RollbackVoteId;
import io.althing.registry.Event;
import io.althing.registry.Region;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.VersionId;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the checks remember of one rollout. */
final class RolloutAccount {
    final Event.RolloutRequested request;
    private final Set<String> people = new HashSet<>();
    final Map<Region, Part> parts = new TreeMap<>();
    Rollout.State state;
    int approvals;
    Optional<RollbackVoteId> openRollbackVote = Optional.empty();

    RolloutAccount(Event.RolloutRequested request) {
        this.request = request;
        this.state = request.state();
        people.addAll(request.requesters());
        request.scope().forEach(region -> parts.put(region, new Part()));
    }

    /** Takes an approval; whether nobody behind it stood behind the request or an earlier one. */
    boolean approved(List<String> by) {
        approvals++;
        boolean others = Collections.disjoint(people, by);
        people.addAll(by);
        return others;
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
        boolean promotable;
        boolean wentBack;
        boolean absent;

        boolean full() {
            return phase == RegionRollout.Phase.MONITORING || phase == RegionRollout.Phase.PROMOTED;
        }

        boolean open() {
            return phase == RegionRollout.Phase.WAITING || phase == RegionRollout.Phase.CANARY;
        }
    }
}
