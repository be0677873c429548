package io.althing.registry.rules.policy;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.Optional;
import java.util.function.Function;

/** A rollout in one region, with the policy by which it goes there. */
public record Place(Rollout rollout, RegionRollout part, RegionPolicy policy) {
    public static Optional<Place> of(RegistryState state, RolloutId id, Region region) {
        return Rollouts.of(state, id).flatMap(rollout -> state
                .get(Table.REGION_ROLLOUTS, Table.key(id, region)).map(part -> of(state, rollout, part)));
    }

    public static Place of(RegistryState state, Rollout rollout, RegionRollout part) {
        return new Place(rollout, part, ModelPolicies.of(state, rollout, part));
    }

    /** Decides a command about a region's part in a rollout, if there is one. */
    public static Outcome with(DecisionContext context, RolloutId id, Region region, Function<Place, Outcome> then) {
        return of(context.state(), id, region).map(then)
                .orElseGet(() -> DecisionContext.noSuch("rollout", Table.key(id, region)));
    }

    /**
     * The same for a command that the region must have signed.
     *
     * @param what the command's name in a refusal
     */
    public static Outcome signed(DecisionContext context, RolloutId id, Region region, String what,
            Function<Place, Outcome> then) {
        return with(context, id, region, place -> context.signedBy(region, context.proposal().command())
                ? then.apply(place)
                : DecisionContext.badSignature(region, what));
    }

    public Region region() {
        return part.region();
    }

    public Optional<ServingTarget> target(RegistryState state) {
        return Targets.of(state, rollout.model(), region());
    }

    public Wait.Share share() {
        return !part.begun() ? Wait.Share.ANSWERS : switch (policy.steps().get(part.step())) {
            case RegionPolicy.Step.Mirror _ -> Wait.Share.COPIES;
            case RegionPolicy.Step.Explore _ -> Wait.Share.CEILING;
            default -> Wait.Share.ANSWERS;
        };
    }

    /** The share of callers who get the version's answers; copies of requests are none. */
    public int live() {
        return share() == Wait.Share.COPIES ? 0 : part.weightBasisPoints();
    }

    public Wait.At at() {
        return new Wait.At(rollout.id(), rollout.model(), rollout.version(), region(), part.weightBasisPoints(),
                share());
    }

    /** If not, a passed step is a result. */
    public boolean needsProof() {
        return policy.analysis().metrics().stream()
                .anyMatch(m -> m.mode() != MetricRule.Mode.DRY_RUN && m.promoteWithin().isPresent());
    }

    /** The policy step that comes next. */
    public int nextStep() {
        int last = policy.steps().size() - 1;
        return rollout.urgent() || part.unjudged(rollout.version())
                ? last
                : Policies.nextWeightStep(policy, part.step()).orElse(last);
    }
}
