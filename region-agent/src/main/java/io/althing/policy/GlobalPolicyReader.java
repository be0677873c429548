package io.althing.policy;

import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.values.Region;
import java.util.Optional;
import java.util.TreeMap;

/** From the completed tree of the administrators' file to the registry's record. */
final class GlobalPolicyReader {
    private GlobalPolicyReader() {}

    static GlobalPolicy read(Fields file) {
        Fields spec = file.at("spec");
        return new GlobalPolicy(spec.list("waves", wave -> wave.regions("")),
                spec.word("barrier", GlobalPolicy.Barrier.class), spec.millis("bakeTime"),
                spec.integer("maxConcurrentRollouts"), spec.word("policyQuorum", GlobalPolicy.QuorumRule.class),
                rollbackVote(spec.at("rollbackVote")),
                file.has("metadata.owner") ? file.text("metadata.owner") : "", spec.millis("regionLostAfter"));
    }

    private static GlobalPolicy.RollbackVoteRules rollbackVote(Fields rollbackVote) {
        var votes = new TreeMap<Region, Integer>();
        rollbackVote.at("votes").node().properties()
                .forEach(vote -> votes.put(new Region(vote.getKey()), vote.getValue().intValue()));
        Optional<Integer> needed = rollbackVote.optional("quorum.votes", rollbackVote::integer);
        return new GlobalPolicy.RollbackVoteRules(
                needed.isPresent()
                        ? GlobalPolicy.QuorumRule.MAJORITY
                        : rollbackVote.word("quorum", GlobalPolicy.QuorumRule.class),
                votes,
                rollbackVote.regions("veto"), rollbackVote.decimal("alpha"), rollbackVote.decimal("alphaVote"),
                rollbackVote.millis("deadline"), rollbackVote.word("onSilence", GlobalPolicy.OnSilence.class),
                rollbackVote.integer("untrustedRegions"), needed,
                rollbackVote.word("abortScope", GlobalPolicy.AbortScope.class));
    }
}
