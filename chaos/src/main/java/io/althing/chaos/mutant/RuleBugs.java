package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.instead;
import static io.althing.chaos.mutant.Mutants.planted;
import static io.althing.chaos.mutant.Mutants.within;
import static io.althing.chaos.mutant.Mutants.without;
import static io.althing.chaos.mutant.Mutants.woven;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.rollback.Withdrawal;
import io.althing.registry.values.RolloutId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.bytebuddy.dynamic.DynamicType;

/** Mistakes that the rules once had, one by one. Weeks of several regions must show each. */
final class RuleBugs {
    private static final String RULES = "io.althing.registry.rules.";

    private RuleBugs() {}

    static List<Mutant> all() {
        return List.of(
                mutant("stays-with-the-bad", "a region that cannot load the version before keeps the one taken back",
                        "rollout.ServingReports",
                        within("unservable", List.class.getName(), "isEmpty", planted("always", Object.class))),
                mutant("goes-back-to-deleted-files", "a person sends regions back to a version whose files are gone",
                        "rollback.RollbackRefusals",
                        within("unfitGoal", ModelVersion.class.getName(), "ready", planted("always", Object.class))),
                mutant("leaves-in-steps-all-the-same", "an aborted version keeps users while it leaves in steps",
                        "rollback.Withdrawals", woven("hurry", Advices.NotDone.class)),
                mutant("overlooks-what-comes-next", "a version is called rolled back while its rollout waits",
                        "rollback.EmergencyRollback", within("rollback", RULES + "rollback.Withdrawals", "withdraw",
                                planted("whereServed", PendingEvents.class, Withdrawal.class))),
                mutant("rolls-back-to-nothing", "a region without another version serves nothing after a rollback",
                        "rollback.Withdrawals", within("withoutTarget", Segment.class.getName(), "heldBy",
                                planted("something", Object.class, Object.class))),
                mutant("returns-to-the-aborted", "a rollback leads to a version that people aborted",
                        "standing.Standings", woven("withdraw", Advices.NotDone.class)),
                mutant("takes-lunch-for-an-answer", "a pause for another reason lets a region go on without evidence",
                        "rollout.Findings",
                        builder -> within("pause", Rollout.class.getName(), "state",
                                planted("notPaused", Rollout.class))
                                .apply(instead("pause", RULES + "rollback.Lifecycle", "pause",
                                        planted("pauseOnce", PendingEvents.class, RolloutId.class, Cause.class))
                                        .apply(builder))),
                mutant("reaches-beyond-its-limits", "a limited token changes what others serve", "cluster.Reach",
                        woven("of", Advices.Empty.class)),
                mutant("moves-stable-users", "the end of a canary moves the others to an older version",
                        "standing.RollbackTarget", woven("failedHoldback", Advices.Yes.class)),
                mutant("ignores-the-first-selector", "a file's first policy counts for every model",
                        "policy.PolicyRules",
                        woven("notForAll", Advices.Empty.class)),
                mutant("asks-before-the-pause", "a pause begins once a person has decided", "gate.StepGates",
                        within("pause", RULES + "gate.StepGates", "pauseLeft",
                                planted("personFirst", RegionPolicy.class, RegionRollout.class, long.class))),
                mutant("opens-every-window", "one word opens all later windows", "rollout.RolloutSteps",
                        woven("passEnds", Advices.Never.class)),
                mutant("passes-over-one-copy", "two mirror steps get past what others accept", "policy.PolicyRules",
                        woven("firstStep", Advices.PastOneMirror.class)),
                mutant("takes-stars-anywhere", "a selector may hold many stars", "policy.PolicyFaults",
                        woven("named", Advices.Yes.class)),
                mutant("forgets-the-silent", "silence counts for a rollback and keeps the version",
                        "rollback.RollbackVoteDecisions", woven("countedAgainst", Advices.NoneOfThem.class)),
                mutant("forgets-who-asked", "a signal's vote for one wave reaches all", "rollout.Findings",
                        within("vote", Optional.class.getName(), "of", planted("nothing", Object.class))),
                mutant("bakes-twice", "monitoring prolongs the time between waves", "rollback.Settlement",
                        within("promote", RegionRollout.class.getName(), "stepSince",
                                planted("later", RegionRollout.class))),
                mutant("escalates-at-once", "a silent region is given up in the tick that tells it something",
                        "cluster.DueDeadlines",
                        builder -> woven("justTold", Advices.No.class).apply(
                                within("due", Optional.class.getName(), "isEmpty", planted("absent", Optional.class))
                                        .apply(builder))),
                mutant("gives-up-what-leaves-in-steps", "a region is given up while it does what its policy says",
                        "rollback.ReportDeadlines",
                        within("window", RULES + "core.Rollouts", "leaving",
                                planted("notLeaving", RegistryState.class, Object.class, RegionRollout.class))),
                mutant("overlooks-long-pauses", "an analysis may end before its pauses", "policy.PolicyFaults",
                        without("of", RULES + "policy.PolicyFaults", "time")),
                mutant("takes-the-present-version", "failed requests take a version from where it served before",
                        "rollout.Findings",
                        without("invalid", RegionRollout.class.getName(), "had")),
                mutant("approves-its-own-request", "a service asks in its own name and approves in anybody's",
                        "rollout.Approvals",
                        within("sameHand", String.class.getName(), "equalsIgnoreCase",
                                planted("differ", String.class, String.class))),
                new Mutant("takes-two-people-for-one", "a service's request id for a second person is answered as done",
                        "io.althing.store.Applier$Application",
                        within("personal", Optional.class.getName(), "isPresent", planted("absent", Optional.class)),
                        new Where.Commands()),
                new Mutant("stretches-windows", "windows are longer when clocks change",
                        "io.althing.registry.policy.Window",
                        within("openUntil", Window.class.getName(), "reached",
                                planted("byOneOffset", Window.class, long.class)),
                        new Where.Commands()));
    }

    private static Mutant mutant(String name, String bug, String type, UnaryOperator<DynamicType.Builder<?>> plant) {
        return new Mutant(name, bug, RULES + type, plant, new Where.Commands());
    }
}
