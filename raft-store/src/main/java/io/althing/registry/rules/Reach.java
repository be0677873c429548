package io.althing.registry.rules;

import io.althing.registry.Command;
import io.althing.registry.FeatureLevel;
import io.althing.registry.ModelName;
import io.althing.registry.PolicyState;
import io.althing.registry.Region;
import io.althing.registry.RegionPolicy;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a command changes something without naming the regions.
 *
 * @param why what it changes there, as the end of a sentence
 */
record Reach(List<Region> regions, String why) {
    static Optional<Reach> of(RegistryState state, Command command) {
        if (FeatureLevel.agreed(state) < FeatureLevel.RULES) {
            return Optional.empty();
        }
        return switch (command) {
            case Command.LiftQuarantine c -> Optional.of(new Reach(Regions.all(state),
                    "; every region could serve " + c.version() + " again"));
            case Command.SetTag c -> tagged(state, c.key());
            case Command.DeleteTag c -> tagged(state, c.key());
            case Command.RequestRollout c -> approved(state, c) ? Optional.empty() : ended(state, c.model());
            case Command.ApproveRollout c when c.meaning() == Command.ApprovalMeaning.APPROVE -> state
                    .get(Table.ROLLOUTS, c.rollout().value()).flatMap(rollout -> ended(state, rollout.model()));
            default -> Optional.empty();
        };
    }

    /** Regions choose a model's policy by its tags. */
    private static Optional<Reach> tagged(RegistryState state, String key) {
        List<Region> choosing = Regions.all(state).stream()
                .filter(region -> chooses(Policies.region(state, active(state), region), key)).toList();
        return Optional.of(new Reach(choosing, "; by the tag " + key + " " + RolloutEnd.names(choosing)
                + " chooses the policy for a model"));
    }

    private static boolean chooses(RegionPolicy file, String key) {
        return Stream.concat(Stream.of(file), file.forModels().stream()).flatMap(p -> p.selector().tags().stream())
                .anyMatch(tag -> tag.split("=", 2)[0].equals(key));
    }

    /** Whether others must approve the rollout before it ends anything. */
    private static boolean approved(RegistryState state, Command.RequestRollout command) {
        return Approvals.needed(command.regions().stream()
                .map(region -> ModelPolicies.of(state, active(state), region, command.model()).gates()).toList()) > 0;
    }

    private static long active(RegistryState state) {
        return state.get(Table.POLICY_STATE, Table.ONLY).map(PolicyState::active).orElse(0L);
    }

    /** A rollout that starts ends what regions still compare or watch of the one before. */
    private static Optional<Reach> ended(RegistryState state, ModelName model) {
        return state.get(Table.LATEST_ROLLOUTS, model.value())
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()))
                .filter(former -> !former.state().ended() || FeatureLevel.agreed(state) >= FeatureLevel.SERVED_BEFORE)
                .map(former -> {
                    List<Region> regions = Succession.watched(state, former);
                    String ends = former.state().ended()
                            ? "the watch over the users of " + RolloutEnd.names(regions) + " after rollout "
                                    + former.id()
                            : "rollout " + former.id() + ", which is " + former.state() + " in "
                                    + RolloutEnd.names(regions);
                    return new Reach(regions, "; a new rollout would end " + ends
                            + ". Wait until it has ended, or ask somebody whose roles hold there");
                });
    }
}
