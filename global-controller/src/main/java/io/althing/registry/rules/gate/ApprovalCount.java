package io.althing.registry.rules.gate;

import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Urgency;
import io.althing.registry.Wait;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.Actor;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How many approvals a rollout lacks, and whose. */
public final class ApprovalCount {
    private ApprovalCount() {}

    /** The greatest number of approvals that any of the policies asks for. */
    public static int needed(List<RegionPolicy.Gates> gates) {
        return gates.stream().mapToInt(RegionPolicy.Gates::approvals).max().orElse(0);
    }

    /** By the policies as they were chosen when the rollout was requested: tags may have changed since. Who left the rollout is not asked. */
    public static List<RegionPolicy.Gates> gates(RegistryState state, Rollout rollout) {
        return Rollouts.parts(state, rollout).stream()
                .filter(part -> !part.left())
                .map(part -> ModelPolicies.of(state, rollout, part).gates()).toList();
    }

    /** Those for the full promotion while the rollout awaits one: whoever approved the rollout approved its steps. */
    public static List<Rollout.Approval> given(Rollout rollout) {
        return rollout.urgencyAwaited().map(Urgency::approvals).orElse(rollout.approvals());
    }

    public static List<String> requesters(Rollout rollout) {
        return rollout.urgencyAwaited().map(Urgency::requesters).orElse(rollout.requesters());
    }

    public static boolean enough(RegistryState state, Rollout rollout) {
        return missing(state, rollout).values().stream().allMatch(more -> more <= 0);
    }

    /** How many approvals are missing, by whose they must be. Where one region wants admins, their word counts for the others, too. */
    private static SortedMap<Actor.Role, Integer> missing(RegistryState state, Rollout rollout) {
        List<RegionPolicy.Gates> gates = gates(state, rollout);
        int more = needed(gates) - given(rollout).size();
        int admins = needed(gates.stream().filter(g -> g.approverRole() == Actor.Role.ADMIN).toList())
                - (int) given(rollout).stream().filter(a -> a.role().isEmpty()).count();
        var missing = new TreeMap<>(
                Map.of(Actor.Role.ADMIN, Math.max(0, admins), Actor.Role.APPROVER, more - Math.max(0, admins)));
        missing.values().removeIf(count -> count <= 0);
        return missing;
    }

    /** Like {@link #missing}, for a rollout that still waits: if those who wanted more have left it, one more person lets the others begin. */
    public static SortedMap<Actor.Role, Integer> awaited(RegistryState state, Rollout rollout) {
        SortedMap<Actor.Role, Integer> missing = missing(state, rollout);
        return missing.isEmpty() ? new TreeMap<>(Map.of(role(gates(state, rollout)), 1)) : missing;
    }

    /** Whose word counts: an admin's where any region wants that. */
    public static Actor.Role role(List<RegionPolicy.Gates> gates) {
        return gates.stream().filter(g -> g.approvals() > 0).map(RegionPolicy.Gates::approverRole)
                .filter(Actor.Role.ADMIN::equals).findFirst()
                .orElse(Actor.Role.APPROVER);
    }

    public static Wait wait(RegistryState state, Rollout rollout) {
        SortedMap<Actor.Role, Integer> awaited = awaited(state, rollout);
        return new Wait.Approval(rollout.id(), awaited.getOrDefault(Actor.Role.ADMIN, 0),
                awaited.getOrDefault(Actor.Role.APPROVER, 0), requesters(rollout), rollout.approvalDeadline()
                        .filter(_ -> rollout.urgencyAwaited().isEmpty())
                        .map(due -> Math.max(0, due - Silence.now(state))));
    }
}
