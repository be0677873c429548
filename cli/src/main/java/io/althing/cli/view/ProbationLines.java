package io.althing.cli.view;

import io.althing.answer.TargetStatus;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Names the stable versions that are on probation. */
final class ProbationLines {
    private ProbationLines() {}

    /** Of these targets. */
    static void print(List<TargetStatus> targets, PrintWriter out) {
        targets.forEach(
                target -> target.target().probation()
                        .ifPresent(probation -> probation.until().filter(Instant.now()::isBefore)
                                .ifPresent(until -> out.println(target.model() + " " + probation.version()
                                        + " is on probation in " + target.region() + " until "
                                        + until.truncatedTo(ChronoUnit.SECONDS)))));
    }
}
