package io.althing.policy;

import io.althing.registry.policy.Agreement;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.values.Actor;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** From the completed tree of a region's file to the registry's record. */
final class RegionPolicyReader {
    private RegionPolicyReader() {}

    /** @param others the region's policies for certain models, from the same file */
    static RegionPolicy read(Fields file, List<RegionPolicy> others) {
        String region = file.text("metadata.region");
        Fields spec = file.at("spec");
        Fields strategy = spec.at("strategy");
        RegionPolicy.Strategy kind = Fields.constant(strategy.name(), RegionPolicy.Strategy.class);
        return new RegionPolicy(new Region(region), file.has("metadata.owner") ? file.text("metadata.owner") : region,
                kind, steps(kind, strategy.at(strategy.name())), analysis(spec.at("analysis")),
                gates(spec.at("gates")),
                new RegionPolicy.Rollback(spec.millis("rollback.recovery.window"),
                        spec.at("rollback.minor").list("gradual", share -> share.basisPoints(""))),
                new RegionPolicy.Partition(spec.word("partition.onPartition", RegionPolicy.OnPartition.class),
                        spec.millis("partition.after")),
                accepts(spec.at("accepts.others")), spec.optional("validation", path -> validation(spec.at(path))),
                spec.list("overrides", tester -> new RegionPolicy.Tester(tester.text("header"), tester.text("value"),
                        tester.text("arm").equals("canary"))),
                monitoring(spec), retention(spec.at("retention")),
                signals(spec.at("signals")),
                new RegionPolicy.Selector(spec.list("selector.models", name -> name.text("")),
                        spec.list("selector.tags", tag -> tag.text(""))),
                others).with(
                        new RegionPolicy.Safeguards(spec.millis("probation.duration"),
                                spec.word("watch.onAlarm", RegionPolicy.OnAlarm.class),
                                spec.flag("gates.allowUrgent"), agreement(spec.at("analysis.agreement"))));
    }

    private static Optional<Agreement> agreement(Fields rule) {
        var written = new Agreement(rule.optional("tolerance", rule::decimal), rule.optional("cosine", rule::decimal));
        return Optional.of(written).filter(any -> !any.equals(Agreement.USUAL));
    }

    /** Every strategy is a way to write steps. */
    private static List<RegionPolicy.Step> steps(RegionPolicy.Strategy kind, Fields strategy) {
        var all = new RegionPolicy.Step.SetWeight(BasisPoints.FULL);
        return switch (kind) {
            case CANARY -> strategy.list("steps", RegionPolicyReader::step);
            case ALL_AT_ONCE, BLUE_GREEN -> List.of(all);
            case SHADOW -> List.of(new RegionPolicy.Step.Mirror(strategy.basisPoints("mirror")), test(strategy),
                    new RegionPolicy.Step.Pause(Optional.empty()), all);
            case AB_TEST ->
                List.of(new RegionPolicy.Step.SetWeight(strategy.basisPoints("weight")), test(strategy), all);
            case BANDIT -> List.of(new RegionPolicy.Step.Explore(strategy.basisPoints("floor"),
                    strategy.basisPoints("ceiling"), strategy.text("metric")), test(strategy), all);
        };
    }

    private static RegionPolicy.Step test(Fields strategy) {
        return new RegionPolicy.Step.Pause(Optional.of(strategy.millis("duration")));
    }

    private static RegionPolicy.Step step(Fields step) {
        return step.has("setWeight")
                ? new RegionPolicy.Step.SetWeight(step.basisPoints("setWeight"))
                : step.has("mirror")
                        ? new RegionPolicy.Step.Mirror(step.basisPoints("mirror"))
                        : new RegionPolicy.Step.Pause(step.optional("pause.duration", step::millis));
    }

    /** With blue/green the version before stays loaded, so that one switch back suffices. */
    private static Optional<RegionPolicy.Monitoring> monitoring(Fields spec) {
        Optional<Long> keep = spec.optional("strategy.blueGreen.keep", spec::millis);
        if (spec.has("monitoring")) {
            return Optional.of(new RegionPolicy.Monitoring(spec.basisPoints("monitoring.holdback"),
                    Math.max(spec.millis("monitoring.duration"), keep.orElse(0L))));
        }
        return keep.map(millis -> new RegionPolicy.Monitoring(0, millis));
    }

