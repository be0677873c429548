package io.althing.chaos.promise;

import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.RolloutId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whoever asked for a rollout, or had a service ask, does not approve it; a no is no yes; a late yes does not count, and too few are none. */
final class OthersApprove implements Promise {
    private final Map<RolloutId, Request> requests = new HashMap<>();
    /** How many approvals came for rollouts that wait for some. */
    private final Map<RolloutId, Integer> waiting = new HashMap<>();

    /** Who had a hand in it so far, and when it was asked for. */
    private record Request(Set<String> people, long agreed) {}

    @Override
    public String name() {
        return "others-approve";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.command().ifPresent(command -> {
            if (command instanceof Command.ApproveRollout no && no.meaning() == Command.ApprovalMeaning.REJECT) {
                moment.each(Event.RolloutApproved.class, e -> wrong.accept("a rejection counted as a yes"));
            }
        });
        moment.each(Event.RolloutRequested.class, e -> {
            requests.put(e.rollout(), new Request(new HashSet<>(people(moment.actor())), moment.agreed()));
            waiting.put(e.rollout(), 0);
            if ((needed(moment, e.rollout()) > 0) != (e.state() == Rollout.State.AWAITING_APPROVAL)) {
                wrong.accept("a new rollout needs " + needed(moment, e.rollout()) + " approvals and is " + e.state());
            }
        });
        moment.each(Event.RolloutApproved.class, e -> {
            waiting.merge(e.rollout(), 1, Integer::sum);
            Request request = requests.get(e.rollout());
            if (request == null) {
                return;
            }
            if (!people(moment.actor()).stream().allMatch(request.people::add)) {
                wrong.accept("somebody approved a rollout twice or asked for it, too (" + moment.actor().id() + " for "
                        + moment.actor().onBehalfOf().orElse("nobody") + ")");
            }
            long waited = moment.agreed() - request.agreed;
            if (waited > patience(moment, e.rollout()) + 1_000) {
                wrong.accept("a rollout was approved " + waited + " ms after the request, too late by its policies");
            }
        });
        moment.each(Event.RolloutMoved.class, e -> {
            Integer came = waiting.remove(e.rollout());
            if (came != null && e.state() == Rollout.State.RUNNING && came < needed(moment, e.rollout())) {
                wrong.accept("a rollout began with " + came + " approvals, " + needed(moment, e.rollout())
                        + " are needed");
            }
        });
    }

    private static int needed(Moment moment, RolloutId id) {
        return moment.state().get(Table.ROLLOUTS, id.value()).stream()
                .flatMap(rollout -> RolloutPolicies.parts(moment.state(), rollout).stream()
                        .filter(part -> part.phase() != RegionRollout.Phase.ROLLED_BACK)
                        .map(part -> RolloutPolicies.of(moment.state(), rollout, part)))
                .mapToInt(policy -> policy.gates().approvals()).max().orElse(0);
    }

    private static Set<String> people(Actor actor) {
        boolean service = actor.kind() == Actor.Kind.SERVICE && actor.onBehalfOf().isPresent();
        return Stream.concat(service ? Stream.empty() : Stream.of(actor.id()), actor.onBehalfOf().stream())
                .map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    private static long patience(Moment moment, RolloutId id) {
        return moment.state().get(Table.ROLLOUTS, id.value()).stream()
                .flatMap(rollout -> RolloutPolicies.all(moment.state(), rollout).stream())
                .map(RegionPolicy::gates).filter(g -> g.approvals() > 0)
                .mapToLong(RegionPolicy.Gates::approvalDeadlineMillis).min().orElse(Long.MAX_VALUE / 2);
    }
}
