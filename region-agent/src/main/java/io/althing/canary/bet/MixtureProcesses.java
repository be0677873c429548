package io.althing.canary.bet;

import io.althing.canary.bet.ContrastBet.Aim;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Scale;
import io.althing.canary.metric.Threshold;
import io.althing.canary.metric.Threshold.Absolute;
import io.althing.canary.metric.Threshold.OddsRatio;
import io.althing.canary.metric.Threshold.Relative;
import io.althing.canary.metric.Tuning;
import io.althing.canary.metric.Tuning.Onset;
import io.althing.canary.metric.Tuning.RateBet;
import io.althing.serving.evidence.Margin;
import java.util.List;
import java.util.Optional;

/** Chooses the strands that test a metric's boundaries. */
public final class MixtureProcesses {

    private static final double SLO_WEIGHT = 0.25;

    private MixtureProcesses() {}

    public static Scale scale(MetricKind kind) {
        return switch (kind) {
            case MetricKind.Rate r -> new Scale.Binary();
            case MetricKind.Mean m -> new Scale.Linear(0, m.cap().doubleValue());
            case MetricKind.Quantile q -> new Scale.Logarithmic();
            case MetricKind.Distribution d -> new Scale.Linear(d.low().doubleValue(), d.high().doubleValue());
        };
    }

    public static MixtureProcess rollback(MetricSettings metric, Tuning tuning) {
        BetProcess contrast = strand(metric, metric.limits().rollbackBeyond(), tuning, Aim.HARM);
        if (metric.limits().slo().isEmpty()) {
            return new MixtureProcess(List.of(contrast), 1);
        }
        BetProcess slo = new ContrastBetProcess(new SloBet(metric.limits().slo().get().doubleValue(), metric.bad()),
                tuning.onset());
        return new MixtureProcess(List.of(contrast, slo), 1 - SLO_WEIGHT, SLO_WEIGHT);
    }

    public static Optional<MixtureProcess> promote(MetricSettings metric, Tuning tuning) {
        return metric.limits().promoteWithin()
                .map(boundary -> new MixtureProcess(List.of(strand(metric, boundary, tuning, Aim.SAFETY)), 1));
    }

    private static BetProcess strand(MetricSettings metric, Threshold boundary, Tuning tuning, Aim aim) {
        Onset onset = aim == Aim.HARM ? tuning.onset() : Onset.AT_ONCE;
        return switch (metric.kind()) {
            case MetricKind.Rate r -> new ContrastBetProcess(bet(metric, boundary, tuning, aim), onset);
            case MetricKind.Mean m -> new ContrastBetProcess(bet(metric, boundary, tuning, aim), onset);
            case MetricKind.Quantile q -> quantile(metric, boundary, q, aim, onset);
            case MetricKind.Distribution d -> WitnessBetProcess.changed(scale(d), onset);
        };
    }

    private static BetProcess quantile(MetricSettings metric, Threshold boundary, MetricKind.Quantile quantile, Aim aim,
            Onset onset) {
        Scale scale = scale(metric.kind());
        Margin margin = Threshold.margin(boundary, metric.bad(), 1);
        if (aim == Aim.HARM && wholeDistribution(metric)) {
            return WitnessBetProcess.worse(scale, margin, onset);
        }
        boolean above = aim == Aim.HARM == (metric.bad() == HarmDirection.INCREASE);
        return new QuantileBetProcess(new QuantileNull(quantile, scale, margin.ratio(),
                above ? QuantileNull.Side.ABOVE : QuantileNull.Side.BELOW), scale, onset);
    }

    /** Whether harm is any part of the metric's distribution that is worse, whatever its quantile does. */
    public static boolean wholeDistribution(MetricSettings metric) {
        return metric.kind() instanceof MetricKind.Quantile && none(metric.limits().rollbackBeyond());
    }

    private static boolean none(Threshold boundary) {
        return (boundary instanceof Absolute a && a.value().signum() == 0)
                || (boundary instanceof Relative r && r.value().signum() == 0);
    }

    private static Bet bet(MetricSettings metric, Threshold boundary, Tuning tuning, Aim aim) {
        if (boundary instanceof OddsRatio odds) {
            return cmh(odds.value().doubleValue(), metric.bad(), aim);
        }
        if (none(boundary) && metric.kind() instanceof MetricKind.Rate && tuning.rateBet() == RateBet.CMH) {
            return cmh(1, metric.bad(), aim);
        }
        double cap = metric.kind() instanceof MetricKind.Mean mean ? mean.cap().doubleValue() : 1;
        return new ContrastBet(scale(metric.kind()), Threshold.margin(boundary, metric.bad(), cap), aim);
    }

    private static Bet cmh(double odds, HarmDirection bad, Aim aim) {
        return aim == Aim.HARM ? CmhBet.harm(odds, bad) : CmhBet.safety(odds, bad);
    }
}
