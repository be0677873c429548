package io.althing.registry.rules.policy;

import io.althing.registry.Deadline;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.LeftOut;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.Deadlines;
import io.althing.registry.rules.core.Draft;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the events of policy agreement change. */
public final class PolicyEvolution {
    private PolicyEvolution() {}

    public static void proposed(Draft draft, Event.RegionPolicyProposed event, Applied at) {
        draft.put(Table.REGION_POLICIES, event.policy().region().value(),
                new RegionPolicyFile(event.policy(), event.digest(), event.file(), Optional.empty(), event.commit(),
                        at.index()));
        draft.putNew(Table.PINNED_POLICIES, event.digest().value(), event.policy());
    }

    public static void proposed(Draft draft, Event.GlobalPolicyProposed event, Applied at) {
        draft.put(Table.GLOBAL_POLICIES, Table.ONLY,
                new GlobalPolicyFile(event.policy(), event.digest(), event.file(), Optional.empty(), event.commit(),
                        at.index()));
        draft.putNew(Table.PINNED_GLOBALS, event.digest().value(), event.policy());
    }

    public static void leftOut(Draft draft, Event.PolicyLeftOut event, Applied at) {
        Optional<LeftOut> why = Optional.of(event.leftOut());
        event.region().ifPresentOrElse(region -> draft.update(Table.REGION_POLICIES, region.value(),
                file -> file.digest().equals(event.digest()) ? file.leftOut(why, at.index()) : file),
                () -> draft.update(Table.GLOBAL_POLICIES, Table.ONLY,
                        file -> file.digest().equals(event.digest()) ? file.leftOut(why, at.index()) : file));
    }

    /** What is in a candidate is left out no more. */
    private static void takenIn(Draft draft, Event.CandidateAssembled event, Applied at) {
        event.files().forEach((region, digest) -> draft.update(Table.REGION_POLICIES, region.value(),
                file -> file.digest().equals(digest) && file.leftOut().isPresent()
                        ? file.leftOut(Optional.empty(), at.index())
                        : file));
        draft.update(Table.GLOBAL_POLICIES, Table.ONLY,
                file -> file.digest().equals(event.global()) && file.leftOut().isPresent()
                        ? file.leftOut(Optional.empty(), at.index())
                        : file);
    }

    public static void assembled(Draft draft, Event.CandidateAssembled event, Applied at) {
        takenIn(draft, event, at);
        draft.put(Table.POLICY_SETS, Table.ordinal(event.policySet()),
                new PolicySet(event.policySet(), event.attempt(), event.files(), event.global(), event.changed(),
                        PolicySet.State.CANDIDATE, event.deadline(), List.of(), at.index()));
        PolicyState now = state(draft);
        draft.put(Table.POLICY_STATE, Table.ONLY, new PolicyState(now.active(), event.policySet(), event.attempt()));
        Deadlines.begin(draft, Deadline.ofCandidate(event.policySet(), event.deadline()));
    }

    public static void voted(Draft draft, Event.CandidateVoted event, Applied at) {
        draft.update(Table.POLICY_SETS, Table.ordinal(event.policySet()), policySet -> policySet.with(policySet.state(),
                Stream.concat(policySet.votes().stream(), Stream.of(event.vote()))
                        .sorted(Comparator.comparing(PolicySet.PolicyVote::region)).toList(),
                at.index()));
    }

    public static void rejected(Draft draft, Event.CandidateRejected event, Applied at) {
        Deadlines.end(draft, Deadline.Kind.CANDIDATE, Long.toString(event.policySet()));
        draft.update(Table.POLICY_SETS, Table.ordinal(event.policySet()),
                policySet -> policySet.with(PolicySet.State.REJECTED, policySet.votes(), at.index()));
        PolicyState now = state(draft);
        draft.put(Table.POLICY_STATE, Table.ONLY, new PolicyState(now.active(), 0, now.attempts()));
    }

    public static void committed(Draft draft, Event.PolicySetActivated event, Applied at) {
        Deadlines.end(draft, Deadline.Kind.CANDIDATE, Long.toString(event.policySet()));
        PolicyState now = state(draft);
        draft.update(Table.POLICY_SETS, Table.ordinal(now.active()),
                policySet -> policySet.with(PolicySet.State.SUPERSEDED, policySet.votes(), at.index()));
        draft.update(Table.POLICY_SETS, Table.ordinal(event.policySet()),
                policySet -> policySet.with(PolicySet.State.ACTIVE, policySet.votes(), at.index()));
        draft.put(Table.POLICY_STATE, Table.ONLY, new PolicyState(event.policySet(), 0, now.attempts()));
    }

    private static PolicyState state(Draft draft) {
        return draft.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
    }
}
