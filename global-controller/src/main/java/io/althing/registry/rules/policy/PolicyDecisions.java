package io.althing.registry.rules.policy;

import io.althing.registry.Cause;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.LeftOut;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.ShortCauses;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Proposing policy files and agreeing on a set of them. */
public final class PolicyDecisions {
    /** So many objections or faults are repeated when a candidate falls or a policy is left out, in so many bytes. */
    private static final int MOST_CAUSES = 16;
    private static final int LONGEST_CAUSE = 4000;

    private PolicyDecisions() {}

    public static Outcome decide(DecisionContext context, Command.OfPolicies command) {
        return switch (command) {
            case Command.ProposeRegionPolicy c -> proposeRegion(context, c);
            case Command.ProposeGlobalPolicy c -> proposeGlobal(context, c);
            case Command.AssembleCandidate c -> assemble(context, c);
            case Command.VoteOnCandidate c -> vote(context, c);
        };
    }

    static Outcome proposeRegion(DecisionContext context, Command.ProposeRegionPolicy command) {
        RegionPolicy policy = command.policy();
        Region region = policy.region();
        if (!context.signedBy(region, command)) {
            return DecisionContext.badSignature(region, "policy file");
        }
        Optional<Outcome> fault = first(PolicyRules.faults(policy));
        if (fault.isPresent()) {
            return fault.get();
        }
        Optional<RegionPolicyFile> present = context.state().get(Table.REGION_POLICIES, region.value());
        long revision = present.map(RegionPolicyFile::revision).orElse(0L);
        if (command.replaces() != revision) {
            return DecisionContext.notNow("replaced", PolicyRefusal.SIGNED_FOR_OTHER_REVISION, command.replaces(),
                    region, revision);
        }
        Sha256 digest = policy.digest();
        Sha256 file = command.file().digest();
        if (present.filter(p -> p.digest().equals(digest) && p.file().equals(file)).isPresent()) {
            return DecisionContext.notNow("unchanged", PolicyRefusal.REGION_FILE_UNCHANGED, region);
        }
        if (present
                .flatMap(before -> context.state().get(Table.BLOBS, before.file().value())
                        .filter(text -> CutPolicyFile.lowersApprovals(before.policy(), text, policy, command.file())))
                .isPresent()) {
            return DecisionContext.invalid("file", file, PolicyRefusal.FILE_CUT_OFF);
        }
        return DecisionContext.accept(
                new Event.RegionPolicyProposed(policy, digest, file, command.replaces(), command.signature(),
                        command.commit()));
    }

    static Outcome proposeGlobal(DecisionContext context, Command.ProposeGlobalPolicy command) {
        Optional<Outcome> fault = first(PolicyRules.faults(command.policy(), Presence.all(context.state())));
        if (fault.isPresent()) {
            return fault.get();
        }
        Optional<GlobalPolicyFile> present = context.state().get(Table.GLOBAL_POLICIES, Table.ONLY);
        Optional<Outcome> stale = context.stale("policy", "global", present.map(GlobalPolicyFile::revision).orElse(0L));
        if (stale.isPresent()) {
            return stale.get();
        }
        Sha256 digest = command.policy().digest();
        Sha256 file = command.file().digest();
        if (present.filter(p -> p.digest().equals(digest) && p.file().equals(file)).isPresent()) {
            return DecisionContext.notNow("unchanged", PolicyRefusal.GLOBAL_FILE_UNCHANGED);
        }
        return DecisionContext.accept(new Event.GlobalPolicyProposed(command.policy(), digest, file, command.commit()));
    }

    private static Optional<Outcome> first(List<FieldFault> faults) {
        return faults.stream().findFirst().map(f -> DecisionContext.invalid(f.field(), f.value(),
                faults.size() > 1
                        ? Cause.Refused.of(PolicyRefusal.MORE_FAULTS, Cause.Refused.of(f.reason()), faults.size() - 1)
                        : Cause.Refused.of(f.reason())));
    }

