package io.althing.canary.bet;

import io.althing.canary.metric.Logs;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Several strands with fixed weights that sum to one: their weighted average is evidence again. */
public final class MixtureProcess {

    private final List<BetProcess> strands;
    private final double[] weights;
    private LogWealth peak = LogWealth.ONE;

    public MixtureProcess(List<BetProcess> strands, double... weights) {
        this.strands = List.copyOf(strands);
        this.weights = weights.clone();
    }

    public void close(BetProcess.Observed check) {
        strands.stream().filter(strand -> check.check().bothArms() || strand.judgesAlone())
                .forEach(strand -> strand.close(check));
        LogWealth now = wealth().mixture();
        peak = now.atLeast(peak) ? now : peak;
    }

    /** The open check's bet, if there is one strand and it can be read after every observation. */
    public Optional<OpenBet> open(Past guess, double rho) {
        return strands.size() == 1 && strands.get(0) instanceof ContrastBetProcess strand
                ? strand.open(guess, rho)
                : Optional.empty();
    }

    /** Those of a test of quantiles. */
    public Optional<ProportionalPools> pools() {
        return strands.get(0) instanceof QuantileBetProcess strand ? Optional.of(strand.pools()) : Optional.empty();
    }

    public void newStep() {
        strands.forEach(BetProcess::newStep);
    }

    public ComponentWealth wealth() {
        List<double[]> logs = strands.stream().map(BetProcess::logWealth).toList();
        List<LogWealth> components = new ArrayList<>();
        for (int j = 0; j < Sizes.COUNT; j++) {
            double[] column = new double[logs.size()];
            for (int s = 0; s < column.length; s++) {
                column[s] = logs.get(s)[j];
            }
            components.add(LogWealth.of(column.length == 1 ? column[0] : Logs.mix(weights, column)));
        }
        return new ComponentWealth(components);
    }

    /** Whether a later strand has more evidence than the first; in a test of harm, that of the slo. */
    public boolean laterStrandLeads() {
        return strands.size() > 1 && !mixture(strands.getFirst()).atLeast(mixture(strands.getLast()));
    }

    private static LogWealth mixture(BetProcess strand) {
        return new ComponentWealth(Arrays.stream(strand.logWealth()).mapToObj(LogWealth::of).toList()).mixture();
    }

    public LogWealth peak() {
        return peak;
    }

    public void save(DataOutput out) throws IOException {
        out.writeLong(peak.nanoNats());
        for (BetProcess strand : strands) {
            strand.save(out);
        }
    }

    public void load(DataInput in) throws IOException {
        peak = new LogWealth(in.readLong());
        for (BetProcess strand : strands) {
            strand.load(in);
        }
    }
}
