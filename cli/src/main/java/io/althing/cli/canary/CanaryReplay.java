package io.althing.cli.canary;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.agent.analysis.MetricWords;
import io.althing.canary.CanaryAnalysis;
import io.althing.canary.Check;
import io.althing.canary.CheckCounts;
import io.althing.canary.Evidence;
import io.althing.canary.MetricEvidence;
import io.althing.canary.StepStart;
import io.althing.canary.Verdict;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.MetricKind;
import io.althing.cli.canary.rule.RollbackRule;
import io.althing.cli.canary.rule.UsualRule;
import io.althing.cli.options.Output;
import io.althing.client.UserError;
import io.althing.policy.AnalysisSettings;
import io.althing.policy.PolicyFile;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.ModelName;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code althing canary replay}: what a policy would have said about recorded traffic, check by check. */
@Command(name = "replay", mixinStandardHelpOptions = true, description = "Judge recorded traffic (CSV: check,unit,arm,metric,value) by a policy file. With -o json, one object a line for each check.")
public final class CanaryReplay implements java.util.concurrent.Callable<Integer> {
    private static final Set<String> YES_OR_NO = Set.of("error_rate", "accuracy");
    /** Excel saves a number of twelve digits or more by its first six. */
    private static final Pattern SHORTENED = Pattern.compile("[1-9]([.,][0-9]{1,5})?E\\+[1-9][0-9]");

    @Parameters(paramLabel = "FILE", description = "the recording; rows whose unit is empty, NA or NULL count each by itself")
    private Path recording = Path.of("");

    @Option(names = "--policy", required = true, paramLabel = "FILE", description = "a region's policy file")
    private Path policy = Path.of("");

    @Option(names = "--model", paramLabel = "MODEL", description = "judge by the file's policy for this model (default: the one for all models)")
    private Optional<ModelName> model = Optional.empty();

