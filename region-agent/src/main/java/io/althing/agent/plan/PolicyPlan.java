package io.althing.agent.plan;

import io.althing.policy.PolicyFile;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.command.Command;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Proposing the region's own file, and voting on the others'. */
final class PolicyPlan {
    private static final int DIGEST_CHARS = 16;

    private PolicyPlan() {}

    static List<AgentAction> actions(AgentPlan.Situation now) {
        var actions = new ArrayList<AgentAction>();
        now.local().policy().filter(own -> now.team().counts(own.file().digest()))
                .ifPresent(own -> actions.addAll(propose(now, own)));
        now.view().candidate().ifPresent(candidate -> actions.addAll(vote(now, candidate)));
        return actions;
    }

    private static List<AgentAction> propose(AgentPlan.Situation now, PolicyFile.Result.ForRegion own) {
        Sha256 digest = own.digest();
        Sha256 file = own.file().digest();
        Optional<RegionPolicyFile> known = now.view().file();
        // agents read one file differently if their builds or their rules of time zones differ; then the leader's reading counts
        if (known.filter(f -> f.file().equals(file) && (f.digest().equals(digest) || !now.team().leads()))
                .isPresent()) {
            return List.of();
        }
        long revision = known.map(RegionPolicyFile::revision).orElse(0L);
        // a region that was removed and added again proposes its first file a second time
        String replaced = known.isPresent() ? Long.toString(revision) : "first-in-" + now.view().policySet();
        return now.tell(
                Ids.request("policy", now.view().region(), digest.value().substring(0, DIGEST_CHARS),
                        file.value().substring(0, DIGEST_CHARS), replaced,
                        own.commit().map(commit -> commit.value().substring(0, DIGEST_CHARS)).orElse("")),
                "policy", new Command.ProposeRegionPolicy(own.policy(), own.file(), revision, Signature.UNSIGNED,
                        own.commit()));
    }

    private static List<AgentAction> vote(AgentPlan.Situation now, PolicySet candidate) {
        Region self = now.view().region();
        if (candidate.votes().stream().anyMatch(v -> v.region().equals(self))) {
            return List.of();
        }
        RegionPolicy own = now.view().proposed().stream().filter(p -> p.region().equals(self)).findFirst()
                .orElseGet(() -> Policies.builtIn(self));
        List<PolicySet.Objection> objections = now.view().proposed().stream()
                .filter(p -> !p.region().equals(self) && candidate.changed().contains(p.region()))
                .flatMap(theirs -> PolicyRules.objections(own, theirs).stream().distinct()
                        .limit(PolicySet.Objection.MOST / candidate.changed().size()))
                .toList();
        return now.tell(Ids.request("candidate", candidate.number(), candidate.attempt(), self), "candidate",
                new Command.VoteOnCandidate(candidate.number(), candidate.attempt(), self, objections.isEmpty(),
                        objections, Signature.UNSIGNED));
    }
}