    private static Optional<RegionPolicy.Retention> retention(Fields retention) {
        return retention.optional("versions",
                path -> new RegionPolicy.Retention(retention.integer(path), retention.millis("duration")));
    }

    private static RegionPolicy.Validation validation(Fields validation) {
        var require = new ArrayList<RegionPolicy.Requirement>();
        validation.at("require").node().properties()
                .forEach(need -> require.add(requirement(need.getKey(), need.getValue().asText())));
        return new RegionPolicy.Validation(new Sha256(validation.text("dataset").replace("sha256:", "")), require);
    }

    private static RegionPolicy.Requirement requirement(String metric, String bound) {
        String number = bound.replaceAll("[^0-9.]", "");
        boolean seconds = bound.endsWith("s") && !bound.endsWith("ms");
        return new RegionPolicy.Requirement(metric, bound.startsWith(">="),
                new BigDecimal(number).movePointRight(seconds ? 3 : 0));
    }

    private static List<RegionPolicy.SignalRule> signals(Fields signals) {
        return Arrays.stream(Finding.values()).filter(Finding::signal)
                .flatMap(signal -> signals.optional(Fields.camel(signal),
                        path -> new RegionPolicy.SignalRule(signal,
                                signals.word(path, RegionPolicy.Reaction.class)))
                        .stream())
                .toList();
    }

    private static RegionPolicy.Analysis analysis(Fields analysis) {
        return new RegionPolicy.Analysis(analysis.millis("interval"), analysis.number("minSampleSize"),
                analysis.millis("maxDuration"), analysis.decimal("alpha.rollback"), analysis.decimal("alpha.promote"),
                analysis.word("onInconclusive", RegionPolicy.OnInconclusive.class),
                analysis.word("onNoData", RegionPolicy.OnNoData.class),
                analysis.list("metrics", RegionPolicyReader::metric));
    }

    private static MetricRule metric(Fields metric) {
        MetricRule.Mode mode = metric.flag("dryRun")
                ? MetricRule.Mode.DRY_RUN
                : metric.flag("critical") ? MetricRule.Mode.CRITICAL : MetricRule.Mode.MINOR;
        return new MetricRule(metric.text("name"), metric.word("kind", MetricRule.Kind.class),
                metric.optional("quantile", metric::decimal), metric.word("bad", MetricRule.Bad.class),
                metric.optional("rollbackBeyond", path -> boundary(metric.at(path))),
                metric.optional("promoteWithin", path -> boundary(metric.at(path))),
                metric.optional("slo", metric::decimal),
                metric.decimal("share"),
                metric.optional("labelWindow", metric::millis), mode, metric.optional("cap", metric::decimal));
    }

    private static Boundary boundary(Fields boundary) {
        if (boundary.has("absolute")) {
            return new Boundary.Absolute(boundary.decimal("absolute"));
        }
        if (boundary.has("relative")) {
            return new Boundary.Relative(boundary.decimal("relative"));
        }
        return boundary.has("ratio")
                ? new Boundary.Ratio(boundary.decimal("ratio"))
                : new Boundary.OddsRatio(boundary.decimal("oddsRatio"));
    }

    private static RegionPolicy.Gates gates(Fields gates) {
        return new RegionPolicy.Gates(gates.integer("approvals.count"), gates.millis("approvals.deadline"),
                required(gates, false), gates.word("approvals.role", Actor.Role.class), required(gates, true),
                gates.optional("maxVersionSkew", gates::integer), gates.list("windows", RegionPolicyReader::window));
    }

    private static List<Region> required(Fields gates, boolean monitored) {
        return gates.list("requires", needed -> needed).stream()
                .filter(needed -> monitored == needed.text("outcome").equals("monitored"))
                .map(needed -> new Region(needed.text("region"))).toList();
    }

    private static Window window(Fields window) {
        String zone = window.text("timeZone");
        return new Window(window.word("kind", Window.Kind.class), window.text("schedule"), window.millis("duration"),
                zone, window.has("description") ? window.text("description") : "", TimeZones.offsets(zone));
    }

    private static RegionPolicy.Accepts accepts(Fields others) {
        return new RegionPolicy.Accepts(others.optional("maxFirstWeight", others::basisPoints),
                others.optional("minFirstPause", others::millis),
                others.optional("maxRollbackAlpha", others::decimal), others.list("forbidStrategies",
                        name -> Fields.constant(name.node().asText(), RegionPolicy.Strategy.class)),
                others.flag("requireApproval"));
    }
}