    @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "a tag of that model, for policies that select by tags")
    private Map<String, String> tags = new HashMap<>();

    @Mixin
    private Output output = new Output();

    @Option(names = "--judge", paramLabel = "RULE", description = "judge by one of the usual rules instead, to compare: ${COMPLETION-CANDIDATES}")
    private Optional<UsualRule> rule = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        RegionPolicy chosen = chosen();
        CanarySettings settings = AnalysisSettings.inAnyUnit(chosen);
        var analysis = new CanaryAnalysis(settings);
        analysis.beginStep(new StepStart(0, 0, Instant.EPOCH));
        var checks = new Checks(analysis, settings, chosen);
        Optional<String> doubt = Recording.read(recording, checks::take);
        Check last = checks.close();
        PrintWriter out = spec.commandLine().getOut();
        if (!output.json() && rule.isEmpty()) {
            end(out, settings, analysis.evidence(), MetricWords.differences(chosen, last));
        }
        out.flush();
        checks.shortened.ifPresent(row -> output.progress("warning: " + recording + ":" + row.line() + ": unit "
                + row.unit() + " looks rounded by a spreadsheet, so different users count as one; take the original"
                + " file, or import that column as text"));
        if (checks.units.leftOut() > 0) {
            output.progress("at least " + checks.units.leftOut() + " rows were left out, since their units are in both"
                    + " arms; leave the unit empty where it is unknown");
        }
        doubt.ifPresent(output::progress);
        MissingRows.warnings(chosen, last).forEach(output::progress);
        if (rule.isEmpty()) {
            SmallLatencies.warnings(chosen, last).forEach(output::progress);
        }
        checks.units.capped().notes().forEach(output::progress);
        analysis.offGrid().ifPresent(output::progress);
        analysis.cutAtZero().ifPresent(output::progress);
        if (checks.rounded > 0) {
            output.progress(checks.rounded + " values of rates are neither 0 nor 1: from 0.5 on they counted as 1, else"
                    + " as 0; write a row for each request, not the share of many");
        }
        return 0;
    }

    /** Takes observations and prints each check as soon as the next one begins. */
    private final class Checks {
        private final CanaryAnalysis analysis;
        private final RecordedUnits units;
        private final Set<String> known;
        private final Set<String> rates;
        private final Duration interval;
        private final FollowedVerdicts followed;
        private final Optional<RollbackRule> judge;
        private final List<CheckCounts> past = new ArrayList<>();
        private Optional<Long> current = Optional.empty();
        private Instant now = Instant.EPOCH;
        private long rounded;
        private Optional<Recording.Row> shortened = Optional.empty();

        Checks(CanaryAnalysis analysis, CanarySettings settings, RegionPolicy chosen) {
            this.analysis = analysis;
            this.interval = Duration.ofMillis(chosen.analysis().intervalMillis());
            this.followed = new FollowedVerdicts(chosen, analysis);
            this.rates = settings.metrics().stream().filter(m -> m.kind() instanceof MetricKind.Rate)
                    .map(m -> m.name()).collect(Collectors.toSet());
            this.units = new RecordedUnits(analysis, Runtime.getRuntime().maxMemory());
            this.known = settings.metrics().stream().map(m -> m.name()).collect(Collectors.toSet());
            this.judge = rule.map(usual -> usual.judge(settings));
        }

        void take(Recording.Row row) {
            if (!known.contains(row.metric())) {
                throw UserError.usage(recording + ":" + row.line() + ": metric " + row.metric()
                        + " is not in the policy, which has " + known);
            }
            if (rates.contains(row.metric()) && row.value() != 0 && row.value() != 1) {
                if (YES_OR_NO.contains(row.metric()) && (row.value() < 0 || row.value() > 1)) {
                    throw UserError.usage(recording + ":" + row.line() + ": " + row.metric()
                            + " is a rate, so its value must be 0 or 1, was " + row.value()
                            + "; write a row for each request, with 1 for an error or a right answer");
                }
                rounded++;
            }
            if (shortened.isEmpty() && SHORTENED.matcher(row.unit()).matches()) {
                shortened = Optional.of(row);
            }
            if (current.filter(check -> check != row.check()).isPresent()) {
                close();
            }
            current = Optional.of(row.check());
            units.see(row);
        }

        Check close() {
            long number = current.orElseThrow();
            PrintWriter out = spec.commandLine().getOut();
            units.close();
            now = now.plus(interval);
            Check check = analysis.closeCheck(now);
            judge.ifPresentOrElse(usual -> {
                past.add(check.counts());
                print(out, number, usual.judge(past));
            }, () -> print(out, number, check, followed.of(check)));
            return check;
        }
    }

    private RegionPolicy chosen() {
        return switch (PolicyFile.read(policy)) {
            case PolicyFile.Result.ForRegion region -> {
                if (model.isEmpty() && !tags.isEmpty()) {
                    throw UserError.usage("--tag needs --model");
                }
                RegionPolicy chosen = model.map(name -> ModelPolicies.of(region.policy(), name, tags))
                        .orElse(region.policy());
                if (!AnalysisSettings.judges(chosen)) {
                    throw UserError
                            .usage(policy + ": spec.analysis.metrics is empty; name at least one metric to judge by");
                }
                yield chosen;
            }
            case PolicyFile.Result.ForAll all ->
                throw UserError.usage(policy + " is the global policy; name a region's file");
            case PolicyFile.Result.ForRollout rollout ->
                throw UserError.usage(policy + " asks for a rollout; name a region's policy file");
            case PolicyFile.Result.Faulty faulty -> throw UserError.usage(faulty.text());
        };
    }

    private void print(PrintWriter out, long number, Check check, Verdict followed) {
        String verdict = followed.getClass().getSimpleName();
        if (!output.json()) {
            out.printf(Locale.ROOT, "check %-5d %-12s %s%n", number, verdict, followed.reason());
            return;
        }
        ObjectNode line = new ObjectMapper().createObjectNode();
        line.put("check", number).put("verdict", verdict).put("reason", followed.reason());
        line.put("rollbackNanoNats", check.evidence().rollback().nanoNats()).put("runningP",
                check.evidence().runningP());
        ObjectNode metrics = line.putObject("metrics");
        for (MetricEvidence metric : check.evidence().metrics()) {
            ObjectNode node = metrics.putObject(metric.metric());
            node.put("rollbackNanoNats", metric.rollback().mixture().nanoNats());
            metric.promote().ifPresent(promote -> node.put("promoteNanoNats", promote.mixture().nanoNats()));
            if (metric.distortion().isPresent()) {
                node.put("distorted", true);
            }
            metric.effect().ifPresent(e -> node.put("effect", e.estimateValue()).put("effectLow", e.lowValue())
                    .put("effectHigh", e.highValue()));
        }
        output.writeNext(line);
    }

    private void print(PrintWriter out, long number, RollbackRule.Opinion opinion) {
        String verdict = opinion.rollback() ? "Rollback" : "Continue";
        if (output.json()) {
            output.writeNext(new ObjectMapper().createObjectNode().put("check", number).put("verdict", verdict)
                    .put("reason", opinion.reason()).put("score", opinion.score()));
        } else {
            out.printf(Locale.ROOT, "check %-5d %-12s %s%n", number, verdict, opinion.reason());
        }
    }

    private static void end(PrintWriter out, CanarySettings settings, Evidence evidence,
            Map<String, String> differences) {
        out.printf(Locale.ROOT, "%n%52s%n", "highest evidence at any check");
        out.printf(Locale.ROOT, "%-20s %14s %16s   %s%n", "metric", "harm, 1 in", "safety, 1 in",
                "effect (95 % at all checks)");
        for (MetricEvidence metric : evidence.metrics()) {
            out.printf(Locale.ROOT, "%-20s %14s %16s   %s%n", metric.metric(),
                    oneIn(Math.max(0,
                            metric.peak().rollback().toDouble() + Math.log(settings.weight(metric.metric())))),
                    metric.promote().isPresent() ? oneIn(metric.peak().promote().toDouble()) : "–",
                    differences.getOrDefault(metric.metric(), "–"));
        }
    }

    private static String oneIn(double log) {
        return log > Math.log(1e9) ? "over a billion" : String.format(Locale.ROOT, "%.1f", Math.exp(log));
    }
}
