package io.althing.agent.plan;

import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.BasisPoints;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.RouterCapabilities.Feature;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Holds what a policy needs against what a router can give. Pure. */
public final class RouterNeeds {
    private RouterNeeds() {}

    /** Why no canary can run under the policy behind this router, and what to do; empty if one can. */
    public static Optional<String> refusal(RegionPolicy policy, RouterCapabilities router) {
        return refusal(policy, router, Set.of());
    }

    /** @param queried the metrics that are measured without the router */
    public static Optional<String> refusal(RegionPolicy policy, RouterCapabilities router, Set<String> queried) {
        Stream<Optional<String>> testers = Stream.of(
                Optional.of("cannot let callers choose their version; remove overrides from the policy")
                        .filter(_ -> !policy.testers().isEmpty() && !router.features().contains(Feature.TESTERS)));
        return Stream.of(policy.steps().stream().map(step -> of(step, router)),
                policy.monitoring().stream().map(watch -> weight(watch.holdbackBasisPoints(), router)),
                Gating.metrics(policy).stream().filter(metric -> !queried.contains(metric.name()))
                        .map(metric -> of(metric, router)),
                testers)
                .flatMap(reasons -> reasons).flatMap(Optional::stream).findFirst()
                .map(why -> "the router (" + router.name() + ") " + why);
    }

    private static Optional<String> of(RegionPolicy.Step step, RouterCapabilities router) {
        return switch (step) {
            case RegionPolicy.Step.SetWeight set -> weight(set.basisPoints(), router);
            case RegionPolicy.Step.Mirror mirror -> router.features().contains(Feature.MIRROR)
                    ? weight(mirror.basisPoints(), router)
                    : Optional.of("cannot copy requests; remove the policy's mirror steps");
            case RegionPolicy.Step.Explore _ -> Optional
                    .of("cannot set the fine weights of a bandit; use fixed steps")
                    .filter(_ -> router.weightStep() > 1);
            case RegionPolicy.Step.Pause _ -> Optional.empty();
        };
    }

    private static Optional<String> weight(int basisPoints, RouterCapabilities router) {
        return Optional.of("cannot set a weight of " + BasisPoints.percent(basisPoints) + "; use multiples of "
                + BasisPoints.percent(router.weightStep())).filter(_ -> basisPoints % router.weightStep() != 0);
    }

    private static Optional<String> of(MetricRule metric, RouterCapabilities router) {
        if (MetricNames.isMeasured(metric) && !router.features().contains(Feature.MEASURES)) {
            return Optional.of("does not read answers, so nobody measures " + metric.name() + "; give it dryRun");
        }
        return Optional.of("draws a version for each request, so a user gets both and " + metric.name()
                + " cannot tell them apart; give it dryRun, or use a router that keeps users on one version")
                .filter(_ -> MetricNames.ofUsersActions(metric)
                        && router.stickiness() == RouterCapabilities.Stickiness.PER_REQUEST);
    }
}
