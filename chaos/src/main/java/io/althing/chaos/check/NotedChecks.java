package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import java.util.List;
import java.util.function.Predicate;

/**
 * What was judged while the cluster was still there, by a judge that needs more than a history.
 *
 * @param judged whether the judge had something to judge even if it noted nothing
 */
record NotedChecks(String name, Predicate<History> judged) implements Checker {
    @Override
    public CheckResult check(History history) {
        List<Line.Noted> noted = history.all(Line.Noted.class).stream().filter(n -> n.check().equals(name)).toList();
        return noted.isEmpty() && !judged.test(history)
                ? CheckResult.skipped(name, "it was not judged in this run")
                : CheckResult.of(name, told(noted, true), told(noted, false));
    }

    private static List<String> told(List<Line.Noted> noted, boolean broken) {
        return noted.stream().filter(n -> n.broken() == broken).map(Line.Noted::what).toList();
    }
}
