package io.althing.cli.view;

import io.althing.answer.RolloutStatus;
import io.althing.answer.TargetStatus;
import io.althing.client.ApiClient;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.Rollout;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What users get of a rollout's version. The weight of a region's part does not tell: it counts copies of requests, and is 0 as soon as a rollback begins.
 *
 * @param targets the regions' targets for the rollout's model
 */
public record RolloutShares(Rollout rollout, List<TargetStatus> targets) {
    /** The parts' weights stand alone if the targets cannot be read. */
    public static RolloutShares readIfTold(ApiClient client, Rollout rollout) {
        try {
            return read(client, rollout);
        } catch (UserError _) {
            return new RolloutShares(rollout, List.of());
        }
    }

    public static RolloutShares read(ApiClient client, Rollout rollout) {
        return new RolloutShares(rollout,
                Listing.of(client, "/v1/models/" + rollout.model() + "/serving", TargetStatus.class));
    }

    /** The share of users who are meant to get the version's answers, in basis points. */
    public int live(RegionRollout part) {
        if (holds(part.region(), target -> isStable(target) && target.canary().isEmpty())) {
            return BasisPoints.FULL;
        }
        return copied(part) ? 0 : part.weightBasisPoints();
    }

    /** Whether the region may still serve the version after it has left the rollout: it had this version before, or none. */
    public boolean mayKeep(RegionRollout part) {
        return part.previous().map(rollout.version()::equals).orElse(true);
    }

    String text(RegionRollout part) {
        String weight = Views.percent(part.weightBasisPoints());
        if (part.phase() == Phase.ROLLED_BACK && holds(part.region(), this::isStable)) {
            return weight + ", but it is the stable version";
        }
        if (part.phase() == Phase.ROLLED_BACK && holds(part.region(), target -> lingers(part, target))) {
            return part.gradual() ? "leaving, not confirmed" : weight + ", not confirmed";
        }
        return copied(part)
                ? "copies of " + weight
                : target(part.region()).filter(_ -> part.phase() == Phase.CANARY).map(Views::upTo).orElse("") + weight;
    }

    /** Whether the region's target has the version as the stable one, or as this rollout's canary. */
    public boolean meantFor(Region region) {
        return holds(region, target -> (isStable(target) && target.canary().filter(this::displaces).isEmpty())
                || ownCanary(target).isPresent());
    }

    /** A sentence for each step that a region of the rollout was given and has not confirmed. */
    public List<String> ordered() {
        return targets.stream().filter(target -> rollout.scope().contains(target.region()) && !target.confirmed())
                .flatMap(target -> orderedShare(target).stream()
                        .map(share -> target.region() + " has not confirmed its latest step, and still carries it out: "
                                + rollout.version() + " gets " + share + " of its users"))
                .toList();
    }

    private Optional<String> orderedShare(TargetStatus target) {
        if (ownCanary(target).isPresent()) {
            return target.canary().filter(canary -> !canary.mirrored())
                    .map(canary -> Views.upTo(target) + Views.percent(canary.weightBasisPoints()));
        }
        return Optional.of("all").filter(_ -> isStable(target) && !target.reportedStable().equals(target.stable()));
    }

    /** The rollout that has the version as its canary in all these regions. */
    public Optional<RolloutId> returningBy(List<Region> regions) {
        List<RolloutId> rollouts = targets.stream().filter(target -> regions.contains(target.region()))
                .flatMap(target -> target.canary().stream())
                .filter(canary -> canary.version().equals(rollout.version())).map(CanaryShare::rollout).toList();
        return rollouts.stream().findFirst().filter(_ -> rollouts.size() == regions.size());
    }

    /** By its target, or by its last report. */
    public boolean servesAny(Region region) {
        return holds(region, target -> target.stable().isPresent() || target.reportedStable().isPresent());
    }

    /** The regions that were promoted and are no longer meant to serve the version; none if the targets are not known. */
    public List<String> left(RolloutStatus whole) {
        return whole.regionsIn(Phase.PROMOTED).stream().filter(region -> !targets.isEmpty() && !meantFor(region))
                .map(region -> region
                        + (holds(region, target -> !target.confirmed() && answers(target)) ? " (not confirmed)" : ""))
                .toList();
    }

    /** While the next version is monitored, the one before stays the stable one, even without users. */
    private boolean displaces(CanaryShare canary) {
        return canary.weightBasisPoints() == BasisPoints.FULL && !canary.version().equals(rollout.version());
    }

    private boolean copied(RegionRollout part) {
        return target(part.region()).flatMap(this::ownCanary).filter(CanaryShare::mirrored).isPresent();
    }

    private boolean lingers(RegionRollout part, TargetStatus target) {
        return (answers(target) || unheard(part, target)) && !target.target().names(rollout.version());
    }

    /** Whether the region took a step and has not confirmed that it left the rollout: the confirmation of the step may be missing, too. */
    private static boolean unheard(RegionRollout part, TargetStatus target) {
        return part.step() >= 0 && !target.confirmed() && target.target().index() <= part.revision();
    }

    private boolean answers(TargetStatus target) {
        return target.target().actual().filter(actual -> actual.answersWith(rollout.version())).isPresent();
    }

    private boolean isStable(TargetStatus target) {
        return target.hasStable(rollout.version());
    }

    private Optional<CanaryShare> ownCanary(TargetStatus target) {
        return target.canary().filter(canary -> canary.rollout().equals(rollout.id()));
    }

    private boolean holds(Region region, Predicate<TargetStatus> ofTarget) {
        return target(region).filter(ofTarget).isPresent();
    }

    private Optional<TargetStatus> target(Region region) {
        return targets.stream().filter(target -> target.region().equals(region)).findFirst();
    }
}
