package io.althing.chaos.promise;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The policies of an agreed set are what their owners proposed, and stay so for ever. */
final class OwnPolicies implements Promise {
    private final Map<Region, Set<RegionPolicy>> proposed = new HashMap<>();
    private final Set<GlobalPolicy> globals = new HashSet<>();
    private final Map<Long, Map<Region, RegionPolicy>> agreed = new HashMap<>();
    private final Map<Long, GlobalPolicy> agreedGlobal = new HashMap<>();

    @Override
    public String name() {
        return "a-policy-changes-by-its-owner-and-a-vote";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionPolicyProposed.class, e -> {
            Region region = moment.actor().region().orElse(e.policy().region());
            proposed.computeIfAbsent(region, r -> new HashSet<>()).add(e.policy());
        });
        moment.each(Event.GlobalPolicyProposed.class, e -> {
            if (moment.actor().has(Actor.Role.ADMIN)) {
                globals.add(e.policy());
            }
        });
        if (moment.changed().contains(Table.PINNED_POLICIES) || moment.changed().contains(Table.PINNED_GLOBALS)
                || moment.changed().contains(Table.POLICY_SETS)) {
            agreed.forEach((policySet, files) -> files.forEach((region, policy) -> {
                if (!Policies.region(moment.state(), policySet, region).equals(policy)) {
                    wrong.accept("the policy of " + region + " in set " + policySet + " is another one without a vote");
                }
            }));
            agreedGlobal.forEach((policySet, policy) -> {
                if (!Policies.global(moment.state(), policySet).equals(policy)) {
                    wrong.accept("the global policy in set " + policySet + " is another one without a vote");
                }
            });
        }
        moment.each(Event.PolicySetActivated.class, e -> committed(e.policySet(), moment.state(), wrong));
    }

    private void committed(long policySet, RegistryState state, Consumer<String> wrong) {
        var files = new HashMap<Region, RegionPolicy>();
        Set<Region> named = state.get(Table.POLICY_SETS, Table.ordinal(policySet)).orElseThrow().files().keySet();
        state.all(Table.REGIONS, "").stream().filter(record -> !record.paused() || named.contains(record.region()))
                .forEach(record -> {
                    RegionPolicy policy = Policies.region(state, policySet, record.region());
                    if (!proposed.getOrDefault(record.region(), Set.of()).contains(policy)) {
                        wrong.accept("set " + policySet + " has a policy for " + record.region()
                                + " that it never proposed");
                    }
                    files.put(record.region(), policy);
                });
        GlobalPolicy global = Policies.global(state, policySet);
        if (!globals.contains(global)) {
            wrong.accept("set " + policySet + " has a global policy that no administrator proposed");
        }
        agreed.put(policySet, files);
        agreedGlobal.put(policySet, global);
    }
}