    static Outcome assemble(DecisionContext context, Command.AssembleCandidate command) {
        PolicyState policies = context.policyState();
        if (policies.candidate() != 0) {
            return DecisionContext.notNow("candidate-open",
                    PolicyRefusal.CANDIDATE_OPEN, policies.candidate());
        }
        if (command.policySet() != policies.active() + 1) {
            return DecisionContext.invalid("policySet", command.policySet(),
                    PolicyRefusal.NOT_THE_NEXT_POLICY_SET, policies.active() + 1);
        }
        var files = new CandidateFiles(context.state(), context.presentRegions());
        if (!files.changes()) {
            List<Event> leftOut = files.leftOut();
            return leftOut.isEmpty()
                    ? DecisionContext.notNow("nothing-changed",
                            PolicyRefusal.NO_POLICY_CHANGED)
                    : DecisionContext.accept(leftOut);
        }
        List<Cause> missing = files.missing();
        var events = new ArrayList<>(files.leftOut());
        if (missing.isEmpty()) {
            events.add(files.candidate(context.agreed() + command.deadlineMillis()));
        }
        return events.isEmpty()
                ? DecisionContext.notNow("files-missing", new Cause.Several(missing))
                : DecisionContext.accept(events);
    }

    static Outcome vote(DecisionContext context, Command.VoteOnCandidate command) {
        Optional<PolicySet> found = context.state().get(Table.POLICY_SETS, Table.ordinal(command.policySet()))
                .filter(e -> e.state() == PolicySet.State.CANDIDATE && e.attempt() == command.attempt());
        if (found.isEmpty()) {
            return DecisionContext.notNow("no-such-candidate",
                    PolicyRefusal.NO_SUCH_CANDIDATE, command.policySet(), command.attempt());
        }
        if (!context.signedBy(command.region(), command)) {
            return DecisionContext.badSignature(command.region(), "vote on the candidate");
        }
        PolicySet candidate = found.get();
        Optional<Outcome> unfounded = unfounded(candidate, command);
        if (unfounded.isPresent()) {
            return unfounded.get();
        }
        if (!context.presentRegions().contains(command.region())) {
            return DecisionContext.notNow("absent", PolicyRefusal.ABSENT_FROM_POLICY_VOTE, command.region());
        }
        if (candidate.votes().stream().anyMatch(v -> v.region().equals(command.region()))) {
            return DecisionContext.notNow("voted",
                    PolicyRefusal.VOTED_ON_CANDIDATE, command.region());
        }
        var vote = new PolicySet.PolicyVote(command.region(), command.accept(), command.objections(),
                command.signature());
        var events = new ArrayList<Event>();
        events.add(new Event.CandidateVoted(command.policySet(), vote));
        var votes = new ArrayList<>(candidate.votes());
        votes.add(vote);
        events.addAll(settle(context, candidate, votes));
        return DecisionContext.accept(events);
    }

    /** A region says no by naming what it objects to, and only changed policies of others can be objected to. */
    private static Optional<Outcome> unfounded(PolicySet candidate, Command.VoteOnCandidate command) {
        if (command.accept() != command.objections().isEmpty()) {
            return Optional.of(DecisionContext.invalid("objections", command.objections().size() + " in all",
                    PolicyRefusal.OBJECTIONS_UNFIT));
        }
        return command.objections().stream().map(PolicySet.Objection::region)
                .filter(r -> r.equals(command.region()) || !candidate.changed().contains(r)).findFirst()
                .map(r -> DecisionContext.invalid("objections.region", r,
                        PolicyRefusal.OBJECTION_TO_UNCHANGED, candidate.changed()));
    }

    /** What the votes on the candidate come to now that fewer regions count. */
    public static List<Event> recount(DecisionContext context) {
        return context.state().get(Table.POLICY_SETS, Table.ordinal(context.policyState().candidate()))
                .filter(c -> c.state() == PolicySet.State.CANDIDATE)
                .map(c -> settle(context, c, c.votes())).orElseGet(List::of);
    }

    private static List<Event> settle(DecisionContext context, PolicySet candidate, List<PolicySet.PolicyVote> cast) {
        List<PolicySet.PolicyVote> votes = cast.stream().filter(v -> Presence.present(context.state(), v.region()))
                .toList();
        int regions = context.presentRegions().size();
        int needed = needed(context, regions);
        long yes = votes.stream().filter(PolicySet.PolicyVote::accept).count();
        long no = votes.size() - yes;
        if (yes >= needed) {
            return List.of(new Event.PolicySetActivated(candidate.number()));
        }
        return regions - no < needed ? rejected(context, candidate, votes, Optional.empty()) : List.of();
    }

