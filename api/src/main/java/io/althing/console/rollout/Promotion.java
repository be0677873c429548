package io.althing.console.rollout;

import io.althing.registry.Clock;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person's promotion of a rollout passes. With a reason it passes closed windows, so only a button that names them may send one.
 *
 * @param due the regions that wait for a person
 * @param early those that will after a timed pause; a promotion passes them only if it passes nothing else
 * @param windows whether a region with steps to take has windows, which may close while a person reads the page
 * @param closed the regions whose windows are closed now
 * @param unproven those of {@code due} and {@code early} whose analysis has yet to pass the step
 * @param waived the regions that need no evidence any more
 */
public record Promotion(List<Region> due, List<Region> early, boolean windows, List<Region> closed,
        List<Region> unproven, List<Region> waived) {
    private static final String END = "End pauses";

    public Promotion {
        due = List.copyOf(due);
        early = List.copyOf(early);
        closed = List.copyOf(closed);
        unproven = List.copyOf(unproven);
        waived = List.copyOf(waived);
    }

    public static Promotion of(RegistryState state, Rollout rollout, Clock now) {
        List<Region> due = new ArrayList<>();
        List<Region> early = new ArrayList<>();
        List<Region> unproven = new ArrayList<>();
        boolean windows = false;
        List<Region> closed = new ArrayList<>();
        for (RegionRollout part : state.all(Table.REGION_ROLLOUTS, rollout.id() + "/")) {
            if (part.open()) {
                RegionPolicy policy = ModelPolicies.of(state, rollout, part);
                if (part.phase() == RegionRollout.Phase.CANARY && part.lifted() < part.step()
                        && Policies.waitsForPerson(policy, part.step())) {
                    (StepGates.pauseLeft(policy, part, now.agreedMillis()) <= 0 ? due : early).add(part.region());
                    if (part.passed() < part.step() || StepGates.lacksProof(state, rollout.id(), part.region())) {
                        unproven.add(part.region());
                    }
                }
                windows |= !policy.gates().windows().isEmpty();
                if (StepGates.closed(state, rollout, part, now.time())) {
                    closed.add(part.region());
                }
            }
        }
        List<Region> waived = InconclusiveDecisions.waived(state, rollout);
        unproven.removeAll(waived);
        return new Promotion(due, early, windows, closed, unproven, waived);
    }

    List<RolloutPage.Action> actions(String path, boolean allowed) {
        boolean pauses = !due.isEmpty() || !early.isEmpty();
        var end = new RolloutPage.Action(END, path, allowed, windows ? "" : "reason", "{}", "");
        if (closed.isEmpty()) {
            return pauses ? List.of(end) : List.of();
        }
        var pass = new RolloutPage.Action((due.isEmpty() ? "Go" : END + " and go") + " on outside the windows of "
                + names(closed), path, allowed, "reason", "{}",
                "");
        return pauses ? List.of(end, pass) : List.of(pass);
    }

    /** Whether the button opens windows, which takes a reason. */
    public boolean opensWindows(RolloutPage.Action action) {
        return action.path().endsWith("/promote") && !action.name().equals(END);
    }

    String effect(RolloutPage.Action action) {
        List<Region> ended = due.isEmpty() && !opensWindows(action) ? early : due;
        return Stream.of(sentence(ended, "no longer wait for a person at this step; timed pauses stay."),
                sentence(ended.stream().filter(unproven::contains).toList(),
                        "go on unasked once the analysis has enough evidence, which it has not yet; under onInconclusive: promote, also without it after maxDuration."),
                sentence(waived,
                        "need no evidence for the remaining steps, up to all users, by a waiver or by policy."),
                sentence(ended.equals(early) ? List.of() : early, "still wait for a person after a timed pause."),
                sentence(closed,
                        opensWindows(action)
                                ? "take one step in the closed window as soon as nothing else holds it, such as a freeze or an earlier wave. Each later step needs this button again."
                                : "still wait for a window."))
                .flatMap(Optional::stream).collect(Collectors.joining(" "));
    }

    private static Optional<String> sentence(List<Region> regions, String what) {
        return regions.isEmpty() ? Optional.empty() : Optional.of(names(regions) + " will " + what);
    }

    private static String names(List<Region> regions) {
        return regions.stream().map(Region::value).collect(Collectors.joining(", "));
    }
}
