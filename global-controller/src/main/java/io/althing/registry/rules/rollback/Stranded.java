package io.althing.registry.rules.rollback;

import io.althing.registry.Cause;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.Advice;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Rollouts;
import io.althing.registry.rules.gate.StartGates;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;

/** Regions that wait in a rollout for what cannot come any more. */
public final class Stranded {
    private Stranded() {}

    /** The first such region leaves. What other regions serve may still change before an approval. */
    static Optional<Event> next(RegistryState state, Rollout rollout, List<RegionRollout> parts) {
        List<RegionRollout> judges = parts.stream().filter(p -> !p.unjudged(rollout.version())).toList();
        List<Region> back = Rollouts.regions(state, rollout, RegionRollout::left);
        boolean refused = !judges.isEmpty() && judges.stream().allMatch(p -> back.contains(p.region()));
        boolean begun = rollout.state() != Rollout.State.AWAITING_APPROVAL;
        for (RegionRollout part : parts.stream().filter(RegionRollout::waiting).toList()) {
            RegionPolicy.Gates gates = ModelPolicies.of(state, rollout, part).gates();
            boolean alone = refused || gates.requires().stream()
                    .anyMatch(r -> back.contains(r) && !Rollouts.waived(state, rollout.id(), r));
            Optional<Cause> why = alone
                    ? Optional.of(new Cause.AwaitedLeft(back))
                    : StartGates.skew(state, rollout, gates.maxVersionSkew(), part.region()).filter(skew -> begun)
                            .or(() -> StartGates.unproven(state, rollout, part))
                            .filter(_ -> StartGates.hold(state, rollout, part))
                            .or(() -> StartGates.withdrawn(state, rollout, part, gates.requires())
                                    .filter(gone -> begun));
            if (why.isPresent()) {
                return Optional.of(Rollouts.left(part, why.get()));
            }
        }
        return Optional.empty();
    }

    /** They leave together with a region that a person takes out of a request. */
    static void beforeApproval(PendingEvents story, RolloutId id, List<Event> events) {
        Rollout rollout = story.rollout(id);
        if (rollout.state() != Rollout.State.AWAITING_APPROVAL
                || events.stream()
                        .noneMatch(e -> e instanceof Event.ModelRolledBack || e instanceof Event.ServingStopped)) {
            return;
        }
        events.stream().filter(Event.RegionRolledBack.class::isInstance).map(Event.RegionRolledBack.class::cast)
                .filter(left -> left.rollout().equals(id)).findFirst().filter(_ -> allLeave(story, rollout))
                .ifPresent(left -> story
                        .add(Lifecycle.abort(rollout, new Cause.NoneCanBegin(left.region(), left.cause()))));
    }

    /** Why the rollout, which the story has just approved, would end the one before and then take no step. */
    public static Optional<Cause> atApproval(PendingEvents story, DecisionContext context, RolloutId id) {
        boolean endsFormer = story.events().stream()
                .anyMatch(e -> e instanceof Event.RolloutMoved moved && !moved.rollout().equals(id));
        var trial = new PendingEvents(context);
        trial.addAll(story.events());
        return trial.state().get(Table.ROLLOUTS, id.value())
                .filter(rollout -> endsFormer && allLeave(trial, rollout))
                .map(rollout -> Cause.Refused.of(RolloutRefusal.NONE_CAN_BEGIN,
                        trial.events().getLast() instanceof Event.RegionRolledBack left
                                ? Cause.Refused.of(RolloutRefusal.OF_REGION, left.region(), left.cause())
                                : Advice.NONE));
    }

    private static boolean allLeave(PendingEvents story, Rollout rollout) {
        story.addWhileAny(() -> next(story.state(), rollout, Rollouts.parts(story.state(), rollout)));
        return Rollouts.allLeft(story.state(), rollout);
    }
}