    /** The candidate falls; the policies that kept it from being agreed are left out of the next one. */
    private static List<Event> rejected(DecisionContext context, PolicySet candidate,
            List<PolicySet.PolicyVote> votes,
            Optional<Cause> undecided) {
        var events = new ArrayList<Event>();
        events.add(new Event.CandidateRejected(candidate.number(),
                brief(Stream.concat(undecided.stream(), objections(votes, _ -> true)))));
        Optional<Long> open = Optional.of(candidate.attempt())
                .filter(attempt -> undecided.isPresent());
        List<Region> hopeless = hopeless(context, candidate, votes);
        for (Region region : hopeless.isEmpty() ? mostObjected(context, candidate, votes) : hopeless) {
            var leftOut = new LeftOut(brief(objections(votes, region::equals)), true, context.policyState().active(),
                    open.filter(attempt -> hopeless.isEmpty()));
            Optional.ofNullable(candidate.files().get(region))
                    .map(digest -> new Event.PolicyLeftOut(Optional.of(region), digest, leftOut))
                    .map(out -> hopeless.isEmpty() ? postponed(context, candidate, out).orElse(out) : out)
                    .ifPresent(events::add);
        }
        return events;
    }

    /** A policy that only makes way for the others gets its own vote after theirs; not if they need it, or the same candidate would fall without end. */
    private static Optional<Event.PolicyLeftOut> postponed(DecisionContext context, PolicySet candidate,
            Event.PolicyLeftOut out) {
        var later = new Event.PolicyLeftOut(out.region(), out.digest(),
                new LeftOut(out.leftOut().cause(), true, out.leftOut().policySet(), Optional.of(candidate.attempt())));
        var story = new PendingEvents(context);
        story.add(later);
        var next = new CandidateFiles(story.state(), context.presentRegions());
        return next.includes(out.digest()) ? Optional.empty() : Optional.of(later);
    }

    private static Stream<Cause> objections(List<PolicySet.PolicyVote> votes, Predicate<Region> to) {
        return votes.stream().flatMap(vote -> vote.objections().stream().filter(o -> to.test(o.region()))
                .map(o -> new Cause.Objected(vote.region(), o)));
    }

    static Cause brief(Stream<? extends Cause> causes) {
        return ShortCauses.of(new Cause.Several(causes.limit(MOST_CAUSES).<Cause>map(cause -> cause).toList()),
                LONGEST_CAUSE);
    }

    private static ToLongFunction<Region> noes(List<PolicySet.PolicyVote> votes) {
        return region -> votes.stream()
                .filter(v -> v.objections().stream().anyMatch(o -> o.region().equals(region))).count();
    }

    /** The policies with too many objections to be agreed on. */
    private static List<Region> hopeless(DecisionContext context, PolicySet candidate,
            List<PolicySet.PolicyVote> votes) {
        int regions = context.presentRegions().size();
        return candidate.changed().stream()
                .filter(r -> regions - noes(votes).applyAsLong(r) < needed(context, regions)).toList();
    }

    /** Where objections to several add up, the newest of those with the most, so that the others are agreed first. */
    private static List<Region> mostObjected(DecisionContext context, PolicySet candidate,
            List<PolicySet.PolicyVote> votes) {
        return candidate.changed().stream().filter(r -> noes(votes).applyAsLong(r) > 0)
                .max(Comparator.comparingLong(noes(votes)).thenComparing(r -> context.state()
                        .get(Table.REGION_POLICIES, r.value()).map(RegionPolicyFile::revision).orElse(0L)))
                .stream().toList();
    }

    private static int needed(DecisionContext context, int regions) {
        long active = context.policyState().active();
        if (active == 0) {
            return regions;
        }
        GlobalPolicy.QuorumRule rule = Policies.global(context.state(), active).policyQuorum();
        return switch (rule) {
            case ALL -> regions;
            case MAJORITY -> regions / 2 + 1;
            case ANY -> 1;
        };
    }

    public static List<Event> atDeadline(DecisionContext context, long number) {
        return context.state().get(Table.POLICY_SETS, Table.ordinal(number))
                .filter(c -> c.state() == PolicySet.State.CANDIDATE)
                .map(c -> rejected(context, c, c.votes(),
                        Optional.of(new Cause.PoliciesUndecided(c.votes().size(), context.presentRegions().size()))))
                .orElseGet(List::of);
    }
}
