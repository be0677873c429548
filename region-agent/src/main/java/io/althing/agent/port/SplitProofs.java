package io.althing.agent.port;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficRouter;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether traffic has shown each model's split. A router that reads no log cannot know, so the counts of the checks prove what it has accepted. For the
 * agent's own thread.
 */
public final class SplitProofs {
    /** A share that is drawn for each request may be so many standard deviations off, and a tenth of the smaller arm besides. */
    private static final double DEVIATIONS = 4.5;
    private static final double SLACK = 0.1;

    private final TrafficRouter routers;
    private final Map<ModelName, Counts> counts = new HashMap<>();
    /** Those that the agent made, not the router. */
    private final Map<ModelName, List<SplitState.Repair>> repairs = new HashMap<>();
    /** The latest repair whose evidence was dropped. */
    private final Map<ModelName, SplitState.Repair> dropped = new HashMap<>();

    /** The requests under one split. */
    private record Counts(Optional<CanaryShare> share, long stable, long canary) {}

    public SplitProofs(TrafficRouter routers) {
        this.routers = routers;
    }

    /** The agent puts its split back. */
    public void repaired(ModelName model, SplitState.Repair repair) {
        List<SplitState.Repair> all = new ArrayList<>(repairs.getOrDefault(model, List.of()));
        all.add(repair);
        repairs.put(model, SplitState.SEEN.with(all).repairs());
    }

    /** What counts of a check: nothing if somebody else has changed the split since the last one. */
    public ArmWindows evidence(ActualWeights placed, ArmWindows seen) {
        ModelName model = placed.model();
        SplitState state = told(model);
        if (!state.repairs().isEmpty()
                && !state.repairs().getLast().equals(dropped.put(model, state.repairs().getLast()))) {
            counts.remove(model);
            return new ArmWindows(ArmWindow.EMPTY, ArmWindow.EMPTY);
        }
        if (state.stage() == SplitState.Stage.ACCEPTED) {
            Counts before = counts(placed);
            counts.put(model, new Counts(placed.canary(), before.stable() + requests(seen.stable()),
                    before.canary() + requests(seen.canary())));
        }
        return seen;
    }

    private static long requests(ArmWindow window) {
        return Math.max(window.arrivals(), window.requests() + window.returned().requests());
    }

    /** A bandit's weights count as one split, unless the shares are compared. */
    private Counts counts(ActualWeights placed) {
        return Optional.ofNullable(counts.get(placed.model()))
                .filter(known -> known.share().equals(placed.canary()) || (!drawn(placed.model()) && known.share()
                        .flatMap(was -> placed.canary().filter(was::sameCanaryAs)).isPresent()))
                .orElse(new Counts(placed.canary(), 0, 0));
    }

    /** A step begins, and has to be seen by itself. */
    public void newStep(ModelName model) {
        counts.remove(model);
    }

    private boolean drawn(ModelName model) {
        return routers.of(model).capabilities().stickiness() == RouterCapabilities.Stickiness.PER_REQUEST;
    }

    private SplitState told(ModelName model) {
        SplitState state = routers.of(model).split(model);
        return state.with(Stream.concat(state.repairs().stream(), repairs.getOrDefault(model, List.of()).stream())
                .sorted((one, other) -> one.at().compareTo(other.at())).toList());
    }

    public SplitState state(ActualWeights placed) {
        SplitState state = told(placed.model());
        boolean counted = routers.of(placed.model()).capabilities()
                .observation() == RouterCapabilities.Observation.EXTERNAL;
        if (!counted || state.stage() != SplitState.Stage.ACCEPTED || placed.canary().isEmpty()) {
            return state;
        }
        return doubt(placed, placed.canary().get())
                .map(why -> new SplitState(SplitState.Stage.ACCEPTED, why, List.of()))
                .orElse(SplitState.SEEN).with(state.repairs());
    }

    private Optional<String> doubt(ActualWeights placed, CanaryShare share) {
        Counts seen = counts(placed);
        double weight = share.weightBasisPoints() / (double) BasisPoints.FULL;
        if (weight > 0 && seen.canary() == 0) {
            return Optional.of("no request has reached " + share.version());
        }
        if (weight < 1 && seen.stable() == 0) {
            return Optional.of("no request has reached the stable version");
        }
        long all = seen.stable() + seen.canary();
        double allowed = DEVIATIONS * Math.sqrt(all * weight * (1 - weight))
                + SLACK * all * Math.min(weight, 1 - weight) + DEVIATIONS;
        return drawn(placed.model()) && Math.abs(seen.canary() - all * weight) > allowed
                ? Optional.of(String.format(Locale.ROOT, "%s has had %d of %d requests, at a weight of %s",
                        share.version(), seen.canary(), all, share.share()))
                : Optional.empty();
    }

    /** Why the step's time does not run, for people; empty if the split is seen. */
    public Optional<String> unproven(ActualWeights placed) {
        SplitState state = state(placed);
        return switch (state.stage()) {
            case WRITTEN -> Optional.of("the split is written, but not accepted: " + state.awaited());
            case ACCEPTED -> Optional.of("the split is accepted, but not seen in traffic: " + state.awaited());
            case SEEN -> Optional.empty();
        };
    }
}
