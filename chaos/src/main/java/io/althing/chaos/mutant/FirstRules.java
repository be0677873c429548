package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.planted;
import static io.althing.chaos.mutant.Mutants.without;
import static io.althing.chaos.mutant.Mutants.woven;
import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.nameStartsWith;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.UnaryOperator;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * What the rules of the first feature level got wrong, one by one: a rule that asks for a later level is told that the cluster is at the first.
 * Weeks of several regions must show each.
 */
final class FirstRules {
    private static final String RULES = "io.althing.registry.rules.";
    private static final String LEVEL = "io.althing.registry.FeatureLevel";

    private FirstRules() {}

    static List<Mutant> all() {
        return List.of(
                first("stays-with-the-bad", "a region that cannot load the version before keeps the one taken back",
                        "ServingReports", "unservable"),
                first("goes-back-to-deleted-files", "a person sends regions back to a version whose files are gone",
                        "EmergencyRollback", "unfitGoal"),
                first("leaves-in-steps-all-the-same", "an aborted version keeps users while it leaves in steps",
                        "Rollbacks", "hurry"),
                mutant("overlooks-what-comes-next", "a version is called rolled back while its rollout waits",
                        "EmergencyRollback", within("reach", RegionRollout.class.getName(), "phase",
                                planted("waitsNoMore", RegionRollout.class))),
                mutant("rolls-back-to-nothing", "a region without another version serves nothing after a rollback",
                        "EmergencyRollback", within("reach", RULES + "WayBack", "orCanary",
                                planted("somewhere", RegistryState.class, Object.class, Object.class))),
                first("returns-to-the-aborted", "a rollback leads to a version that people aborted",
                        "RolloutEvolution", "retired"),
                first("takes-lunch-for-an-answer", "a pause for another reason lets a region go on without evidence",
                        "Findings", "pause"),
                first("reaches-beyond-its-limits", "a limited token changes what others serve", "Reach", "of"),
                first("moves-stable-users", "the end of a canary moves the others to an older version", "WayBack",
                        "of"),
                mutant("ignores-the-first-selector", "a file's first policy counts for every model", "PolicyRules",
                        woven("notForAll", Advices.Empty.class)),
                first("asks-before-the-pause", "a pause begins once a person has decided", "StepGates", "step"),
                first("opens-every-window", "one word opens all later windows", "RolloutSteps", "promote"),
                mutant("passes-over-one-copy", "two mirror steps get past what others accept", "PolicyRules",
                        woven("firstStep", Advices.PastOneMirror.class)),
                mutant("takes-stars-anywhere", "a selector may hold many stars", "PolicyFaults",
                        woven("named", Advices.Yes.class)),
                first("forgets-the-silent", "silence counts for a rollback and keeps the version",
                        "RollbackVoteDecisions", "silentlyAgainst"),
                first("forgets-who-asked", "a signal's vote for one wave reaches all", "Findings", "vote"),
                first("bakes-twice", "monitoring prolongs the time between waves", "RolloutSteps", "monitored"),
                first("escalates-at-once", "a silent region is given up in the tick that tells it something",
                        "Deadlines", "due"),
                mutant("gives-up-what-leaves-in-steps", "a region is given up while it does what its policy says",
                        "RolloutEnd", woven("today", Advices.No.class)),
                mutant("overlooks-long-pauses", "an analysis may end before its pauses", "PolicyFaults",
                        without("of", RULES + "PolicyFaults", "time")),
                first("takes-the-present-version", "failed requests take a version from where it served before",
                        "Findings", "invalid"),
                first("approves-its-own-request", "a service asks in its own name and approves in anybody's",
                        "Approvals", "sameHand"),
                new Mutant("takes-two-people-for-one", "a service's request id for a second person is answered as done",
                        "io.althing.store.Applier$Application",
                        within("personal", LEVEL, "agreed", planted("firstLevel", RegistryState.class)),
                        new Where.Commands()),
                new Mutant("stretches-windows", "windows are longer when clocks change", "io.althing.registry.Window",
                        woven("openUntil", Advices.AtTheFirstLevel.class), new Where.Commands()));
    }

    private static Mutant mutant(String name, String bug, String type, UnaryOperator<DynamicType.Builder<?>> plant) {
        return new Mutant(name, bug, RULES + type, plant, new Where.Commands());
    }

    private static Mutant first(String name, String bug, String type, String method) {
        return mutant(name, bug, type, builder -> within(method, LEVEL, "agreed",
                planted("firstLevel", RegistryState.class))
                .apply(within(method, RULES + "DecisionContext", "follows",
                        planted("notYet", Object.class, int.class)).apply(builder)));
    }

    /** Within one method and its lambdas, calls to another go to a planted one. */
    private static UnaryOperator<DynamicType.Builder<?>> within(String method, String type, String called,
            Method planted) {
        ElementMatcher.Junction<MethodDescription> place = named(method)
                .or(nameStartsWith("lambda$" + method + "$"));
        return builder -> builder.visit(MemberSubstitution.relaxed()
                .method(named(called).and(isDeclaredBy(named(type)))).replaceWith(planted).on(place));
    }
}
