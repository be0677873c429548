package io.althing.resource.rollout;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.values.Region;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Policy files as proposed, and the policy sets they were agreed in. */
public final class PolicyResource implements Resource {
    /** The greatest whole number that every JSON reader keeps. */
    private static final long HIGHEST = (1L << 53) - 1;

    @Override
    public void bind(Routes routes) {
        routes.operation("listPolicies", this::list);
        routes.operation("getRegionPolicy", call -> region(call.path("region", Region::new)).get(call));
        routes.operation("getGlobalPolicy", call -> global().get(call));
        routes.operation("proposeRegionPolicy", this::proposeRegion);
        routes.operation("proposeGlobalPolicy", this::proposeGlobal);
        routes.operation("listPolicySets", call -> Pages.of(call, Table.POLICY_SETS, ""));
        routes.operation("getActivePolicies", call -> call.read(ActivePolicies::of)
                .map(read -> call.answer(read, call.wire().json(read.value()))));
        routes.operation("getPolicySet", call -> policySet(number(call)).get(call));
        routes.operation("voteOnCandidate", this::vote);
    }

    private static Row<RegionPolicyFile> region(Region region) {
        return Row.of("policy", Table.REGION_POLICIES, region.value(), RegionPolicyFile::revision);
    }

    private static Row<GlobalPolicyFile> global() {
        return Row.of("global policy", Table.GLOBAL_POLICIES, Table.ONLY, GlobalPolicyFile::revision);
    }

    private static Row<PolicySet> policySet(long number) {
        return new Row<>("policy set " + number, state -> state.get(Table.POLICY_SETS, Table.ordinal(number)),
                Wire::json,
                PolicySet::revision, Optional.empty());
    }

    private static long number(Call call) {
        return call.path("policySet", text -> {
            long number = Long.parseLong(text);
            if (number < 0 || number > HIGHEST) {
                throw new IllegalArgumentException("a policy set's number is 0 to " + HIGHEST);
            }
            return number;
        });
    }

    private Future<Answer> list(Call call) {
        return call.read(state -> {
            List<Json> files = new ArrayList<>();
            state.all(Table.REGION_POLICIES, "").forEach(file -> files.add(call.wire().json(file)));
            state.get(Table.GLOBAL_POLICIES, Table.ONLY).ifPresent(file -> files.add(call.wire().json(file)));
            return files;
        }).map(read -> call.answer(read, Pages.whole(read.value())));
    }

    private Future<Answer> proposeRegion(Call call) {
        Region region = call.path("region", Region::new);
        var command = call.command(Command.ProposeRegionPolicy.class, Map.of(), Map.of());
        if (!command.policy().region().equals(region)) {
            throw Problems.invalidField("policy.region", "the path says " + region + ", the file "
                    + command.policy().region() + "; propose each file under its own region").asException();
        }
        return call.propose(command).compose(receipt -> region(region).after(call, receipt, 200));
    }

    private Future<Answer> proposeGlobal(Call call) {
        var command = call.command(Command.ProposeGlobalPolicy.class, Map.of(), Map.of());
        return call.propose(command).compose(receipt -> global().after(call, receipt, 200));
    }

    private Future<Answer> vote(Call call) {
        long number = number(call);
        Json.JObject body = Wire.with(call.json(), "policySet", Json.number(number));
        var command = call.wire().read(Command.VoteOnCandidate.class, body, Map.of(), Map.of());
        return call.propose(command).compose(receipt -> policySet(number).after(call, receipt, 200));
    }
}
