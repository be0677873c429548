package io.althing.chaos.canary;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.StepStart;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.chaos.canary.Setup.Traffic;
import io.althing.serving.evidence.Arm;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** A2: harmless canaries under a ramp, sticky users and late labels. */
final class Robustness {

    private static final double ALPHA = 0.05;

    private final Effort effort;

    Robustness(Effort effort) {
        this.effort = effort;
    }

    List<Bar> bars() {
        return List.of(share("ramp 1-5-25-50 % while the base rate quadruples", effort.streams(), this::ramp),
                share("sticky users, intra-user correlation about 0.02", effort.streams() / 5,
                        draws -> sticky(draws, 0.02)),
                share("sticky users, intra-user correlation about 0.09", effort.streams() / 5,
                        draws -> sticky(draws, 0.09)),
                share("users who come back, correlation about 0.09, counted once a step of a ramp 5-25-50 %",
                        effort.streams() / 5, draws -> new ReturningUsers(draws, 0.09).peak()),
                share("users who always fail or never, counted once a step of a ramp 5-25-50 %",
                        effort.streams() / 5, draws -> new ReturningUsers(draws, 1).peak()),
                share("wrong answers labelled sooner than right ones", effort.streams() / 5, this::lateLabels));
    }

    private Bar share(String scenario, int wanted, ToDoubleFunction<Draws> peak) {
        Draws draws = new Draws(effort.seed() + scenario.hashCode());
        int streams = Math.max(100, wanted);
        int crossed = 0;
        for (int s = 0; s < streams; s++) {
            crossed += peak.applyAsDouble(draws) >= Math.log(1 / ALPHA) ? 1 : 0;
        }
        return effort.falseAlarms("A2", scenario, crossed, streams, ALPHA);
    }

    private double ramp(Draws draws) {
        CanaryAnalysis analysis = Setup.rateAnalysis(CanarySettings.of(Setup.rate(Setup.anyHarm())), 0.01);
        int[] weights = {100, 500, 2500, 5000};
        double peak = 0;
        for (int step = 0; step < weights.length; step++) {
            analysis.beginStep(new StepStart(step, weights[step], Setup.T0));
            for (int check = 0; check < 25; check++) {
                double rate = step < 2 ? 0.01 : 0.04;
                int canary = draws.binomial(2000, weights[step] / 10_000.0);
                peak = Math.max(peak,
                        evidence(Setup.check(analysis, draws, new Traffic(canary, rate, 2000 - canary, rate))));
            }
        }
        return peak;
    }

    /** Users with their own error rate, about twenty requests each, of whom each counts once. */
    private double sticky(Draws draws, double correlation) {
        CanaryAnalysis analysis = Setup.begun(CanarySettings.of(Setup.rate(Setup.anyHarm())));
        double prone = correlation / (correlation + 0.05);
        double peak = 0;
        for (int check = 0; check < 50; check++) {
            for (int user = 0; user < 100; user++) {
                Arm arm = draws.happens(0.05) ? Arm.CANARY : Arm.STABLE;
                double rate = draws.happens(prone) ? 0.1 : 0.005;
                boolean failed = false;
                for (int request = 0; request < 20; request++) {
                    failed |= draws.happens(rate);
                }
                analysis.record(arm, "bad", failed ? 1 : 0, 1);
            }
            peak = Math.max(peak, evidence(analysis.closeCheck(Setup.T0)));
        }
        return peak;
    }

    /**
     * Accuracy 0.85; right answers are labelled after a quarter of an hour on average, wrong ones after three minutes. Each answer is judged
     * ten minutes after it was given, by whether its label has come.
     */
    private double lateLabels(Draws draws) {
        CanaryAnalysis analysis = Setup.begun(CanarySettings.of(new MetricSettings("accuracy", new MetricKind.Rate(),
                HarmDirection.DECREASE, Setup.anyHarm(), Standing.ordinary())));
        double peak = 0;
        for (int check = 0; check < 50; check++) {
            for (int user = 0; user < 400; user++) {
                Arm arm = draws.happens(0.05) ? Arm.CANARY : Arm.STABLE;
                boolean right = draws.happens(0.85);
                boolean labelled = -Math.log(1 - draws.uniform()) * (right ? 15 : 3) <= 10;
                analysis.labels(arm, "accuracy", labelled ? 1 : 0, 1);
                analysis.record(arm, "accuracy", labelled && !right ? 1 : 0, labelled ? 1 : 0);
            }
            peak = Math.max(peak, evidence(analysis.closeCheck(Setup.T0)));
        }
        return peak;
    }

    private static double evidence(Check check) {
        return check.evidence().rollback().toDouble();
    }
}
