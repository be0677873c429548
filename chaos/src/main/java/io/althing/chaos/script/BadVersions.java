package io.althing.chaos.script;

import io.althing.chaos.check.CheckResult;
import io.althing.chaos.check.CheckResult.Standing;
import io.althing.chaos.history.History;
import io.althing.chaos.history.RolloutLine.Act;
import io.althing.chaos.history.RolloutLine.Gateway;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Whether the regions of somebody's own cluster take the drill's bad versions back. The drill's own aborts and rollbacks do not count. */
final class BadVersions {
    private static final String CHECK = "bad-versions-caught";
    private static final String ADVICE = "; see the policies, and whether labels sent to 'operations' reach the agent behind 'gateway'";

    private BadVersions() {}

    static CheckResult caught(History history) {
        List<String> promoted = bad(history, Gateway::stable);
        List<String> canaries = bad(history, Gateway::canary);
        List<String> caught = objectedTo(history.all(Act.class));
        List<String> missed = promoted.stream().filter(version -> !caught.contains(version))
                .map(version -> version + " was promoted, and no region objected" + ADVICE).toList();
        if (!missed.isEmpty()) {
            return new CheckResult(CHECK, Standing.BROKEN, missed);
        }
        if (!caught.isEmpty()) {
            return new CheckResult(CHECK, Standing.HELD, caught);
        }
        return canaries.isEmpty()
                ? new CheckResult(CHECK, Standing.SKIPPED, List.of("no bad version got traffic"))
                : new CheckResult(CHECK, Standing.UNKNOWN,
                        List.of("no region objected to " + String.join(", ", canaries)
                                + " before it was taken back" + ADVICE + ", or give a longer --duration"));
    }

    private static List<String> bad(History history, Function<Gateway, String> version) {
        return history.all(Gateway.class).stream().map(version).filter(BadVersions::isBad).distinct().toList();
    }

    private static List<String> objectedTo(List<Act> acts) {
        Set<String> rollouts = acts.stream().filter(BadVersions::objects)
                .map(act -> act.fact("rollout")).collect(Collectors.toSet());
        return acts.stream().filter(act -> act.type().equals("rollout-requested"))
                .filter(act -> rollouts.contains(act.fact("rollout"))).map(act -> act.fact("version"))
                .filter(BadVersions::isBad).distinct().toList();
    }

    /** A signal or a person also opens a vote, and a partition alone takes a canary back, whatever the version is like. */
    private static boolean objects(Act act) {
        return (act.type().equals("vote-cast") && act.fact("choice").equals("rollback"))
                || (act.type().equals("local-rollback-reported") && act.fact("harmful").equals("true"));
    }

    private static boolean isBad(String version) {
        return version.startsWith("bad");
    }
}
