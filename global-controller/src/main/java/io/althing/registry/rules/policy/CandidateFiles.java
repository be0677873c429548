package io.althing.registry.rules.policy;

import io.althing.registry.Cause;
import io.althing.registry.LeftOut;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The next candidate: the active policies with every changed one that fits. A policy at fault, or objected to under the active policy set, is
 * left out until whoever objected changes its file; its region keeps the policy it has, and everybody else's changes go on.
 */
public final class CandidateFiles {

    private final RegistryState state;
    private final List<Region> regions;
    private final PolicyState now;
    private final Optional<PolicySet> policySet;
    private final Together active;
    private final Together next;
    private final List<Change> left = new ArrayList<>();

    /** Policies that are to hold together; the global one may be missing before the first agreement. */
    private record Together(SortedMap<Region, RegionPolicy> policies, Optional<GlobalPolicy> global) {
        Together with(RegionPolicy policy) {
            var all = new TreeMap<>(policies);
            all.put(policy.region(), policy);
            return new Together(all, global);
        }

        Together with(GlobalPolicy policy) {
            return new Together(policies, Optional.of(policy));
        }

        List<Cause.PolicyFault> faults(List<Region> regions) {
            GlobalPolicy all = global.orElseGet(() -> Policies.builtInGlobal(regions));
            return PolicyRules.faults(List.copyOf(policies.values()), all, regions).stream()
                    .map(fault -> new Cause.PolicyFault(fault.field(), fault.value(), Cause.Refused.of(fault.reason())))
                    .toList();
        }
    }

    /** One proposed policy that differs from the active one; without a region the global policy. */
    private record Change(Optional<Region> region, Sha256 digest, long revision, Optional<LeftOut> former,
            UnaryOperator<Together> into) {}

    public CandidateFiles(RegistryState state, List<Region> regions) {
        this.state = state;
        this.regions = regions;
        this.now = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        this.policySet = state.get(Table.POLICY_SETS, Table.ordinal(now.active()));
        List<Change> open = Stream.concat(global(), changed()).filter(c -> !objected(c)).toList();
        this.active = open.isEmpty() ? new Together(new TreeMap<>(), Optional.empty()) : active();
        Together others = taken(open.stream().filter(c -> !undecided(c)).toList());
        this.next = others.equals(active) && open.stream().anyMatch(this::undecided) ? taken(open) : others;
    }

    private Together taken(List<Change> open) {
        Together all = active;
        for (Change change : open) {
            all = change.into().apply(all);
        }
        left.clear();
        return open.isEmpty() || faults(active, all).isEmpty() ? all : oneByOne(open);
    }

    private Together active() {
        var policies = new TreeMap<Region, RegionPolicy>();
        policySet.ifPresent(e -> e.files().forEach((region, digest) -> state.get(Table.PINNED_POLICIES, digest.value())
                .ifPresent(policy -> policies.put(region, policy))));
        policies.keySet().retainAll(Presence.all(state));
        return new Together(policies, policySet.flatMap(e -> state.get(Table.PINNED_GLOBALS, e.global().value())));
    }

    private Stream<Change> global() {
        return state.get(Table.GLOBAL_POLICIES, Table.ONLY).stream()
                .filter(f -> policySet.filter(e -> e.global().equals(f.digest())).isEmpty())
                .map(f -> new Change(Optional.empty(), f.digest(), f.revision(), f.leftOut(),
                        together -> together.with(f.policy())));
    }

    private Stream<Change> changed() {
        return state.all(Table.REGION_POLICIES, "").stream()
                .sorted(Comparator.comparingLong(RegionPolicyFile::revision))
                .filter(f -> policySet.filter(e -> f.digest().equals(e.files().get(f.policy().region()))).isEmpty())
                .map(f -> new Change(Optional.of(f.policy().region()), f.digest(), f.revision(), f.leftOut(),
                        together -> together.with(f.policy())));
    }

    private boolean objected(Change change) {
        return change.former().filter(l -> l.objected() && l.policySet() == now.active() && l.undecided().isEmpty())
                .isPresent() && !reconsidered();
    }

    /** Whether a region that objected to the last candidate has another file by now, or is absent. */
    private boolean reconsidered() {
        return state.get(Table.POLICY_SETS, Table.ordinal(now.active() + 1)).stream()
                .anyMatch(last -> last.votes().stream().filter(v -> !v.accept())
                        .map(PolicySet.PolicyVote::region)
                        .anyMatch(r -> !regions.contains(r) || state.get(Table.REGION_POLICIES, r.value())
                                .filter(f -> f.leftOut().isEmpty() && !f.digest().equals(last.files().get(r)))
                                .isPresent()));
    }

    private boolean undecided(Change change) {
        return change.former().filter(l -> l.policySet() == now.active() && l.undecided().isPresent()).isPresent();
    }

    /** Takes in what fits, in the order in which it was proposed, until nothing more does. */
    private Together oneByOne(List<Change> open) {
        Together fitting = active;
        left.addAll(open);
        for (int before = -1; before != left.size();) {
            before = left.size();
            for (Change change : List.copyOf(left)) {
                Together wider = change.into().apply(fitting);
                if (faults(fitting, wider).isEmpty()) {
                    fitting = wider;
                    left.remove(change);
                }
            }
        }
        return fitting;
    }

    /** What the step from one set to the other does wrong; what was wrong before stops nobody. */
    private List<Cause.PolicyFault> faults(Together from, Together to) {
        List<Cause.PolicyFault> before = from.faults(Presence.all(state));
        return to.faults(Presence.all(state)).stream().filter(fault -> !before.contains(fault)).toList();
    }

    /** What is now left out for another reason than the one already recorded. */
    List<Event> leftOut() {
        return left.stream().flatMap(change -> {
            Cause cause = PolicyDecisions.brief(faults(next, change.into().apply(next)).stream());
            return change.former().map(LeftOut::cause).equals(Optional.of(cause))
                    ? Stream.empty()
                    : Stream.<Event>of(new Event.PolicyLeftOut(change.region(), change.digest(),
                            new LeftOut(cause, false, now.active())));
        }).toList();
    }

    /** Whose policy keeps the first agreement waiting, and why; empty once a set of policies is active. */
    public List<Cause> missing() {
        var missing = new ArrayList<Cause>();
        if (next.global().isEmpty()) {
            missing.add(Cause.Refused.of(PolicyRefusal.NO_GLOBAL_POLICY));
        }
        regions.stream().filter(r -> !next.policies().containsKey(r) && Presence.takesPart(state, r))
                .forEach(r -> missing.add(state.get(Table.REGION_POLICIES, r.value()).flatMap(RegionPolicyFile::leftOut)
                        .map(l -> Cause.Refused.of(PolicyRefusal.POLICY_LEFT_OUT, r, l.cause()))
                        .orElse(Cause.Refused.of(PolicyRefusal.NO_POLICY_FILE, r))));
        return missing;
    }

    boolean includes(Sha256 policy) {
        return next.policies().values().stream().map(RegionPolicy::digest).anyMatch(policy::equals);
    }

    boolean changes() {
        return !next.equals(active);
    }

    Event.CandidateAssembled candidate(long deadline) {
        var digests = new TreeMap<Region, Sha256>();
        next.policies().forEach((region, policy) -> digests.put(region, policy.digest()));
        List<Region> changed = next.policies().entrySet().stream()
                .filter(e -> !e.getValue().equals(active.policies().get(e.getKey()))).map(e -> e.getKey()).toList();
        return new Event.CandidateAssembled(now.active() + 1, now.attempts() + 1, digests,
                next.global().orElseThrow().digest(), changed, deadline);
    }
}
