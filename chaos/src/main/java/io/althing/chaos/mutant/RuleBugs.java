package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.planted;
import static io.althing.chaos.mutant.Mutants.without;
import static io.althing.chaos.mutant.Mutants.woven;
import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.nameStartsWith;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.matcher.ElementMatcher;

/** Mistakes that the rules once had, one by one. Weeks of several regions must show each. */
final class RuleBugs {
    private static final String RULES = "io.althing.registry.rules.";

    private RuleBugs() {}

    static List<Mutant> all() {
        return List.of(
                mutant("stays-with-the-bad", "a region that cannot load the version before keeps the one taken back",
                        "ServingReports", woven("furtherBack", Advices.NotDone.class)),
                mutant("goes-back-to-deleted-files", "a person sends regions back to a version whose files are gone",
                        "EmergencyRollback",
                        within("unfitGoal", ModelVersion.class.getName(), "ready", planted("always", Object.class))),
                mutant("leaves-in-steps-all-the-same", "an aborted version keeps users while it leaves in steps",
                        "Rollbacks", woven("hurry", Advices.NotDone.class)),
                mutant("overlooks-what-comes-next", "a version is called rolled back while its rollout waits",
                        "EmergencyRollback", within("reach", RegionRollout.class.getName(), "phase",
                                planted("waitsNoMore", RegionRollout.class))),
                mutant("rolls-back-to-nothing", "a region without another version serves nothing after a rollback",
                        "EmergencyRollback", within("reach", RULES + "RollbackTarget", "orCanary",
                                planted("somewhere", RegistryState.class, Object.class, Object.class))),
                mutant("returns-to-the-aborted", "a rollback leads to a version that people aborted",
                        "RolloutEvolution", woven("retired", Advices.NotDone.class)),
                mutant("takes-lunch-for-an-answer", "a pause for another reason lets a region go on without evidence",
                        "Findings",
                        within("pause", Rollout.class.getName(), "state", planted("notPaused", Rollout.class))),
                mutant("reaches-beyond-its-limits", "a limited token changes what others serve", "Reach",
                        woven("of", Advices.Empty.class)),
                mutant("moves-stable-users", "the end of a canary moves the others to an older version",
                        "RollbackTarget", woven("failedHoldback", Advices.Yes.class)),
                mutant("ignores-the-first-selector", "a file's first policy counts for every model", "PolicyRules",
                        woven("notForAll", Advices.Empty.class)),
                mutant("asks-before-the-pause", "a pause begins once a person has decided", "StepGates",
                        within("step", RULES + "StepGates", "pauseLeft",
                                planted("personFirst", RegionPolicy.class, RegionRollout.class, long.class))),
                mutant("opens-every-window", "one word opens all later windows", "RolloutSteps",
                        woven("passEnds", Advices.Never.class)),
                mutant("passes-over-one-copy", "two mirror steps get past what others accept", "PolicyRules",
                        woven("firstStep", Advices.PastOneMirror.class)),
                mutant("takes-stars-anywhere", "a selector may hold many stars", "PolicyFaults",
                        woven("named", Advices.Yes.class)),
                mutant("forgets-the-silent", "silence counts for a rollback and keeps the version",
                        "RollbackVoteDecisions", woven("countedAgainst", Advices.NoneOfThem.class)),
                mutant("forgets-who-asked", "a signal's vote for one wave reaches all", "Findings",
                        within("vote", Optional.class.getName(), "of", planted("nothing", Object.class))),
                mutant("bakes-twice", "monitoring prolongs the time between waves", "RolloutSteps",
                        within("monitored", RegionRollout.class.getName(), "stepSince",
                                planted("later", RegionRollout.class))),
                mutant("escalates-at-once", "a silent region is given up in the tick that tells it something",
                        "Deadlines",
                        builder -> woven("justTold", Advices.No.class).apply(
                                within("due", Optional.class.getName(), "isEmpty", planted("absent", Optional.class))
                                        .apply(builder))),
                mutant("gives-up-what-leaves-in-steps", "a region is given up while it does what its policy says",
                        "Settlement",
                        within("window", RULES + "Rollbacks", "leaving",
                                planted("notLeaving", RegistryState.class, Object.class, RegionRollout.class))),
                mutant("overlooks-long-pauses", "an analysis may end before its pauses", "PolicyFaults",
                        without("of", RULES + "PolicyFaults", "time")),
                mutant("takes-the-present-version", "failed requests take a version from where it served before",
                        "Findings",
                        within("invalid", RegionRollout.class.getName(), "previous", planted("nothing", Object.class))),
                mutant("approves-its-own-request", "a service asks in its own name and approves in anybody's",
                        "Approvals",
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

    /** Within one method and its lambdas, calls to another go to a planted one. */
    private static UnaryOperator<DynamicType.Builder<?>> within(String method, String type, String called,
            Method planted) {
        ElementMatcher.Junction<MethodDescription> place = named(method)
                .or(nameStartsWith("lambda$" + method + "$"));
        return builder -> builder.visit(MemberSubstitution.relaxed()
                .method(named(called).and(isDeclaredBy(named(type)))).replaceWith(planted).on(place));
    }
}
