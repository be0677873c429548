package io.althing.serving.route;

import java.time.Instant;
import java.util.List;

/**
 * How far a model's latest split has come. Only one that is seen lets a step's time run.
 *
 * @param awaited what keeps it from the next stage, for people; empty once it is seen
 * @param repairs the latest ones of the model, oldest first
 */
public record SplitState(Stage stage, String awaited, List<Repair> repairs) {
    public static final SplitState SEEN = new SplitState(Stage.SEEN, "", List.of());
    public static final SplitState ACCEPTED = new SplitState(Stage.ACCEPTED, "no request has shown it yet", List.of());
    /** So many repairs of a model are remembered. */
    public static final int MOST_REPAIRS = 16;

    public SplitState {
        repairs = List.copyOf(repairs.subList(Math.max(0, repairs.size() - MOST_REPAIRS), repairs.size()));
    }

    public enum Stage {
        /** The router was given it. */
        WRITTEN,
        /** Every proxy has said that it took it. */
        ACCEPTED,
        /** Requests have followed it. */
        SEEN
    }

    /**
     * Somebody else had changed the split, and the agent put its own back.
     *
     * @param found what the router had, and from whom if that is known; for people
     */
    public record Repair(Instant at, String found) {}

    public SplitState with(List<Repair> latest) {
        return new SplitState(stage, awaited, latest);
    }
}
