package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.chaos.history.RolloutLine.Act;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An absent region takes no step until it has returned and is released. The victim of {@code lost-region} goes the whole way: it becomes absent, the
 * others finish the rollout, and it returns with their version as a conflict.
 */
final class AbsentRegions implements Checker {

    private static final String NAME = "absent-regions";
    private static final List<String> WAY = List.of("became absent", "saw the others finish",
            "returned with a conflict", "was released");

    @Override
    public CheckResult check(History history) {
        var targets = new Targets(history);
        List<Line.FaultSpan> lost = history.faults().stream().filter(f -> f.fault().equals("lost-region")).toList();
        List<String> figures = new ArrayList<>();
        targets.acts("region-absent")
                .forEach(act -> figures.add(act.fact("region") + " became absent: " + act.fact("why")));
        if (lost.isEmpty() && figures.isEmpty()) {
            return CheckResult.skipped(NAME, "no region became absent");
        }
        List<String> violations = stepsOnHold(targets.acts());
        for (Line.FaultSpan fault : lost) {
            List<String> way = way(fault.detail(),
                    targets.acts().stream().filter(act -> act.at() >= fault.begin()).toList());
            if (way.equals(WAY)) {
                figures.add(fault.detail() + " " + String.join(", ", way));
            } else {
                violations.add(fault.detail() + ": expected " + WAY + ", the log has " + way);
            }
        }
        return CheckResult.of(NAME, violations, figures);
    }

    private static List<String> stepsOnHold(List<Act> acts) {
        List<String> violations = new ArrayList<>();
        Set<String> onHold = new HashSet<>();
        for (Act act : acts) {
            String region = act.fact("region");
            if (act.type().equals("region-absent")) {
                onHold.add(region);
            } else if (act.type().equals("region-released")) {
                onHold.remove(region);
            } else if (act.type().equals("region-advanced") && onHold.contains(region)) {
                violations.add(region + " took a step at " + act.position() + " before it was released");
            }
        }
        return violations;
    }

    private static List<String> way(String region, List<Act> acts) {
        return acts.stream()
                .filter(act -> act.fact("region").equals(region) || act.fact("state").equals("succeeded-partly"))
                .map(act -> switch (act.type()) {
                    case "region-absent" -> WAY.get(0);
                    case "rollout-moved" -> WAY.get(1);
                    case "region-returned" ->
                        act.fact("conflict").isEmpty() ? "returned without a conflict" : WAY.get(2);
                    case "region-released" -> WAY.get(3);
                    default -> "";
                }).filter(step -> !step.isEmpty()).distinct().toList();
    }
}
