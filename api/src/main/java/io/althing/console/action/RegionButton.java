package io.althing.console.action;

import io.althing.history.Difference;
import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rollback or a stop in one region.
 *
 * @param verb the end of its route
 * @param words for its dialog, and {@code offers} as {@link RollbackButtons#offers(VersionId)} has them
 */
public record RegionButton(String name, String verb, String body, String words, String offers) {

    /** A row for each of the reader's regions that serves the model; none if the page's other buttons act in only one. */
    public static List<List<RegionButton>> of(Preview preview, ModelName model, RollbackButtons recall) {
        if (!recall.allowed() || recall.regions().size() == 1) {
            return List.of();
        }
        return preview.state().all(Table.TARGETS, model + "/").stream().filter(target -> target.stable().isPresent())
                .filter(target -> recall.regions().isEmpty() || recall.regions().contains(target.region()))
                .map(target -> of(preview, target, recall.only(preview, model, target.region())).toList()).toList();
    }

    private static Stream<RegionButton> of(Preview preview, ServingTarget target, RollbackButtons there) {
        Stream<RegionButton> rollbacks = Stream
                .concat(target.canary().map(CanaryShare::version).stream(), target.stable().stream())
                .map(version -> rollback("Roll back " + version + " in " + target.region(),
                        there.with(preview, target.model(), version), version));
        return Stream.concat(rollbacks, Stream
                .of(new RegionButton("Stop serving in " + target.region(), "stop", there.body(), there.stopWords(),
                        "{}")));
    }

    private static RegionButton rollback(String name, RollbackButtons there, VersionId version) {
        return new RegionButton(name, "rollback", there.body(version), there.words(version), there.offers(version));
    }

    /** A button for each of the reader's regions that is still in a rollout under way; none if the page's other buttons act in only one. */
    public static List<RegionButton> exits(Preview preview, Rollout rollout, RollbackButtons recall) {
        List<RegionRollout> parts = preview.state().all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                .filter(part -> part.phase() != RegionRollout.Phase.ROLLED_BACK).toList();
        if (!recall.allowed() || recall.regions().size() == 1 || rollout.state().ended() || parts.size() < 2) {
            return List.of();
        }
        // a region that had the version before would lose more than this rollout
        return parts.stream()
                .filter(part -> Stream.of(part.previous(), Difference.previous(preview.state(), rollout, part))
                        .noneMatch(Optional.of(rollout.version())::equals))
                .map(RegionRollout::region)
                .filter(region -> recall.regions().isEmpty() || recall.regions().contains(region))
                .map(region -> rollback("Take " + region + " out",
                        recall.only(preview, rollout.model(), region).with(preview, rollout.model(), rollout.version()),
                        rollout.version()))
                .toList();
    }
}
