package io.althing.agent;

import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.Outbox;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.TrafficRouter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the router the region's segments, and people if it cannot follow them. For the agent's thread. */
final class RegionSegments {
    private static final Logger LOG = LoggerFactory.getLogger(RegionSegments.class);

    /** Models of segments that get no users until the region has confirmed their rollback. */
    private final Set<ModelName> withheld = new HashSet<>();
    private List<String> troubles = List.of();

    /** Files whose analysis failed here leave a segment at once, also while the registry cannot be told. */
    void route(RegionView view, Outbox outbox, TrafficRouter router) {
        withheld.removeIf(model -> target(view, model).map(ServingTarget::confirmed).orElse(true));
        view.segments().stream()
                .filter(seen -> seen.sharedCanary().filter(rollout -> failed(outbox, rollout)).isPresent())
                .forEach(seen -> withheld.add(seen.segment().servedBy()));
        List<Segment> segments = view.segments().stream().map(RegionView.SegmentView::segment)
                .filter(segment -> !withheld.contains(segment.servedBy())).toList();
        List<String> now = router.segment(segments).stream().flatMap(why -> segments.stream()
                .filter(segment -> target(view, segment.servedBy()).flatMap(ServingTarget::stable).isPresent())
                .map(segment -> "the agent gives the segment " + segment.servedBy() + " no users: " + why)).toList();
        now.stream().filter(trouble -> !troubles.contains(trouble)).forEach(trouble -> LOG.warn("{}", trouble));
        troubles = now;
    }

    private static boolean failed(Outbox outbox, RolloutId rollout) {
        return outbox.all().stream().map(Outbox.Letter::act)
                .anyMatch(act -> act.rollout().equals(rollout) && act.cause() == JournalAct.Cause.FAILED_ANALYSIS);
    }

    /** What callers may name although a version lacks it. A segment has the callers of its main model. */
    static IoSchema additions(RegionView view, ServingTarget target) {
        return view.segments().stream().map(RegionView.SegmentView::segment)
                .filter(segment -> segment.servedBy().equals(target.model()))
                .findFirst().flatMap(segment -> target(view, segment.model())).orElse(target).additions()
                .orElse(IoSchema.EMPTY);
    }

    private static Optional<ServingTarget> target(RegionView view, ModelName model) {
        return view.targets().stream().filter(target -> target.model().equals(model)).findFirst();
    }

    Stream<String> troubles() {
        return troubles.stream();
    }
}
