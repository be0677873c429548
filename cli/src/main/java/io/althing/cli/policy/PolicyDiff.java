package io.althing.cli.policy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.althing.cli.catalog.ClusterPolicies;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.page.PolicyChanges;
import io.althing.policy.WrittenPolicy;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Region;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What policy files would change.
 *
 * @param changes by the fields of the API's policies
 * @param written the same by the fields of the files, for people
 * @param faults what is wrong with all policies taken together
 * @param ofOthers what is wrong already with an active policy that is not given; it stops no change
 */
public record PolicyDiff(List<Change> changes, @JsonIgnore List<Change> written, List<Objection> objections,
        List<String> faults, @JsonIgnore List<String> ofOthers) {
    /** @param of a region, or {@code global} */
    record Change(String of, String field, String before, String after) {}

    /** @param by the region whose policy does not accept the other's */
    public record Objection(String by, String to, String field, String value, String bound) {
        /** What the other regions have against the policy. */
        public static List<Objection> to(RegionPolicy policy, List<RegionPolicy> all) {
            return all.stream().filter(own -> !own.region().equals(policy.region()))
                    .flatMap(own -> PolicyRules.objections(own, policy).stream().map(o -> new Objection(
                            own.region().value(), o.region().value(), o.field(), o.value(), o.bound())))
                    .toList();
        }

        public String text() {
            return by + " objects: " + to + "'s " + field + " is " + value + ", but " + by + " has " + bound;
        }
    }

    static PolicyDiff of(ClusterPolicies cluster, GivenPolicies given) {
        ActivePolicies active = cluster.active();
        ActivePolicies then = given.over(active);
        List<RegionPolicy> voting = then.regions().stream()
                .filter(policy -> !cluster.absent().contains(policy.region())).toList();
        List<Region> regions = active.regions().stream().map(RegionPolicy::region).toList();
        List<Change> changes = new ArrayList<>();
        List<Objection> objections = new ArrayList<>();
        List<Change> written = new ArrayList<>();
        given.global().ifPresent(global -> {
            List<Change> stored = changes("global", GlobalPolicy.class, active.global(), global);
            changes.addAll(stored);
            written.addAll(
                    written("global", WrittenPolicy.fields(active.global()), WrittenPolicy.fields(global), stored));
        });
        for (RegionPolicy policy : given.regions()) {
            RegionPolicy now = active.regions().stream().filter(its -> its.region().equals(policy.region())).findFirst()
                    .orElseGet(() -> Policies.builtIn(policy.region()));
            String of = policy.region().value();
            List<Change> stored = changes(of, RegionPolicy.class, now, policy);
            if (changes.addAll(stored)) {
                written.addAll(
                        written(of, WrittenPolicy.fields(now, policy), WrittenPolicy.fields(policy, now), stored));
                objections.addAll(Objection.to(policy, voting));
            }
        }
        List<String> before = GivenPolicies.faults(active, regions);
        Map<Boolean, List<String>> faults = GivenPolicies.faults(then, regions).stream()
                .collect(
                        Collectors.partitioningBy(fault -> before.contains(fault) && !given.hasFileOf(fault, regions)));
        return new PolicyDiff(changes, written, objections, faults.getOrDefault(false, List.of()),
                faults.getOrDefault(true, List.of()));
    }

    private static <T extends Record> List<Change> changes(String of, Class<T> type, T before, T after) {
        return PolicyChanges.between(type, before, after).stream()
                .map(change -> new Change(of, change.field(), change.before(), change.after())).toList();
    }

    /** @param stored stands in where a policy from the API differs in what no file can say */
    private static List<Change> written(String of, Map<String, String> before, Map<String, String> after,
            List<Change> stored) {
        List<Change> written = Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct()
                .sorted(WrittenPolicy.ORDER)
                .map(field -> new Change(of, field, before.getOrDefault(field, ""), after.getOrDefault(field, "")))
                .filter(change -> !change.before().equals(change.after())).toList();
        return written.isEmpty() ? stored : written;
    }

    int print(ClusterOptions cluster) {
        ofOthers.forEach(fault -> cluster.progress("warning: " + fault));
        if (cluster.json()) {
            cluster.write(JsonNodes.tree(this));
        } else {
            print(cluster.out());
        }
        cluster.out().flush();
        return !faults.isEmpty() ? ExitCode.USAGE : changes.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private void print(PrintWriter out) {
        TextTable table = new TextTable("OF", "FIELD", "NOW", "THEN");
        written.forEach(change -> table.row(change.of(), change.field(), Views.orDash(change.before()),
                Views.orDash(change.after())));
        table.print(out, "no differences from the active policies");
        objections.forEach(objection -> out.println(objection.text()));
        faults.forEach(fault -> out.println("at fault: " + fault));
    }
}
