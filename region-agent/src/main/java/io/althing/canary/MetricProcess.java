package io.althing.canary;

import io.althing.canary.bet.BetProcess;
import io.althing.canary.bet.MixtureProcess;
import io.althing.canary.bet.MixtureProcesses;
import io.althing.canary.bet.OpenBet;
import io.althing.canary.bet.Past;
import io.althing.canary.bet.ProportionalPools;
import io.althing.canary.bet.SloBet;
import io.althing.canary.metric.ArmCounts;
import io.althing.canary.metric.Cells;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Scale;
import io.althing.canary.metric.Tuning;
import io.althing.registry.evidence.LogWealth;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.Packed;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/** Everything the engine keeps about one metric. */
final class MetricProcess {

    /** Standard deviations. */
    private static final double DOUBTFUL = 5;

    private final MetricSettings settings;
    private final Scale scale;
    private final CountsForm form;
    private final Cells open;
    private final Cells totals;
    /** The totals of the checks that had both versions. */
    private final Cells paired;
    private final Cells past;
    private final Cells step;
    private final MixtureProcess rollback;
    private final Optional<MixtureProcess> promote;
    private final EffectSize effect = new EffectSize();
    private final LabelGuard labels = new LabelGuard();
    private final Silence silence = new Silence();
    private final SharedOutage shared = new SharedOutage();
    private final Optional<MeanCounter> mean;
    private final Optional<GridEdges> edges;
    private final Optional<StepQuantiles> quantiles;
    private final long[] openReturned = new long[Arm.values().length];
    private final long[] stepReturned = new long[Arm.values().length];
    private long generation;
    /** Checks whose money enters with the next bet: those that were joined with one on which nothing was bet, or those that a step takes ahead. */
    private long unbet;
    private boolean shifting;
    private OptionalDouble ceiling = OptionalDouble.empty();

    MetricProcess(MetricSettings settings, Tuning tuning) {
        this.settings = settings;
        this.scale = MixtureProcesses.scale(settings.kind());
        this.form = new CountsForm(settings, scale);
        this.open = new Cells(scale.cells());
        this.totals = new Cells(scale.cells());
        this.paired = new Cells(scale.cells());
        this.past = new Cells(scale.cells());
        this.step = new Cells(scale.cells());
        this.rollback = MixtureProcesses.rollback(settings, tuning);
        this.promote = MixtureProcesses.promote(settings, tuning);
        this.mean = settings.kind() instanceof MetricKind.Mean && scale instanceof Scale.Linear linear
                ? Optional.of(new MeanCounter(linear))
                : Optional.empty();
        this.edges = settings.kind() instanceof MetricKind.Quantile q
                ? Optional.of(new GridEdges(scale, q.quantile().doubleValue(), settings.bad()))
                : Optional.empty();
        this.quantiles = edges.map(grid -> new StepQuantiles(scale));
    }

    MetricSettings settings() {
        return settings;
    }

    LabelGuard labelGuard() {
        return labels;
    }

    int badCell() {
        return form.badCell();
    }

    /** Changes whenever the open check is another. */
    long generation() {
        return generation;
    }

    LogWealth rollbackWealth() {
        return rollback.wealth().mixture();
    }

    /** Counts of the open check. */
    Cells open() {
        return open;
    }

    /** The open check's rollback bet, if it can be read after every observation. */
    Optional<OpenBet> openBet(double declared) {
        Past guess = Past.of(past, scale);
        return declared > 0 && declared < 1 && guess.n() >= Past.ENOUGH
                ? rollback.open(guess, declared).map(bet -> bet.with(open))
                : Optional.empty();
    }

    /** Counts units that prove nothing new: for the size of the step alone. */
    void addReturned(Arm arm, long units) {
        openReturned[arm.ordinal()] += units;
    }

    void add(Arm arm, double value) {
        add(arm, value, 1);
    }

    void add(Arm arm, double value, long count) {
        edges.ifPresent(grid -> grid.add(arm, value, count));
        mean.ifPresentOrElse(counter -> counter.add(open, arm, value, count),
                () -> open.add(arm, scale.cell(value), count));
    }

    /** Whether values below 0 were cut off that matter. */
    boolean cut() {
        return mean.filter(counter -> counter.cut(totals, open)).isPresent();
    }

    /** Whether the step's quantile lies off the grid, where harm would not show. */
    boolean offGrid() {
        return edges.filter(grid -> grid.hideHarm(step, totals, open)).isPresent();
    }

    void ceiling(double value) {
        ceiling = OptionalDouble.of(value);
    }

    /** Whether values were counted as others, which makes the arms look alike. A proof of safety made of them would outlast their correction. */
    private boolean distorted() {
        return offGrid() || cut() || aboveCeiling();
    }

