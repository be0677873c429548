package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.calls;
import static io.althing.chaos.mutant.Mutants.method;
import static io.althing.chaos.mutant.Mutants.planted;
import static io.althing.chaos.mutant.Mutants.within;
import static io.althing.chaos.mutant.Mutants.woven;

import io.althing.registry.RegionRollout;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Applied;
import io.althing.registry.values.Actor;
import java.util.List;
import java.util.function.UnaryOperator;
import net.bytebuddy.dynamic.DynamicType;

/** Planted bugs that let callers abuse valid rights. The fuzzer must find each. */
final class Holes {
    private static final String REGISTRY = "io.althing.registry.";

    private Holes() {}

    static List<Mutant> all() {
        return List.of(
                hole("weighs-anything", "a request may have any size and hold any number", "command.Bounds",
                        woven("refusal", Advices.Empty.class)),
                hole("reads-no-ranges", "a policy may hold any number", "rules.policy.PolicyRules",
                        woven("faults", Advices.NoneOfThem.class)),
                new Mutant("mixes-up-callers", "request ids of callers meet where a name holds a slash",
                        "io.althing.store.RequestLedger",
                        calls("key", method(Table.class, "key", Object[].class), planted("joined", Object[].class)),
                        new Where.Commands()),
                hole("names-policies-alike", "one region's policy takes the place of another's",
                        "rules.policy.PolicyDecisions",
                        calls("proposeRegion", method(RegionPolicy.class, "digest"),
                                planted("alike", RegionPolicy.class))),
                hole("takes-old-files", "a signed policy can be proposed again by whoever has it",
                        "rules.policy.PolicyEvolution",
                        calls("proposed", method(Applied.class, "index"), planted("never", Applied.class))),
                hole("signs-half", "a signature covers a part of its command", "command.SignedStatement",
                        woven("of", Advices.HalfOfIt.class)),
                hole("forgets-whom-it-acts-for", "a person approves through a service what the same person asked for",
                        "rules.rollout.Approvals",
                        calls("sameHand", method(Actor.class, "people"), planted("itself", Actor.class))),
                hole("takes-a-no-for-a-yes", "a rejection counts as an approval", "rules.rollout.Approvals",
                        calls("approve", method(Command.ApproveRollout.class, "meaning"),
                                planted("yes", Command.ApproveRollout.class))),
                hole("waits-for-late-approvals", "a rollout can be approved at any time", "rules.rollout.Approvals",
                        woven("atDeadline", Advices.NoneOfThem.class)),
                hole("goes-back-to-the-failed", "a rollback returns to a version that failed",
                        "rules.standing.Standings",
                        within("of", REGISTRY + "rules.standing.Standings", "quarantineCause",
                                planted("nothing", Object.class, Object.class))),
                hole("opens-a-rollback-vote-twice", "the id of a rollback vote can be used again",
                        "rules.rollback.RollbackVoteDecisions",
                        woven("taken", Advices.Empty.class)),
                hole("believes-every-report", "a region may say that it serves what it never was to serve",
                        "ServingTarget", woven("contradictedField", Advices.Empty.class)),
                hole("lists-a-metric-thrice", "evidence may name a metric several times",
                        "rules.rollback.RollbackVoteDecisions",
                        woven("malformed", Advices.Empty.class)),
                hole("lets-one-decide", "a region that may lie decides alone", "rules.policy.VoteCounting",
                        woven("enough", Advices.Yes.class)),
                hole("steps-in-closed-windows", "a region takes steps at any time", "rules.gate.WindowGate",
                        woven("wait", Advices.Empty.class)),
                hole("steps-in-a-freeze", "a freeze holds up no region", "rules.gate.Freezes",
                        woven("holding", Advices.Empty.class)),
                hole("serves-the-untried", "a version gets traffic that failed on recorded requests, or never had any",
                        "rules.gate.StepGates",
                        calls("beforeFirstStep", method(RegionRollout.class, "validated"),
                                planted("always", Object.class))),
                hole("gets-ahead", "in lockstep no region waits for the others", "rules.gate.StepGates",
                        woven("lockstep", Advices.Empty.class)),
                hole("waits-for-the-silent", "a rollback waits for ever for a region that says nothing",
                        "rules.rollback.ReportDeadlines",
                        woven("atDeadline", Advices.NoneOfThem.class)));
    }

    private static Mutant hole(String name, String bug, String type, UnaryOperator<DynamicType.Builder<?>> plant) {
        return new Mutant(name, bug, REGISTRY + type, plant, new Where.Commands());
    }
}
