package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.woven;

import java.util.List;

/** Bugs in the ways out of an emergency: rollback targets, urgent rollouts and the quarantine. */
final class EmergencyBugs {
    private EmergencyBugs() {}

    static List<Mutant> all() {
        return List.of(
                rule("forgets-what-served-well", "an abort takes a version that served well from the rollback targets",
                        "standing.WellServed", "before", Advices.No.class),
                rule("quarantines-the-slower", "a version that served well is quarantined for its speed",
                        "standing.WellServed",
                        "aboutSpeed", Advices.No.class),
                rule("hurries-unapproved", "whoever asks for a full promotion approves it", "rollout.Approvals",
                        "unfitApprover", Advices.Empty.class),
                rule("hurries-where-forbidden", "allowUrgent: false forbids nothing", "rollout.UrgentRollouts",
                        "forbidding",
                        Advices.NoneOfThem.class),
                rule("takes-any-reason", "any reason overrides a quarantine", "standing.Quarantine", "refusal",
                        Advices.Empty.class));
    }

    private static Mutant rule(String name, String bug, String type, String method, Class<?> advice) {
        return new Mutant(name, bug, "io.althing.registry.rules." + type, woven(method, advice), new Where.Commands());
    }
}