    /** Whether stable's mean may look better than it is, so that a harmless canary would look worse. */
    private boolean flattersStable() {
        return cut() || (mean.isPresent() && guessed(MetricCounts::stable));
    }

    private boolean aboveCeiling() {
        return guessed(MetricCounts::canary);
    }

    private boolean guessed(Function<MetricCounts, ArmCounts> arm) {
        return ceiling.stream()
                .anyMatch(most -> Level.guessed(settings.kind(), arm.apply(ofStep().plus(form.counts(open))), most));
    }

    void shifting(boolean share) {
        shifting = share;
    }

    void addRate(Arm arm, long bad, long n) {
        open.add(arm, badCell(), bad);
        open.add(arm, 1 - badCell(), n - bad);
    }

    void add(Arm arm, ArmCounts counts) {
        form.add(open, arm, counts);
    }

    void history(ArmCounts counts) {
        form.add(past, Arm.STABLE, counts);
    }

    /** Of the metric of errors: whether the open check shows a {@link SharedOutage}. Once before each close. */
    boolean noteOutage() {
        if (scale instanceof Scale.Binary && settings.bad() == HarmDirection.INCREASE && open.bothArms()) {
            shared.add(open);
        }
        return shared.now() && settings.gating();
    }

    /**
     * Closes the check if both arms were seen in it, or only the canary, if that has all traffic or plainly breaks its objective; else it stays open.
     *
     * @param declared
     *            the canary's declared share, or 0
     * @param joined
     *            how many checks it was
     * @param down
     *            whether the check's values are those of a {@link SharedOutage}
     * @return the counts used
     */
    MetricCounts close(double declared, long joined, boolean down) {
        labels.close();
        for (int arm = 0; arm < openReturned.length; arm++) {
            stepReturned[arm] += openReturned[arm];
            openReturned[arm] = 0;
        }
        boolean alone = open.total(Arm.CANARY) > 0 && (declared == 1 || breaksObjective());
        if (!open.bothArms() && !alone) {
            unbet += joined - 1;
            return new MetricCounts(settings.name(), ArmCounts.NONE, ArmCounts.NONE);
        }
        boolean stopped = settings.bad() == HarmDirection.DECREASE && silence.add(open, totals);
        boolean outage = shared.now()
                || (scale instanceof Scale.Binary && Outage.in(open, past, totals.total() - shared.users(), badCell()));
        Cells lately = shared.before().total() >= Past.ENOUGH ? shared.before() : past;
        if (lately.total() >= Past.ENOUGH) {
            if (!flattersStable()) {
                rollback.close(observed(lately, declared, joined));
            }
            promote.filter(braid -> past.total() >= Past.ENOUGH && !stopped && !outage && !down && !distorted()
                    && telling()).ifPresent(braid -> braid.close(observed(past, declared, joined)));
            unbet = 0;
        } else {
            closeFirst(joined);
        }
        if (open.bothArms()) {
            effect.close(open, scale);
            paired.addAll(open);
        }
        MetricCounts used = form.counts(open);
        totals.addAll(open);
        if (!outage) {
            past.addAll(open);
        }
        quantiles.ifPresent(each -> each.add(open, step));
        step.addAll(open);
        open.clear();
        generation++;
        return used;
    }

    private boolean telling() {
        MetricCounts seen = cumulative();
        return !seen.blank(settings) && !seen.scarce(settings);
    }

    private BetProcess.Observed observed(Cells before, double declared, long joined) {
        return new BetProcess.Observed(open, before, Past.of(before, scale), share(declared), joined + unbet, shifting);
    }

    /** Stable's next user may never come, as to a holdback among few callers. */
    private boolean breaksObjective() {
        return settings.limits().slo().filter(slo -> new SloBet(slo.doubleValue(), settings.bad()).plainlyBroken(open))
                .isPresent();
    }

    /** Bets on harm alone, and not on quantiles: the first latencies are those of a cold process. */
    private void closeFirst(long joined) {
        Optional<BetProcess.Observed> first = settings.kind() instanceof MetricKind.Rate
                || (mean.isPresent() && !flattersStable())
                        ? FirstCheck.of(open, scale, joined + unbet)
                                .or(() -> settings.limits().slo()
                                        .flatMap(slo -> FirstCheck.alone(open, scale, joined + unbet)))
                        : Optional.empty();
        first.ifPresent(rollback::close);
        unbet = first.isPresent() ? 0 : unbet + joined - 1;
    }

