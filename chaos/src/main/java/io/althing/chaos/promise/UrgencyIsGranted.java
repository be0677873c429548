package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A rollout is urgent only for a reason, with its policies' approvals by other people, and where the policy allows it. Then each region's next step
 * is its last.
 */
final class UrgencyIsGranted implements Promise {
    private final Map<RolloutId, Set<String>> hands = new HashMap<>();
    private final Map<RolloutId, Integer> approvals = new HashMap<>();

    @Override
    public String name() {
        return "all-users-at-once-only-as-the-policy-allows";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.UrgencyRequested.class, e -> {
            hands.put(e.rollout(), new HashSet<>(moment.actor().people()));
            approvals.put(e.rollout(), 0);
            if (e.urgency().reason().isBlank()) {
                wrong.accept("a rollout is urgent without a reason");
            }
            if (e.urgency().granted() && !moment.has(Event.RolloutRequested.class)) {
                wrong.accept("a rollout that was approved in steps is urgent without a further word");
            }
        });
        moment.each(Event.UrgencyApproved.class, e -> {
            approvals.merge(e.rollout(), 1, Integer::sum);
            if (!moment.actor().people().stream().allMatch(hands.getOrDefault(e.rollout(), new HashSet<>())::add)) {
                wrong.accept(moment.actor().id() + " approved a full promotion twice, or asked for it, too");
            }
        });
        moment.each(Event.UrgencySettled.class, e -> {
            int needed = policies(moment, e.rollout()).stream().mapToInt(p -> p.gates().approvals()).max().orElse(0);
            if (e.granted() && approvals.getOrDefault(e.rollout(), 0) < needed) {
                wrong.accept("a full promotion has fewer than the " + needed + " approvals that are needed");
            }
        });
        moment.eachStep(e -> {
            if (moment.urgent(e.rollout())) {
                stepped(moment, e, wrong);
            }
        });
    }

    private static void stepped(Moment moment, Event.RegionAdvanced step, Consumer<String> wrong) {
        RegionRollout part = moment.state().get(Table.REGION_ROLLOUTS, Table.key(step.rollout(), step.region()))
                .orElseThrow();
        Rollout rollout = moment.state().get(Table.ROLLOUTS, step.rollout().value()).orElseThrow();
        if (!step.promoted()) {
            wrong.accept(step.region() + " gives an urgent version to only some users");
        }
        if (moment.movesUsers(step) && !RolloutPolicies.of(moment.state(), rollout, part).allowsUrgent()) {
            wrong.accept(step.region() + " took an urgent step, which its policy forbids");
        }
    }

    private static List<RegionPolicy> policies(Moment moment, RolloutId id) {
        return moment.state().get(Table.ROLLOUTS, id.value()).stream()
                .flatMap(rollout -> RolloutPolicies.parts(moment.state(), rollout).stream()
                        .filter(part -> part.phase() != RegionRollout.Phase.ROLLED_BACK)
                        .map(part -> RolloutPolicies.of(moment.state(), rollout, part)))
                .toList();
    }
}
