package io.althing.agent.blocker;

import io.althing.agent.plan.Gating;
import io.althing.canary.MetricCounts;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.RegionPolicy;
import io.althing.telemetry.count.Visits;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Notices that too many users had answers of both versions, so that their business metrics or copies say nothing of either. */
final class MixedUsers implements Detector {
    /** Of so many users of the canary, one may get stable's answer without making a business metric look much like stable's. */
    private static final int USERS_PER_REPLACED = 10;
    private static final int COPIES_PER_LATE = 100;
    private static final int FEW = 10;

    private final boolean business;
    private Optional<String> replaced = Optional.empty();
    private Optional<String> crossed = Optional.empty();
    /** Whether the canary had no users in the last check. */
    private boolean unvisited;

    MixedUsers(RegionPolicy policy) {
        business = Gating.needs(policy, MetricNames.Source.BUSINESS);
    }

    @Override
    public void check(Seen seen) {
        Visits came = seen.visits();
        replaced = Stream.of(came.canaryInStep(), came.canaryVisits()).filter(_ -> seen.placed())
                .sorted(Comparator.comparingDouble(users -> -1.0 * users.replaced() / Math.max(1, users.arrivals())))
                .flatMap(count -> replaced(count, count.equals(came.canaryInStep()) ? "users" : "visits").stream())
                .findFirst();
        crossed = came.crossed().copies() ? lateCopies(came.crossed()) : crossed(came.crossed());
        unvisited = came.canary().arrivals() == 0;
    }

    @Override
    public void find(List<MetricCounts> totals, Map<Blocker, String> found) {
        replaced.ifPresent(why -> found.put(Blocker.REPLACED_ANSWERS, why));
        crossed.ifPresent(why -> found.put(Blocker.CROSSED_USERS, why));
    }

    @Override
    public boolean needsUsers() {
        return replaced.isPresent() && unvisited;
    }

    /** Asked of users and of visits: regular users visit in every check, and would hide those who had stable's answer. */
    private Optional<String> replaced(Visits.Count users, String noun) {
        long replaced = users.replaced();
        return replaced >= FEW && replaced * USERS_PER_REPLACED > users.arrivals() && business
                ? Optional.of("the canary is too slow or fails too often to be judged by business metrics: "
                        + replaced + " of its "
                        + users.arrivals() + " " + noun + " got the stable version's answer;"
                        + " mend it, or give these metrics dryRun")
                : Optional.empty();
    }

    private Optional<String> crossed(Visits.Crossed count) {
        return count.both() >= FEW && count.both() * USERS_PER_REPLACED > count.users() && business
                ? Optional.of("business metrics cannot be compared: the router gave both versions to "
                        + count.both() + " of " + count.users()
                        + " users; let it keep each unit on one version, then start the rollout anew")
                : Optional.empty();
    }

    /** The copies that end after stable's answer are the slow ones, and the time-outs. */
    private static Optional<String> lateCopies(Visits.Crossed count) {
        return count.both() >= FEW && count.both() * COPIES_PER_LATE > count.users()
                ? Optional.of("the copies cannot be judged: the router reported " + count.both() + " of "
                        + count.users() + " after the stable version's answer to the same request;"
                        + " let it report only the copy of a copied request, then start the rollout anew")
                : Optional.empty();
    }
}