    /**
     * The canary's share of the check: as declared, unless this metric's counts belie it, as labels do that arrive after the
     * weight has changed. The counts themselves are always fair to bet by, though only at the close of a check.
     */
    private double share(double declared) {
        double n = open.total();
        double counted = open.total(Arm.CANARY) / n;
        boolean agrees = Math.abs(counted - declared) <= DOUBTFUL * StrictMath.sqrt(declared * (1 - declared) / n)
                + 1 / n;
        return declared > 0 && declared < 1 && agrees ? declared : counted;
    }

    /** @param ahead as {@link EProcess#atNewStep} */
    void newStep(long ahead) {
        unbet = Math.max(unbet, ahead);
        open.clear();
        step.clear();
        quantiles.ifPresent(StepQuantiles::clear);
        edges.ifPresent(GridEdges::clear);
        Arrays.fill(openReturned, 0);
        Arrays.fill(stepReturned, 0);
        newShare();
    }

    /** The canary's share is another from now on, in the same step. */
    void newShare() {
        generation++;
        rollback.newStep();
        promote.ifPresent(MixtureProcess::newStep);
    }

    long open(Arm arm) {
        return open.total(arm);
    }

    boolean seen(Arm arm) {
        return open.total(arm) + openReturned[arm.ordinal()] > 0;
    }

    /** Units of the step, those that proved nothing new among them. */
    long step(Arm arm) {
        return step.total(arm) + stepReturned[arm.ordinal()];
    }

    MetricCounts cumulative() {
        return form.counts(totals);
    }

    MetricCounts ofStep() {
        return form.counts(step);
    }

    MetricEvidence evidence() {
        var peak = new MetricEvidence.Peak(rollback.peak(),
                promote.map(MixtureProcess::peak).orElse(LogWealth.ONE));
        return new MetricEvidence(settings.name(), rollback.wealth(), promote.map(MixtureProcess::wealth), peak,
                effect(), rollback.laterStrandLeads(),
                Distortion.of(cut(), edges.filter(grid -> grid.exceeded(step, totals, open)).isPresent(),
                        aboveCeiling()));
    }

    /** The probability that the canary's rate or mean is the better one. */
    double better() {
        double higher = effect.higher(paired, scale);
        return settings.bad() == HarmDirection.INCREASE ? 1 - higher : higher;
    }

    private Optional<Effect> effect() {
        return settings.kind() instanceof MetricKind.Quantile q
                ? new QuantileEffect(q.quantile().doubleValue(), scale).effect(compared())
                : effect.effect(paired, scale, EffectSize.planned(settings.limits(), scale, past), settings.bad());
    }

    private Cells compared() {
        return shifting && !pools().isEmpty() ? pools().getFirst().even() : quantiles.orElseThrow().compared(step);
    }

    private List<ProportionalPools> pools() {
        return Stream.concat(Stream.of(rollback), promote.stream()).flatMap(braid -> braid.pools().stream()).toList();
    }

    void save(DataOutput out) throws IOException {
        for (Cells cells : new Cells[]{open, totals, past, step}) {
            cells.save(out);
        }
        rollback.save(out);
        if (promote.isPresent()) {
            promote.get().save(out);
        }
        effect.save(out);
        labels.save(out);
        for (Arm arm : Arm.values()) {
            Packed.write(openReturned[arm.ordinal()], out);
            Packed.write(stepReturned[arm.ordinal()], out);
        }
        if (mean.isPresent()) {
            mean.get().save(out);
        }
        if (edges.isPresent()) {
            edges.get().save(out);
            for (ProportionalPools each : pools()) {
                each.save(out);
            }
        }
        silence.save(out);
        shared.save(out);
        Packed.write(unbet, out);
        if (quantiles.isPresent()) {
            quantiles.get().save(out);
        }
        paired.save(out);
    }

    /** @param first whether the snapshot is of the first release, which ends after the labels */
    void load(DataInput in, boolean first) throws IOException {
        for (Cells cells : new Cells[]{open, totals, past, step}) {
            cells.load(in);
        }
        rollback.load(in);
        if (promote.isPresent()) {
            promote.get().load(in);
        }
        effect.load(in);
        labels.load(in);
        if (first) {
            quantiles.ifPresent(each -> each.add(step, step));
            paired.addAll(totals);
            return;
        }
        for (Arm arm : Arm.values()) {
            openReturned[arm.ordinal()] = Packed.read(in);
            stepReturned[arm.ordinal()] = Packed.read(in);
        }
        if (mean.isPresent()) {
            mean.get().load(in);
        }
        if (edges.isPresent()) {
            edges.get().load(in);
            for (ProportionalPools each : pools()) {
                each.load(in);
            }
        }
        silence.load(in);
        shared.load(in);
        unbet = Packed.read(in);
        if (quantiles.isPresent()) {
            quantiles.get().load(in);
        }
        paired.load(in);
    }
}
