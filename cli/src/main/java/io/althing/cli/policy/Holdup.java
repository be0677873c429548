package io.althing.cli.policy;

import io.althing.client.ApiProblem;
import io.althing.client.ApiProblemException;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import java.util.Set;
import java.util.regex.Pattern;

/** What a failure means for a file that {@link PolicyWatch} has tried. */
enum Holdup {
    /** The file is not tried again. */
    FOR_GOOD,
    /** It waits for its version, its regions or the rights to them; other files need not. */
    OWN,
    /** It waits for the cluster, the token or another rollout, as every file of its model would. */
    SHARED;

    private static final Set<String> OWN_RULES = Set.of("not-ready", "on-hold", "version-skew", "dependency",
            "monitoring");
    private static final Set<Integer> OWN_STATUSES = Set.of(403, 404);
    /** Fields of good files that are refused while a region has yet to be added or removed, or to serve the version before others. */
    private static final Pattern OF_REGIONS = Pattern.compile("regions|spec\\.(waves|rollbackVote\\..+)");
    private static final Set<String> SHARED_RULES = Set.of("rollout-in-flight", "too-many-rollouts", "no-policy",
            "open-rollback-vote", "agent-rolled-back", "frozen");
    private static final int BAD_TOKEN = 401;

    /** A rollout waits for another file of the directory, or for the end of a rollback. */
    static final class NotYet extends UserError {
        private static final long serialVersionUID = 1L;

        NotYet(String why) {
            super(ExitCode.REFUSED, why);
        }
    }

    static Holdup of(UserError failure) {
        if (failure instanceof NotYet || failure.exitCode() == ExitCode.UNREACHABLE
                || failure.exitCode() == ExitCode.OUTCOME_UNKNOWN) {
            return SHARED;
        }
        if (failure instanceof ApiProblemException refused) {
            return of(refused.problem());
        }
        return failure.exitCode() == ExitCode.USAGE ? FOR_GOOD : SHARED;
    }

    private static Holdup of(ApiProblem problem) {
        if (SHARED_RULES.contains(problem.rule()) || problem.status() == BAD_TOKEN || problem.temporary()) {
            return SHARED;
        }
        if (OWN_RULES.contains(problem.rule()) || OWN_STATUSES.contains(problem.status())
                || OF_REGIONS.matcher(problem.field()).matches()) {
            return OWN;
        }
        boolean ofProxy = problem.type().isEmpty() && problem.rule().isEmpty() && problem.field().isEmpty();
        return ofProxy ? SHARED : FOR_GOOD;
    }
}
