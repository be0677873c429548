package io.althing.agent;

import io.althing.agent.plan.LocalState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.serving.gateway.Rehearsal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Holds a version's answers to recorded requests against what a policy requires. */
final class Requirements {
    private Requirements() {}

    /** Whether every requirement is met, with each figure and its bound. A figure that nothing tells meets none. */
    static LocalState.Rehearsed check(List<RegionPolicy.Requirement> require, Rehearsal seen) {
        boolean valid = true;
        var words = new ArrayList<String>();
        for (RegionPolicy.Requirement need : require) {
            Optional<Double> figure = seen.figure(need.metric());
            double bound = need.bound().doubleValue();
            valid &= figure.filter(f -> need.least() ? f >= bound : f <= bound).isPresent();
            words.add(need.metric() + " " + figure.map(f -> String.format(Locale.ROOT, "%.4g", f)).orElse("unknown")
                    + (need.least() ? ", at least " : ", at most ") + need.bound().toPlainString());
        }
        String odd = seen.incomparable() == 0
                ? ""
                : ", of which " + seen.incomparable() + " have a label that cannot be compared with the prediction";
        String failed = seen.errors() > 0 && seen.errors() == seen.requests() ? ", all of which failed" : "";
        return new LocalState.Rehearsed(valid,
                seen.requests() + " recorded requests" + failed + odd + ": " + String.join("; ", words));
    }
}
