package io.althing.registry.rules.cluster;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.TagText;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.ApprovalCount;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.rollout.RolloutReplacement;
import io.althing.registry.rules.standing.RollbackTarget;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a command changes something without naming the regions.
 *
 * @param why what it changes there, as the end of a sentence
 */
record Reach(List<Region> regions, Cause why) {
    static Optional<Reach> of(RegistryState state, Command command) {
        return switch (command) {
            case Command.LiftQuarantine c -> Optional.of(new Reach(Presence.all(state),
                    Cause.Refused.of(RolloutRefusal.REACHES_ALL, c.version())));
            case Command.SetTag c -> tagged(state, c.key());
            case Command.DeleteTag c -> tagged(state, c.key());
            case CatalogCommand.EditModel c -> Stream.concat(c.tags().stream().map(TagText::key), c.untag().stream())
                    .flatMap(key -> tagged(state, key).stream()).filter(reach -> !reach.regions().isEmpty())
                    .reduce((one, other) -> new Reach(
                            Stream.concat(one.regions().stream(), other.regions().stream()).distinct().toList(),
                            Advice.clauses(one.why(), other.why())));
            case Command.RequestRollout c -> approved(state, c) ? Optional.empty() : ended(state, c.model());
            case Command.ApproveRollout c when c.meaning() == Command.ApprovalMeaning.APPROVE ->
                Rollouts.of(state, c.rollout()).flatMap(rollout -> ended(state, rollout.model()));
            case Command.CallRollbackVote c ->
                Rollouts.of(state, c.rollout()).flatMap(rollout -> votedDown(state, rollout));
            default -> Optional.empty();
        };
    }

    /** Only the regions of a rollout vote, but the result also holds for others that serve the version, wait for it, or would go back to it. */
    private static Optional<Reach> votedDown(RegistryState state, Rollout rollout) {
        GlobalPolicy.AbortScope scope = Policies.global(state, rollout.policySet()).rollbackVote().abortScope();
        if (!rollout.state().analysed() || scope == GlobalPolicy.AbortScope.REGION) {
            return Optional.empty();
        }
        VersionId version = rollout.version();
        Stream<Region> having = Targets.all(state, rollout.model()).stream()
                .filter(target -> target.names(version)
                        || RollbackTarget.besideCanary(state, target).equals(Optional.of(version)))
                .map(ServingTarget::region);
        Stream<Region> waiting = Rollouts.beside(state, rollout.model(), version).stream()
                .flatMap(next -> Rollouts.parts(state, next).stream()).filter(RegionRollout::open)
                .map(RegionRollout::region);
        List<Region> others = Stream.concat(having, waiting).filter(region -> !rollout.scope().contains(region))
                .distinct().sorted().toList();
        return Optional
                .of(new Reach(others, Cause.Refused.of(RolloutRefusal.VOTE_REACHES, version, others, rollout.id())));
    }

    /** Regions choose a model's policy by its tags. */
    private static Optional<Reach> tagged(RegistryState state, String key) {
        List<Region> choosing = Presence.all(state).stream()
                .filter(region -> chooses(Policies.region(state, Policies.active(state), region), key)).toList();
        return Optional.of(new Reach(choosing, Cause.Refused.of(RolloutRefusal.TAG_REACHES, key, choosing)));
    }

    private static boolean chooses(RegionPolicy file, String key) {
        return Stream.concat(Stream.of(file), file.forModels().stream()).flatMap(p -> p.selector().tags().stream())
                .anyMatch(tag -> tag.split("=", 2)[0].equals(key));
    }

    /** Whether others must approve the rollout before it ends anything. */
    private static boolean approved(RegistryState state, Command.RequestRollout command) {
        return ApprovalCount.needed(command.regions().stream()
                .map(region -> ModelPolicies.of(state, Policies.active(state), region, command.model()).gates())
                .toList()) > 0;
    }

    /** A rollout that starts ends what regions still compare or watch of the one before. */
    private static Optional<Reach> ended(RegistryState state, ModelName model) {
        return Rollouts.latest(state, model)
                .map(former -> {
                    List<Region> regions = RolloutReplacement.watched(state, former);
                    Cause ends = former.state().ended()
                            ? Cause.Refused.of(RolloutRefusal.A_WATCH, regions, former.id())
                            : Cause.Refused.of(RolloutRefusal.A_ROLLOUT, former.id(), former.state(), regions);
                    return new Reach(regions, Cause.Refused.of(RolloutRefusal.ROLLOUT_REACHES, ends));
                });
    }
}
