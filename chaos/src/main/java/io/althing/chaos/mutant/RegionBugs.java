package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.calls;
import static io.althing.chaos.mutant.Mutants.instead;
import static io.althing.chaos.mutant.Mutants.method;
import static io.althing.chaos.mutant.Mutants.planted;
import static io.althing.chaos.mutant.Mutants.without;
import static io.althing.chaos.mutant.Mutants.woven;

import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import java.util.List;
import java.util.function.UnaryOperator;
import net.bytebuddy.dynamic.DynamicType;

/** Bugs in what docs/operate/regions.md promises. Those of the controller and the agent are hunted in simulated lives. */
final class RegionBugs {
    private static final String RULES = "io.althing.registry.rules.";

    private RegionBugs() {}

    static List<Mutant> all() {
        return List.of(
                rule("waits-for-a-lost-region", "a silent region is never given up", "gate.Silence",
                        woven("tooLong", Advices.No.class)),
                rule("hears-no-heartbeat", "a region is given up although it reports", "region.RegionEvolution",
                        woven("heard", Advices.NotDone.class)),
                rule("declares-absence-alone", "one person confirms their own word that a region is absent",
                        "region.RegionDecisions", without("confirm", RULES + "rollout.Approvals", "sameHand")),
                rule("returns-unasked", "a heartbeat ends an absence that people declared", "region.RegionDecisions",
                        calls("decide", method(RegionRecord.class, "declaration"),
                                planted("undeclared", RegionRecord.class))),
                rule("gives-up-the-last-region", "every region may be absent", "region.RegionDecisions",
                        woven("last", Advices.Empty.class)),
                rule("releases-without-a-policy", "a new region takes part before its policy is agreed on",
                        "region.RegionDecisions", without("release", "java.util.stream.Stream", "anyMatch")),
                rule("rolls-out-to-the-held", "a region on hold joins new rollouts", "core.Presence",
                        woven("takesPart", Advices.Yes.class)),
                rule("holds-with-a-canary", "a region that is held or absent stays in its rollouts",
                        "region.RegionExit",
                        woven("leave", Advices.NotDone.class)),
                rule("requires-the-absent", "regions that require an absent one do not go on", "core.Rollouts",
                        woven("waived", Advices.No.class)),
                rule("takes-all-for-absent", "what others require of a region is lifted although it is present",
                        "core.Rollouts",
                        woven("waived", Advices.Yes.class)),
                rule("awaits-an-absent-voter", "an open vote waits for an absent region",
                        "rollback.RollbackVoteDecisions",
                        woven("without", Advices.NotDone.class)),
                rule("awaits-an-absent-yes", "the agreement on policies waits for an absent region",
                        "policy.PolicyDecisions",
                        woven("recount", Advices.NoneOfThem.class)),
                rule("logs-a-rollback-twice", "a local rollback enters the log as often as it is sent",
                        "rollback.LocalRollbacks", woven("reported", Advices.NotDone.class)),
                rule("ignores-late-harm", "a version that failed in a partitioned region is not quarantined",
                        "rollback.LocalRollbacks", woven("unheard", Advices.No.class)),
                new Mutant("keeps-its-rollbacks-to-itself", "an agent never reports what it did alone",
                        "io.althing.agent.plan.ReportPlan", woven("next", Advices.Empty.class), new Where.Lives()),
                new Mutant("plans-without-the-silent", "the controller does not notice silence",
                        "io.althing.planner.RolloutPlanner",
                        instead("plan", RULES + "gate.Silence", "awaited",
                                planted("noRegions", RegistryState.class, List.class)),
                        new Where.Lives()));
    }

    private static Mutant rule(String name, String bug, String type, UnaryOperator<DynamicType.Builder<?>> plant) {
        return new Mutant(name, bug, RULES + type, plant, new Where.Regions());
    }
}
