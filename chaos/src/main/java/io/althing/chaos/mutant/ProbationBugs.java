package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.woven;

import java.util.List;
import net.bytebuddy.asm.Advice;

/** Bugs in what docs/guides/probation.md promises, and in the check that a version is well now. */
final class ProbationBugs {
    private ProbationBugs() {}

    /** The previous version is taken to answer whatever it is asked. */
    @SuppressWarnings("UnusedVariable") // the method that it is woven into reads the argument
    static final class AlwaysRescued {
        private AlwaysRescued() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 1, readOnly = false) boolean answered) {
            answered = true;
        }
    }

    static List<Mutant> all() {
        return List.of(
                bug("has-no-probation", "a version with all users is not put on probation",
                        "registry.rules.rollback.Probations",
                        "advanced", Advices.NotDone.class),
                bug("fails-no-probation", "the previous version answers for a failing one for ever",
                        "agent.probation.Probations",
                        "failed", Advices.Empty.class),
                bug("asks-before-it-goes-back", "a failed probation waits for the registry", "agent.plan.SafetyPlan",
                        "failedProbation", Advices.Empty.class),
                bug("votes-on-no-probation", "a rollout that has ended gets no vote",
                        "registry.rules.rollback.Probations",
                        "reopening", Advices.Empty.class),
                bug("blames-outages-on-probation", "what both versions fail counts against the new one",
                        "serving.gateway.RequestReport", "result", AlwaysRescued.class),
                bug("passes-a-failing-version", "failures among the latest users hold nothing up",
                        "agent.blocker.Excess",
                        "clearlyBeyond", Advices.No.class));
    }

    private static Mutant bug(String name, String bug, String type, String method, Class<?> advice) {
        return new Mutant(name, bug, "io.althing." + type, woven(method, advice), new Where.Probation());
    }
}
